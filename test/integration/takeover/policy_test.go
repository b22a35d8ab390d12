//go:build extended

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

package takeover_test

import (
	"maps"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

type edit = func(*clusterv1.MachineDeployment)

func setReplicas(replicas *int32) edit {
	return func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = replicas }
}

func annotate(key, value string) edit {
	return func(md *clusterv1.MachineDeployment) { md.Annotations[key] = value }
}

func setBounds(lower, upper int) edit {
	return func(md *clusterv1.MachineDeployment) {
		maps.Copy(md.Annotations, expectations.AutoscalerBounds(lower, upper))
	}
}

func removeBounds(md *clusterv1.MachineDeployment) {
	maps.DeleteFunc(md.Annotations, func(key, _ string) bool { return strings.Contains(key, "autoscaler") })
}

var _ = Describe("The admission policy for takeOver", Ordered, ContinueOnFailure, func() {
	const ownBounds = `{"min":"1","max":"4"}`
	var paused *clusterv1.MachineDeployment

	hold := func(held string) {
		GinkgoHelper()
		expectations.Edit(ctx, client.WithFieldOwner(env.Client, ownership.TakeOverManager), paused, annotate(sizing.TakeOverAnnotation, held))
	}

	// update edits a pool with 3 replicas and the bounds 1-4 in a dry run, and returns the result and its warnings. held
	// is the part of the size that the manager holds at zero.
	update := func(held, writer string, edits ...edit) (*clusterv1.MachineDeployment, []string) {
		GinkgoHelper()
		hold(held)
		user, warnings := expectations.ClientWithWarnings(env.Management.Config())
		result := paused.DeepCopy()
		expectations.Edit(ctx, client.NewDryRunClient(client.WithFieldOwner(user, writer)), result, edits...)
		return result, *warnings
	}

	BeforeAll(func() {
		paused = environment.MachineDeployment(cluster, "paused", cluster, 0)
		paused.Annotations = expectations.AutoscalerBounds(0, 0)
		for _, key := range sizing.OwnKeys {
			paused.Annotations[key] = "stored"
		}
		paused.Annotations[clusterv1.PausedAnnotation] = ""
		paused.Annotations[sizing.SavedReplicasAnnotation] = "3"
		paused.Annotations[sizing.SavedBoundsAnnotation] = ownBounds
		expectations.Create(ctx, env.Client, paused)
		Eventually(func() (bool, error) { return ownership.PolicyApplies(ctx, env.Client, pool.Of(paused)) }).Should(BeTrue())
	})

	DescribeTable("decides what an update changes", func(held, writer string, change edit, want string) {
		md, _ := update(held, writer, change)
		saved := md.Annotations[sizing.SavedReplicasAnnotation] + " " + md.Annotations[sizing.SavedBoundsAnnotation]
		Expect(pool.Of(md).State().Describe() + ", saved " + saved).To(Equal(want))
	},
		Entry("omitted replicas change nothing", sizing.HoldsSize, "tool", setReplicas(nil), "0 (autoscaler bounds 0-0), saved 3 "+ownBounds),
		Entry("omitted replicas do not fall back to 1 by day", sizing.HoldsNothing, "tool", func(md *clusterv1.MachineDeployment) {
			md.Spec.Replicas = nil
			removeBounds(md)
		}, "0, saved 3 "+ownBounds),
		Entry("omitted replicas move into the bounds by day", sizing.HoldsNothing, "tool", func(md *clusterv1.MachineDeployment) {
			md.Spec.Replicas = nil
			setBounds(2, 4)(md)
		}, "2 (autoscaler bounds 2-4), saved 3 "+ownBounds),
		Entry("a new minimum keeps the saved maximum", sizing.HoldsSize, "helm", annotate(clusterv1.AutoscalerMinSizeAnnotation, "2"),
			`0 (autoscaler bounds 0-0), saved 3 {"min":"2","max":"4"}`),
		Entry("a new maximum keeps the saved minimum", sizing.HoldsSize, "helm", annotate(clusterv1.AutoscalerMaxSizeAnnotation, "6"),
			`0 (autoscaler bounds 0-0), saved 3 {"min":"1","max":"6"}`),
		Entry("removed bounds are saved as none", sizing.HoldsSize, "tool", removeBounds, "0 (autoscaler bounds 0-0), saved 3 {}"),
		Entry("an invalid bound is quoted", sizing.HoldsSize, "tool", annotate(clusterv1.AutoscalerMaxSizeAnnotation, `"6"`),
			`0 (autoscaler bounds 0-0), saved 3 {"min":"1","max":"\"6\""}`),
		Entry("replicas pass while only the bounds are held", sizing.HoldsBounds, "tool", func(md *clusterv1.MachineDeployment) {
			md.Spec.Replicas = new(int32(2))
			setBounds(2, 5)(md)
		}, `2 (autoscaler bounds 0-0), saved 3 {"min":"2","max":"5"}`),
		Entry("a user may edit the saved size", sizing.HoldsSize, "kubectl-annotate", annotate(sizing.SavedReplicasAnnotation, "7"), "0 (autoscaler bounds 0-0), saved 7 "+ownBounds),
		Entry("the scheduled size in an earlier copy is not saved", sizing.HoldsSize, "tool", func(md *clusterv1.MachineDeployment) {
			md.Spec.Replicas = new(int32(1))
			md.Annotations[sizing.SchedulesAnnotation] = "earlier"
		}, "1 (autoscaler bounds 0-0), saved 3 "+ownBounds),
	)

	It("saves a bound that equals the held one only if a server-side apply has sent it", func() {
		savedAfterApply := func(annotations map[string]string, options ...client.ApplyOption) string {
			GinkgoHelper()
			manifest := &unstructured.Unstructured{}
			manifest.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
			manifest.SetNamespace(paused.Namespace)
			manifest.SetName(paused.Name)
			manifest.SetAnnotations(annotations)
			options = append(options, client.FieldOwner("applier"), client.ForceOwnership)
			Expect(env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(manifest), options...)).To(Succeed())
			return manifest.GetAnnotations()[sizing.SavedBoundsAnnotation]
		}
		hold(sizing.HoldsSize)
		Expect(savedAfterApply(expectations.AutoscalerBounds(0, 6), client.DryRunAll)).To(Equal(`{"min":"0","max":"6"}`))
		Expect(savedAfterApply(map[string]string{clusterv1.AutoscalerMaxSizeAnnotation: "6"}, client.DryRunAll)).To(Equal(`{"min":"1","max":"6"}`))

		By("updating one bound with a field manager that has applied both")
		Expect(savedAfterApply(expectations.AutoscalerBounds(1, 4))).To(Equal(ownBounds))
		md, _ := update(sizing.HoldsSize, "applier", annotate(clusterv1.AutoscalerMinSizeAnnotation, "2"))
		Expect(md.Annotations).To(HaveKeyWithValue(sizing.SavedBoundsAnnotation, `{"min":"2","max":"4"}`))
	})

	It("keeps all stored state if the pool is replaced", func() {
		md, warnings := update(sizing.HoldsSize, "kubectl-replace", setReplicas(new(int32(3))), func(md *clusterv1.MachineDeployment) { md.Annotations = nil })
		Expect(md.Spec.Replicas).To(HaveValue(BeZero()))
		Expect(md.Annotations).To(HaveKeyWithValue(sizing.SavedReplicasAnnotation, "3"))
		for _, key := range sizing.OwnKeys {
			Expect(md.Annotations).To(HaveKey(key))
		}
		Expect(warnings).To(BeEmpty())
	})

	It("warns about an edit of the size by hand, and lets kubectl scale through", func() {
		for _, replicas := range []int32{3, 5} {
			_, warnings := update(sizing.HoldsSize, "kubectl-edit", setReplicas(&replicas))
			Expect(warnings).To(ContainElement(ContainSubstring("use kubectl scale")))
		}
		_, warnings := update(sizing.HoldsSize, "kubectl-edit", annotate("team", "ci"))
		Expect(warnings).To(BeEmpty())

		kubectl("scale", "machinedeployment/paused", "--replicas=1")
		Expect(expectations.Get(ctx, env.Client, paused)(Default).Spec.Replicas).To(HaveValue(BeEquivalentTo(1)))
	})

	It("releases a pool that a manager without takeOver writes", func() {
		md, _ := update(sizing.HoldsSize, ownership.FieldManager, annotate(sizing.RecordAnnotation, "0 pinned"))
		Expect(md.Annotations).NotTo(HaveKey(sizing.TakeOverAnnotation))
	})
})
