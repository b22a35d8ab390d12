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
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestNewMachineTakesTheVacantPlaceAmongTheNotifiedMachines(t *testing.T) {
	f := OpenPool("early", "late", "new")
	o := WithRemovals(f, f.MD, 1, 0)
	for i, r := range o.Scheduled.Removals {
		shutdown.PoolRecord{Stage: shutdown.Notified, Drain: r.Drain, Notices: r.Notices}.SetOn(&f.Machines[i].ObjectMeta)
	}
	got := decide.Next(o, f.Now).Shutdowns
	NewWithT(t).Expect([]int{got["early"].Drain.Hour(), got["new"].Drain.Hour(), got["late"].Drain.Hour()}).To(Equal([]int{13, 13, 14}))
}
