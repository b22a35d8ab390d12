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
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// takenOver returns a pool of three that Helm applies, and whose window has closed.
func takenOver(inside *sizing.Size) *fixture {
	f := newFixture(3, closed(inside, sizing.Exactly(0)))
	f.sources[0].TakeOver = true
	f.own("helm", replicasField)
	return f
}

func TestDecideTakesOverFromEveryOwner(t *testing.T) {
	for name, own := range map[string]func(*fixture){
		"Helm":         func(*fixture) {},
		"the topology": func(f *fixture) { f.inTopology("").Replicas = new(int32(3)) },
		"a client-side apply": func(f *fixture) {
			f.md.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{"replicas":3}}`
		},
		"a tool that had pinned the pool": func(f *fixture) { f.md.Annotations[sizing.RecordAnnotation] = "3 pinned" },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), takenOver(nil)
			own(f)
			g.Expect(f.settle()).To(Equal("0"))
			g.Expect(f.step().Condition.Reason).To(Equal("OutOfWindow"))
			g.Expect(f.observe().Claims().ClientSideApplyRisk()).To(BeEmpty())
			g.Expect(f.md.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsSize))
			f.transition(schedule.On)
			g.Expect(f.settle()).To(Equal("3"))
			g.Expect(f.md.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsNothing))
		})
	}
}

func TestDecideLeavesAMachinePoolToAnExternalAutoscalerDespiteTakeOver(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	mp := &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: new(int32(3))}}
	mp.Annotations = map[string]string{clusterv1.ReplicasManagedByAnnotation: "aks"}
	d := Next(Observe(f.cluster, pool.Of(mp), nil, pool.Of(mp).Input(f.sources, f.now)), f.now)
	g.Expect(pool.Of(mp).Has(d.State)).To(BeTrue())
	g.Expect(d.Condition.Message).To(And(ContainSubstring("external autoscaler"), Not(ContainSubstring("takeOver"))))
}

func TestDecideReturnsAPoolToItsOwnSizeWhenTakeOverEnds(t *testing.T) {
	for name, row := range map[string]struct {
		end     func(*fixture)
		message string
	}{
		"the field is removed": {func(f *fixture) { f.sources[0].TakeOver = false }, "set takeOver: true.*remove spec.replicas.*Helm needs --force-conflicts"},
		"the policy is deleted": {
			func(f *fixture) { f.policyMissing = true },
			"helm applies the size of the pool: apply the release file take-over-policy.yaml.*Alternatively, .*remove spec.replicas.*--force-conflicts",
		},
		"the schedule is deleted": {end: func(f *fixture) { f.sources = nil }},
	} {
		for form, inside := range map[string]*sizing.Size{"hibernation": nil, "both sizes": new(sizing.Exactly(5))} {
			t.Run(name+", "+form, func(t *testing.T) {
				g, f := NewWithT(t), takenOver(inside).withBounds("1", "6")
				g.Expect(f.settle()).To(Equal("0 in 0-0"))
				row.end(f)
				g.Expect(f.settle()).To(Equal("3 in 1-6"))
				g.Expect(f.md.Annotations).NotTo(Or(HaveKey(sizing.TakeOverAnnotation), HaveKey(sizing.SavedReplicasAnnotation)))
				if row.message != "" {
					g.Expect(f.step().Condition).To(And(HaveField("Reason", sizing.ReplicasPinnedReason), HaveField("Message", MatchRegexp(row.message))))
				}
			})
		}
	}
}

func TestDecideLeavesAPoolToItsToolAfterHandingItBackWithoutThePolicy(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	f.settle()
	f.policyMissing = true
	f.step()
	f.md.ManagedFields = nil // The API server transfers ownership of a changed field to the field manager that changed it.
	f.own("helm", otherField)
	f.own(ownership.TakeOverManager, replicasField).Operation = metav1.ManagedFieldsOperationUpdate
	g.Expect(f.settle()).To(Equal("3"))
	g.Expect(f.step().Condition.Message).To(MatchRegexp("helm applies the size.*take-over-policy.yaml.*remove spec.replicas.*--force-conflicts"))

	f.md.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
	g.Expect(f.settle()).To(Equal("0"))
}

func TestDecideKeepsAPoolWithoutAnotherOwnerAsleepWhenTakeOverEnds(t *testing.T) {
	for name, end := range map[string]func(*fixture){
		"the field is removed":  func(f *fixture) { f.sources[0].TakeOver = false },
		"the policy is deleted": func(f *fixture) { f.policyMissing = true },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), takenOver(nil)
			f.md.ManagedFields = nil
			f.settle()
			end(f)
			g.Expect(f.settle()).To(Equal("0"))
			g.Expect(f.md.Annotations).NotTo(HaveKey(sizing.TakeOverAnnotation))
			f.transition(schedule.On)
			g.Expect(f.settle()).To(Equal("3"))
		})
	}
}

func TestDecideSchedulesAPoolThatNoToolPinsWithoutThePolicy(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"no owner": func(*fixture) {},
		"handed over": func(f *fixture) {
			f.own("flux", replicasField)
			f.own(ownership.FieldManager, replicasField)
			f.md.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		},
		"left alone by an earlier release": func(f *fixture) { f.md.Annotations[sizing.RecordAnnotation] = "3 pinned" },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture(3, closed(nil, sizing.Exactly(0)))
			f.sources[0].TakeOver = true
			f.policyMissing = true
			prepare(f)
			g.Expect(f.settle()).To(Equal("0"))
			g.Expect(f.step().Condition).To(And(HaveField("Reason", "OutOfWindow"), HaveField("Message", Not(ContainSubstring("policy")))))
			g.Expect(f.md.Annotations).NotTo(HaveKey(sizing.TakeOverAnnotation))
			f.transition(schedule.On)
			g.Expect(f.settle()).To(Equal("3"))
		})
	}
}

func TestDecideNamesTheMissingPolicyIfAToolOverwritesTheSize(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	f.policyMissing = true
	f.md.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
	g.Expect(f.settle()).To(Equal("0"))
	*f.md.Spec.Replicas = 3
	g.Expect(f.step().Condition.Message).To(And(
		MatchRegexp("helm overwrote.*apply the release file take-over-policy.yaml"), Not(ContainSubstring("set takeOver"))))
}

func TestDecideKeepsTheBoundsThatAToolWritesWhileNodesStart(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil).withBounds("1", "6")
	f.settle()
	f.transition(schedule.On)
	f.step()
	g.Expect(f.String()).To(Equal("3 in 1-3"))
	g.Expect(f.md.Annotations).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsBounds))
	f.md.Annotations[sizing.SavedBoundsAnnotation] = `{"min":"2","max":"9"}`
	g.Expect(f.settle()).To(Equal("3 in 2-9"))
}

func TestPolicyChecksShareOnlyResultsThatChangeNothing(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	var answer string
	var failure error
	probes := 0
	now := clocktesting.NewFakePassiveClock(noon)
	r := Reconciler{Clock: now, lastProbe: &lastProbe{}, Client: newClientBuilder(g).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(_ context.Context, _ client.WithWatch, o client.Object, _ client.Patch, options ...client.PatchOption) error {
			g.Expect(options).To(ContainElement(client.DryRunAll))
			probes++
			o.SetAnnotations(map[string]string{sizing.TakeOverAnnotation: answer})
			return failure
		},
	}).Build()}

	answer = ownership.PolicyAnswer
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse())
	answer = ownership.PolicyProbe
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse())
	g.Expect(probes).To(Equal(1))
	g.Expect(r.confirmPolicy(t.Context(), f.observe(), Next(f.observe(), f.now))).To(MatchError(errStale), "before a scale-down")
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeTrue())

	now.SetTime(noon.Add(time.Minute))
	failure = errors.New("the webhook is down")
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse(), "an outage must not wake the pools")
	g.Expect(r.confirmPolicy(t.Context(), f.observe(), Next(f.observe(), f.now))).To(MatchError(failure))

	f.md.ManagedFields = nil
	f.policyMissing = true
	f.settle()
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeTrue(), "an outage must not affect a pool that sleeps without the policy")
	failure = nil
	probes = 0
	for range 3 {
		g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeTrue())
	}
	g.Expect(probes).To(Equal(1), "pools without the policy share a result too")
	now.SetTime(noon.Add(2 * time.Minute))
	answer = ownership.PolicyAnswer
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse())
}
