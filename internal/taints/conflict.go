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

package taints

import (
	"fmt"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// ConflictReason identifies why a taint cannot be changed as declared. Every reason except DeclaredTwice and
// RemovedRepeatedly is also the name of an entry in [Rules].
type ConflictReason string

// Reasons of a [Conflict]. [Rules] defines when each one applies.
const (
	ClaimedByMachine ConflictReason = "ClaimedByMachine"
	HeldByMachine    ConflictReason = "HeldByMachine"
	// ChangedByOther means that another user or controller changed the value of a taint that the provider
	// applied. The provider remembers its own value, and manages the taint again if the change is undone.
	ChangedByOther ConflictReason = "ChangedByOther"
	HeldByOther    ConflictReason = "HeldByOther"
	// ChangedUndeclared means that a taint is no longer declared, but stays on the Node because another user or
	// controller changed its value. It is reported only once, because the provider then stops tracking the
	// taint.
	ChangedUndeclared ConflictReason = "ChangedUndeclared"
	// DeclaredTwice means that a ScheduledMachine or ScheduledPool and its Cluster declare different values for the
	// same taint. The object's value takes precedence.
	DeclaredTwice ConflictReason = "DeclaredTwice"
	// RemovedRepeatedly means that another user or controller keeps removing a taint that the provider restores.
	RemovedRepeatedly ConflictReason = "RemovedRepeatedly"
)

// Conflict describes a taint that the provider leaves unchanged because another user or controller owns it.
type Conflict struct {
	// Key and Effect identify the taint.
	Key    string
	Effect v1alpha1.TaintEffect
	// Declared is the desired value of the taint. It is unused if the taint is no longer declared.
	Declared string
	// Present is the taint's value on the Node. It is unused if Reason is ClaimedByMachine. If Reason is
	// DeclaredTwice, it is the object's value.
	Present string
	// Applied is the value that the provider last applied. It is used if Reason is ChangedByOther or
	// ChangedUndeclared.
	Applied string
	// Reason is the kind of conflict.
	Reason ConflictReason

	// appliedUnknown is true if the applied-taints annotation lists the taint without a value.
	appliedUnknown bool
}

// Undeclared reports whether the conflicting taint is no longer declared. Such a conflict does not mean that a
// declared taint is missing from the Node.
func (c Conflict) Undeclared() bool {
	return c.Reason == ChangedUndeclared
}

// EndsWith reports whether the conflict ends once Cluster API has propagated the given taints of the Machine.
func (c Conflict) EndsWith(ofMachine []v1alpha1.NodeTaint) bool {
	isOfMachine := c.Reason == HeldByMachine || c.Reason == ClaimedByMachine
	return isOfMachine && slices.Contains(ofMachine, v1alpha1.NodeTaint{Key: c.Key, Value: c.Declared, Effect: c.Effect})
}

// String describes the taint and its conflicting values, for use in a condition message.
func (c Conflict) String() string {
	name := c.Key + ":" + string(c.Effect)
	switch c.Reason {
	case ChangedByOther:
		if c.appliedUnknown {
			return fmt.Sprintf("Taint %s should have the value %q, but has %q on the Node. It is left unchanged because the Node's ownership annotation does not record which value 5-Spot applied", name, c.Declared, c.Present)
		}
		return fmt.Sprintf("Taint %s should have the value %q, but another user or controller changed it from %q to %q",
			name, c.Declared, c.Applied, c.Present)
	case ChangedUndeclared:
		if c.appliedUnknown {
			return fmt.Sprintf("Taint %s is no longer declared but stays on the Node with the value %q, because the Node's ownership annotation does not record which value 5-Spot applied", name, c.Present)
		}
		return fmt.Sprintf("Taint %s is no longer declared, but stays on the Node because another user or controller changed its value from %q to %q",
			name, c.Applied, c.Present)
	case HeldByMachine:
		return fmt.Sprintf("Taint %s should have the value %q, but the Machine's own spec.taints sets it to %q",
			name, c.Declared, c.Present)
	case ClaimedByMachine:
		return fmt.Sprintf("Taint %s with the value %q cannot be added, because Cluster API manages it through the Machine's own spec.taints (Node annotation %s)",
			name, c.Declared, MachineTaintsAnnotation)
	case DeclaredTwice:
		return fmt.Sprintf("Taint %s has the value %q in spec.nodeTaints but %q in the Cluster's nodeTaints variable, so the first value is used",
			name, c.Present, c.Declared)
	case RemovedRepeatedly:
		const remedy = "Stop that controller from removing the taint, or delete the taint from nodeTaints"
		return fmt.Sprintf("Another user or controller keeps removing the taint %s, so 5-Spot restores it with a growing delay. %s", name, remedy)
	default: // HeldByOther
		return fmt.Sprintf("Taint %s should have the value %q, but another user or controller set it to %q", name, c.Declared, c.Present)
	}
}
