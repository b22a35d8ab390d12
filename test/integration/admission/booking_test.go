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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const validBooking = `
apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  name: load-test
  namespace: default
spec:
  clusterName: dev-1
  from: "2020-01-01T08:00:00Z"
  until: "2020-01-01T14:00:00Z"
  by: dora
`

var bookingRules = []rule{{
	name:    "it names a Cluster and at most one schedule",
	accepts: []string{"{}", "{scheduledPool: gpu}", "{scheduledMachine: desk}"},
	refuses: []refusal{
		{"{clusterName: null}", []string{"spec.clusterName: Required value"}},
		{"{clusterName: -a}", []string{"spec.clusterName", clusterNameRemedy}},
		{"{scheduledPool: gpu, scheduledMachine: desk}", []string{"spec.scheduledMachine", "cannot be combined with scheduledPool"}},
	},
}, {
	name:    "it ends within 31 days after its start",
	accepts: []string{"{from: null}", "{until: '2020-02-01T09:00:00+01:00'}"},
	refuses: []refusal{
		{"{until: null}", []string{"spec.until: Required value"}},
		{"{until: '2020-01-01T08:00:00Z'}", []string{"spec.until", "must be later than from"}},
		{"{until: '2020-02-01T08:00:01Z'}", []string{"spec.until", "at most 31 days after from"}},
		{"{from: null, until: '2999-01-01T00:00:00Z'}", []string{"spec.until", "at most 31 days after the creation"}},
	},
}, {
	name:    "every client can decode its times",
	accepts: []string{"{until: '2020-01-01T14:00:00.123Z'}"},
	refuses: []refusal{
		{"{from: '2020-01-01t08:00:00z'}", []string{"spec.from"}},
		{"{from: null, until: '2020-01-01T14:00:00+99:00'}", []string{"spec.until"}},
		{"{from: '0001-01-01T00:00:00Z'}", []string{"spec.from", "must be a time such as"}},
		{"{from: null, until: '0001-01-01T00:00:00Z'}", []string{"spec.until", "must be a time such as"}},
	},
}}

var _ = Describe("The policy for Bookings", Ordered, func() {
	const (
		capi   = "cluster.x-k8s.io"
		extend = `{"spec":{"until":"2020-01-02T00:00:00Z"}}`
		own    = `{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"1"}]}}`
	)
	var dora, emil, clusterAdmin, controller client.Client
	rejected := func(message string) OmegaMatcher { return MatchError(ContainSubstring(message)) }

	BeforeAll(func(ctx context.Context) {
		write := may("*", "5spot.finos.org", "bookings")
		dora = user(ctx, "dora", write, may("book", capi, "clusters", "dev-1"))
		emil = user(ctx, "emil", write, may("book", capi, "clusters", "dev-1"))
		clusterAdmin = user(ctx, "dev-1-admin", write, may("delete", capi, "clusters", "dev-1"))
		controller = user(ctx, "booking-controller", write, may("update", "5spot.finos.org", "bookings/status"))
	})

	It("lets users book only their Cluster, in their own name", func(ctx context.Context) {
		Eventually(try).WithContext(ctx).WithArguments(dora, changed(validBooking, "{clusterName: dev-2}")).
			Should(rejected("spec.clusterName: user dora may not book Cluster dev-2"))
		Expect(try(ctx, dora, changed(validBooking, "{}"))).To(Succeed())
		Expect(try(ctx, clusterAdmin, changed(validBooking, "{by: dev-1-admin}"))).To(Succeed())
		Expect(try(ctx, emil, changed(validBooking, "{}"))).To(rejected("spec.by: must be your username, 'emil'"))
		Expect(try(ctx, emil, changed(validBooking, "{by: null}"))).To(rejected("spec.by: must be your username, 'emil'"))
	})

	It("lets only the holder, the Cluster's administrators and the manager change or delete a Booking", func(ctx context.Context) {
		stored := expectations.Create(ctx, admin, changed(validBooking, "{}"))
		for _, patch := range []string{extend, own, `{"spec":{"by":"emil"}}`, `{"metadata":{"labels":{"a":"b"}}}`} {
			Expect(dryRunPatch(ctx, emil, stored, patch)).To(rejected("belongs to dora"), patch)
		}
		Expect(emil.Delete(ctx, stored, client.DryRunAll)).To(rejected("belongs to dora"))
		Expect(emil.DeleteAllOf(ctx, &v1alpha1.Booking{}, client.InNamespace("default"), client.DryRunAll)).To(rejected("belongs to dora"))

		for _, c := range []client.Client{dora, clusterAdmin, controller} {
			Expect(dryRunPatch(ctx, c, stored, own)).To(Succeed())
			Expect(c.Delete(ctx, stored, client.DryRunAll)).To(Succeed())
		}
		for _, account := range []string{"generic-garbage-collector", "namespace-controller"} {
			cfg, err := cluster.ConfigFor("system:serviceaccount:kube-system:" + account)
			Expect(err).NotTo(HaveOccurred())
			Expect(expectations.Client(cfg).Delete(ctx, stored, client.DryRunAll)).To(Succeed(), account)
		}
		Expect(dryRunPatch(ctx, dora, stored, extend)).To(Succeed())
		Expect(dryRunPatch(ctx, clusterAdmin, stored, extend)).To(Succeed())
		Expect(dryRunPatch(ctx, controller, stored, extend)).To(rejected("may not book Cluster dev-1"))
		Expect(dryRunPatch(ctx, dora, stored, `{"spec":{"by":"emil"}}`)).To(rejected("spec.by"))
		Expect(dryRunPatch(ctx, admin, stored, `{"spec":{"clusterName":"dev-2"}}`)).To(rejected("cannot be changed"))
	})

	It("accepts a server-side apply of a Booking without a start", func(ctx context.Context) {
		object := changed(validBooking, "{from: null}")
		object.SetName("applied")
		Expect(dora.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner("ci"), client.DryRunAll)).To(Succeed())
	})
})
