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

package taints

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// on parses a Node's taints from kubectl's syntax.
func on(texts ...string) []corev1.Taint {
	var taints []corev1.Taint
	for _, text := range texts {
		t := taint(text)
		taints = append(taints, corev1.Taint{Key: t.Key, Value: t.Value, Effect: corev1.TaintEffect(t.Effect)})
	}
	return taints
}

// nodeWith returns a Node with taints and an optional ownership annotation.
func nodeWith(taints []corev1.Taint, record []v1alpha1.NodeTaint) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1", UID: "uid-1", ResourceVersion: "1"}}
	node.Spec.Taints = taints
	if len(record) > 0 {
		node.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: EncodeRecord(record)}
	}
	return node
}

// after returns the Node as it is once the plan has been applied.
func after(node *corev1.Node, p Plan) *corev1.Node {
	node = node.DeepCopy()
	if p.Empty() {
		return node
	}
	node.Spec.Taints = p.Taints
	if node.Annotations == nil {
		node.Annotations = map[string]string{}
	}
	node.Annotations[v1alpha1.AppliedTaintsAnnotation] = encodeRecord(p.Owned, p.valueless)
	return node
}

// written holds the fields of a plan that tests compare.
type written struct {
	Empty     bool
	Summary   string
	Taints    []corev1.Taint
	Owned     []v1alpha1.NodeTaint
	Satisfied []v1alpha1.NodeTaint
	Conflicts []Conflict
}

func sent(p Plan) written {
	return written{p.Empty(), p.Summary(), p.Taints, p.Owned, p.Satisfied, p.Conflicts}
}

const pending = v1alpha1.PendingTaint + ":NoSchedule"

const noSchedule = v1alpha1.TaintEffect(corev1.TaintEffectNoSchedule)

// The rows follow the order of the rules. TestForLeavesMachineTaintsToClusterAPI covers the rules for Cluster API's taints.
func TestForAppliesEachOwnershipRule(t *testing.T) {
	for _, row := range []struct {
		name     string
		declared []v1alpha1.NodeTaint
		node     []corev1.Taint
		owned    []v1alpha1.NodeTaint
		want     written
	}{
		{
			"Missing",
			list("w=a:NoSchedule"), nil, nil,
			written{Summary: "added w=a:NoSchedule", Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")},
		},
		{
			"Missing, recorded",
			list("w=a:NoSchedule"), nil, list("w=a:NoSchedule"),
			written{Summary: "added w=a:NoSchedule", Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")},
		},
		{
			"Missing, recorded with another value",
			list("w=b:NoSchedule"), nil, list("w=a:NoSchedule"),
			written{Summary: "added w=b:NoSchedule", Taints: on("w=b:NoSchedule"), Owned: list("w=b:NoSchedule")},
		},
		{
			"InPlace",
			list("w=a:NoSchedule"), on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Empty: true, Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")},
		},
		{
			"InPlace, recorded with another value, which the annotation keeps",
			list("w=b:NoSchedule"), on("w=b:NoSchedule"), list("w=a:NoSchedule"),
			written{Empty: true, Taints: on("w=b:NoSchedule"), Owned: list("w=a:NoSchedule")},
		},
		{
			"Satisfied",
			list("w=a:NoSchedule"), on("w=a:NoSchedule"), nil,
			written{Empty: true, Taints: on("w=a:NoSchedule"), Satisfied: list("w=a:NoSchedule")},
		},
		{
			"Outdated",
			list("w=b:NoSchedule"), on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "updated w=b:NoSchedule", Taints: on("w=b:NoSchedule"), Owned: list("w=b:NoSchedule")},
		},
		{
			"ChangedByOther",
			list("w=b:NoSchedule"), on("w=x:NoSchedule"), list("w=a:NoSchedule"),
			written{Empty: true, Taints: on("w=x:NoSchedule"), Owned: list("w=a:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "b", Present: "x", Applied: "a", Reason: ChangedByOther}}},
		},
		{
			"HeldByOther",
			list("w=a:NoSchedule"), on("w=x:NoSchedule"), nil,
			written{Empty: true, Taints: on("w=x:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Present: "x", Reason: HeldByOther}}},
		},
		{
			"Undeclared",
			nil, on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "removed w=a:NoSchedule"},
		},
		{
			"ChangedUndeclared",
			nil, on("w=x:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "gave up ownership of w=a:NoSchedule", Taints: on("w=x:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Present: "x", Applied: "a", Reason: ChangedUndeclared}}},
		},
		{
			"ChangedUndeclared, recorded with the empty value",
			nil, on("w=x:NoSchedule"), list("w:NoSchedule"),
			written{Summary: "gave up ownership of w:NoSchedule", Taints: on("w=x:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Present: "x", Reason: ChangedUndeclared}}},
		},
		{
			"Gone",
			nil, nil, list("w=a:NoSchedule"),
			written{Summary: "stopped tracking w=a:NoSchedule"},
		},
		{
			"Reopened, regardless of who set the taint",
			nil, on("5spot.finos.org/closing=x:NoExecute", "w=a:NoSchedule"), nil,
			written{Summary: "removed 5spot.finos.org/closing=x:NoExecute", Taints: on("w=a:NoSchedule")},
		},
		{
			"Reopened, even if it is declared and recorded",
			list("5spot.finos.org/closing:NoSchedule"), on("5spot.finos.org/closing:NoSchedule"), list("5spot.finos.org/closing:NoSchedule"),
			written{Summary: "removed 5spot.finos.org/closing:NoSchedule; gave up ownership of 5spot.finos.org/closing:NoSchedule"},
		},
		{
			"ReservedKey, recorded although the provider cannot have applied it",
			nil, on("node-role.kubernetes.io/control-plane:NoSchedule"), list("node-role.kubernetes.io/control-plane:NoSchedule"),
			written{Summary: "gave up ownership of node-role.kubernetes.io/control-plane:NoSchedule", Taints: on("node-role.kubernetes.io/control-plane:NoSchedule")},
		},
		{
			"Released, in the write that adds the declared taints",
			list("w=a:NoSchedule"), on(pending), nil,
			written{Summary: "added w=a:NoSchedule; removed " + pending, Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")},
		},
		{
			"Released, with any value or effect and no declared taints",
			nil, on(v1alpha1.PendingTaint + "=true:NoExecute"), nil,
			written{Summary: "removed " + v1alpha1.PendingTaint + "=true:NoExecute"},
		},
		{
			"StillNeeded, because of a conflict",
			list("w=a:NoSchedule", "b:NoSchedule"), on(pending, "w=x:NoSchedule"), nil,
			written{Summary: "added b:NoSchedule", Taints: on(pending, "w=x:NoSchedule", "b:NoSchedule"), Owned: list("b:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Present: "x", Reason: HeldByOther}}},
		},
		{
			"StillNeeded, because a declared key is reserved",
			list("k8s.io/w:NoSchedule"), on(pending), nil,
			written{Empty: true, Taints: on(pending)},
		},
		{
			"NotOurs",
			nil, on("w=a:NoSchedule"), nil,
			written{Empty: true, Taints: on("w=a:NoSchedule")},
		},
		{
			"HeldByOther does not block other taints",
			list("c=3:NoSchedule", "w=a:NoSchedule", "b=1:NoSchedule"), on("w=x:NoSchedule"), nil,
			written{Summary: "added c=3:NoSchedule, b=1:NoSchedule", Taints: on("w=x:NoSchedule", "c=3:NoSchedule", "b=1:NoSchedule"),
				Owned:     list("b=1:NoSchedule", "c=3:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Present: "x", Reason: HeldByOther}}},
		},
		{
			"another effect is another taint",
			list("w=a:NoSchedule", "w=x:NoExecute"), on("w=x:NoExecute"), list("w=x:NoExecute"),
			written{Summary: "added w=a:NoSchedule", Taints: on("w=x:NoExecute", "w=a:NoSchedule"), Owned: list("w=x:NoExecute", "w=a:NoSchedule")},
		},
		{
			"no declared or existing taints",
			nil, nil, nil,
			written{Empty: true},
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			node := nodeWith(row.node, row.owned)
			p := For(node, row.declared)
			g.Expect(sent(p)).To(Equal(row.want))
			g.Expect(p.RecordError).NotTo(HaveOccurred())
			g.Expect(For(after(node, p), row.declared).Empty()).To(BeTrue(), "a second run must not write")
		})
	}
}

func TestForPreservesOrderAndTimeAdded(t *testing.T) {
	g := NewWithT(t)
	early, late := metav1.NewTime(time.Unix(1000, 0)), metav1.NewTime(time.Unix(2000, 0))
	current := on("first:NoExecute", "ours=old:NoExecute", "gone=1:NoSchedule", "last=x:NoSchedule")
	current[0].TimeAdded, current[1].TimeAdded, current[3].TimeAdded = &early, &late, &early
	node := nodeWith(current, list("ours=old:NoExecute", "gone=1:NoSchedule"))
	before := node.DeepCopy()

	p := For(node, list("z=1:NoExecute", "ours=new:NoExecute", "a=1:NoSchedule"))

	want := on("first:NoExecute", "ours=new:NoExecute", "last=x:NoSchedule", "z=1:NoExecute", "a=1:NoSchedule")
	want[0].TimeAdded, want[1].TimeAdded, want[2].TimeAdded = &early, &late, &early
	g.Expect(p.Taints).To(Equal(want))
	g.Expect(p.Summary()).To(Equal("added z=1:NoExecute, a=1:NoSchedule; updated ours=new:NoExecute; removed gone=1:NoSchedule"))
	g.Expect(node).To(Equal(before), "the input Node must not be modified")

	p.Taints[0].TimeAdded.Time = time.Unix(3000, 0)
	g.Expect(node).To(Equal(before), "the plan must not share memory with the input Node")
}

// The taints in Cluster API's own annotation belong to Cluster API.
func TestForLeavesMachineTaintsToClusterAPI(t *testing.T) {
	for _, tc := range []struct {
		name       string
		claims     string
		declared   []v1alpha1.NodeTaint
		node       []corev1.Taint
		owned      []v1alpha1.NodeTaint
		want       written
		incomplete bool
	}{
		{"declared with the same value: satisfied", "w:NoSchedule", list("w=a:NoSchedule"), on("w=a:NoSchedule"), nil,
			written{Empty: true, Taints: on("w=a:NoSchedule"), Satisfied: list("w=a:NoSchedule")}, false},
		{"declared with the same value and owned: ownership is released", "w:NoSchedule", list("w=a:NoSchedule"), on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "gave up ownership of w=a:NoSchedule", Taints: on("w=a:NoSchedule"), Satisfied: list("w=a:NoSchedule")}, false},
		{"declared with another value: conflict", "w:NoSchedule", list("w=a:NoSchedule"), on("w=m:NoSchedule"), nil,
			written{Empty: true, Taints: on("w=m:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Present: "m", Reason: HeldByMachine}}}, true},
		{"declared with another value and owned: conflict, ownership is released without an update", "w:NoSchedule", list("w=a:NoSchedule"), on("w=m:NoSchedule"), list("w=m:NoSchedule"),
			written{Summary: "gave up ownership of w=m:NoSchedule", Taints: on("w=m:NoSchedule"),
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Present: "m", Applied: "m", Reason: HeldByMachine}}}, true},
		{"declared and absent: left to Cluster API", "w:NoSchedule", list("w=a:NoSchedule"), nil, nil,
			written{Empty: true,
				Conflicts: []Conflict{{Key: "w", Effect: noSchedule, Declared: "a", Reason: ClaimedByMachine}}}, true},
		{"not declared but owned: ownership is released, and the taint stays", "w:NoSchedule", nil, on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "gave up ownership of w=a:NoSchedule", Taints: on("w=a:NoSchedule")}, false},
		{"not declared, absent but owned: ownership is released", "w:NoSchedule", nil, nil, list("w=a:NoSchedule"),
			written{Summary: "gave up ownership of w=a:NoSchedule"}, false},
		{"another effect is another taint", "w:NoExecute", nil, on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "removed w=a:NoSchedule"}, false},
		{"a list", "a:NoSchedule,w:NoSchedule,z/y:NoExecute", nil, on("w=a:NoSchedule"), list("w=a:NoSchedule"),
			written{Summary: "gave up ownership of w=a:NoSchedule", Taints: on("w=a:NoSchedule")}, false},
		{"an empty list with invalid entries", "", list("w=a:NoSchedule"), nil, nil,
			written{Summary: "added w=a:NoSchedule", Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")}, false},
		{"nonsense", ",w,:,w:,", list("w=a:NoSchedule"), nil, nil,
			written{Summary: "added w=a:NoSchedule", Taints: on("w=a:NoSchedule"), Owned: list("w=a:NoSchedule")}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			g := NewWithT(t)
			node := nodeWith(tc.node, tc.owned)
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, "cluster.x-k8s.io/taints-from-machine", tc.claims)
			p := For(node, tc.declared)
			g.Expect(sent(p)).To(Equal(tc.want))
			g.Expect(p.Complete()).To(Equal(!tc.incomplete))
			g.Expect(For(after(node, p), tc.declared).Empty()).To(BeTrue(), "a second run must not write")
		})
	}
}

func TestForOwnsNoTaintIfTheAnnotationIsInvalid(t *testing.T) {
	g := NewWithT(t)
	node := nodeWith(on("w=a:NoSchedule", "old=1:NoSchedule"), nil)
	node.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: `{"not":"a list"}`}

	p := For(node, list("w=a:NoSchedule"))
	g.Expect(p.RecordError).To(HaveOccurred())
	g.Expect(sent(p)).To(Equal(written{Empty: true, Taints: on("w=a:NoSchedule", "old=1:NoSchedule"), Satisfied: list("w=a:NoSchedule")}),
		"with an invalid annotation, no taint is owned or removed, and nothing is written")

	p = For(node, list("w=b:NoSchedule", "n=1:NoSchedule"))
	g.Expect(p.RecordError).To(HaveOccurred())
	g.Expect(p.Conflicts).To(HaveLen(1))
	g.Expect(p.Summary()).To(Equal("added n=1:NoSchedule"))

	node = after(node, p)
	p = For(node, list("w=b:NoSchedule", "n=1:NoSchedule"))
	g.Expect(p.RecordError).NotTo(HaveOccurred(), "the write repairs the annotation")
	g.Expect(p.Owned).To(Equal(list("n=1:NoSchedule")))
}

func TestForRejectsDuplicateAndReservedTaints(t *testing.T) {
	g := NewWithT(t)
	p := For(nodeWith(nil, nil), list("w=first:NoSchedule", "w=second:NoSchedule", "aether.io/agent-not-ready:NoSchedule", "w=other:NoExecute"))
	g.Expect(p.Taints).To(Equal(on("w=first:NoSchedule", "w=other:NoExecute")))
	g.Expect(p.Refused).To(Equal(list("w=second:NoSchedule", "aether.io/agent-not-ready:NoSchedule")))
	g.Expect(p.Complete()).To(BeFalse())
}

func TestConflictString(t *testing.T) {
	g := NewWithT(t)
	for reason, want := range map[ConflictReason]string{
		HeldByOther:       `Taint w:NoSchedule should have the value "d", but another user or controller set it to "p"`,
		ChangedByOther:    `Taint w:NoSchedule should have the value "d", but another user or controller changed it from "a" to "p"`,
		ChangedUndeclared: `Taint w:NoSchedule is no longer declared, but stays on the Node because another user or controller changed its value from "a" to "p"`,
		HeldByMachine:     `Taint w:NoSchedule should have the value "d", but the Machine's own spec.taints sets it to "p"`,
		ClaimedByMachine:  `Taint w:NoSchedule with the value "d" cannot be added, because Cluster API manages it through the Machine's own spec.taints (Node annotation cluster.x-k8s.io/taints-from-machine)`,
	} {
		c := Conflict{Key: "w", Effect: noSchedule, Declared: "d", Present: "p", Applied: "a", Reason: reason}
		g.Expect(c.String()).To(Equal(want))
		g.Expect(c.Undeclared()).To(Equal(reason == ChangedUndeclared))
	}
}

// The FINOS 5-Spot controller records only the key and effect of each taint.
func TestForAdoptsEntriesWithoutValue(t *testing.T) {
	g := NewWithT(t)
	node := nodeWith(on("workload=batch:NoSchedule", "dedicated=ml:NoExecute"), nil)
	node.Annotations = map[string]string{
		v1alpha1.AppliedTaintsAnnotation: `[{"effect": "NoSchedule", "key": "workload"}, {"effect": "NoExecute", "key": "dedicated"}]`,
	}
	g.Expect(For(node, nil).Taints).To(Equal(node.Spec.Taints), "taints are not removed before they are adopted")

	p := For(node, list("workload=batch:NoSchedule", "dedicated=other:NoExecute"))
	g.Expect(p.Summary()).To(Equal("adopted workload=batch:NoSchedule"))
	g.Expect(p.Taints).To(Equal(node.Spec.Taints))
	g.Expect(p.Conflicts).To(HaveExactElements(ContainSubstring("ownership annotation does not record which value 5-Spot applied")))

	node = after(node, p)
	p = For(node, list("workload=batch:NoSchedule", "dedicated=ml:NoExecute"))
	g.Expect(p.Summary()).To(Equal("adopted dedicated=ml:NoExecute"))

	p = For(after(node, p), list("workload=web:NoSchedule"))
	g.Expect(p.Conflicts).To(BeEmpty())
	g.Expect(p.Taints).To(Equal(on("workload=web:NoSchedule")))

	node = nodeWith(on("w=admin:NoSchedule"), list("w:NoSchedule"))
	g.Expect(For(node, list("w=admin:NoSchedule")).Empty()).To(BeTrue(), "an entry with the empty value is not adopted")
}
