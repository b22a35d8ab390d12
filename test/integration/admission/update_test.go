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

package admission

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A stored ScheduledMachine", func() {
	It("rejects a change of clusterName", func(ctx context.Context) {
		object := with("{}")
		object.SetName("immutable")
		expectations.Create(ctx, admin, object)

		Expect(dryRunPatch(ctx, admin, object, `{"spec":{"clusterName":"other"}}`)).To(MatchError(MatchRegexp(
			`spec\.clusterName: .*clusterName cannot be changed: delete this ScheduledMachine and create another for the other Cluster`)))
		Expect(dryRunPatch(ctx, admin, object, `{"spec":{"clusterName":"production","priority":51}}`)).To(Succeed())
	})
})

var _ = It("A ScheduledMachine with the template of a cluster can be restored, edited and corrected", func(ctx context.Context) {
	object := with(template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostClusterTemplate", "workers"))
	object.SetName("wrong-kind")
	object.SetFinalizers([]string{v1alpha1.ScheduledMachineFinalizer})
	expectations.Create(ctx, admin, object)
	Expect(admin.Patch(ctx, object, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))).To(Succeed())

	Expect(dryRunPatch(ctx, admin, object, `{"spec":{"killSwitch":true}}`)).To(Succeed())
	Expect(dryRunPatch(ctx, admin, object, `{"spec":{"infrastructureRef":{"kind":"HostMachineTemplate"}}}`)).To(Succeed())
	Expect(dryRunPatch(ctx, admin, object, `{"spec":{"infrastructureRef":{"kind":"AWSClusterTemplate"}}}`)).To(MatchError(ContainSubstring(roleRemedy)))
})

var _ = Describe("A ScheduledMachine name longer than 63 characters", func() {
	It("is rejected, unless the object is moved or restored from a backup", func(ctx context.Context) {
		object := with("{}")
		object.SetName(strings.Repeat("a", 63))
		Expect(try(ctx, admin, object)).To(Succeed())
		object.SetName(strings.Repeat("a", 64))
		Expect(try(ctx, admin, object)).To(MatchError(ContainSubstring("metadata.name: must be at most 63 characters")))
		object.SetFinalizers([]string{v1alpha1.ScheduledMachineFinalizer})
		Expect(try(ctx, admin, object)).To(Succeed())
	})
})

// dryRunPatch sends a merge patch as a dry run.
func dryRunPatch(ctx context.Context, c client.Client, object *unstructured.Unstructured, patch string) error {
	return c.Patch(ctx, object.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)
}

// broken is a ScheduledMachine that violates many rules, and unknown is one with an unknown time zone.
// Both were stored before the rules were installed.
var broken, unknown *unstructured.Unstructured

func storeBroken(ctx context.Context) *unstructured.Unstructured {
	GinkgoHelper()
	object := with(`{
		clusterName: "a b", priority: 256, gracefulShutdownTimeout: 5d, version: latest,
		machineTemplate: {labels: {cluster.x-k8s.io/cluster-name: other, "a b": "c d"}},
		schedule: {daysOfWeek: [monday], hoursOfDay: null, timezone: Local, windows: [{}], exceptions: [{from: 2026-02-30}]},
		bootstrapSpec: {apiVersion: null, kind: Pod, spec: null}, infrastructureSpec: null, infrastructureRef: {name: a},
		nodeTaints: [{key: kubernetes.io/a, effect: Never}, {key: kubernetes.io/a, effect: Never}]}`)
	object.SetName("broken")
	object.SetFinalizers([]string{"example.com/wait"})
	Expect(admin.Create(ctx, object.DeepCopy(), client.FieldValidation("Strict"))).To(Succeed())
	return object
}

func storeUnknown(ctx context.Context) *unstructured.Unstructured {
	GinkgoHelper()
	object := with("{schedule: {timezone: Invalid/Timezone}}")
	object.SetName("unknown")
	Expect(admin.Create(ctx, object.DeepCopy(), client.FieldValidation("Strict"))).To(Succeed())
	return object
}

// After an upgrade adds rules, users must still be able to fix or delete objects that violate them.
var _ = Describe("An invalid ScheduledMachine that was stored before validation existed", Ordered, func() {
	It("would be rejected if it were created now", func(ctx context.Context) {
		Expect(try(ctx, admin, broken)).To(MatchError(And(
			ContainSubstring("spec.priority"), ContainSubstring("spec.nodeTaints[1]"), ContainSubstring("spec.schedule.exceptions[0].active"))))
	})

	It("accepts metadata and status changes", func(ctx context.Context) {
		for _, o := range []*unstructured.Unstructured{broken, unknown} {
			Expect(dryRunPatch(ctx, admin, o, `{"metadata":{"labels":{"a":"b"}}}`)).To(Succeed())
			Expect(admin.Status().Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"status":{"phase":"Error"}}`)))).To(Succeed())
		}
	})

	It("can be stopped", func(ctx context.Context) {
		Expect(dryRunPatch(ctx, admin, broken, `{"spec":{"killSwitch":true}}`)).To(Succeed())
		Expect(dryRunPatch(ctx, admin, unknown, `{"spec":{"killSwitch":true,"schedule":{"enabled":false}}}`)).To(Succeed())
	})

	It("can be corrected", func(ctx context.Context) {
		Expect(dryRunPatch(ctx, admin, unknown, `{"spec":{"schedule":{"timezone":"Europe/Berlin"}}}`)).To(Succeed())
		Expect(dryRunPatch(ctx, admin, broken, `{"spec":{"priority":255,"gracefulShutdownTimeout":"5m"}}`)).To(Succeed())
	})

	It("rejects new invalid values", func(ctx context.Context) {
		Expect(dryRunPatch(ctx, admin, broken, `{"spec":{"nodeDrainTimeout":"5d"}}`)).To(MatchError(ContainSubstring("spec.nodeDrainTimeout")))
		Expect(dryRunPatch(ctx, admin, unknown, `{"spec":{"schedule":{"timezone":"Another/Timezone"}}}`)).To(MatchError(ContainSubstring("unknown time zone Another/Timezone")))
	})

	It("can be deleted, and its finalizer removed", func(ctx context.Context) {
		Expect(admin.Delete(ctx, broken.DeepCopy())).To(Succeed())
		Expect(admin.Patch(ctx, broken.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))).To(Succeed())
	})
})
