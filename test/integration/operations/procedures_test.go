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
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	upgradePage = "operations/upgrade.md"
	backupPage  = "operations/backup.md"
)

const gatePolicy = "caap5spot-system-nodegate-authorization"

// policyWarning is a part of each warning from an admission policy.
const policyWarning = "ValidatingAdmissionPolicy"

func matchConditions(policyName string) []admissionregistrationv1.MatchCondition {
	GinkgoHelper()
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{ObjectMeta: metav1.ObjectMeta{Name: policyName}}
	return expectations.Get(ctx, env.Client, policy)(Default).Spec.MatchConditions
}

// orphan lets a Machine outlive its ScheduledMachine. It also removes that owner from the provider's objects, because
// the garbage collector lags after a change of CRDs, and clusterctl does not move an object with a missing owner.
func orphan(machine *clusterv1.Machine, owner *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) { m.OwnerReferences = nil })
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == owner.UID }
	name := metav1.ObjectMeta{Namespace: machine.Namespace, Name: machine.Name}
	for _, child := range []client.Object{&infrav1.HostMachine{ObjectMeta: name}, &hostbootstrapv1.HostConfig{ObjectMeta: name}} {
		expectations.Edit(ctx, env.Client, child, func(o client.Object) { o.SetOwnerReferences(slices.DeleteFunc(o.GetOwnerReferences(), isOwner)) })
	}
}

// waitUntilShimsAreGone waits until only their Cluster owns the infrastructure clusters and control planes. For a topology,
// Cluster API also makes a Secret their owner, and then deletes it. The garbage collector removes that reference only after
// it has discovered the new CRDs. Until then, clusterctl would leave these objects behind.
func waitUntilShimsAreGone() {
	GinkgoHelper()
	onlyCluster := HaveEach(HaveField("OwnerReferences", ConsistOf(HaveField("Kind", clusterv1.ClusterKind))))
	for _, list := range []client.ObjectList{&infrav1.HostClusterList{}, &hostcontrolplanev1.HostControlPlaneList{}} {
		Eventually(func(g Gomega) {
			g.Expect(env.Client.List(ctx, list)).To(Succeed())
			g.Expect(list).To(HaveField("Items", onlyCluster))
		}).Should(Succeed())
	}
}

// moveTo moves all objects to another management cluster, which the spec uses from then on.
func moveTo(target *environment.Environment) {
	GinkgoHelper()
	waitUntilShimsAreGone()
	sourceManager := manager
	onSource := run
	onTarget := expectations.Shell(ctx, target.Management, dir)
	env = target
	run = onTarget
	manager = nil
	initialize(later)
	Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
	restartManager()
	run(`cp "$KUBECONFIG" target.kubeconfig`)
	run = onSource
	follow("{", strings.Join(scripts(backupPage, "Move to another management cluster"), "\n"), "} 2>&1 | tee move.txt")
	Expect(outputOf("cat move.txt")).To(And(ContainSubstring("Deleting objects from the source cluster"), Not(ContainSubstring(policyWarning))))
	Expect(sourceManager.Stop()).To(Succeed())
	run = onTarget
}

var _ = Describe("A fleet that the latest release created", Ordered, func() {
	var (
		f       *fleet
		target  *environment.Environment
		before  []string
		writes  int
		charted chartedPool
	)
	expectUnchanged := func() {
		GinkgoHelper()
		Expect(f.describe()).To(Equal(before))
		charted.expectAsleep()
		Expect(machineCreationsAndDeletions()).To(HaveLen(writes))
	}
	changeVersion := func(section, version string) {
		GinkgoHelper()
		stopManager() // clusterctl scales the Deployment to zero first.
		if version == later {
			run("kubectl get validatingadmissionpolicies,validatingadmissionpolicybindings -o name | grep 'caap5spot.*-retained'")
		}
		follow(scripts(upgradePage, section)...)
		Expect(installedVersion()).To(Equal(version))
		if version == later {
			Expect(matchConditions(gatePolicy+"-retained")).To(Equal(matchConditions(gatePolicy)), "the retained policy must not mix the match conditions of two versions")
		}
		expectUnchanged()
	}

	BeforeAll(func() {
		_, target = expectations.Start(environment.Options{ControllerManager: true})
		start(environment.Options{ControllerManager: true})
		publish()
		initialize(earlier)
		restartManager()
		f = createFleet()
		charted = addChartedPool()
		before, writes = f.describe(), len(machineCreationsAndDeletions())
		Expect(before).To(ContainElement(`hibernated: 0 in 0-0, saved "2"`))
	})

	It("is unchanged by an upgrade", func() { changeVersion("Upgrade", later) })
	It("is unchanged by a rollback", func() { changeVersion("Rollback", earlier) })
	It("is unchanged by a second upgrade", func() { changeVersion("Upgrade", later) })

	It("is unchanged by a restore, even if that is interrupted", func() {
		pausedCluster := expectations.Create(ctx, env.Client, &clusterv1.Cluster{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespacePublic, Name: "maintenance"},
			Spec: clusterv1.ClusterSpec{Paused: new(true), InfrastructureRef: clusterv1.ContractVersionedObjectReference{
				APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: "maintenance",
			}},
		})
		follow(scripts(backupPage, "Export manifests with kubectl")...)
		steps := scripts(backupPage, "Restore")

		By("losing objects of every kind")
		stopManager()
		machine := machineNamed(f.desk.Name)
		orphan(machine, f.desk)
		for _, o := range []client.Object{f.base, f.peak, f.suspended, f.nights, f.override, f.booking, f.desk, f.closed, f.never, f.gate, charted.schedule} {
			expectations.Edit(ctx, env.Client, o, func(o client.Object) { o.SetFinalizers(nil) })
			expectations.Delete(ctx, env.Client, o)
		}
		follow(steps[0])
		restartManager()

		By("restoring only the objects that would remove Machines on their own")
		run(`jq '.items |= map(select(.metadata.name | IN("base", "desk")))' 5spot-backup.json | kubectl apply -f -`)
		Eventually(condition(f.base, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		Eventually(condition(f.desk, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))

		By("starting the procedure again")
		follow(steps...)
		expectUnchanged()
		Expect(metav1.IsControlledBy(expectations.Get(ctx, env.Client, machine)(Default), f.desk)).To(BeTrue())
		Expect(expectations.Get(ctx, env.Client, pausedCluster)(Default).Spec.Paused).To(HaveValue(BeTrue()))
	})

	It("gets a warning if kubectl replace would remove the size of a pool", func() {
		// The command gets a conflict if a controller writes the pool at the same time, as after the restore.
		replace := "kubectl get machinedeployment " + f.hibernated.Name + " -o json | jq 'del(.metadata.annotations, .metadata.resourceVersion)' | " +
			"kubectl replace --dry-run=server -f - 2>&1 || true"
		var output string
		Eventually(func() string {
			output = outputOf(replace)
			return output
		}).ShouldNot(ContainSubstring("(Conflict)"))
		Expect(output).To(And(ContainSubstring("replaced (server dry run)"),
			ContainSubstring(policyWarning), ContainSubstring("use kubectl apply instead of kubectl replace")))
	})

	It("is unchanged by a move, which prints no warning", func() {
		Expect(f.early.Status.LastStarts).To(HaveLen(1))
		source := env
		moveTo(target)

		By("checking the source cluster")
		for _, o := range []client.Object{f.desk, f.early, f.closed, f.gate} {
			Expect(expectations.Gone(ctx, source.Client, o)(Default)).To(BeTrue(), o.GetName())
			Expect(expectations.ChildKinds(ctx, source.Client, o)(Default)).To(BeEmpty(), o.GetName())
		}
		Expect(expectations.Writes(source.Management, expectations.ByManager, "machines", client.ObjectKey{Namespace: environment.Namespace})).
			NotTo(ContainElement(HaveField("Verb", "delete")))

		By("checking the target cluster")
		writes = 7 // clusterctl creates each Machine once.
		Eventually(condition(f.early, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		expectUnchanged()
		Expect(f.early.Status.LastStarts).To(BeEmpty(), "the Machine started before the move, so the target has measured no start")
		Eventually(condition(f.desk, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/OverriddenOn"))
		Eventually(condition(f.peak, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/InWindow"))
		Eventually(condition(f.awake, pool.ReplicasScheduledCondition)).Should(Equal("True/InWindow"))
		Eventually(condition(f.hibernated, pool.ReplicasScheduledCondition)).Should(Equal("True/OutOfWindow"))
		Expect([]int64{f.awake.Generation, f.hibernated.Generation}).To(HaveEach(BeEquivalentTo(1)), "the move scaled no pool")
	})

	It("wakes the pool that hibernated during the move", func() {
		override := create(env.Client, environment.Override(f.nights, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
		Eventually(expectations.PoolSize(ctx, env.Client, f.hibernated)).Should(Equal("2 in 1-5"))
		expectations.Delete(ctx, env.Client, override)
		Eventually(expectations.PoolSize(ctx, env.Client, f.hibernated)).Should(Equal("0 in 0-0"))
	})

	It("has its ScheduledMachines deleted with their moved Cluster", func() {
		Expect(env.Client.Delete(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: secondCluster}})).To(Succeed())
		for _, sm := range []*v1alpha1.ScheduledMachine{f.early, f.closed} {
			Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue(), sm.Name)
		}
	})

	It("keeps its pools after an uninstall with the manager of the latest release", func() {
		steps := readUninstall()
		declareNoLeaderElection()
		runManager(earlier)
		desk := expectations.Get(ctx, env.Client, machineNamed(f.desk.Name))(Default).UID
		Expect(outputOf(steps.uninstall + " --keep-machines --yes")).To(ContainSubstring(steps.removeByClusterctl))
		stopManager()
		follow(steps.removeByClusterctl)
		for _, crd := range config.CRDs() {
			Eventually(expectations.Gone(ctx, env.Client, crd)).Should(BeTrue(), crd.Name)
		}
		for _, md := range []*clusterv1.MachineDeployment{f.awake, f.paused, f.hibernated} {
			expectations.WaitForMachines(ctx, env.Client, md, 2)
		}
		expectations.WaitForMachines(ctx, env.Client, f.booked, 1)
		expectations.WaitForMachines(ctx, env.Client, charted.md, 1)
		Expect(expectations.Get(ctx, env.Client, machineNamed(f.desk.Name))(Default)).To(And(HaveField("UID", desk), HaveField("DeletionTimestamp", BeNil())))
		expectProviderLeftNothing()
		Expect(taintedNodes()).To(HaveLen(1))
	})

	It("has its kept Machine adopted, with its taint, after a reinstall", func() {
		machine := expectations.Get(ctx, env.Client, machineNamed(f.desk.Name))(Default)
		kept := machine.UID
		Eventually(outputOf).WithArguments("kubectl get namespace --ignore-not-found " + config.Namespace).Should(BeEmpty())
		follow("clusterctl init --addon 5spot:" + later)
		runManager(later)
		desk := environment.ScheduledMachine(clusterName, f.desk.Name, environment.Taints(declaredTaint))
		Eventually(func() error { return env.Client.Create(ctx, desk) }).Should(Succeed())
		Eventually(condition(desk, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(desk, v1alpha1.MachineUpToDateCondition)).Should(HavePrefix("True/"))
		Expect(expectations.Get(ctx, env.Client, machine)(Default).UID).To(Equal(kept))
		Expect(metav1.IsControlledBy(machine, desk)).To(BeTrue())

		expectations.Edit(ctx, env.Client, desk, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeTaints = nil })
		Eventually(taintedNodes).Should(BeEmpty())
	})
})
