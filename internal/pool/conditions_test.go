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

package pool_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

func TestVerdictKeepsItsSeverityWhateverItsMessageSays(t *testing.T) {
	findings := []health.Finding{
		health.Warning.Because(v1alpha1.DisabledReason, ""), health.Warning.Because("OfALaterRelease", ""),
		health.OfPause("", pause.DelaysNothing), health.Problem.Because(v1alpha1.PoolSchedulePausedReason, ""),
		health.Problem.Because(v1alpha1.PoolScalingDownReason, ""),
	}
	for _, row := range health.Reasons {
		for _, reason := range row.Names {
			findings = append(findings, health.Of(reason, ""))
		}
	}

	for _, want := range findings {
		md := &clusterv1.MachineDeployment{}
		c := pool.VerdictCondition(want)
		c.Message = "Something else"
		conditions.Set(md, c)
		if want.Health == health.OK { // The verdict repeats the reason of the schedule, such as Disabled.
			conditions.Set(md, metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: metav1.ConditionFalse, Reason: want.Reason})
		}

		verdict, _ := pool.Of(md).Verdict()
		NewWithT(t).Expect(verdict).To(Equal(want.Health.Because(want.Reason, c.Message)))
	}
}
