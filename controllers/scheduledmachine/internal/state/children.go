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
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// MachineUses reports whether the Machine's bootstrap or infrastructure reference has the kind that the
// ScheduledMachine's spec currently specifies. It returns true if there is no Machine, because the next
// Machine will be created from that spec.
func (o Objects) MachineUses(c providers.Source) bool {
	return o.Machine == nil || providers.KindsOf(o.Machine).Get(c.Role) == c.Kind
}

// IsMissing reports whether a bootstrap or infrastructure object still has to be created. These objects
// are never recreated for a Machine that has been provisioned.
func (o Objects) IsMissing(c providers.Source) bool {
	if o.Machine != nil && IsProvisioned(o.Machine) {
		return false
	}
	return o.Children.Get(c.Role) == nil && o.MachineUses(c)
}

// ObsoleteChildren returns the bootstrap and infrastructure objects that no Machine will use. An object is
// obsolete if no Machine is scheduled, if it is being deleted, or if it was created from an older spec.
func (s Snapshot) ObsoleteChildren() []*unstructured.Unstructured {
	obsolete := slices.Clone(s.PreviousKindChildren)
	for _, c := range s.Sources.All() {
		obj := s.Children.Get(c.Role)
		if obj == nil {
			continue
		}

		isUnwanted := s.Want != schedule.On || IsDeleting(obj)
		if isUnwanted || providers.HashOf(obj) != c.Hash {
			obsolete = append(obsolete, obj)
		}
	}
	return obsolete
}

// WithChild returns a copy of the snapshot that includes obj, an object with the ScheduledMachine's
// name. If the ScheduledMachine owns obj, it is stored as a bootstrap or infrastructure object. Otherwise it
// is stored as a name conflict, provided that the spec uses its kind.
func (s Snapshot) WithChild(gk schema.GroupKind, obj *unstructured.Unstructured) Snapshot {
	owned := s.OwnsChild(obj)
	for _, c := range s.Sources.All() {
		if c.Kind != gk {
			continue
		}
		if owned {
			s.Children.Set(c.Role, obj)
		} else if s.NameConflict == nil {
			s.NameConflict = obj
		}
		return s
	}

	if owned {
		s.PreviousKindChildren = append(slices.Clone(s.PreviousKindChildren), obj)
	}
	return s
}
