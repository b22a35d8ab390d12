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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("Swap", func() {
	const aether = gate.TaintKey + "=true:NoSchedule"
	swap := func(ctx context.Context, read *corev1.Node, change func(*corev1.Node)) (*corev1.Node, error) {
		return taints.Swap(ctx, admin, read, "test", change)
	}

	It("adds and removes a taint although other fields have changed", func(ctx SpecContext) {
		read := expectations.Node(ctx, admin)
		expectations.Edit(ctx, admin, read.DeepCopy(), func(n *corev1.Node) { n.Labels = map[string]string{"zone": "a"} })

		tainted, err := swap(ctx, read, gate.Aether.AddTaint(time.Now()))
		Expect(err).NotTo(HaveOccurred())
		Expect(environment.TaintTexts(tainted)).To(ConsistOf(aether))
		Expect(tainted.Labels).To(HaveKeyWithValue("zone", "a"))
		Expect(swap(ctx, tainted, gate.Aether.RemoveOwnTaint)).To(HaveField("Spec.Taints", BeEmpty()))
	})

	DescribeTable("keeps a taint that someone has added since the read", func(ctx SpecContext, before ...string) {
		const added = "maintenance=now:NoSchedule"
		read := expectations.Node(ctx, admin, before...)
		expectations.SetTaints(ctx, admin, read.DeepCopy(), append(before, added)...)

		Expect(swap(ctx, read, gate.Aether.AddTaint(time.Now()))).Error().To(And(MatchError(taints.ErrStale), Satisfy(apierrors.IsConflict)))
		Expect(environment.TaintTexts(expectations.Get(ctx, admin, read)(Default))).To(Equal(append(before, added)))
	},
		Entry("to a Node without taints"),
		Entry("to a Node with a taint", batch),
	)

	It("leaves a new Node of the same name alone", func(ctx SpecContext) {
		read := expectations.Node(ctx, admin)
		expectations.Delete(ctx, admin, read.DeepCopy())
		successor := expectations.Create(ctx, admin, expectations.NewNode(read.Name))
		expectations.SetTaints(ctx, admin, successor)

		Expect(swap(ctx, read, gate.Aether.AddTaint(time.Now()))).Error().To(MatchError(taints.ErrStale))
		Expect(expectations.Get(ctx, admin, successor)(Default).Spec.Taints).To(BeEmpty())
	})

	It("does not report a refusal as a conflict", func(ctx SpecContext) {
		invalid := func(n *corev1.Node) {
			n.Spec.Taints = []corev1.Taint{{Key: "no spaces", Effect: corev1.TaintEffectNoSchedule}}
		}
		Expect(swap(ctx, expectations.Node(ctx, admin), invalid)).Error().To(Satisfy(apierrors.IsInvalid))
	})
})
