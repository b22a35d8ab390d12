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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("The example policy limits the length and horizon of Bookings, and reserves a pool", func(ctx context.Context) {
	const namespace, day = "limited", 24 * time.Hour
	example, err := doctest.Read("examples/booking-limits.yaml")
	Expect(err).NotTo(HaveOccurred())
	for manifest := range strings.SplitSeq(example.Manifests["booking-limits.yaml"], "\n---\n") {
		Expect(admin.Create(ctx, parse(manifest))).To(Succeed())
		DeferCleanup(func(ctx context.Context) { Expect(admin.Delete(ctx, parse(manifest))).To(Succeed()) })
	}
	Expect(admin.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: map[string]string{"booking-limits": "enforced"}}})).To(Succeed())

	write := may("*", "5spot.finos.org", "bookings")
	book := may("book", "cluster.x-k8s.io", "clusters")
	grant(ctx, namespace, "developer", write, book)
	grant(ctx, namespace, "researcher", write, book, may("book", "5spot.finos.org", "scheduledpools", "gpu"))
	grant(ctx, namespace, "operator", write, may("delete", "cluster.x-k8s.io", "clusters"))
	clientOf := func(name string) client.Client {
		cfg, err := cluster.ConfigFor(name)
		Expect(err).NotTo(HaveOccurred())
		return expectations.Client(cfg)
	}
	now := time.Now()
	bookingOf := func(user string, spec v1alpha1.BookingSpec) *v1alpha1.Booking {
		spec.By = user
		return &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "trial"}, Spec: spec}
	}
	in := func(d time.Duration) metav1.Time { return metav1.NewTime(now.Add(d)) }
	tooLong := MatchError(ContainSubstring("spec.until: a Booking may last 12 hours"))
	reserved := MatchError(ContainSubstring("ScheduledPool gpu is reserved"))

	for _, row := range []struct {
		user string
		spec v1alpha1.BookingSpec
		want OmegaMatcher
	}{
		{"developer", v1alpha1.BookingSpec{ClusterName: "dev-1", Until: in(13 * time.Hour)}, tooLong},
		{"developer", v1alpha1.BookingSpec{ClusterName: "dev-1", Until: in(12 * time.Hour)}, Succeed()},
		{"developer", v1alpha1.BookingSpec{ClusterName: "dev-1", From: in(day), Until: in(2 * day)}, tooLong},
		{"developer", v1alpha1.BookingSpec{ClusterName: "dev-1", From: in(13 * day), Until: in(13*day + time.Hour)}, Succeed()},
		{"developer", v1alpha1.BookingSpec{ClusterName: "dev-1", From: in(14 * day), Until: in(14*day + time.Hour)}, MatchError(ContainSubstring("within 14 days"))},
		{"developer", v1alpha1.BookingSpec{ClusterName: "workload-1", Until: in(time.Hour)}, reserved},
		{"developer", v1alpha1.BookingSpec{ClusterName: "workload-1", ScheduledPool: "gpu", Until: in(time.Hour)}, reserved},
		{"developer", v1alpha1.BookingSpec{ClusterName: "workload-1", ScheduledPool: "office", Until: in(time.Hour)}, Succeed()},
		{"developer", v1alpha1.BookingSpec{ClusterName: "workload-1", ScheduledMachine: "desk", Until: in(time.Hour)}, Succeed()},
		{"researcher", v1alpha1.BookingSpec{ClusterName: "workload-1", ScheduledPool: "gpu", Until: in(time.Hour)}, Succeed()},
		{"operator", v1alpha1.BookingSpec{ClusterName: "workload-1", Until: in(30 * day)}, Succeed()},
	} {
		Eventually(try).WithContext(ctx).WithArguments(clientOf(row.user), bookingOf(row.user, row.spec)).Should(row.want, "%s: %+v", row.user, row.spec)
	}

	By("checking an extension, but not a change of the metadata")
	developer := clientOf("developer")
	stored := expectations.Create(ctx, admin, bookingOf("developer", v1alpha1.BookingSpec{ClusterName: "dev-1", Until: in(day)}))
	extended := stored.DeepCopy()
	extended.Spec.Until = in(2 * day)
	Expect(developer.Update(ctx, extended, client.DryRunAll)).To(tooLong)
	stored.Annotations = map[string]string{"a": "b"}
	Expect(developer.Update(ctx, stored, client.DryRunAll)).To(Succeed())
})
