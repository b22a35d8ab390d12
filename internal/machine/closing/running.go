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

package closing

import (
	"context"
	"time"

	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	ctrl "sigs.k8s.io/controller-runtime"
)

// Running describes the unfinished Pods of a Node that a drain would not skip if the Node were reachable. It is zero if
// they could not be read.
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
	d.visitNode(ctx, d.Nodes.DoAtOnce, cluster, machine, func(ctx context.Context, v visit) error {
		pods, err := v.readUnskipped(ctx, time.Now())
		if err == nil {
			running = v.running(ctx, pods)
		}
		return err
	})
	return running
}

// running returns the Pods that would stop with the host. pods is the result of classify.
func (v visit) running(ctx context.Context, pods *capidrain.PodDeleteList) Running {
	if noderefutil.IsNodeUnreachable(v.node) {
		pods = v.withEvictedPods(ctx, pods)
	}

	names := sortedNames(pods)
	return Running{Names: names, AllHaveFinished: len(names) == 0 && noderefutil.IsNodeReady(v.node)}
}

// withEvictedPods classifies the Pods of an unreachable Node again, as for a reachable one. The drain skips each terminating
// Pod of such a Node, although no kubelet has stopped it, and its list does not show why a Pod was skipped.
// After an error, it returns the drain's list, because an incomplete report must not stop the drain.
func (v visit) withEvictedPods(ctx context.Context, ofDrain *capidrain.PodDeleteList) *capidrain.PodDeleteList {
	helper := *v.helper
	helper.SkipWaitForDeleteTimeoutSeconds = 0
	pods, err := v.classify(ctx, helper)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the evicted Pods of an unreachable Node, so a report of lost Pods omits them", "Node", klog.KObj(v.node))
		return ofDrain
	}
	return pods
}
