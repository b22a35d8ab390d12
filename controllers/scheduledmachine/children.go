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

package scheduledmachine

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// childKinds returns the kinds that the ScheduledMachine's bootstrap and infrastructure objects can have.
// It skips API groups that validation rejects: such objects are never created, and the manager may lack
// permission to read them.
//
// The result is sorted so that a failing read produces the same error each time. Otherwise every retry
// would write status and emit an Event.
func (o observed) childKinds() []schema.GroupKind {
	kinds := sets.Set[schema.GroupKind]{}
	for _, c := range o.sources.All() {
		if inputs.ValidateProviderGroup(c.Kind.Group, string(c.Role.Other())) == "" && o.machineUses(c) {
			kinds.Insert(c.Kind)
		}
	}
	for _, ref := range []*v1alpha1.ObjectReference{o.sm.Status.BootstrapRef, o.sm.Status.InfrastructureRef} {
		if ref != nil && o.machine == nil {
			kinds.Insert(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind())
		}
	}
	return slices.SortedFunc(maps.Keys(kinds), func(a, b schema.GroupKind) int { return strings.Compare(a.String(), b.String()) })
}

// machineUses reports whether the Machine's bootstrap or infrastructure reference has the kind that the
// ScheduledMachine's spec currently specifies. It returns true if there is no Machine, because the next
// Machine will be created from that spec.
func (o observed) machineUses(c providers.Source) bool {
	return o.machine == nil || providers.KindsOf(o.machine).Get(c.Role) == c.Kind
}

// isMissing reports whether a bootstrap or infrastructure object still has to be created. These objects
// are never recreated for a Machine that has been provisioned.
func (o observed) isMissing(c providers.Source) bool {
	return (o.machine == nil || !isProvisioned(o.machine)) && o.children.Get(c.Role) == nil && o.machineUses(c)
}

// terminatingChild returns the infrastructure or bootstrap object that is being deleted, or nil if
// neither is.
func (o observed) terminatingChild() *unstructured.Unstructured {
	for _, obj := range o.children.All() {
		if obj != nil && isDeleting(obj) {
			return obj
		}
	}
	return nil
}

// obsoleteChildren returns the bootstrap and infrastructure objects that no Machine will use. An object is
// obsolete if no Machine is scheduled, if it is being deleted, or if it was created from an older spec.
func (o observed) obsoleteChildren() []*unstructured.Unstructured {
	obsolete := slices.Clone(o.previousKindChildren)
	for _, c := range o.sources.All() {
		if obj := o.children.Get(c.Role); obj != nil && (o.want != schedule.On || isDeleting(obj) || providers.HashOf(obj) != c.Hash) {
			obsolete = append(obsolete, obj)
		}
	}
	return obsolete
}

// withChild returns a copy of the observed state that includes obj, an object with the ScheduledMachine's
// name. If the ScheduledMachine owns obj, it is stored as a bootstrap or infrastructure object. Otherwise it
// is stored as a name conflict, provided that the spec uses its kind.
func (o observed) withChild(gk schema.GroupKind, obj *unstructured.Unstructured) observed {
	owned := o.ownsChild(obj)
	for _, c := range o.sources.All() {
		if c.Kind != gk {
			continue
		}
		if owned {
			o.children.Set(c.Role, obj)
		} else if o.nameConflict == nil {
			o.nameConflict = obj
		}
		return o
	}
	if owned {
		o.previousKindChildren = append(slices.Clone(o.previousKindChildren), obj)
	}
	return o
}

func (o observed) bootstrapSecretName() string {
	return providers.BootstrapSecretName(o.sm, o.sources.Bootstrap.Kind)
}
