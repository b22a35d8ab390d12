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

package pool

import (
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func officePool() Pool {
	return Of(&clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Name: "fleet-office-x7k2p", Annotations: map[string]string{}, Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "office", "tier": "dev",
		}},
		Spec: clusterv1.MachineDeploymentSpec{ClusterName: "fleet"},
	})
}

func tier(value string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"tier": value}}
}

func TestMatches(t *testing.T) {
	for want, specs := range map[bool][]v1alpha1.ScheduledPoolSpec{
		true: {
			{ClusterName: "fleet", MachineDeployment: "fleet-office-x7k2p"},
			{ClusterName: "fleet", MachineDeployment: "office"},
			{ClusterName: "fleet", Selector: &metav1.LabelSelector{}},
			{Selector: tier("dev")},
		},
		false: {
			{ClusterName: "other", MachineDeployment: "office"},
			{ClusterName: "fleet", MachinePool: "office"},
			{ClusterName: "other", Selector: tier("dev")},
			{ClusterName: "fleet"},
			{Selector: tier("prod")},
			{Selector: tier("not valid")},
		},
	} {
		for _, spec := range specs {
			g, sp := NewWithT(t), &v1alpha1.ScheduledPool{Spec: spec}
			g.Expect(Matches(sp, officePool())).To(Equal(want), "%+v", spec)
			sp.Namespace = "other"
			g.Expect(Matches(sp, officePool())).To(BeFalse())
		}
	}
}

func TestReadSourcesReportsAnInvalidSelectorOnlyForScheduledPools(t *testing.T) {
	g, scheme, p := NewWithT(t), runtime.NewScheme(), officePool()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nights"}, Spec: v1alpha1.ScheduledPoolSpec{Selector: tier("not valid")}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp).Build()
	g.Expect(ReadSources(t.Context(), c, p, time.Time{})).To(BeEmpty())
	p.GetAnnotations()[RecordAnnotation] = "0"
	g.Expect(ReadSources(t.Context(), c, p, time.Time{})).To(HaveExactElements(HaveField("Problem", ContainSubstring("spec.selector"))))
}

func TestCombineChoosesTheLargestSize(t *testing.T) {
	on := func(inside *Size) Source { return Source{Inside: inside, State: schedule.State{Wants: schedule.On}} }
	off := func(inside *Size) Source { return Source{Inside: inside, State: schedule.State{Wants: schedule.Off}} }
	ten, three := ptr.To(Exactly(10)), ptr.To(Exactly(3))
	disabled := Source{Inside: ten, Outside: *ten, State: schedule.State{Reason: v1alpha1.DisabledReason}}
	for name, row := range map[string]struct {
		sources []Source
		want    string
	}{
		"office hours on a weekday":   {[]Source{on(ten), on(three)}, "10"},
		"a weekday evening":           {[]Source{off(ten), on(three)}, "3"},
		"the weekend":                 {[]Source{off(ten), off(three)}, "0"},
		"bounds and replicas":         {[]Source{on(&Size{Min: 1, Max: 20, Bounds: true}), on(three)}, "3-20"},
		"one of two hibernations":     {[]Source{off(nil), on(nil)}, "awake"},
		"hibernation yields at night": {[]Source{off(nil), on(three)}, "3"},
		"hibernation yields by day":   {[]Source{on(nil), off(three)}, "0"},
		"a disabled schedule":         {[]Source{disabled, on(nil)}, "awake"},
	} {
		NewWithT(t).Expect(Combine(row.sources).Record().String()).To(Equal(row.want), name)
	}
}

func TestTargetUsesTheLongestTimeouts(t *testing.T) {
	g := NewWithT(t)
	target := Target{Sources: []Source{
		{}, {GracePeriod: time.Minute, DrainTimeout: ptr.To(time.Hour)}, {GracePeriod: time.Hour, ShutdownWhenIdle: true, DrainTimeout: ptr.To(time.Minute)},
	}}
	period, whenIdle := target.GracePeriod()
	timeout, _ := target.DrainTimeout()
	g.Expect([]any{period, whenIdle, timeout}).To(HaveExactElements(time.Hour, true, time.Hour))
	target.Sources[0].DrainTimeout = new(time.Duration)
	timeout, _ = target.DrainTimeout()
	g.Expect(timeout).To(BeZero(), "0s waits forever")
}

func TestIsAppliedIgnoresATransitionThatMovedIntoThePast(t *testing.T) {
	g, p, opening := NewWithT(t), officePool(), time.Date(2026, 12, 17, 8, 0, 0, 0, time.UTC)
	p.GetAnnotations()[RecordAnnotation] = "5 since 2026-12-17T08:00:00Z"
	g.Expect(Target{Size: Exactly(5), Since: opening}.IsApplied(p)).To(BeTrue())
	g.Expect(Target{Size: Exactly(5)}.IsApplied(p)).To(BeTrue())
	g.Expect(Target{Size: Exactly(5), Since: opening.AddDate(0, 0, 1)}.IsApplied(p)).To(BeFalse())
	g.Expect(Target{Size: Exactly(6), Since: opening}.IsApplied(p)).To(BeFalse())
}

func TestReadyReplicasOfAMachinePoolCountsOnlyNodes(t *testing.T) {
	mp := &clusterv1.MachinePool{Status: clusterv1.MachinePoolStatus{ReadyReplicas: ptr.To[int32](2), NodeRefs: []corev1.ObjectReference{{Name: "a"}}}}
	NewWithT(t).Expect(Of(mp).ReadyReplicas()).To(BeEquivalentTo(1))
}

func TestParseRecordReadsWhatStringWrites(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		size := Size{Min: random.Int32(), Max: random.Int32(), Bounds: random.IntN(2) == 0}
		record := Record{Size: size.String(), Since: time.Unix(random.Int64N(1<<33), 0).UTC()}
		NewWithT(t).Expect(ParseRecord(record.String())).To(Equal(record))
	}
}

func FuzzAnnotations(f *testing.F) {
	for _, text := range []string{"", "3 pinned", "2-20 since 2026-12-17T08:00:00Z", "1 since noon", `{"stage":"Closing","pods":0}`, "null"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		g := NewWithT(t)
		g.Expect(ParseRecord(text).String()).To(Equal(text))

		machine := &metav1.ObjectMeta{Annotations: map[string]string{ShutdownAnnotation: text}}
		state := ShutdownOf(machine)
		g.Expect(state.Stage).NotTo(BeEmpty(), "the taint of an annotated Machine must not be forgotten")
		state.SetOn(machine)
		g.Expect(ShutdownOf(machine)).To(Equal(state))
	})
}
