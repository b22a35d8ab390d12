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

package booking_test

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("Development clusters", Ordered, func() {
	const asleep, firstAwake = "0 0 0 1", "2 0 0 1"
	var machines map[string]types.UID

	BeforeAll(func() {
		Eventually(expectations.Message(ctx, env.Client, nightly, v1alpha1.ReadyCondition)).Should(ContainSubstring("spec.clusterSelector"))
		admin.Runs("kubectl label clusters dev-1 dev-2 dev-3 hibernate=nightly")
		Eventually(sizes).Should(Equal(asleep))
	})

	It("can be booked for a Saturday without waking now", func() {
		anna.Runs("kubectl 5spot book dev-1 --from 'saturday 09:00' --until 17:00 --reason 'load test'")
		Eventually(anna.Tries).WithArguments("kubectl get bookings").Should(MatchRegexp(`dev-1 +OK +Upcoming +anna `))
		Eventually(anna.Tries).WithArguments("kubectl 5spot status --exit-code").Should(MatchRegexp(`md/dev-1-workers .* booked by anna from `))
		Expect(anna.Runs("kubectl 5spot status -o html")).To(ContainSubstring("(load test)"))
		for _, command := range []string{"preview cluster/dev-1", "explain md/dev-1-workers"} {
			Expect(anna.Runs("kubectl 5spot " + command)).To(MatchRegexp(`by anna, "load test": Cluster dev-1 from Sat \S+ 09:00 CES?T`))
		}
		anna.Runs("kubectl delete bookings --all")
	})

	It("get one Booking for each cheap hour from the CronJob, even if it is repeated", expectations.Periodic, func() {
		expectations.Shell(ctx, env.Management, directory)("jq --version")
		job := &batchv1.CronJob{}
		Expect(yaml.UnmarshalStrict(documentedManifest("examples/cheap-hours.yaml", "cheap-hours.yaml"), job)).To(Succeed())
		var hours []string
		for hour, price := range []int{9, 1, 2, 8, 3, 4} {
			hours = append(hours, fmt.Sprintf(`{"start": "2099-01-01T%02d:00:00Z", "price": %d}`, hour, price))
		}
		priceService := fmt.Sprintf("PRICES_URL=; curl() { echo '[%s]'; }\n", strings.Join(hours, ","))
		for range 2 {
			ben.Runs(priceService + job.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Args[0])
		}
		Expect(ben.Runs("kubectl get bookings -o jsonpath={..spec.from}")).To(MatchRegexp(`^\S+T01\S+ \S+T02\S+ \S+T04\S+ \S+T05\S+$`))
		ben.Runs("kubectl delete bookings --all")
	})

	It("wake only the booked Cluster, and once for overlapping Bookings", expectations.MainPath, func() {
		Expect(anna.Runs("kubectl 5spot book dev-1 --for 3h --name late --wait")).To(ContainSubstring("dev-1-workers: 6.0 extra machine-hours"))
		machines = expectations.MachineUIDs(ctx, env.Client, workers["dev-1"])(Default)
		Expect(machines).To(HaveLen(2))
		Expect(ben.Runs("kubectl 5spot book dev-1 --for 1h --name short")).To(ContainSubstring(": 0.0 extra machine-hours"))
		Expect(ben.Runs("kubectl 5spot book dev-1 --for 5h --name long")).To(MatchRegexp(`: 4\.\d extra machine-hours`))
		ben.Runs("kubectl wait --for=condition=Ready booking/short booking/long --timeout=3m")
		Expect(sizes(Default)).To(Equal(firstAwake))
		Eventually(expectations.Message(ctx, env.Client, nightly, v1alpha1.ReadyCondition)).Should(HaveSuffix("Booked Clusters: dev-1."))
	})

	It("do not let a user book another Cluster, stop anything, or touch another user's Booking", expectations.MainPath, func() {
		for command, message := range map[string]string{
			"5spot book dev-2 --for 1h":                            "user ben may not book Cluster dev-2",
			"5spot book dev-2 --for 1h --dry-run=server":           "user ben may not book Cluster dev-2",
			"5spot stop sp/nightly --for 1h":                       `cannot create resource "scheduleoverrides"`,
			"5spot book dev-1 --for 1m --name late":                "belongs to anna",
			"delete booking late":                                  "belongs to anna",
			"patch booking late --type=merge -p 'spec: {by: ben}'": "belongs to anna",
			"5spot book dev-9 --for 1h":                            "spec.clusterName: there is no Cluster dev-9",
			"5spot book dev-1 --for 1h --schedule sp/gpu":          "spec.scheduledPool: no pool of Cluster dev-1 has a ScheduledPool gpu",
		} {
			Expect(ben.FailsToRun("kubectl " + command)).To(ContainSubstring(message))
		}
	})

	It("keep the same Machines until the last Booking ends, and then sleep with their saved size", expectations.MainPath, func() {
		ben.Runs("kubectl delete booking long")
		now.Jump(booking("short").Spec.Until.Time)
		Eventually(readiness("short")).Should(Equal("False/Ended"))
		Eventually(expectations.Message(ctx, env.Client, workers["dev-1"], pool.ReplicasScheduledCondition)).Should(ContainSubstring("Booking late by anna"))
		Expect(readiness("late")(Default)).To(Equal("True/NodesReady"))
		Expect(expectations.MachineUIDs(ctx, env.Client, workers["dev-1"])(Default)).To(Equal(machines))

		now.Jump(booking("late").Spec.Until.Time)
		Eventually(sizes).Should(Equal(asleep))
		Expect(workers["dev-1"].Annotations).To(HaveKeyWithValue(sizing.SavedReplicasAnnotation, "2"))
		expectations.WaitForMachines(ctx, env.Client, workers["dev-1"], 0)
	})

	It("have Ready Nodes at the start of a Booking on a holiday, with startEarly", func() {
		from := now.Now().Add(48 * time.Hour).Truncate(time.Second)
		anna.Runs("kubectl 5spot book dev-1 --name earlier --for 1h --from " + from.Add(-40*time.Hour).Format(time.RFC3339))
		anna.Runs("kubectl 5spot book dev-1 --name holiday --for 8h --from " + from.Format(time.RFC3339))
		Eventually(readiness("holiday")).Should(Equal("False/Upcoming"))
		Expect(sizes(Default)).To(Equal(asleep))

		By("missing the earlier Booking")
		Eventually(expectations.Get(ctx, env.Client, nightly)).Should(HaveField("Status.NextSizeTime.Time", BeTemporally("~", from.Add(-40*time.Hour), time.Hour)))
		now.Jump(from.Add(-30 * time.Hour))
		Eventually(anna.Tries).WithArguments("kubectl get booking earlier").Should(MatchRegexp(`Warning +LastWindowFailed `))
		Eventually(expectations.Get(ctx, env.Client, nightly)).Should(HaveField("Status.PoolStatuses", ContainElement(HaveField("Verdict.Reason", v1alpha1.LastWindowFailedReason))))

		now.Jump(from.Add(-10 * time.Minute))
		Eventually(expectations.Get(ctx, env.Client, nightly)).Should(HaveField("Status.ReadyNodes", HaveValue(BeEquivalentTo(2))))
		Expect(readiness("holiday")(Default)).To(Equal("False/Upcoming"))
		now.Jump(from)
		Eventually(readiness("holiday")).Should(Equal("True/NodesReady"))

		By("having deleted the Bookings that ended a day ago")
		Eventually(anna.Tries).WithArguments("kubectl get bookings -o name").Should(Equal("booking.5spot.finos.org/holiday\n"))
	})

	It("are stopped by an administrator despite a Booking, which reports that", func() {
		Expect(admin.Runs("kubectl 5spot stop sp/nightly --for 5d")).To(ContainSubstring("this interrupts Booking holiday by anna"))
		Expect(ben.FailsToRun("kubectl 5spot book dev-1 --for 4d --name job --wait --timeout 1h")).To(ContainSubstring("cannot start before the timeout"))
		ben.Runs("kubectl delete booking job")
		Eventually(readiness("holiday")).Should(Equal("False/OverriddenOff"))
		Eventually(sizes).Should(Equal(asleep))
	})

	It("lose an override from a manifest together with its schedule", func() {
		sp := expectations.Create(ctx, env.Client, &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: nightly.Namespace, Name: "trial"}, Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "dev-2", MachineDeployment: "absent", Schedule: v1alpha1.Schedule{OnDemand: true}, Inside: &v1alpha1.PoolSize{Replicas: new(int32(1))},
		}})
		override := expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStarted, now.Now().Add(time.Hour)))
		Eventually(expectations.Get(ctx, env.Client, override)).Should(HaveField("Annotations", HaveKey(parent.Annotation)))
		Expect(override.OwnerReferences).To(BeEmpty())
		expectations.Delete(ctx, env.Client, sp)
		Eventually(expectations.Gone(ctx, env.Client, override)).Should(BeTrue())
	})

	It("run a ScheduledMachine only while it is booked by name", func() {
		desk := expectations.Create(ctx, env.Client, environment.ScheduledMachine("dev-1", "desk", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
			sm.Spec.GracefulShutdownTimeout = "0s"
		}))
		active := expectations.Condition(ctx, env.Client, desk, v1alpha1.ScheduleActiveCondition)
		Eventually(active).Should(Equal("False/OutOfWindow"))
		Expect(ben.Runs("kubectl 5spot book dev-1 --schedule sm/desk --for 5d --name desk --wait")).To(ContainSubstring("ScheduledMachine desk: 120.0 extra"))
		Expect(active(Default)).To(Equal("True/Booked"))
		Expect(desk.Status.NodeRef).NotTo(BeNil())
		ben.Runs("kubectl delete booking desk")
		Eventually(expectations.ChildKinds(ctx, env.Client, desk)).Should(BeEmpty())
	})

	It("can be deleted with their Bookings, alone or with their namespace", func() {
		holiday := booking("holiday")
		Expect(holiday.OwnerReferences).To(BeEmpty(), "Argo CD does not prune an object that has an owner")
		expectations.Delete(ctx, env.Client, clusters["dev-1"])
		Eventually(expectations.Gone(ctx, env.Client, holiday)).Should(BeTrue())

		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "team-"}}
		Expect(env.Client.Create(ctx, namespace)).To(Succeed())
		other := environment.Booking("dev-1", "other", time.Time{}, now.Now().Add(time.Hour))
		other.Namespace = namespace.Name
		Expect(env.Client.Create(ctx, other)).To(Succeed())
		expectations.Delete(ctx, env.Client, namespace)
	})
})
