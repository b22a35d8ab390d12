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

package closing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestDrainEvictsNothingWithoutItsCordon(t *testing.T) {
	for name, cordon := range map[string]shutdown.Cordon{"no cordon": {}, "that of a cancelled drain": shutdown.Drain{Started: time.Unix(1, 0)}.Cordon()} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			f.node.Spec.Unschedulable = false
			cordon.SetOn(f.node)
			d, r := f.drainer(pod("web")), f.overdue()
			g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("Postponed", true), HaveField("IsOver", false)))

			r.Now = r.Now.Add(cordonPatience)
			g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("Postponed", false), HaveField("Obstacle", ContainSubstring("until the manager has cordoned Node pc-1"))))
			g.Expect(f.evicted).To(BeEmpty())
		})
	}
}
