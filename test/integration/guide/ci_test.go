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
	"fmt"
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("The guide's commands for a CI job", Ordered, func() {
	var (
		// now is the manager's clock. The plugin uses the real one, so the specs open and close the window with exceptions.
		now     = &environment.Clock{}
		runner  terminal.User
		runners *clusterv1.MachineDeployment
		office  = &v1alpha1.ScheduledPool{ObjectMeta: named("ci")}
	)
	today := func(active bool) []v1alpha1.Exception {
		return []v1alpha1.Exception{{From: time.Now().AddDate(0, 0, -2).Format(time.DateOnly), To: time.Now().AddDate(0, 0, 2).Format(time.DateOnly), Active: &active}}
	}
	nodes := func() (all []*corev1.Node) {
		GinkgoHelper()
		for name := range expectations.MachineUIDs(ctx, env.Client, runners)(Default) {
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
			all = append(all, expectations.Get(ctx, workload.Client, node)(Default))
		}
		return all
	}
	expectUsableNodes := func() {
		GinkgoHelper()
		Expect(nodes()).To(And(HaveLen(2), HaveEach(HaveField("Spec.Taints", BeEmpty()))))
	}

	BeforeAll(func() {
		expectations.StartManager(env, environment.ManagerOptions{Clock: now})
		admin.Runs("kubectl apply --server-side -f examples/roles/booking.yaml")
		runner = terminal.LogIn(ctx, env.Management, directory, "runner", "team-1")
		Eventually(runner.Tries).WithArguments("kubectl auth can-i create bookings").Should(Equal("yes\n"))
		runners = environment.MachineDeployment("workload-1", "runners", "demo", 2)
		Expect(env.Client.Create(ctx, runners)).To(Succeed())
		Expect(env.Client.Create(ctx, environment.MachineDeployment("workload-1", "spare", "demo", 0))).To(Succeed())
		DeferCleanup(func() { admin.Runs("kubectl delete bookings,scheduledpools,machinedeployments --all") })
		expectations.WaitForMachines(ctx, env.Client, runners, 2)
	})

	It("pass for a Cluster without a schedule", func() {
		Expect(startJob(runner).finish()).To(ContainSubstring("no schedule scales the pools of Cluster workload-1 down"))
	})

	It("pass in office hours, with a spare pool and a cordoned Node", func() {
		office.Spec = v1alpha1.ScheduledPoolSpec{
			ClusterName: "workload-1", Selector: &metav1.LabelSelector{}, NodeDrainTimeout: "1m",
			Schedule: v1alpha1.Schedule{OnDemand: true, Exceptions: today(true)}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
		}
		Expect(env.Client.Create(ctx, office)).To(Succeed())
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("True/AtDesiredSize"))
		expectations.Edit(ctx, workload.Client, nodes()[0], func(node *corev1.Node) { node.Spec.Unschedulable = true })
		Eventually(expectations.Message(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(ContainSubstring("is cordoned"))

		Expect(startJob(runner).finish()).To(ContainSubstring("The Booking adds no Nodes"))
	})

	It("pass at night, when the Nodes have arrived", func() {
		expectations.Edit(ctx, env.Client, office, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule.Exceptions = today(false) })
		expectations.WaitForMachines(ctx, env.Client, runners, 0)

		job := startJob(runner)
		job.waitForTests()
		expectUsableNodes()
		Expect(job.finish()).To(ContainSubstring("The booked Nodes of MachineDeployment runners are usable"))
		expectations.WaitForMachines(ctx, env.Client, runners, 0)
	})

	It("give the job Nodes without a taint, with the notices of the CI example", func() {
		example, err := doctest.Read("examples/scheduledpool-ci.yaml")
		Expect(err).NotTo(HaveOccurred())
		ci := &v1alpha1.ScheduledPool{}
		Expect(yaml.UnmarshalStrict([]byte(example.Manifests["scheduledpool-ci.yaml"]), ci)).To(Succeed())
		expectations.Edit(ctx, env.Client, office, func(sp *v1alpha1.ScheduledPool) { sp.Spec.ShutdownNotice = ci.Spec.ShutdownNotice })

		job := startJob(runner)
		job.waitForTests()
		expectUsableNodes()
		Expect(job.finish()).NotTo(ContainSubstring("tolerate"))
		expectations.WaitForMachines(ctx, env.Client, runners, 0)
	})

	It("wait for hosts that need 25 minutes, although the pool reports them as missing", func() {
		slow := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: 25 * time.Minute}}}
		Expect(env.AddMachineTemplates(ctx, "slow", slow)).To(Succeed())
		expectations.Edit(ctx, env.Client, runners, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = "slow" })

		job := startJob(runner)
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("False/ScalingUp"))
		now.Jump(now.Now().Add(25 * time.Minute))
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("False/NodeMissing"))
		booking := &v1alpha1.Booking{ObjectMeta: named("ci-" + job.id)}
		Eventually(expectations.Message(ctx, env.Client, booking, v1alpha1.ReadyCondition)).Should(ContainSubstring("missing since"))
		Expect(conditions.Has(booking, v1alpha1.StalledCondition)).To(BeFalse())

		hosts := &infrav1.HostMachineList{}
		Eventually(func() ([]infrav1.HostMachine, error) {
			err := env.Client.List(ctx, hosts)
			return hosts.Items, err
		}).Should(HaveLen(2))
		for i := range hosts.Items { // The hosts follow the real clock.
			expectations.Edit(ctx, env.Client, &hosts.Items[i], func(host *infrav1.HostMachine) { host.Spec.Simulated.JoinAfter.Duration = 0 })
		}
		job.waitForTests()
		expectUsableNodes()
		job.finish()
	})
})

// ciJob runs the documented commands, followed by tests that last until finish is called.
type ciJob struct {
	id     string
	output chan string
}

var jobCount int

func startJob(runner terminal.User) ciJob {
	GinkgoHelper()
	scripts, err := doctest.Scripts(wakeAndStop, "Wake a Cluster from CI")
	Expect(err).NotTo(HaveOccurred())
	jobCount++
	job := ciJob{id: fmt.Sprint("job-", jobCount), output: make(chan string, 1)}
	const tests = `touch "$JOB_ID.started"; until [ -e "$JOB_ID.finished" ]; do sleep 0.1; done`
	go func() {
		defer GinkgoRecover()
		defer close(job.output)
		job.output <- runner.Runs("JOB_ID=" + job.id + "\n" + scripts[len(scripts)-1] + tests)
	}()
	return job
}

func (j ciJob) waitForTests() {
	GinkgoHelper()
	Eventually(filepath.Join(directory, j.id+".started")).Should(BeAnExistingFile())
}

// finish ends the tests, and returns the output of the job.
func (j ciJob) finish() string {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(directory, j.id+".finished"), nil, 0o600)).To(Succeed())
	output := <-j.output
	Expect(output).To(ContainSubstring(`"ci-%s" deleted`, j.id))
	return output
}
