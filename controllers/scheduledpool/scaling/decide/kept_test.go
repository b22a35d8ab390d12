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

package decide_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestWindowMarksAMachineAsKeptOnlyIfItsDrainWasOverdue(t *testing.T) {
	for lasted, isKept := range map[time.Duration]bool{time.Minute: false, 5 * time.Hour: true} {
		g, f := NewWithT(t), poolDrainedByManager(2)
		f.Settle()
		reportAttempt(f, 0, shutdown.Attempt{IsRefused: true, Message: "Pod team/db"})
		f.Now = f.Now.Add(lasted)
		f.Transition(schedule.On)
		g.Expect(f.Settle()).NotTo(ContainSubstring("Draining"))

		warning := shutdown.DescribeKept(&f.Machines[0], false)
		g.Expect(strings.Contains(warning, "team/db")).To(Equal(isKept), warning)
	}
}

func TestClosingThatRemovesAnotherMachineEndsTheMarkOfAKeptOne(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(2)
	f.Sources[0].WhenIdle, f.Sources[0].GracePeriod = false, 0
	shutdown.MarkKept(&f.Machines[2].ObjectMeta, &f.Machines[2], "Pod team/db")

	g.Expect(f.Settle()).To(Equal("2 a:Removing"))
	g.Expect(f.Machines[2].Annotations).NotTo(HaveKey(shutdown.KeptAnnotation))
}
