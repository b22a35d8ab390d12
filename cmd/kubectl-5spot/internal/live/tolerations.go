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

package live

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

// CheckTolerations finds the workloads that do not tolerate declared taints. For each group of targets, it returns the
// reports that are not empty. Pass all targets of a command in one call, so that each Cluster gets at most three lists.
// A Cluster gets no request unless one of its targets needs the check. The targets receive the results of the reads.
func (r Reader) CheckTolerations(ctx context.Context, groups [][]tolerations.Target) [][]tolerations.Report {
	byCluster := map[client.ObjectKey][]*tolerations.Target{}
	for _, group := range groups {
		for i, target := range group {
			if target.NeedsCheck() && target.Problem == nil {
				byCluster[target.Cluster] = append(byCluster[target.Cluster], &group[i])
			}
		}
	}

	var mutex sync.Mutex
	workloads := map[client.ObjectKey]workloadObjects{}
	parallel.Each(maps.All(byCluster), maxConcurrentClusters, func(cluster client.ObjectKey, targets []*tolerations.Target) {
		objects, err := r.readWorkloads(ctx, cluster, targets)
		for _, target := range targets {
			target.Problem = cmp.Or(err, target.Problem)
		}

		mutex.Lock()
		defer mutex.Unlock()
		workloads[cluster] = objects
	})

	reports := make([][]tolerations.Report, len(groups))
	for i, group := range groups {
		for _, target := range group {
			if !target.NeedsCheck() {
				continue
			}
			objects := workloads[target.Cluster]
			report := tolerations.Check(target, objects.daemonSets.Items, objects.pods)
			if !report.IsEmpty() {
				reports[i] = append(reports[i], report)
			}
		}
	}
	return reports
}

type workloadObjects struct {
	daemonSets appsv1.DaemonSetList
	pods       []corev1.Pod
}

// readWorkloads lists the DaemonSets and Pods of a Cluster, and adds its Node to each target that only names one. It
// sends these requests concurrently.
func (r Reader) readWorkloads(ctx context.Context, cluster client.ObjectKey, targets []*tolerations.Target) (objects workloadObjects, _ error) {
	workload, err := r.workloadClient(ctx, cluster)
	if err != nil {
		return objects, err
	}

	var reads sync.WaitGroup
	nodes := sets.New[string]()
	for _, target := range targets {
		nodes.Insert(slices.Collect(maps.Keys(target.DeclaredByNode))...)
		if target.SampleNode != "" { // The snapshot would list all Nodes for the second pool.
			key := client.ObjectKey{Name: target.SampleNode}
			reads.Go(func() { target.Node, target.Problem = object.Find[corev1.Node](ctx, workload.Client, key) })
		}
	}

	var pods, waiting podList
	var podErr, waitingErr error
	if nodes.Len() > 0 {
		reads.Go(func() { pods, podErr = r.listPods(ctx, cluster, podsOn(sets.List(nodes)...)) })
	}
	if nodes.Len() == 1 { // A list for several Nodes has all Pods.
		reads.Go(func() { waiting, waitingErr = r.listPods(ctx, cluster, podsOn("")) })
	}
	err = workload.List(ctx, &objects.daemonSets, client.UnsafeDisableDeepCopy)
	reads.Wait()
	objects.pods = slices.Concat(pods.all, waiting.all)
	return objects, cmp.Or(err, podErr, waitingErr)
}
