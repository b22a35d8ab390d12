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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Start is the stored start of a ScheduledMachine's grace period. It is kept in an annotation on the Machine. There
// it survives a manager restart and `clusterctl move`, and a GitOps tool cannot overwrite it.
type Start struct {
	// Time is zero if there is no Machine, or if the annotation is missing or invalid.
	Time time.Time
	// Legacy is true if an earlier release stored the annotation on the ScheduledMachine instead.
	Legacy bool
}

// StartOf reads the start of the grace period. machine may be nil.
func StartOf(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) Start {
	o := inputs.Objects{ScheduledMachine: sm, Machine: machine}
	return Start{Time: o.ShutdownSince(), Legacy: o.HasLegacyShutdown()}
}

// SetOn writes the annotation, or removes it if the time is zero.
func (s Start) SetOn(o *metav1.ObjectMeta) {
	setTime(o, v1alpha1.ShutdownSinceAnnotation, s.Time)
}

func setTime(o *metav1.ObjectMeta, annotation string, t time.Time) {
	if t.IsZero() {
		delete(o.Annotations, annotation)
	} else {
		metav1.SetMetaDataAnnotation(o, annotation, t.UTC().Format(time.RFC3339Nano))
	}
}

// HasBegun reports whether shutdown has already begun: the Machine or its ScheduledMachine is being deleted, or the
// grace period or the drain has started.
func HasBegun(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	o := inputs.Objects{ScheduledMachine: sm, Machine: machine}
	return o.Going() || StageOf(machine) == Draining
}
