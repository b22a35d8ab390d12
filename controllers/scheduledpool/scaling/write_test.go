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

package scaling

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestEmitScalingEventsWarnsIfThePoolReachesZeroDuringARollout(t *testing.T) {
	for name, row := range map[string]struct {
		from, to   int32
		rollingOut bool
		warns      bool
	}{
		"the pool reaches zero": {2, 0, true, true},
		"a Machine remains":     {2, 1, true, false},
		"the pool was empty":    {0, 0, true, false},
		"the rollout has ended": {2, 0, false, false},
	} {
		f := NewFixture(row.from, Closed(new(sizing.Exactly(2)), sizing.Exactly(row.to)))
		if row.rollingOut {
			f.ClusterAPIDrains = true
			Outdate(&f.WithMachines("a").Machines[0])
		}
		events := record.NewFakeRecorder(10)
		o := f.Observe()
		(&Reconciler{Recorder: events}).emitScalingEvents(o, decide.Next(o, f.Now))
		close(events.Events)
		var emitted []string
		for event := range events.Events {
			emitted = append(emitted, event)
		}
		warns, err := ContainElement(HavePrefix("Warning RolloutInterrupted Scaled to 0 during a rollout")).Match(emitted)
		NewWithT(t).Expect(warns, err).To(Equal(row.warns), name)
	}
}

func TestEmitScalingEventsNamesTheFeatureGateThatLeavesAPoolEmpty(t *testing.T) {
	for variable, remedy := range map[string]string{
		`{` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`: "add ScheduledPools=true",
		"": "give it a schedule",
	} {
		f := NewFixture(0)
		f.InTopology(variable)
		f.MD.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.Exactly(0), Since: Noon}}.Annotations()
		p := pool.Of(f.MD)
		o := decide.Observe(f.Cluster, p, nil, p.Input(nil, f.Now))
		events := record.NewFakeRecorder(10)
		(&Reconciler{Recorder: events, IgnoreVariable: true}).emitScalingEvents(o, decide.Next(o, f.Now))
		NewWithT(t).Expect(events.Events).To(Receive(And(HavePrefix("Warning LeftEmpty "), ContainSubstring(remedy))))
	}
}

func TestDecideNamesAToolThatRevertsTheSizeAfterTheHandover(t *testing.T) {
	for fields, lines := range map[string]string{ReplicasField: "spec.replicas", BoundsFields: "the annotations"} {
		g, f := NewWithT(t), NewFixture(3, Closed(nil, sizing.Exactly(0))).WithBounds("1", "5")
		f.MD.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		f.Own("flux", fields)
		g.Expect(f.Settle()).To(Equal("0 in 0-0"))
		g.Expect(f.Step().Condition.Status).To(Equal(metav1.ConditionTrue))

		*f.WithBounds("1", "5").MD.Spec.Replicas = 3
		g.Expect(f.Settle()).To(Equal("3 in 1-5"), "the size is not written again")
		g.Expect(f.Step().Condition).To(And(HaveField("Reason", sizing.ReplicasPinnedReason), HaveField("Message", MatchRegexp("flux overwrote .* remove "+lines))))
		g.Expect(wouldHideRevert(f.Observe(), f.Step())).To(BeTrue())

		f.Own("kubectl", fields)
		g.Expect(f.Step().Condition.Status).To(Equal(metav1.ConditionTrue), "the tool only repeats what a user set")
	}
}
