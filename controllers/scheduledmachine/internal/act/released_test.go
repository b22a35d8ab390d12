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

package act

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// TestGracePeriodStartedByAReleaseContinues checks that a grace period started by a release continues after an upgrade.
func TestGracePeriodStartedByAReleaseContinues(t *testing.T) {
	for _, file := range []string{"v0.1.0/shutting-down.yaml", "v0.1.1/shutting-down.yaml"} {
		t.Run(file, func(t *testing.T) {
			const impact = "an upgrade would restart the grace period"
			g, o := NewWithT(t), NewSnapshot(schedule.Off, Running)
			o.ScheduledMachine = &v1alpha1.ScheduledMachine{}
			g.Expect(yaml.Unmarshal([]byte(Stored(t, file)[0]), o.ScheduledMachine)).To(Succeed())
			o.ScheduledMachine.ManagedFields = nil
			o.Clock = state.Clock{Now: o.ScheduledMachine.CreationTimestamp.Add(time.Hour)}
			o.LastTransition = time.Time{}
			since := o.ScheduledMachine.Annotations[v1alpha1.ShutdownSinceAnnotation]
			a := actorWith(o.ScheduledMachine, o.Machine)
			o, err := a.recordShutdown(t.Context(), o, decide.Step{})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(o.Machine.Annotations).To(HaveKeyWithValue(v1alpha1.ShutdownSinceAnnotation, since), impact)
			g.Expect(o.ScheduledMachine.Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation))
		})
	}
}

// The shutdown annotation must be removed before the status is written. Once the status no longer reports the shutdown,
// the manager assumes that the annotation came from Git, and never removes it.
func TestStatusWaitsForRemovalOfLegacyShutdown(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Off)
	o.ScheduledMachine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: Noon.Format(time.RFC3339)}
	a := actorWith(o.ScheduledMachine)
	g.Expect(a.Client.Update(t.Context(), o.ScheduledMachine.DeepCopy())).To(Succeed())
	o, err := a.recordShutdown(t.Context(), o, decide.Step{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.Freshness).To(Equal(state.Outdated))
}

func TestHostClaimedByAReleaseStaysTaken(t *testing.T) {
	g := NewWithT(t)
	claim := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(Stored(t, "v0.1.3/remotemachine.yaml")[0]), claim)).To(Succeed())
	message, err := startOrWait(t, withFrozenCache(claim), onSharedHost(claim.GetNamespace(), "night-shift"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(message).To(ContainSubstring("RemoteMachine day-shift uses"), "after an upgrade, two Machines would use one host")
}
