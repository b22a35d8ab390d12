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

package desired_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestUpdatedMachineIsMarkedAsKeptOnlyIfAWindowCancelsAnOverdueDrain(t *testing.T) {
	for _, isOverdue := range []bool{false, true} {
		g, s := NewWithT(t), NewSnapshot(schedule.On, Running, Joined)
		shutdown.Drain{Started: Noon.Add(-time.Hour)}.SetOn(&s.Machine.ObjectMeta)
		s.ScheduledMachine.Status.Outcome = &v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1, Overdue: isOverdue}}
		conditions.Set(s.ScheduledMachine, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.WaitingForShutdownGraceReason, "Pod team/db"))

		warning := shutdown.DescribeKept(desired.UpdatedMachine(s), true)
		g.Expect(strings.Contains(warning, "It is outdated") && strings.HasSuffix(warning, "Pod team/db")).To(Equal(isOverdue), warning)
	}
}
