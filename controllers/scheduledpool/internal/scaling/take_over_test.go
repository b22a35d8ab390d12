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
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// takenOver returns a pool of three that Helm applies, and whose window has closed.
func takenOver(inside *pool.Size) *fixture {
	f := newFixture(3, closed(inside, pool.Exactly(0)))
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
		"a tool that had pinned the pool": func(f *fixture) { f.md.Annotations[pool.RecordAnnotation] = "3 pinned" },
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), takenOver(nil)
			own(f)
			g.Expect(f.settle()).To(Equal("0"))
			g.Expect(f.step().condition.Reason).To(Equal("OutOfWindow"))
			g.Expect(f.observe().claims().ClientSideApplyRisk()).To(BeEmpty())
			g.Expect(f.md.Annotations).To(HaveKeyWithValue(pool.TakeOverAnnotation, pool.HoldsSize))
			f.transition(schedule.On)
			g.Expect(f.settle()).To(Equal("3"))
			g.Expect(f.md.Annotations).To(HaveKeyWithValue(pool.TakeOverAnnotation, pool.HoldsNothing))
		})
	}
}

func TestDecideLeavesAMachinePoolToAnExternalAutoscalerDespiteTakeOver(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	mp := &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: new(int32(3))}}
	mp.Annotations = map[string]string{clusterv1.ReplicasManagedByAnnotation: "aks"}
	d := decide(newObserved(f.cluster, pool.Of(mp), nil, pool.Of(mp).Input(f.sources, f.now)), f.now)
	g.Expect(pool.Of(mp).Has(d.State)).To(BeTrue())
	g.Expect(d.condition.Message).To(And(ContainSubstring("external autoscaler"), Not(ContainSubstring("takeOver"))))
}

func TestDecideReturnsAPoolToItsOwnSizeWhenTakeOverEnds(t *testing.T) {
	for name, row := range map[string]struct {
		end     func(*fixture)
		message string
	}{
		"the field is removed": {func(f *fixture) { f.sources[0].TakeOver = false }, "set takeOver: true.*remove spec.replicas.*Helm needs --force-conflicts"},
		"the policy is deleted": {
			func(f *fixture) { f.policyMissing = true }, "apply the release file take-over-policy.yaml.*remove takeOver from ScheduledPool hours, and then hand",
		},
		"the schedule is deleted": {end: func(f *fixture) { f.sources = nil }},
	} {
		for form, inside := range map[string]*pool.Size{"hibernation": nil, "both sizes": new(pool.Exactly(5))} {
			t.Run(name+", "+form, func(t *testing.T) {
				g, f := NewWithT(t), takenOver(inside).withBounds("1", "6")
				g.Expect(f.settle()).To(Equal("0 in 0-0"))
				row.end(f)
				g.Expect(f.settle()).To(Equal("3 in 1-6"))
				g.Expect(f.md.Annotations).NotTo(Or(HaveKey(pool.TakeOverAnnotation), HaveKey(pool.SavedReplicasAnnotation)))
				if row.message != "" {
					g.Expect(f.step().condition).To(And(HaveField("Reason", pool.ReplicasPinnedReason), HaveField("Message", MatchRegexp(row.message))))
				}
			})
		}
	}
}

func TestDecideKeepsAPoolWithoutAnotherOwnerAsleepWhenTakeOverEnds(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil)
	f.md.ManagedFields = nil
	f.settle()
	f.sources[0].TakeOver = false
	g.Expect(f.settle()).To(Equal("0"))
	g.Expect(f.md.Annotations).NotTo(HaveKey(pool.TakeOverAnnotation))
	f.transition(schedule.On)
	g.Expect(f.settle()).To(Equal("3"))
}

func TestDecideDoesNotStrandASleepingPoolThatGetsTakeOverWithoutThePolicy(t *testing.T) {
	g, f := NewWithT(t), newFixture(3, closed(new(pool.Exactly(5)), pool.Exactly(0)))
	g.Expect(f.settle()).To(Equal("0"))
	f.sources[0].TakeOver = true
	f.policyMissing = true
	g.Expect(f.settle()).To(Equal("5"))
	f.transition(schedule.Off)
	g.Expect(f.settle()).To(Equal("5"), "a tool without a trace might undo a scale-down")
}

func TestDecideKeepsTheBoundsThatAToolWritesWhileNodesStart(t *testing.T) {
	g, f := NewWithT(t), takenOver(nil).withBounds("1", "6")
	f.settle()
	f.transition(schedule.On)
	f.step()
	g.Expect(f.String()).To(Equal("3 in 1-3"))
	g.Expect(f.md.Annotations).To(HaveKeyWithValue(pool.TakeOverAnnotation, pool.HoldsBounds))
	f.md.Annotations[pool.SavedBoundsAnnotation] = `{"min":"2","max":"9"}`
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
			o.SetAnnotations(map[string]string{pool.TakeOverAnnotation: answer})
			return failure
		},
	}).Build()}

	answer = ownership.PolicyAnswer
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse())
	answer = ownership.PolicyProbe
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse())
	g.Expect(probes).To(Equal(1))
	g.Expect(r.confirmPolicy(t.Context(), f.observe(), decide(f.observe(), f.now))).To(MatchError(errStale), "before a scale-down")
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeTrue())

	now.SetTime(noon.Add(time.Minute))
	failure = errors.New("the webhook is down")
	g.Expect(r.isPolicyMissing(t.Context(), f.observe())).To(BeFalse(), "an outage must not wake the pools")
	g.Expect(r.confirmPolicy(t.Context(), f.observe(), decide(f.observe(), f.now))).To(MatchError(failure))
}
