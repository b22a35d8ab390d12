/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package drain

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Running describes the unfinished Pods of a Node that a drain does not skip. It is zero if they could not be read.
type Running struct {
	// Names is sorted, and has the form NAMESPACE/NAME.
	Names []string
	// AllHaveFinished is true if there is no such Pod. It is false unless the Node is Ready, because a host that shuts
	// down also stops its Pods.
	AllHaveFinished bool
}

// FindRunning reads the Pods of a host that is being deleted. That cannot be repeated later, so it ignores the limit of
// workers for each cluster.
func (d *Drainer) FindRunning(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) Running {
	var running Running
	d.attempt(ctx, d.Nodes.DoAtOnce, cluster, machine, func(ctx context.Context, v visit) error {
		pods, err := v.listPods(ctx)
		if err == nil {
			running = v.runningAmong(pods)
		}
		return err
	})
	return running
}

func (v visit) runningAmong(pods *capidrain.PodDeleteList) Running {
	var names []string
	for _, pod := range pods.Pods() {
		if pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed {
			names = append(names, client.ObjectKeyFromObject(pod).String())
		}
	}

	slices.Sort(names)
	return Running{Names: names, AllHaveFinished: len(names) == 0 && noderefutil.IsNodeReady(v.node)}
}
