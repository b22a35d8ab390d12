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

package inputs

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// If spec.startEarly is auto, measured startup times determine how early a Machine is created.
const (
	// defaultAutoEarlyStart applies until the first measurement.
	defaultAutoEarlyStart = 10 * time.Minute
	// MaxAutoEarlyStart is the upper limit.
	MaxAutoEarlyStart = time.Hour
)

// EarlyStart returns how long before each window the Machine should be created. If startEarly is auto, it uses the
// second-longest startup time in history (or the only one), rounded up to a minute. The longest is ignored so that
// one slow start at the infrastructure provider does not make later Machines start much too early.
func EarlyStart(startEarly string, history []v1alpha1.MachineStart) time.Duration {
	if startEarly != v1alpha1.StartEarlyAuto {
		fixed, _ := parseDuration(startEarly)
		return fixed
	}
	if len(history) == 0 {
		return defaultAutoEarlyStart
	}

	durations := lists.Map(history, func(start v1alpha1.MachineStart) time.Duration { return start.Ready.Sub(start.Created.Time) })
	slices.Sort(durations)
	estimate := durations[max(len(durations)-2, 0)] + time.Minute - 1
	return min(max(estimate.Truncate(time.Minute), time.Minute), MaxAutoEarlyStart)
}

// maxStartHistory is the maximum number of entries in status.lastStarts.
const maxStartHistory = 5

// AppendStart adds a measured start to the history that [EarlyStart] reads, and drops the oldest entry if the
// history is full.
func AppendStart(history []v1alpha1.MachineStart, start v1alpha1.MachineStart) []v1alpha1.MachineStart {
	history = append(history, start)
	return history[max(len(history)-maxStartHistory, 0):]
}

func validateEarly(path *field.Path, value string) field.ErrorList {
	if _, valid := parseDuration(value); valid || value == "" || value == v1alpha1.StartEarlyAuto {
		return nil
	}
	return field.ErrorList{field.Invalid(path, value, "must be auto, or a duration of at most 24h in hours, minutes and seconds, such as 10m")}
}

// EarlyStartAnnotation holds the measured lead time with which a Machine was created, such as 25m0s. A move or
// restore loses status.lastStarts, and the default lead time could then shut down a Machine that is starting early.
const EarlyStartAnnotation = "5spot.finos.org/early-start"

// RecordEarlyStart sets [EarlyStartAnnotation] on a new Machine, if the lead time was measured.
func RecordEarlyStart(machine *metav1.ObjectMeta, sm *v1alpha1.ScheduledMachine) {
	if sm.Spec.StartEarly == v1alpha1.StartEarlyAuto && len(sm.Status.LastStarts) > 0 {
		metav1.SetMetaDataAnnotation(machine, EarlyStartAnnotation, EarlyStart(sm.Spec.StartEarly, sm.Status.LastStarts).String())
	}
}

func (o Objects) earlyStart() time.Duration {
	sm := o.ScheduledMachine
	if o.Machine != nil && sm.Spec.StartEarly == v1alpha1.StartEarlyAuto && len(sm.Status.LastStarts) == 0 {
		if recorded, valid := parseDuration(o.Machine.Annotations[EarlyStartAnnotation]); valid {
			return min(recorded, MaxAutoEarlyStart)
		}
	}
	return EarlyStart(sm.Spec.StartEarly, sm.Status.LastStarts)
}
