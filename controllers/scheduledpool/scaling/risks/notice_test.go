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

package risks

import (
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestMachinePoolIsNotifiedOnlyBeforeItReachesZero(t *testing.T) {
	g, f := NewWithT(t), OpenPool("a", "b")
	toZero, toOne := WithRemovals(f, &clusterv1.MachinePool{}, 0), WithRemovals(f, &clusterv1.MachinePool{}, 1)
	g.Expect(decide.Next(toZero, f.Now).Shutdowns).To(HaveLen(2))
	g.Expect(noticeRisk(toZero)).To(BeEmpty())
	g.Expect(decide.Next(toOne, f.Now).Shutdowns).To(BeEmpty())
	g.Expect(noticeRisk(toOne)).To(ContainSubstring("only to a scale-down to 0"))
}

func TestNoticeRiskReportsAFailedWriteAndARollout(t *testing.T) {
	g, f := NewWithT(t), OpenPool("a", "b")
	o := WithRemovals(f, f.MD, 1)
	shutdown.PoolRecord{Stage: shutdown.Notified, Notices: o.Scheduled.Removals[0].Notices, Problem: "rejected"}.SetOn(&f.Machines[1].ObjectMeta)
	g.Expect(noticeRisk(o)).To(MatchRegexp("Machine b .*: rejected"))
	Outdate(&f.Machines[0])
	g.Expect(noticeRisk(o)).To(HavePrefix("During the rollout"))
}
