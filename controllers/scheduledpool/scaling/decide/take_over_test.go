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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDecideTakesOverFromEveryOwner(t *testing.T) {
	for name, own := range map[string]func(*Fixture){
		"Helm":         func(*Fixture) {},
		"the topology": func(f *Fixture) { f.InTopology("").Replicas = new(int32(3)) },
		"a client-side apply": func(f *Fixture) {
			f.MD.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{"replicas":3}}`
		},
		"a tool that had pinned the pool": func(f *Fixture) { f.MD.Annotations[sizing.RecordAnnotation] = "3 pinned" },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), TakenOver(nil)
			own(f)
			g.Expect(f.Settle()).To(Equal("0"))
			g.Expect(f.Step().Condition.Reason).To(Equal("OutOfWindow"))
			g.Expect(f.Observe().Claims().ClientSideApplyRisk()).To(BeEmpty())
			g.Expect(f.MD.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsSize))
			f.Transition(schedule.On)
			g.Expect(f.Settle()).To(Equal("3"))
			g.Expect(f.MD.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsNothing))
		})
	}
}

func TestDecideLeavesAMachinePoolToAnExternalAutoscalerDespiteTakeOver(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil)
	mp := &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: new(int32(3))}}
	mp.Annotations = map[string]string{clusterv1.ReplicasManagedByAnnotation: "aks"}
	d := decide.Next(decide.Observe(f.Cluster, pool.Of(mp), nil, pool.Of(mp).Input(f.Sources, f.Now)), f.Now)
	g.Expect(pool.Of(mp).Has(d.State)).To(BeTrue())
	g.Expect(d.Condition.Message).To(And(ContainSubstring("external autoscaler"), Not(ContainSubstring("takeOver"))))
}

func TestDecideReturnsAPoolToItsOwnSizeWhenTakeOverEnds(t *testing.T) {
	for name, row := range map[string]struct {
		end     func(*Fixture)
		message string
	}{
		"the field is removed": {func(f *Fixture) { f.Sources[0].TakeOver = false }, "set takeOver: true.*remove spec.replicas.*Helm needs --force-conflicts"},
		"the policy is deleted": {
			func(f *Fixture) { f.TakeOverPolicyMissing = true },
			"helm applies the size of the pool: apply the release file take-over-policy.yaml.*Alternatively, .*remove spec.replicas.*--force-conflicts",
		},
		"the schedule is deleted": {end: func(f *Fixture) { f.Sources = nil }},
	} {
		for form, inside := range map[string]*sizing.Size{"hibernation": nil, "both sizes": new(sizing.Exactly(5))} {
			t.Run(name+", "+form, func(t *testing.T) {
				g, f := NewWithT(t), TakenOver(inside).WithBounds("1", "6")
				g.Expect(f.Settle()).To(Equal("0 in 0-0"))
				row.end(f)
				g.Expect(f.Settle()).To(Equal("3 in 1-6"))
				g.Expect(f.MD.Annotations).NotTo(Or(HaveKey(sizing.TakeOverAnnotation), HaveKey(sizing.SavedReplicasAnnotation)))
				if row.message != "" {
					g.Expect(f.Step().Condition).To(And(HaveField("Reason", sizing.ReplicasPinnedReason), HaveField("Message", MatchRegexp(row.message))))
				}
			})
		}
	}
}

func TestDecideLeavesAPoolToItsToolAfterHandingItBackWithoutThePolicy(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil)
	f.Settle()
	f.TakeOverPolicyMissing = true
	f.Step()
	f.MD.ManagedFields = nil // The API server transfers ownership of a changed field to the field manager that changed it.
	f.Own("helm", OtherField)
	f.Own(ownership.TakeOverManager, ReplicasField).Operation = metav1.ManagedFieldsOperationUpdate
	g.Expect(f.Settle()).To(Equal("3"))
	g.Expect(f.Step().Condition.Message).To(MatchRegexp("helm applies the size.*take-over-policy.yaml.*remove spec.replicas.*--force-conflicts"))

	f.MD.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
	g.Expect(f.Settle()).To(Equal("0"))
}

func TestDecideKeepsAPoolWithoutAnotherOwnerAsleepWhenTakeOverEnds(t *testing.T) {
	for name, end := range map[string]func(*Fixture){
		"the field is removed":  func(f *Fixture) { f.Sources[0].TakeOver = false },
		"the policy is deleted": func(f *Fixture) { f.TakeOverPolicyMissing = true },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), TakenOver(nil)
			f.MD.ManagedFields = nil
			f.Settle()
			end(f)
			g.Expect(f.Settle()).To(Equal("0"))
			g.Expect(f.MD.Annotations).NotTo(HaveKey(sizing.TakeOverAnnotation))
			f.Transition(schedule.On)
			g.Expect(f.Settle()).To(Equal("3"))
		})
	}
}

func TestDecideSchedulesAPoolThatNoToolPinsWithoutThePolicy(t *testing.T) {
	for name, prepare := range map[string]func(*Fixture){
		"no owner": func(*Fixture) {},
		"handed over": func(f *Fixture) {
			f.Own("flux", ReplicasField)
			f.Own(ownership.FieldManager, ReplicasField)
			f.MD.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		},
		"left alone by an earlier release": func(f *Fixture) { f.MD.Annotations[sizing.RecordAnnotation] = "3 pinned" },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), NewFixture(3, Closed(nil, sizing.Exactly(0)))
			f.Sources[0].TakeOver = true
			f.TakeOverPolicyMissing = true
			prepare(f)
			g.Expect(f.Settle()).To(Equal("0"))
			g.Expect(f.Step().Condition).To(And(HaveField("Reason", "OutOfWindow"), HaveField("Message", Not(ContainSubstring("policy")))))
			g.Expect(f.MD.Annotations).NotTo(HaveKey(sizing.TakeOverAnnotation))
			f.Transition(schedule.On)
			g.Expect(f.Settle()).To(Equal("3"))
		})
	}
}

func TestDecideNamesTheMissingPolicyIfAToolOverwritesTheSize(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil)
	f.TakeOverPolicyMissing = true
	f.MD.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
	g.Expect(f.Settle()).To(Equal("0"))
	*f.MD.Spec.Replicas = 3
	g.Expect(f.Step().Condition.Message).To(And(
		MatchRegexp("helm overwrote.*apply the release file take-over-policy.yaml"), Not(ContainSubstring("set takeOver"))))
}

func TestDecideKeepsTheBoundsThatAToolWritesWhileNodesStart(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil).WithBounds("1", "6")
	f.Settle()
	f.Transition(schedule.On)
	f.Step()
	g.Expect(f.String()).To(Equal("3 in 1-3"))
	g.Expect(f.MD.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsBounds))
	f.MD.Annotations[sizing.SavedBoundsAnnotation] = `{"min":"2","max":"9"}`
	g.Expect(f.Settle()).To(Equal("3 in 2-9"))
}
