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

package observe

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestChildWithHoldUntilTainted(t *testing.T) {
	const tainted = `{"joinConfiguration": {"nodeRegistration": {"taints": [{"key": "` + v1alpha1.PendingTaint + `", "effect": "NoSchedule"}]}}}`
	for name, row := range map[string]struct {
		hold                      bool
		kind, spec, want, wantErr string
	}{
		"option off":       {false, "KubeadmConfig", `{}`, `{}`, ""},
		"another provider": {true, "TalosConfig", `{}`, `{}`, ""},
		"empty spec":       {true, "KubeadmConfig", `{}`, tainted, ""},
		"no spec":          {true, "KubeadmConfig", ``, tainted, ""},
		"null spec":        {true, "KubeadmConfig", `null`, tainted, ""},
		"malformed parent": {true, "KubeadmConfig", `{"joinConfiguration": []}`, "", "joinConfiguration must be an object"},
		"malformed taints": {true, "KubeadmConfig", `{"joinConfiguration": {"nodeRegistration": {"taints": "a"}}}`, "", "taints must be a list"},
	} {
		t.Run(name, func(t *testing.T) {
			g, o := NewWithT(t), NewSnapshot(schedule.On, func(o *state.Snapshot) {
				o.ScheduledMachine.Spec.HoldUntilTainted, o.ScheduledMachine.Spec.BootstrapSpec.Kind, o.ScheduledMachine.Spec.BootstrapSpec.Spec.Raw = row.hold, row.kind, []byte(row.spec)
			})
			obj, _, err := (&Observer{}).NextMachine(o).Child(t.Context(), providers.Client{}, o.Sources.Bootstrap)
			if row.wantErr != "" {
				g.Expect(err).To(MatchError(And(HavePrefix("spec.bootstrapSpec: "), HaveSuffix(row.wantErr))))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(json.Marshal(obj.Object["spec"])).To(MatchJSON(row.want))
		})
	}
}
