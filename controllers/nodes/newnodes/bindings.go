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

package newnodes

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// watchBindings triggers a reconcile with new reads as soon as a waiting Pod on the host network is bound. That Pod can make
// an open Node Ready. The watch ends after some seconds, and the next poll of an open Node starts another one.
// It starts in the background, because an API server can first wait for seconds until its cache is current.
func (r *Reconciler) watchBindings(ctx context.Context, cluster client.ObjectKey, state *clusterState) {
	live, _ := r.Nodes.Clusters.GetUncachedClient(ctx, cluster) // Without a connection, the write of the Node fails too.
	watcher, canWatch := live.(client.WithWatch)
	if !canWatch || state.isWatching.Swap(true) {
		return
	}

	go func() {
		defer state.isWatching.Store(false)
		waiting := client.MatchingFields{"spec.nodeName": "", "spec.hostNetwork": "true"}
		briefly := &client.ListOptions{Raw: &metav1.ListOptions{TimeoutSeconds: new(int64(workload.RequestTimeout.Seconds()))}}
		changes, err := watcher.Watch(context.WithoutCancel(ctx), &corev1.PodList{}, waiting, briefly)
		if err != nil {
			ctrl.LoggerFrom(ctx).V(1).Info("Failed to watch the waiting Pods; will poll them", "error", err.Error())
			return
		}

		for change := range changes.ResultChan() {
			if change.Type == watch.Deleted { // The Pod no longer matches the selector.
				state.hasBinding.Store(true)
				r.enqueue(ctrl.Request{NamespacedName: cluster})
			}
		}
	}()
}
