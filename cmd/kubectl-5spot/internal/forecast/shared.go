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

package forecast

import (
	"cmp"
	"fmt"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

const sharedScheduleKind = "SharedSchedule"

// Shared returns a preview of a SharedSchedule, without any exceptions or overrides of the objects that reference
// it. readErr is the error from reading related objects from the cluster, if any.
func Shared(objects inputs.SharedObjects, readErr error, now time.Time, at string, weeks int) (*Preview, error) {
	shared := objects.SharedSchedule
	actualPlan, errs := objects.Plan()
	if len(errs) > 0 {
		return nil, fmt.Errorf("SharedSchedule %s: %w", shared.Name, errs.ToAggregate())
	}

	p := &Preview{Kind: sharedScheduleKind, Name: shared.Name}
	planInputs := schedule.Inputs{Own: shared.Spec, Override: objects.Override, Shared: objects.Others, Namespace: shared.Namespace}
	if err := p.addCalendar(calendarRequest{inputs: planInputs, actual: actualPlan, readErr: readErr, now: now, at: at, weeks: weeks}); err != nil {
		return nil, err
	}
	return p, nil
}

// previewableInputs adjusts the inputs so that a calendar can be shown even if the controller would not
// follow the schedule. It enables a disabled schedule. If exceptionsFrom lists SharedSchedules that are
// unavailable, it treats them as empty and returns their names.
func previewableInputs(in schedule.Inputs) (adjusted schedule.Inputs, missing []string) {
	known := schedule.Shared{}
	in.Own.Enabled = nil
	exceptionSources := schedule.References(v1alpha1.Schedule{ExceptionsFrom: in.Own.ExceptionsFrom}, in.Namespace)
	if in.Own.Ref != nil {
		key := schedule.ReferenceKey(*in.Own.Ref, in.Namespace)
		if in.Shared[key] == nil {
			return in, nil // The referenced SharedSchedule defines the days and hours, so an empty one cannot replace it.
		}
		known[key] = in.Shared[key].DeepCopy()
		known[key].Spec.Enabled = nil
		exceptionSources = append(exceptionSources, schedule.References(known[key].Spec, key.Namespace)...)
	}

	for _, key := range exceptionSources {
		if known[key] = cmp.Or(known[key], in.Shared[key]); known[key] == nil {
			known[key] = &v1alpha1.SharedSchedule{}
			missing = append(missing, key.String())
		}
	}

	in.Shared = known
	return in, missing
}
