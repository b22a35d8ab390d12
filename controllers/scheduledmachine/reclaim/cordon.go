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

package reclaim

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cordonAnnotation marks a cordon that this controller set, so that it never removes an administrator's.
const cordonAnnotation = "5spot.finos.org/reclaim-cordon"

// setCordon keeps new Pods off a reclaimed Node, or undoes that if the reclaim ends before the deletion starts.
// Cluster API cordons a Node only as part of the drain, which a reclaim skips.
func setCordon(ctx context.Context, workload client.Client, node *corev1.Node, reclaimed bool) error {
	updated := node.DeepCopy()
	switch {
	case reclaimed && !node.Spec.Unschedulable:
		metav1.SetMetaDataAnnotation(&updated.ObjectMeta, cordonAnnotation, "true")
	case !reclaimed && metav1.HasAnnotation(node.ObjectMeta, cordonAnnotation):
		delete(updated.Annotations, cordonAnnotation)
	default:
		return nil
	}

	updated.Spec.Unschedulable = reclaimed
	if err := workload.Patch(ctx, updated, patchWithUID(node), fieldOwner); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("setting spec.unschedulable of Node %s: %w", node.Name, err)
	}
	return nil
}
