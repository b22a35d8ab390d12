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

package guide_test

import (
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

const guide, gitOpsGuide = "docs/how-to/sleep.md", "docs/how-to/git-to-production.md"

var _ = Describe("The guide to putting pools to sleep", Ordered, func() {
	var (
		// The manager's clock starts on a past working day before a holiday, so that the manifests need no changes.
		// It jumps to the present before the first Booking, because the plugin uses the real time.
		now       *environment.Clock
		developer terminal.User
		original  map[string]types.UID
		builders  = &clusterv1.MachineDeployment{ObjectMeta: named("builders")}
		office    = &v1alpha1.ScheduledPool{ObjectMeta: named("office")}
	)
	waitForNodes := func(count int) {
		GinkgoHelper()
		expectations.WaitForMachines(ctx, env.Client, builders, count)
		Eventually(expectations.Get(ctx, env.Client, office)).Should(HaveField("Status.ReadyNodes", HaveValue(BeEquivalentTo(count))))
	}

	BeforeAll(func() {
		now = environment.NewClockAt(winterInBerlin("2025-12-31 10:00"))
		expectations.StartManager(env, environment.ManagerOptions{Clock: now, PoolSettlingTime: sizing.DefaultSettlingTime})
		developer = terminal.LogIn(ctx, env.Management, directory, "developer", "team-1")
		saveManifests(guide)
		admin.Follows(guide, "Before you begin")
		DeferCleanup(func() { admin.Runs("kubectl delete bookings,scheduledpools,machinedeployments --all") })
		original = expectations.WaitForMachines(ctx, env.Client, builders, 3)
	})

	It("hands the replicas over without replacing a Machine", func() {
		const heading = "Hand over the size instead"
		scripts, err := doctest.Scripts(gitOpsGuide, heading)
		Expect(err).NotTo(HaveOccurred())
		Expect(scripts).To(HaveLen(2))
		applySchedule, applyPool := scripts[0], scripts[1]

		admin.Runs("sed -i /takeOver/d office.yaml")
		admin.Runs(applySchedule)
		Eventually(admin.Tries).WithArguments("kubectl 5spot explain sp/office").Should(HavePrefix("Problem: ReplicasPinned. ScheduledPool office "))
		Expect(doctest.ApplyEdit(gitOpsGuide, heading, directory)).To(Succeed())
		admin.Runs(applyPool)
		Expect(expectations.PoolSize(ctx, env.Client, builders)(Default)).To(Equal("3"))
		Expect(expectations.MachineUIDs(ctx, env.Client, builders)(Default)).To(Equal(original))
	})

	It("takes the pool over without replacing a Machine", func() {
		saveManifests(guide)
		admin.Follows(guide, "Before you begin")
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("False/ReplicasPinned"))
		Expect(admin.Runs("kubectl 5spot preview -f office.yaml")).To(MatchRegexp(`(?s)saved: 0\n.*takeOver needs the admission policy`))

		Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
		Eventually(admin.Tries).WithArguments("kubectl 5spot preview -f office.yaml").Should(MatchRegexp(`saved: [1-9]`))
		admin.Follows(guide, "1. Preview the schedule")
		admin.Follows(guide, "2. Apply the schedule")
		Expect(expectations.PoolSize(ctx, env.Client, builders)(Default)).To(Equal("3"))
		Expect(expectations.MachineUIDs(ctx, env.Client, builders)(Default)).To(Equal(original))
	})

	It("keeps the pool at zero for the night and the holiday, despite another sync", func() {
		saveManifests("docs/api/schedules.md")
		admin.Runs("kubectl apply --server-side -f holidays.yaml")
		editOffice(`s/^  schedule:$/&\n    exceptionsFrom: [{name: holidays}]/`)
		Expect(admin.Runs("kubectl 5spot preview sp/office --at 2027-12-23T12:00 --weeks 1")).To(
			MatchRegexp(`Thu 2027-12-23 +·······░██████████······ +07:50-18:00 +06:50-17:00\s+Fri 2027-12-24 +·{24} +Christmas`))
		Eventually(expectations.Get(ctx, env.Client, office)).Should(HaveField("Status.NextActivation.Time", BeTemporally("==", winterInBerlin("2026-01-02 07:50"))))
		now.Jump(winterInBerlin("2025-12-31 18:00"))
		waitForNodes(0)
		admin.Runs("kubectl apply --server-side -f builders.yaml -f office.yaml")
		Expect(expectations.PoolSize(ctx, env.Client, builders)(Default)).To(Equal("0"))
	})

	It("restores the three Nodes before 08:00", func() {
		now.Jump(winterInBerlin("2026-01-02 07:50"))
		waitForNodes(3)
	})

	It("lets the team book only its own Cluster", func() {
		now.Jump(time.Now())
		admin.Runs("kubectl apply --server-side -f examples/roles/booking.yaml")
		Eventually(developer.Tries).WithArguments("kubectl auth can-i create bookings").Should(Equal("yes\n"))
		Expect(developer.Runs("kubectl auth can-i book clusters.cluster.x-k8s.io/workload-1")).To(ContainSubstring("yes\n"))
		Expect(developer.Runs("kubectl 5spot book workload-1 --for 3h --name late --wait")).To(
			MatchRegexp(`(?s)booking/late: Cluster workload-1 is booked for 3h, from now until .*MachineDeployment builders: .* extra machine-hours.*The .* are usable`))
		developer.Runs("kubectl 5spot book workload-1 --for 4h --name late")
		developer.Runs("kubectl delete booking late")
		Expect(developer.Runs("kubectl 5spot book workload-1 --schedule sp/office --from 'saturday 09:00' --until 17:00 --name load-test")).To(
			MatchRegexp(`booking/load-test: Cluster workload-1 is booked for 8h, from Sat .* 09:00 .* until Sat .* 17:00 .* \(Europe/Berlin\)`))
		Expect(developer.Runs("kubectl get bookings")).To(ContainSubstring("load-test"))

		const bookAnotherCluster = "kubectl patch booking load-test --type merge -p 'spec: {clusterName: workload-2}' --dry-run=client -o yaml | kubectl create -f -"
		Expect(developer.FailsToRun(bookAnotherCluster)).To(ContainSubstring("user developer may not book Cluster workload-2"))
		Expect(developer.FailsToRun("kubectl 5spot start sp/office --for 1h")).To(ContainSubstring("kubectl 5spot book CLUSTER"))
		Expect(developer.FailsToRun("kubectl 5spot stop sp/office --for 1h")).NotTo(ContainSubstring("kubectl 5spot book"))
		Expect(admin.Runs("kubectl 5spot book workload-1 --for 1h --dry-run=server -o yaml --as developer --as-group team-1")).To(ContainSubstring("by: developer"))
	})

	It("lets a CI job wait for the Nodes, and cancels its Booking at the end", func() {
		editOffice(`s/^  outside: .*/&\n  gracefulShutdownTimeout: 20m/`)
		scripts, err := doctest.Scripts(wakeAndStop, "Wake a Cluster from CI")
		Expect(err).NotTo(HaveOccurred())
		Expect(developer.Runs("JOB_ID=7\n" + scripts[0])).To(MatchRegexp(`(?s)booked for 4h,.*are usable\n(  Waiting for the status[^\n]*\n)*[^\n]*"ci-7" deleted`))
	})

	It("creates alert rules that the CRDs of Prometheus Operator accept", expectations.Periodic, func() {
		_, operator, err := release.FindModule(ctx, filepath.Join(root, "hack", "providers"), "github.com/prometheus-operator/prometheus-operator")
		Expect(err).NotTo(HaveOccurred())
		prefix := filepath.Join(operator, "example", "prometheus-operator-crd", "monitoring.coreos.com_")
		Expect(crds.InstallFiles(ctx, env.Management.Config(), prefix+"podmonitors.yaml", prefix+"prometheusrules.yaml")).To(Succeed())
		const header = `apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: 5spot, namespace: caap5spot-system}\nspec:\n`
		admin.Runs("{ printf '" + header + "'; sed 's/^/  /' templates/alerts/5spot.yaml; } > rules.yaml")
		admin.Runs("kubectl apply --server-side -f rules.yaml -f templates/metrics/podmonitor-5spot.yaml")
		Expect(admin.Runs("kubectl -n caap5spot-system get prometheusrule 5spot -o jsonpath={..alert}")).To(ContainSubstring("FiveSpotNodeMissing"))
	})

	It("shows the savings to the team", func() {
		Expect(developer.Runs("kubectl 5spot preview sp/office --at 2026-11-02 --weeks 2")).To(
			MatchRegexp(`Machine-hours: 315, compared with 1008 if always on\s+Machine-hours saved: 693`))
		Expect(developer.Runs("kubectl 5spot status --price 0.12")).To(
			MatchRegexp(`Next 7 days: .* saved compared with always on\.\s+At 0\.12 per machine-hour: .* spent, .* saved\.`))
	})

	It("runs the pool on the booked Saturday, and shows the team why a Node is missing", func() {
		saturday := expectations.Get(ctx, env.Client, &v1alpha1.Booking{ObjectMeta: named("load-test")})(Default)
		now.Jump(saturday.Spec.From.Time)
		developer.Runs("kubectl wait booking/load-test --for=condition=Ready --timeout=3m")
		waitForNodes(3)

		node := &corev1.Node{}
		node.Name = developer.Runs("kubectl get machines -l pool=builders -o jsonpath={.items[0].status.nodeRef.name}")
		expectations.Edit(ctx, workload.Client, node, func(node *corev1.Node) { node.Spec.Unschedulable = true })
		Eventually(developer.Tries).WithArguments("kubectl 5spot explain ScheduledPool/office").Should(ContainSubstring("Node %s is cordoned", node.Name))
		Eventually(developer.Tries).WithArguments("kubectl 5spot explain md/builders").Should(ContainSubstring("has 2 of 3 Nodes Ready and schedulable"))
	})

	It("puts the pools of three Clusters to sleep when it selects the Clusters by a label", func() {
		pools := []*clusterv1.MachineDeployment{builders}
		for _, cluster := range []string{"workload-3", "workload-4"} {
			Expect(env.AddVacantWorkload(ctx, cluster)).To(Succeed())
			pools = append(pools, &clusterv1.MachineDeployment{ObjectMeta: named(cluster + "-workers")})
		}
		DeferCleanup(func() {
			admin.Runs("kubectl label cluster workload-1 hibernate-")
			admin.Runs("kubectl delete clusters workload-3 workload-4 --ignore-not-found")
		})
		admin.Runs("kubectl apply --server-side -f test/cmd/demo/cluster.yaml")
		admin.Runs("sed s/workload-3/workload-4/ test/cmd/demo/cluster.yaml | kubectl apply --server-side -f -")
		admin.Runs("kubectl label clusters workload-1 hibernate=nightly")
		editOffice(`/^  clusterName:/d; s/^  machineDeployment: .*/  clusterSelector: {matchLabels: {hibernate: nightly}}/`)
		admin.Runs("kubectl wait machinedeployments workload-3-workers workload-4-workers --for=jsonpath={.status.readyReplicas}=2 --timeout=2m")
		Eventually(expectations.Get(ctx, env.Client, office)).Should(HaveField("Status.PoolStatuses", HaveLen(len(pools))))

		By("ending the settling of the new pools, and then the Booking of the first")
		now.Jump(now.Now().Add(sizing.DefaultSettlingTime))
		waitForGracePeriod(pools[1:]...)
		saturday := expectations.Get(ctx, env.Client, &v1alpha1.Booking{ObjectMeta: named("load-test")})(Default)
		now.Jump(saturday.Spec.Until.Time)
		waitForGracePeriod(builders)
		now.Jump(saturday.Spec.Until.Add(time.Hour))
		for _, md := range pools {
			expectations.WaitForMachines(ctx, env.Client, md, 0)
		}
	})
})

func waitForGracePeriod(pools ...*clusterv1.MachineDeployment) {
	GinkgoHelper()
	for _, md := range pools {
		Eventually(expectations.Condition(ctx, env.Client, md, pool.ReplicasScheduledCondition)).Should(HaveSuffix(sizing.GracePeriodReason), md.Name)
	}
}

// editOffice changes the guide's ScheduledPool with a sed script, and previews and applies it.
func editOffice(script string) {
	GinkgoHelper()
	admin.Runs("sed -i '" + script + "' office.yaml")
	admin.Runs("kubectl 5spot preview -f office.yaml")
	admin.Runs("kubectl apply --server-side -f office.yaml")
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
}

func winterInBerlin(text string) time.Time {
	GinkgoHelper()
	at, err := time.Parse("2006-01-02 15:04 -07", text+" +01")
	Expect(err).NotTo(HaveOccurred())
	return at
}
