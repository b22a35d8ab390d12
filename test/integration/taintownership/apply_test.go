//go:build integration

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

package taintownership_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const batch = "workload=batch:NoSchedule"

var _ = Describe("Apply", func() {
	It("succeeds if another controller owns spec.taints, and keeps that controller's taints", func(ctx SpecContext) {
		const notReady = "node.kubernetes.io/not-ready:NoExecute"
		node := expectations.Node(ctx, admin, notReady)
		added := metav1.NewTime(time.Now().Add(-time.Hour).Truncate(time.Second))
		expectations.Edit(ctx, admin, node, func(n *corev1.Node) { n.Spec.Taints[0].TimeAdded = &added })

		By("checking that an apply without force conflicts")
		err := admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(&unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Node", "metadata": map[string]any{"name": node.Name},
			"spec": map[string]any{"taints": []any{map[string]any{"key": "workload", "effect": "NoSchedule"}}},
		}}), client.FieldOwner(v1alpha1.NodeFieldManager))
		Expect(apierrors.IsConflict(err)).To(BeTrue(), "%v", err)

		result := reconcile(ctx, admin, node, batch)
		Expect(result).To(Equal(expectations.Get(ctx, admin, node)(Default)), "the returned Node must equal the stored one")
		Expect(result.ManagedFields).To(ContainElement(And(
			HaveField("Manager", "5spot-controller"), HaveField("Operation", metav1.ManagedFieldsOperationApply))))
		Expect(environment.TaintTexts(result)).To(Equal([]string{notReady, batch}))
		Expect(result.Spec.Taints[0].TimeAdded.Equal(&added)).To(BeTrue(), "timeAdded is %v, was %v", result.Spec.Taints[0].TimeAdded, added)
	})

	It("clears the taints and the ownership annotation even if another field manager owns them", func(ctx SpecContext) {
		node := reconcile(ctx, admin, expectations.Node(ctx, admin), batch)
		applied := node.DeepCopy()
		expectations.Edit(ctx, admin, node, func(n *corev1.Node) { n.Spec.Taints, n.Annotations = nil, nil })
		expectations.Edit(ctx, admin, node, func(n *corev1.Node) { n.Spec.Taints, n.Annotations = applied.Spec.Taints, applied.Annotations })

		reconcile(ctx, admin, node)
		Expect(expectations.Get(ctx, admin, node)(Default).Spec.Taints).To(BeEmpty())
		Expect(node.Annotations).To(HaveKeyWithValue(v1alpha1.AppliedTaintsAnnotation, "[]"))
	})

	DescribeTable("with a stale copy of the Node",
		func(ctx SpecContext, change func(context.Context, *corev1.Node), answer error, left ...string) {
			read := expectations.Node(ctx, admin)
			plan := taints.For(read, environment.ParseTaints(batch))
			change(ctx, read)
			_, err := taints.Apply(ctx, admin, read, plan)
			Expect(err).To(MatchError(answer))
			if len(left) == 0 {
				Expect(expectations.Gone(ctx, admin, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: read.Name}})(Default)).To(BeTrue(), "the deleted Node must not be recreated")
				return
			}
			Expect(expectations.NodeTaints(ctx, admin, read.Name)(Default)).To(Equal(left))
			reconcile(ctx, admin, read, batch)
			Expect(expectations.NodeTaints(ctx, admin, read.Name)(Default)).To(Equal(append(left, batch)))
		},
		Entry("returns ErrStale if the Node changed, and keeps both changes after a retry", func(ctx context.Context, read *corev1.Node) {
			expectations.SetTaints(ctx, admin, read.DeepCopy(), "admin=1:NoSchedule")
		}, taints.ErrStale, "admin=1:NoSchedule"),
		Entry("returns ErrNodeGone if the Node was deleted, and does not recreate it", func(ctx context.Context, read *corev1.Node) {
			expectations.Delete(ctx, admin, read.DeepCopy())
		}, taints.ErrNodeGone),
		// The API server compares the resourceVersion before the UID, so a recreated Node causes an ordinary conflict.
		Entry("does not modify a new Node of the same name", func(ctx context.Context, read *corev1.Node) {
			expectations.Delete(ctx, admin, read.DeepCopy())
			expectations.SetTaints(ctx, admin, expectations.Create(ctx, admin, expectations.NewNode(read.Name)), "fresh:NoSchedule")
		}, taints.ErrStale, "fresh:NoSchedule"),
	)

	It("returns ErrNodeGone if only the UID differs", func(ctx SpecContext) {
		read := expectations.Node(ctx, admin)
		read.UID = "00000000-0000-0000-0000-000000000000"
		_, err := taints.Apply(ctx, admin, read, taints.For(read, environment.ParseTaints(batch)))
		Expect(err).To(MatchError(taints.ErrNodeGone))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
	})
})

var _ = It("Validate rejects the same taints as the API server", func(ctx SpecContext) {
	long := strings.Repeat("a", 63)
	for accepted, lists := range map[bool][][]string{
		true: {
			{}, {"w=batch:NoSchedule", "d:NoExecute", "s:PreferNoSchedule"}, {"w=batch:NoSchedule", "w=batch:NoExecute"},
			{long + "=" + long + ":NoSchedule"}, {"example.com/w:NoSchedule"},
		},
		false: {
			{"w=a:NoSchedule", "w=b:NoSchedule"}, {"-a:NoSchedule"}, {"a-:NoSchedule"}, {long + "a:NoSchedule"}, {"a=" + long + "a:NoSchedule"},
			{"Example.com/w:NoSchedule"}, {"example.com/w/x:NoSchedule"}, {"=a:NoSchedule"}, {"a=a:"}, {"a=a:Never"},
		},
	} {
		for _, list := range lists {
			node := expectations.NewNode("dry-run")
			for _, taint := range list {
				node.Spec.Taints = append(node.Spec.Taints, environment.ParseTaint(taint))
			}
			err := admin.Create(ctx, node, client.DryRunAll)
			Expect(err == nil).To(Equal(accepted), "%v: %v", list, err)
			errs := taints.Validate(environment.ParseTaints(list...), field.NewPath("spec", "nodeTaints"))
			Expect(errs == nil).To(Equal(accepted), "%v: %v", list, errs)
		}
	}
})
