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
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// revisionAnnotation is the same on a Deployment and on its newest ReplicaSet.
const revisionAnnotation = "deployment.kubernetes.io/revision"

// removeOutdatedGuards ends an update of the guard whose new Pods no Node accepts. Kubernetes would keep an old Pod until a new
// one is Ready. That Pod would run with withdrawn settings, such as a toleration for a reserved host.
func (r *Reconciler) removeOutdatedGuards(ctx context.Context, s *scope, guard *appsv1.Deployment) {
	isObserved := guard.Status.ObservedGeneration == guard.Generation
	hasOutdatedPods := guard.Status.Replicas > guard.Status.UpdatedReplicas
	if !s.currentRelease || !isObserved || !hasOutdatedPods {
		return
	}

	err := r.Clusters.Do(ctx, s.key, func(live client.Client) error { return deleteOlderReplicaSets(ctx, live, guard) })
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to remove the outdated Pods of the guard; will retry")
		s.requeueAfter(nodeRecheckInterval)
	}
}

// deleteOlderReplicaSets deletes the ReplicaSets that precede the guard's revision and still want Pods.
func deleteOlderReplicaSets(ctx context.Context, live client.Client, guard *appsv1.Deployment) error {
	list := &appsv1.ReplicaSetList{}
	if err := live.List(ctx, list, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.GuardName}); err != nil {
		return fmt.Errorf("listing the guard's ReplicaSets: %w", err)
	}

	for i := range list.Items {
		set := &list.Items[i]
		isOutdated := metav1.IsControlledBy(set, guard) && revisionNumber(set) < revisionNumber(guard)
		if !isOutdated || ptr.Deref(set.Spec.Replicas, 1) == 0 {
			continue
		}

		unchanged := client.Preconditions{ResourceVersion: &set.ResourceVersion} // A revert makes it the newest one again.
		if err := live.Delete(ctx, set, unchanged); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("deleting ReplicaSet %s: %w", set.Name, err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleted outdated guard Pods, because no Node accepts their replacements", "replicaSet", set.Name)
	}
	return nil
}

func revisionNumber(o metav1.Object) int {
	revision, _ := strconv.Atoi(o.GetAnnotations()[revisionAnnotation]) // A missing revision counts as 0.
	return revision
}
