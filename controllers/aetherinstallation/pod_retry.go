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

package aetherinstallation

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// podRetryInterval is the longest time between two attempts to create the missing Pods of the agent DaemonSet.
	podRetryInterval = 30 * time.Second
	// retriedAtAnnotation is set on the agent DaemonSet only to change it. Nothing reads it.
	retriedAtAnnotation = "5spot.finos.org/retried-at"
)

// retryMissingPods makes Kubernetes try again to create the agent Pods that some Nodes have lacked for a while.
//
// After a quota or a policy has rejected a Pod, the DaemonSet controller backs off for up to 1000 seconds, and does not
// notice when the cause is gone. Until then, the Node starts no Pods. Any change to the DaemonSet ends that wait.
func (r *Reconciler) retryMissingPods(ctx context.Context, s *scope, ds *appsv1.DaemonSet, now time.Time) {
	if !awaitsDaemonSetController(ds, s.deleting) {
		s.state.nextPodRetry = time.Time{}
		return
	}

	switch {
	case s.state.nextPodRetry.IsZero():
		s.state.nextPodRetry = now.Add(podRetryInterval)
	case !now.Before(s.state.nextPodRetry):
		s.state.nextPodRetry = now.Add(podRetryInterval)
		if err := r.touch(ctx, s.key, ds, now); err != nil { // Kubernetes still retries by itself.
			ctrl.LoggerFrom(ctx).Error(err, "Failed to make Kubernetes retry the missing agent Pods")
		}
	}
	s.requeueAfter(s.state.nextPodRetry.Sub(now))
}

// awaitsDaemonSetController reports whether the rollout can continue only once Kubernetes syncs the DaemonSet again.
func awaitsDaemonSetController(ds *appsv1.DaemonSet, uninstalling bool) bool {
	st := ds.Status
	lacksPods := st.CurrentNumberScheduled < st.DesiredNumberScheduled
	// The status does not count the Pods that an uninstall creates beside the agents.
	mayLackUninstallPods := uninstalling && st.UpdatedNumberScheduled < st.DesiredNumberScheduled
	// The DaemonSet controller checks only once whether minReadySeconds has passed, which can be too early.
	awaitsMinReadySeconds := st.NumberAvailable < st.NumberReady
	return lacksPods || mayLackUninstallPods || awaitsMinReadySeconds
}

// touch changes a DaemonSet without changing its spec or the fields that the manager applies.
func (r *Reconciler) touch(ctx context.Context, cluster client.ObjectKey, ds *appsv1.DaemonSet, now time.Time) error {
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, retriedAtAnnotation, now.UTC().Format(time.RFC3339))
	return r.Clusters.Do(ctx, cluster, func(live client.Client) error {
		return live.Patch(ctx, ds.DeepCopy(), client.RawPatch(types.MergePatchType, patch))
	})
}
