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
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

// dated returns the taint of [fixtures.Input] with a time.
func dated(since time.Time) []taints.Dated {
	return []taints.Dated{{NodeTaint: fixtures.Input().Taints[0], Since: since}}
}

func markLate(node *corev1.Node, since time.Time) {
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, v1alpha1.LateTaintsAnnotation, taints.EncodeDated(dated(since)))
}

func TestForMarksATaintAsLateOnEachNewNodeAndAfterEachRestore(t *testing.T) {
	declared := fixtures.Input().Taints
	added, now := fixtures.MachineCreated.Add(time.Hour).UTC(), fixtures.MachineCreated.Add(2*time.Hour).UTC()
	fromStart := dated(time.Time{})
	for name, row := range map[string]struct {
		change      func(*decide.Input, *corev1.Node)
		late, since []taints.Dated
	}{
		"the Node was faster than the manager": {func(*decide.Input, *corev1.Node) {}, fromStart, nil},
		"the Machine was moved":                {func(in *decide.Input, _ *corev1.Node) { in.Machine.CreationTimestamp.Time = added }, fromStart, nil},
		"the Node is held":                     {func(_ *decide.Input, node *corev1.Node) { node.Spec.Taints = []corev1.Taint{taints.AutomaticHold()} }, fromStart, nil},
		"Cluster API's startup taint is still there": {func(_ *decide.Input, node *corev1.Node) {
			node.Spec.Taints = []corev1.Taint{clusterv1.NodeUninitializedTaint}
		}, fromStart, nil},
		"the Node registered with the taint": {func(_ *decide.Input, node *corev1.Node) { fixtures.AddTaint(node, "workload", "") }, nil, fromStart},
		"the taint of the registration is restored": {func(_ *decide.Input, node *corev1.Node) {
			fixtures.Record(node)
			node.Annotations[v1alpha1.TaintsSinceAnnotation] = taints.EncodeDated(fromStart)
		}, fromStart, nil},
		"there is no record, as after an upgrade": {func(in *decide.Input, _ *corev1.Node) { in.Initial = nil }, nil, dated(now)},
		"the Node is older than the record":       {func(in *decide.Input, _ *corev1.Node) { in.Initial.Since = added }, nil, dated(now)},
		"the record lacks the taint":              {func(in *decide.Input, _ *corev1.Node) { in.Initial.List = nil }, nil, dated(now)},
		"an initial taint is declared again":      {func(_ *decide.Input, node *corev1.Node) { fixtures.Record(node) }, nil, dated(now)},
		"an initial taint is restored":            {func(_ *decide.Input, node *corev1.Node) { fixtures.Record(node, declared...) }, fromStart, nil},
		"a later taint is restored": {func(_ *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			node.Annotations[v1alpha1.TaintsSinceAnnotation] = taints.EncodeDated(dated(added))
		}, dated(added), dated(added)},
		"a later taint without a time is restored": {func(in *decide.Input, node *corev1.Node) {
			in.Initial = nil
			fixtures.Record(node, declared...)
		}, dated(now.Add(-time.Minute)), dated(now.Add(-time.Minute))},
		"the taint is in place": {func(_ *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			fixtures.AddTaint(node, "workload", "")
		}, nil, nil},
		"a later write finds the mark, and a newer record": {func(in *decide.Input, node *corev1.Node) {
			in.Initial.Since = added
			fixtures.Record(node, declared...)
			fixtures.AddTaint(node, "workload", "")
			markLate(node, time.Time{})
		}, fromStart, nil},
		"a later write changes the value": {func(in *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			fixtures.AddTaint(node, "workload", "")
			markLate(node, time.Time{})
			in.Taints[0].Value = "new"
		}, fromStart, []taints.Dated{{NodeTaint: v1alpha1.NodeTaint{Key: "workload", Value: "new", Effect: "NoSchedule"}, Since: now}}},
		"a later write removes the taint": {func(in *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			markLate(node, time.Time{})
			in.Taints = nil
		}, nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g, in, node := NewWithT(t), fixtures.Input(), fixtures.ReadyNode()
			in.Initial = &initial.Taints{Since: fixtures.MachineCreated, List: declared}
			row.change(&in, node)

			plan := decide.For(in, decide.Snapshot{Node: node, Now: now}).Plan
			g.Expect(plan.Late).To(Equal(row.late))
			g.Expect(plan.Since).To(Equal(row.since))
		})
	}
}

func TestForEndsTheAutomaticHoldDespiteAConflict(t *testing.T) {
	node := fixtures.ReadyNode()
	node.Spec.Taints = []corev1.Taint{taints.AutomaticHold()}
	fixtures.AddTaint(node, "workload", "other")

	d := decide.For(fixtures.Input(), decide.Snapshot{Node: node})
	NewWithT(t).Expect(fixtures.TaintKeys(fixtures.NodeAfter(d))).To(ConsistOf("workload"))
}

func TestEarlyPodsAreThoseThatAHoldWouldHaveKeptOff(t *testing.T) {
	const early, earlyIfSpare, right = "early", "early if spare", ""
	tainted := fixtures.MachineCreated.Add(time.Hour)
	like := func(component func(*corev1.PodSpec)) func(*corev1.Pod) {
		return func(pod *corev1.Pod) { component(&pod.Spec) }
	}
	tolerating := func(key string) func(*corev1.Pod) {
		return func(pod *corev1.Pod) {
			pod.Spec.Tolerations = []corev1.Toleration{{Key: key, Operator: corev1.TolerationOpExists}}
		}
	}
	for name, row := range map[string]struct {
		change func(*corev1.Pod)
		want   string
	}{
		"a Pod without tolerations":          {func(*corev1.Pod) {}, early},
		"a Pod on the host network":          {func(pod *corev1.Pod) { pod.Spec.HostNetwork = true }, early},
		"a Pod that needs the CNI":           {tolerating(corev1.TaintNodeNotReady), early},
		"CoreDNS":                            {like(systempods.CoreDNS), early},
		"Cilium's operator":                  {like(systempods.CiliumOperator), earlyIfSpare},
		"a cloud controller manager":         {like(systempods.HetznerCloudController), earlyIfSpare},
		"the agent of a CNI":                 {like(systempods.CNIAgent), right},
		"a Pod that tolerates a hold":        {tolerating(v1alpha1.PendingTaint), right},
		"a tolerating Pod":                   {tolerating("workload"), right},
		"a Pod that predates the taint":      {func(pod *corev1.Pod) { pod.CreationTimestamp.Time = tainted }, right},
		"a Pod that tolerates the new value": {func(pod *corev1.Pod) { pod.Spec.Tolerations = []corev1.Toleration{{Key: "workload", Value: "new"}} }, right},
		"a finished Pod":                     {func(pod *corev1.Pod) { pod.Status.Phase = corev1.PodSucceeded }, right},
		"a Pod that names its Node": {func(pod *corev1.Pod) {
			pod.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "user", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:nodeName":{}}}`)}}
		}, right},
	} {
		t.Run(name, func(t *testing.T) {
			g, node := NewWithT(t), fixtures.ReadyNode()
			markLate(node, tainted)
			fixtures.AddTaint(node, "workload", "new")
			pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(tainted.Add(time.Second))}}
			row.change(&pod)

			always, ifSpare := decide.EarlyPods(node, []corev1.Pod{pod})
			g.Expect(len(always) > 0).To(Equal(row.want == early))
			g.Expect(len(ifSpare) > 0).To(Equal(row.want == earlyIfSpare))
		})
	}
}
