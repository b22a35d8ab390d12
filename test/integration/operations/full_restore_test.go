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

package operations_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// backUpEverything exports the namespace as Velero restores it: without status, UIDs, owners and terminating objects.
const backUpEverything = `kubectl get -o json --show-managed-fields secrets,hostclusters,hostcontrolplanes,hostconfigtemplates,hostmachinetemplates,hostconfigs,hostmachines,` +
	`machinedeployments,machines,machinesets,scheduledmachines,scheduledpools,clusters |
	jq '.items[] | select(.metadata.deletionTimestamp == null) | del(.status, .metadata.uid, .metadata.resourceVersion, .metadata.ownerReferences)' > everything.json`

// restorePoolFieldOwners gives the fields of pools back to their previous managers, as Velero does after it creates an object.
const restorePoolFieldOwners = `jq -r 'select(.kind == "MachineDeployment") | .metadata | "\(.name) \({metadata: {managedFields}})"' everything.json |
	while read -r name patch; do kubectl patch machinedeployment "$name" --type=merge -p "$patch"; done`

var _ = It("A full restore from before a transition drains the surplus Machines, and reports the hosts that the backup lacks", func() {
	start(environment.Options{})
	now := &environment.Clock{}
	options := environment.ManagerOptions{Clock: now, PoolSettlingTime: environment.ShortSettlingTime}
	stop := expectations.StartManager(env, options)
	evening := now.TransitionTime()
	day := environment.Window(evening.Add(-time.Hour), evening)

	By("backing up during the day")
	busy := createPair("busy", day, "0s")
	draining := createPair("draining", day, "0s")
	steady := createPair("steady", environment.AlwaysOpen(), "0s")
	idle := create(env.Client, environment.ScheduledMachine(clusterName, "idle", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = day
		sm.Spec.NodeDrainTimeout = "1h"
	}))
	night := create(env.Client, environment.MachineDeployment(clusterName, "night", templates, 0))
	nights := create(env.Client, environment.ScheduledPool(clusterName, night.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(evening, evening.Add(time.Hour))
	}))
	busy.waitUntilReady()
	draining.waitUntilReady()
	steady.waitUntilReady()
	Eventually(condition(idle, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	waitUntilSettled(night)
	for _, name := range slices.Concat(busy.machines, draining.machines) {
		protect(name)
	}
	draining.stopAndDeleteMachines() // A backup lacks terminating Machines.
	for _, name := range draining.machines {
		waitForBlockedDrain(name)
	}
	run(backUpEverything)

	By("losing the management cluster in the evening")
	now.Jump(evening)
	unknownHosts := slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, night, 2)))
	Eventually(expectations.ChildKinds(ctx, env.Client, idle)).Should(BeEmpty())
	Expect(stop()).To(Succeed())
	Expect(env.Core.Stop()).To(Succeed())

	By("restoring to a new management cluster, which cannot connect to the workload cluster at first")
	ctx, env = expectations.Start(environment.Options{})
	run = expectations.Shell(ctx, env.Management, dir)
	expectations.StartManager(env, options)
	// Unlike a real provider, the host provider would start the deleted host again.
	run(`jq 'select(.metadata.name != "shop-kubeconfig" and .kind != "Cluster") |
		if .kind == "HostMachine" and .metadata.name == "idle" then .spec.simulated.joinAfter = "24h" else . end' everything.json | kubectl create -f -`)
	run(restorePoolFieldOwners)
	run(`jq 'select(.kind == "Cluster")' everything.json | kubectl create -f -`)
	Eventually(expectations.Message(ctx, env.Client, busy.sm, v1alpha1.ReadyCondition)).Should(ContainSubstring("Secret shop-kubeconfig"))
	Eventually(condition(draining.sm, v1alpha1.NodeLeftBehindCondition)).Should(Equal("True/NodeWithoutMachine"))
	Eventually(expectations.Message(ctx, env.Client, busy.md, pool.ReplicasScheduledCondition)).Should(ContainSubstring("Secret shop-kubeconfig"))
	Expect(machineCreationsAndDeletions()).NotTo(ContainElement(HaveField("Verb", "delete")))

	By("listing the differences")
	run("cp " + must(workload.WriteKubeconfig("admin.kubeconfig", workload.Config())) + " shop.kubeconfig")
	run("exec > differences.txt\n" + scripts(backupPage, "Find hosts that the backup lacks")[0])
	differences := strings.Split(strings.TrimSpace(string(must(os.ReadFile(filepath.Join(dir, "differences.txt"))))), "\n")
	isStarting := func(line string) bool { return strings.HasPrefix(line, "Machine night-") }
	Expect(slices.DeleteFunc(differences, isStarting)).To(ConsistOf(
		HavePrefix("Node %s has no Machine", draining.machines[0]), HavePrefix("Node %s has no Machine", draining.machines[1]),
		HavePrefix("Node %s has no Machine", unknownHosts[0]), HavePrefix("Node %s has no Machine", unknownHosts[1]), HavePrefix("Machine idle has no Node")))

	By("connecting")
	run(`jq 'select(.metadata.name == "shop-kubeconfig")' everything.json | kubectl create -f -`)
	for _, name := range steady.machines {
		Eventually(condition(machineNamed(name), clusterv1.MachineReadyCondition)).Should(HavePrefix("True/"))
	}
	steady.waitUntilReady()
	for _, name := range busy.machines {
		waitForBlockedDrain(name)
	}
	Eventually(expectations.ChildKinds(ctx, env.Client, idle)).Should(BeEmpty())
	expectations.WaitForMachines(ctx, env.Client, night, 2)
	Eventually(expectations.Message(ctx, env.Client, nights, v1alpha1.NodeLeftBehindCondition)).Should(And(ContainSubstring(unknownHosts[0]), ContainSubstring(unknownHosts[1])))
	Eventually(expectations.Message(ctx, env.Client, draining.sp, v1alpha1.NodeLeftBehindCondition)).Should(ContainSubstring(draining.machines[1]))
	Expect(nodes()).To(ContainElements(HaveField("Name", unknownHosts[0]), HaveField("Name", unknownHosts[1])))

	By("creating no Machine for the restored host while its schedule is off")
	now.Jump(now.Now().Add(15 * time.Minute))
	Consistently(machines, time.Second).ShouldNot(ContainElement(HaveField("Name", draining.sm.Name)))
	Expect(condition(draining.sm, v1alpha1.ReadyCondition)(Default)).To(Equal("False/NodeWithoutMachine"))

	By("adopting the restored host with an override, and draining it afterwards")
	until := now.Now().Add(10 * time.Minute)
	create(env.Client, environment.Override(draining.sm, v1alpha1.OverrideStarted, until))
	Eventually(condition(draining.sm, v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
	Eventually(condition(draining.sm, v1alpha1.NodeLeftBehindCondition)).Should(BeEmpty())
	now.Jump(until)
	waitForBlockedDrain(draining.sm.Name)
	pod := expectations.NewPod(draining.sm.Name, draining.sm.Name)
	Expect(workload.Client.Delete(ctx, pod, client.GracePeriodSeconds(0))).To(Succeed())
	Eventually(expectations.ChildKinds(ctx, env.Client, draining.sm)).Should(BeEmpty())
	Expect(nodes()).NotTo(ContainElement(HaveField("Name", draining.sm.Name)))
})
