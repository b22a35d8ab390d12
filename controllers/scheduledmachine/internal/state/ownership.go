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

package state

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ScheduledMachineKind is the kind in the owner references of a ScheduledMachine's objects.
var ScheduledMachineKind = v1alpha1.GroupVersion.WithKind("ScheduledMachine")

// OwnsMachine reports whether the ScheduledMachine controls the Machine with its name, or can adopt it.
func OwnsMachine(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	if metav1.IsControlledBy(machine, sm) {
		return true
	}

	refersToOwnChildren := machine.Spec.InfrastructureRef.Name == sm.Name && machine.Spec.Bootstrap.ConfigRef.Name == sm.Name
	return refersToOwnChildren && isAdoptable(sm, machine, nil)
}

// OwnsChild reports whether the ScheduledMachine owns a bootstrap or infrastructure object, or can adopt
// it. A matching name is not enough: unrelated objects and objects of an earlier ScheduledMachine with the
// same name are never modified.
func (s Snapshot) OwnsChild(obj metav1.Object) bool {
	if other, ok := s.NameConflict.(*clusterv1.Machine); ok && metav1.IsControlledBy(obj, other) {
		return false // Another owner has taken over the Machine, which still needs this object.
	}
	if s.Machine != nil && metav1.IsControlledBy(obj, s.Machine) {
		return true // The objects of a Machine that was adopted from FINOS 5-Spot have no other sign of ownership.
	}
	if parent.Owns(s.ScheduledMachine, obj) {
		return true
	}
	return providers.HashOf(obj).IsKnown() && isAdoptable(s.ScheduledMachine, obj, s.Machine)
}

// isAdoptable reports whether an object has this ScheduledMachine's labels, is not owned by any
// ScheduledMachine, and has no controller other than the given Machine. Objects lose their owner references
// in a restore from backup or an orphaning deletion. Anyone can set labels, so callers must also check the
// object's references or annotations before they adopt it.
func isAdoptable(sm *v1alpha1.ScheduledMachine, obj metav1.Object, machine *clusterv1.Machine) bool {
	for key, value := range OwnerLabels(sm) {
		if obj.GetLabels()[key] != value {
			return false
		}
	}
	return !slices.ContainsFunc(obj.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		isOwnMachine := machine != nil && ref.UID == machine.UID
		isOtherController := ptr.Deref(ref.Controller, false) && !isOwnMachine
		return IsScheduledMachine(ref) || isOtherController
	})
}

// OwnerLabels returns the labels that identify the objects of a ScheduledMachine.
func OwnerLabels(sm *v1alpha1.ScheduledMachine) map[string]string {
	return map[string]string{clusterv1.ClusterNameLabel: sm.Spec.ClusterName, v1alpha1.ScheduledMachineLabel: format.MustFormatValue(sm.Name)}
}

// IsScheduledMachine reports whether an owner reference refers to a ScheduledMachine.
func IsScheduledMachine(ref metav1.OwnerReference) bool {
	return schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind() == ScheduledMachineKind.GroupKind()
}

// NameTaken returns the problem for an unrelated object that has a name the ScheduledMachine needs.
func NameTaken(o Object) *status.Problem {
	kind := cmp.Or(o.GetObjectKind().GroupVersionKind().Kind, "Machine") // The client leaves the kind empty on typed objects.
	return status.NewProblem(v1alpha1.NameTakenReason, fmt.Sprintf("%s %s exists and does not belong to this ScheduledMachine, so it will not be modified. "+
		"Delete it, or give the ScheduledMachine another name", kind, o.GetName()))
}
