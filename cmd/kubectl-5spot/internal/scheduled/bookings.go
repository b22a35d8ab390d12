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

package scheduled

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// PlanForTimes returns the plan in whose time zone times are parsed and printed: the first booked schedule, or
// a plan in UTC if none could be read.
func PlanForTimes(found targets.Result) *schedule.Plan {
	for _, t := range found.Targets {
		plans := t.Plans()
		if len(plans) > 0 {
			return plans[0]
		}
	}
	plan, _ := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{OnDemand: true}}, field.NewPath("schedule"))
	return plan
}
