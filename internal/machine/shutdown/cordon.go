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

package shutdown

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
)

// These annotations mark a cordon that the manager has set, so that it never removes an administrator's.
const (
	drainCordonAnnotation   = "5spot.finos.org/drain-cordon"
	reclaimCordonAnnotation = "5spot.finos.org/reclaim-cordon"
)

// Cordon is the reason for which the manager cordons a Node. The zero value stands for no reason.
type Cordon struct{ annotation, value string }

// ReclaimCordon keeps new Pods off a reclaimed Node. Cluster API cordons a Node only for the drain, which a reclaim skips.
var ReclaimCordon = Cordon{reclaimCordonAnnotation, "true"}

// Cordon returns the cordon of this drain. It holds the start, so that no drain relies on the cordon of a cancelled one,
// which may be about to be removed.
func (d Drain) Cordon() Cordon {
	return Cordon{drainCordonAnnotation, d.Started.UTC().Format(time.RFC3339Nano)}
}

// HasOwnCordon reports whether the manager has cordoned a Node.
func HasOwnCordon(node *corev1.Node) bool {
	return metav1.HasAnnotation(node.ObjectMeta, drainCordonAnnotation) || metav1.HasAnnotation(node.ObjectMeta, reclaimCordonAnnotation)
}

// OriginOfCordon returns the field managers that own the cordon of a Node, with the times of their last writes.
func OriginOfCordon(node *corev1.Node) string {
	var writes []string
	for _, entry := range fields.Entries(node, "spec", "unschedulable") {
		writes = append(writes, entry.Manager+" "+ptr.Deref(entry.Time, metav1.Time{}).UTC().Format(time.RFC3339))
	}
	return strings.Join(writes, ", ")
}

// IsOn reports whether a Node has this cordon, or that of another user or controller.
func (c Cordon) IsOn(node *corev1.Node) bool {
	return node.Spec.Unschedulable && (!HasOwnCordon(node) || node.Annotations[c.annotation] == c.value)
}

// SetOn replaces the manager's cordon of a Node in memory. The zero value removes it. Any other cordon stays as it is.
func (c Cordon) SetOn(node *corev1.Node) {
	if node.Spec.Unschedulable && !HasOwnCordon(node) {
		return
	}

	delete(node.Annotations, drainCordonAnnotation)
	delete(node.Annotations, reclaimCordonAnnotation)
	node.Spec.Unschedulable = c != Cordon{}
	if node.Spec.Unschedulable {
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, c.annotation, c.value)
	}
}

// CordonChanged accepts the updates of a Node that can let its drain begin.
var CordonChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*corev1.Node), e.ObjectNew.(*corev1.Node)
		return before.Spec.Unschedulable != after.Spec.Unschedulable || before.Annotations[drainCordonAnnotation] != after.Annotations[drainCordonAnnotation]
	},
}
