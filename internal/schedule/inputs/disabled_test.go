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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDisabledScheduleReportsTheEffectOnItsObjectAndWhereToSetWhenDisabled(t *testing.T) {
	disabled := v1alpha1.Schedule{OnDemand: true, Enabled: new(false)}
	referring := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}
	shared := schedule.Shared{{Name: "office"}: &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Name: "office"}, Spec: disabled}}
	ofMachine := func(s v1alpha1.Schedule) string {
		sm := &v1alpha1.ScheduledMachine{Spec: v1alpha1.ScheduledMachineSpec{Schedule: s}}
		plan, _ := Objects{ScheduledMachine: sm, Shared: shared}.Plan() // A disabled schedule precedes the other errors.
		return plan.At(time.Time{}).Message
	}
	ofPool, _ := PoolObjects{ScheduledPool: &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{Schedule: disabled}}}.Plan()

	g := NewWithT(t)
	g.Expect(ofMachine(disabled)).To(Equal("spec.schedule.enabled is false: a running Machine keeps running, and no new Machine is created. " +
		"To shut down as at the end of a window instead, set whenDisabled: Stop in the schedule"))
	g.Expect(ofMachine(referring)).To(Equal("SharedSchedule office: spec.enabled is false: a running Machine keeps running, and no new Machine is created. " +
		"To shut down the Machines of all its users instead, set whenDisabled: Stop in the SharedSchedule"))
	g.Expect(ofPool.At(time.Time{}).Message).To(Equal("spec.schedule.enabled is false: a pool wakes, and does not shrink. " +
		"To shut down as at the end of a window instead, set whenDisabled: Stop in the schedule"))
}
