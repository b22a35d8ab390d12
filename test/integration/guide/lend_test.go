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
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const lendHosts = "docs/how-to/lend-hosts.md"

// demoScripts returns the commands that copy the demo's files, start the hosts with a job, and finish that job.
func demoScripts() (copyFiles, startJob, finishJob string) {
	GinkgoHelper()
	scripts, err := doctest.Scripts(lendHosts, "Practice in the demo")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(3))
	return scripts[0], scripts[1], scripts[2]
}

// repairCommand returns the command that starts pc-007 to test its repair. Troubleshooting must have the same command.
func repairCommand() string {
	GinkgoHelper()
	section, err := doctest.ReadSection(lendHosts, "Test a repair")
	Expect(err).NotTo(HaveOccurred())
	command := section.Commands[0].Line
	troubleshooting, err := doctest.Read("docs/troubleshooting.md")
	Expect(err).NotTo(HaveOccurred())
	Expect(troubleshooting.Text).To(ContainSubstring(strings.NewReplacer("workload-1", "CLUSTER", "pc-007", "NAME").Replace(command)))
	return command
}

var _ = It("The guide to lending hosts keeps other Pods off the hosts, and replaces a Machine after its job", func() {
	expectations.StartManager(env, environment.ManagerOptions{})
	kubeconfig, err := workload.WriteKubeconfig("lending", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	placeholders := strings.NewReplacer("$WORKLOAD", kubeconfig, "CLUSTER", "workload-1", "NAME", "pc-001", "NODE", "pc-001")
	run := func(script string) string { return admin.Runs(placeholders.Replace(script)) }
	intolerant := expectations.NewPod("intolerant", "")
	intolerant.Spec.NodeSelector = map[string]string{corev1.LabelHostname: "pc-001"}
	expectations.Create(ctx, workload.Client, intolerant)

	copyFiles, startJob, finishJob := demoScripts()
	run(copyFiles)
	admin.Follows(lendHosts, "Create the ScheduledMachines")
	DeferCleanup(func() {
		run("kubectl delete -f hosts.yaml")
		run("kubectl delete -f shared.yaml")
		run(`kubectl --kubeconfig "$WORKLOAD" delete pod job --ignore-not-found --force`)
	})
	run(startJob)
	node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "pc-001"}})
	original := node(Default).UID

	steps, err := doctest.Scripts("docs/api/scheduledmachine.md", "Replace a Machine")
	Expect(err).NotTo(HaveOccurred())
	Expect(steps).To(HaveLen(5))
	cordon, book, listPods, kill, revive := steps[0], steps[1], steps[2], steps[3], steps[4]
	run(cordon)
	Expect(run(book)).To(ContainSubstring("ScheduledMachine pc-001"))
	DeferCleanup(func() { run("kubectl delete bookings --all") })
	Eventually(admin.Tries).WithArguments("kubectl 5spot explain pc-001").Should(ContainSubstring("cordoned"))
	Expect(run(listPods)).To(MatchRegexp(`job .* Pending`))
	run(finishJob)
	Expect(run(listPods)).To(MatchRegexp(`job .* (Succeeded|Completed)`))
	run(kill)
	run(revive)

	Eventually(node).Should(And(
		HaveField("UID", Not(Equal(original))),
		HaveField("Spec.Unschedulable", BeFalse()),
		HaveField("Spec.Taints", ConsistOf(HaveField("Key", "lent")))))
	Eventually(admin.Tries).WithArguments("kubectl 5spot explain pc-001").Should(HavePrefix("OK"))
	Expect(expectations.Get(ctx, workload.Client, intolerant)(Default).Spec.NodeName).To(BeEmpty())
})

var _ = It("The guide to lending hosts ends with a status that names only the failed hosts, and their causes", func() {
	now := &environment.Clock{}
	stop := expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	admin.Runs("kubectl delete scheduledpools,sharedschedules --all") // `kubectl 5spot status` would also list the objects of other specs.
	// The plugin uses the real time, which stays outside this window.
	opens := time.Now().UTC().Truncate(time.Hour).Add(2 * time.Hour)
	closes := opens.Add(12 * time.Hour)
	copyFiles, _, _ := demoScripts()
	admin.Runs(copyFiles)
	admin.Runs(fmt.Sprintf(`sed -i 's|Europe/Berlin|UTC|; s|start: .*}|start: "%s", end: "%s"}|' shared.yaml`, opens.Format("15:04"), closes.Format("15:04")))
	admin.Follows(lendHosts, "Create the ScheduledMachines")
	simulate := func(name, setting string) {
		admin.Runs(fmt.Sprintf("kubectl patch sm %s --type merge -p 'spec: {infrastructureSpec: {spec: {simulated: {%s}}}}'", name, setting))
	}
	simulate("pc-004", "startError: no route to host")
	simulate("pc-007", "joinAfter: 100h")
	simulate("pc-009", "readyAfter: 100h")
	admin.Runs("kubectl wait -f hosts.yaml --for=condition=ObjectsValid --timeout=2m")
	host := func(name string) *v1alpha1.ScheduledMachine {
		return &v1alpha1.ScheduledMachine{ObjectMeta: named(name)}
	}
	hostsWith := func(readyReason string) func(Gomega) int {
		return func(g Gomega) (count int) {
			all := &v1alpha1.ScheduledMachineList{}
			g.Expect(env.Client.List(ctx, all)).To(Succeed())
			for i := range all.Items {
				if conditions.GetReason(&all.Items[i], v1alpha1.ReadyCondition) == readyReason {
					count++
				}
			}
			return count
		}
	}

	By("opening the window")
	now.Jump(opens)
	Eventually(hostsWith(v1alpha1.MachineReadyReason)).Should(Equal(7))
	Eventually(expectations.Message(ctx, env.Client, host("pc-004"), v1alpha1.ReadyCondition)).Should(ContainSubstring("no route to host"))
	now.Jump(opens.Add(2 * time.Minute)) // The status reports no progress in the first two minutes of a scheduled start.
	Eventually(expectations.Get(ctx, env.Client, host("pc-007"))).Should(HaveField("Status.ProviderID", Not(BeEmpty())))
	Eventually(expectations.Condition(ctx, env.Client, host("pc-009"), v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))

	By("closing the window, and restarting the manager")
	now.Jump(closes)
	Eventually(hostsWith(v1alpha1.OutOfWindowReason)).Should(Equal(10))
	Expect(stop()).To(Succeed())
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	DeferCleanup(func() { admin.Runs("kubectl delete -f hosts.yaml -f shared.yaml") })
	// Change each spec, so that `kubectl wait` returns only after the new manager has written each status.
	admin.Runs(`sed 's/value: "true"/value: "yes"/' hosts.yaml | kubectl apply -f -`)
	admin.Runs("kubectl wait -f hosts.yaml --for=condition=Ready --timeout=2m")

	admin.Follows(lendHosts, "Check in the morning")
	attention := regexp.MustCompile(`(?m)^  Cluster .*, sm/\S+: `)
	Expect(attention.FindAllString(admin.Runs("kubectl 5spot status"), -1)).To(HaveLen(3))
	Expect(admin.Runs("kubectl 5spot explain pc-004")).To(MatchRegexp("The last window failed.*no route to host"))

	By("testing a repair while a gate keeps Pods off the host")
	const driverReady = "example.com/DriverReady"
	nodeGate := expectations.Create(ctx, env.Client, environment.ConditionGate("driver", driverReady))
	Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Finalizers", HaveLen(1)))
	simulate("pc-007", "joinAfter: 0s")
	now.Reset()
	testRepair := repairCommand()
	admin.Runs(strings.TrimSuffix(testRepair, " --wait")) // Start the host first, so that only the gate can cause the timeout.
	Eventually(expectations.Condition(ctx, env.Client, host("pc-007"), v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
	Eventually(expectations.Condition(ctx, env.Client, host("pc-007"), v1alpha1.ReadyCondition)).Should(HavePrefix("True/"))
	Eventually(admin.FailsToRun).WithArguments(testRepair + " --timeout 2s").Should(ContainSubstring(nodeGate.Spec.Taint.Key))
	Expect(expectations.Get(ctx, env.Client, host("pc-007"))(Default).Status.Verdict.Severity).To(Equal(v1alpha1.SeverityWarning))

	By("testing the repair again once the gate's agent is ready")
	Expect(environment.ReportNodeCondition(ctx, workload.Client, "pc-007", driverReady)).To(Succeed())
	admin.Follows(lendHosts, "Test a repair")
	expectations.Delete(ctx, env.Client, nodeGate)
	Eventually(func() []string { return attention.FindAllString(admin.Runs("kubectl 5spot status"), -1) }).Should(ConsistOf(ContainSubstring("pc-009")))

	By("losing a night to a reclaim")
	expectations.Create(ctx, env.Client, environment.Override(expectations.Get(ctx, env.Client, host("pc-002"))(Default), v1alpha1.OverrideReclaimed, time.Time{}))
	verdict := func(g Gomega) string {
		return expectations.Get(ctx, env.Client, host("pc-002"))(g).Status.Verdict.Reason
	}
	Eventually(verdict).Should(Equal(v1alpha1.ReclaimedReason))
	now.Jump(closes)
	Eventually(verdict).Should(Equal(v1alpha1.LastWindowFailedReason))
	reclaim, err := doctest.ReadSection(lendHosts, "Reclaim a host")
	Expect(err).NotTo(HaveOccurred())
	admin.Runs(strings.Replace(reclaim.Commands[0].Line, "NAME", "pc-002", 1))
	Eventually(verdict).Should(Equal(v1alpha1.OutOfWindowReason))
})
