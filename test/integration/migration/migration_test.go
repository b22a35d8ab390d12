//go:build periodic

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

package migration_test

import (
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

const (
	deleteCRDStep       = "Step 3: Delete the CRD and keep the Machines"
	storedVersionsError = `status.storedVersions[0]: Invalid value: "v1beta1": missing from spec.versions`
)

// hostObjects lists the UID and deletion timestamp of every Machine, bootstrap object and infrastructure object.
func hostObjects() string {
	GinkgoHelper()
	return shell("kubectl get machines,hostconfigs,hostmachines -o custom-columns=UID:.metadata.uid,DELETED:.metadata.deletionTimestamp")
}

var _ = DescribeTable("The migration page keeps running Machines, in both directions", func(version string) {
	workDir = GinkgoT().TempDir()
	Expect(release.Write(filepath.Join(workDir, "bin", "repository", config.ProviderName, release.NextVersion),
		release.Options{Root: "../../..", Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"})).To(Succeed())
	noon := now.Now().Truncate(24 * time.Hour).Add(36 * time.Hour)
	now.Jump(noon)
	installFiveSpot(version)
	machine := runFiveSpotMachine(version)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: machine.Namespace, Name: machine.Name}}
	const getSpec = "kubectl get scheduledmachines -o jsonpath='{.items[*].apiVersion} {.items[*].spec} {.items[*].status.phase}'"
	running, original := hostObjects(), shell(getSpec)

	follow("Step 1: Export and convert", nil)
	follow("Step 2: Stop FINOS 5-Spot", nil)
	By("rejecting a user who may not create Machines while neither controller runs")
	shell("kubectl create role " + version + " --verb=create --resource=scheduledmachines")
	shell("kubectl create rolebinding " + version + " --role=" + version + " --user=team")
	Eventually(shell).WithArguments("kubectl create --dry-run=server --as=team -f backup/objects/machines.yaml || true").
		WithPolling(time.Second).Should(ContainSubstring("user team may not create"))
	if version == "v1beta1" {
		Expect(crds.Install(ctx, env.Management.Config(), config.CRDs()...)).To(MatchError(ContainSubstring(storedVersionsError)))
		Expect(os.ReadFile("../../../" + page)).To(ContainSubstring(storedVersionsError))
		Expect(shell(getSpec)).To(Equal(original))
		follow(deleteCRDStep, nil)
	}
	var stopManager func() error
	follow("Step 4: Install this provider", func() {
		Expect(crds.Install(ctx, env.Management.Config(), config.CRDs()...)).To(Succeed())
		for _, policy := range config.AdmissionPolicy() {
			Expect(env.Client.Create(ctx, policy)).To(Succeed())
		}
		stopManager = expectations.StartManager(env, environment.ManagerOptions{Clock: now})
		if version == "v1alpha1" { // The manager writes the stored object before the converted one is applied.
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
			Expect(sm.Spec.KillIfCommands).To(ConsistOf("java"))
		}
	})
	follow("Step 5: Update Git", nil)
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	Expect(sm.Spec).To(And(HaveField("KillIfCommands", ConsistOf("java")), HaveField("Schedule.WhenDisabled", v1alpha1.WhenDisabledStop)))

	By("changing one adopted taint and removing the other")
	expectations.Edit(ctx, env.Client, sm, environment.Taints("workload=nightly:NoSchedule"))
	taints := expectations.NodeTaints(ctx, workload.Client, machine.Status.NodeRef.Name)
	Eventually(taints).Should(ConsistOf("workload=nightly:NoSchedule"))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Expect(hostObjects()).To(Equal(running))

	By("closing the window and opening the next one")
	now.Jump(noon.Add(7 * time.Hour))
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseShuttingDown)
	now.Jump(noon.Add(8 * time.Hour))
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
	now.Jump(noon.Add(21 * time.Hour))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Expect(taints(Default)).To(ConsistOf("workload=nightly:NoSchedule"))

	running = hostObjects()
	follow("Roll back", func() { Expect(stopManager()).To(Succeed()) })
	follow(deleteCRDStep, nil)
	follow("Restore FINOS 5-Spot", nil)
	Expect(shell(getSpec)).To(Equal(original))
	Expect(hostObjects()).To(Equal(running))
	Expect(expectations.Get(ctx, env.Client, machine)(Default).OwnerReferences).NotTo(ContainElement(HaveField("Kind", "ScheduledMachine")))
},
	Entry("from v1alpha1", "v1alpha1"),
	Entry("from v1beta1", "v1beta1"),
)
