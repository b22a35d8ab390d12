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

package decide

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
)

// DrainLimit returns no limit during a pause. Cluster API still enforces the Machine's own timeout then.
func (o *Observed) DrainLimit(d Step, m *clusterv1.Machine) shutdown.DrainLimit {
	if d.IsPaused() {
		return shutdown.DrainLimit{}
	}
	return d.WithRequestedTimeout(o.Current.DrainLimitOf(m))
}

// StartsDrain reports whether a step asks for the first evictions on any Node.
func (o *Observed) StartsDrain(d Step) bool {
	return slices.ContainsFunc(o.Members(), func(m Member) bool {
		return m.Stage != shutdown.Draining && d.Shutdowns[m.Machine.Name].Stage == shutdown.Draining
	})
}

// WantsDrainOf reports whether the drain that is requested for a Machine is still due.
func (d Step) WantsDrainOf(machine string) bool {
	isCertain := d.Obstacle == nil && !d.Waiting
	return isCertain && d.Shutdowns[machine].Stage == shutdown.Draining && !slices.Contains(d.NewDrains, machine)
}

// AnnotationsOf returns the annotations that a step gives a Machine. If the step has no stage for it, they cancel any shutdown.
func (o *Observed) AnnotationsOf(d Step, m *clusterv1.Machine, realNow time.Time) map[string]string {
	desired := &metav1.ObjectMeta{Annotations: maps.Clone(m.Annotations)}
	setShutdown(desired, d.Shutdowns[m.Name])
	o.updateKept(d, m, desired, realNow)
	if slices.Contains(d.NewDrains, m.Name) {
		o.DrainOwners.NewRequest(m, realNow).SetOn(desired)
	}
	return desired.Annotations
}

// setShutdown moves a Machine to another stage, which discards its Pod count. Without a stage, a Machine that took part in
// a shutdown is reopened. It changes the delete-machine annotation only if this controller set it.
func setShutdown(machine *metav1.ObjectMeta, desired shutdown.PoolRecord) {
	current := shutdown.PoolRecordOf(machine)
	if desired.Stage == shutdown.Running && current.Stage != shutdown.Running {
		desired.Stage = shutdown.Reopening
	}

	keepsStage := desired.Stage == current.Stage && desired.Since == current.Since && desired.IsEarly == current.IsEarly
	keepsDrain := equality.Semantic.DeepEqual(desired.DrainLimit, current.DrainLimit) && desired.Attempt.IsZero() == current.Attempt.IsZero()
	keepsNotice := desired.Drain.Equal(current.Drain) && slices.Equal(desired.Notices, current.Notices)
	if !keepsStage || !keepsDrain || !keepsNotice {
		desired.SetOn(machine)
	}

	isDrained := desired.Stage == shutdown.Removing && desired.Attempt.IsOver && !desired.Attempt.IsLeftToClusterAPI
	shutdown.SetSkipsAfterOwnDrain(machine, isDrained)

	markedBy, isMarked := machine.Annotations[clusterv1.DeleteMachineAnnotation]
	switch {
	case desired.Stage == shutdown.Removing && !isMarked:
		metav1.SetMetaDataAnnotation(machine, clusterv1.DeleteMachineAnnotation, ownership.FieldManager)
	case desired.Stage != shutdown.Removing && markedBy == ownership.FieldManager:
		delete(machine.Annotations, clusterv1.DeleteMachineAnnotation)
	}
}
