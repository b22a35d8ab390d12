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
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// listCommand returns the documented command that runs the upgrade check of a version.
func listCommand(version string) string {
	GinkgoHelper()
	var command string
	Expect(scripts("reference/releases.md", "List the objects that need a step")).To(ContainElement(ContainSubstring("upgrade-check-"+version), &command))
	return command
}

var _ = It("The documented command lists the objects that need a step from v0.1.15, and no others", func() {
	start(environment.Options{})
	inNamespace := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
	}
	addHost := func(name string, change func(*v1alpha1.ScheduledMachineSpec)) {
		sm := environment.ScheduledMachine(clusterName, name)
		change(&sm.Spec)
		create(env.Client, sm)
	}

	daysOff := []v1alpha1.Exception{{From: "2030-01-01", To: "2030-01-01", Start: "12:00", Active: new(false)}}
	create(env.Client, &v1alpha1.SharedSchedule{ObjectMeta: inNamespace("holidays"), Spec: v1alpha1.Schedule{Timezone: "Europe/Berlin", Exceptions: daysOff}})
	addHost("plain", func(*v1alpha1.ScheduledMachineSpec) {})
	addHost("zero", func(s *v1alpha1.ScheduledMachineSpec) { s.NodeVolumeDetachTimeout = "0m0s" })
	addHost("defaulted", func(s *v1alpha1.ScheduledMachineSpec) { s.NodeDrainTimeout = "5m" })
	addHost("days-off", func(s *v1alpha1.ScheduledMachineSpec) {
		s.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "holidays"}}
	})
	addHost("on-demand", func(s *v1alpha1.ScheduledMachineSpec) { s.Schedule = v1alpha1.Schedule{OnDemand: true} })
	addHost("other-zone", func(s *v1alpha1.ScheduledMachineSpec) {
		s.Schedule.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	})
	addHost("own-zone", func(s *v1alpha1.ScheduledMachineSpec) {
		s.Schedule.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays", KeepTimezone: new(false)}}
	})
	addHost("gap", func(s *v1alpha1.ScheduledMachineSpec) {
		s.Schedule = v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "00:00", End: "23:59"}}}
	})
	addHost("startup", func(s *v1alpha1.ScheduledMachineSpec) {
		s.NodeTaints = environment.ParseTaints("example.com/not-ready:NoSchedule")
	})

	addon := &v1alpha1.AetherAddon{ObjectMeta: inNamespace("surge")}
	addon.Spec.Patches = []v1alpha1.Patch{{Patch: "{kind: DaemonSet, metadata: {name: aether-agent}, spec: {updateStrategy: {rollingUpdate: {maxSurge: 1}}}}"}}
	create(env.Client, addon)
	create(env.Client, environment.MachineDeployment("imported", "office", templates, 0))
	run(`kubectl patch machinedeployment office --subresource status --type merge -p 'status: {conditions: [{type: ScheduleAtRisk, status: "True", ` +
		`reason: ` + pool.ProviderSkipsDrainReason + `, message: "", lastTransitionTime: "2027-01-01T00:00:00Z"}]}'`)

	run("ln -s " + must(binaries.Repository()) + "/hack .")
	output := outputOf(listCommand("v0.1.16"))
	Expect(strings.Split(strings.TrimSpace(strings.ReplaceAll(output, environment.Namespace+"/", "")), "\n")).To(ConsistOf(
		"ScheduledMachine zero has a timeout of 0s, which will mean no limit",
		"ScheduledMachine defaulted has the drain timeout 5m, which may be the earlier default",
		"ScheduledMachine days-off has only days off, and will be invalid",
		"ScheduledMachine other-zone will read the times of holidays in Europe/Berlin",
		"ScheduledMachine gap may have a gap of one minute, which will be closed",
		"ScheduledMachine startup will lose the taint example.com/not-ready",
		"AetherAddon surge has a patch that the workload cluster may reject",
		"MachineDeployment office reports ProviderSkipsDrain",
	))
})

// commandAfterUpgrade returns the command of a step that follows an upgrade from v0.1.15.
func commandAfterUpgrade(prefix string) string {
	GinkgoHelper()
	steps := must(doctest.ReadSection("docs/reference/releases.md", "Steps from an older release")).Text
	commands := regexp.MustCompile(`(?m)^\| Up to v0\.1\.15 \| After \|.*`+"`("+prefix+" [^`]+)`").FindAllStringSubmatch(steps, -1)
	Expect(commands).To(HaveLen(1))
	return commands[0][1]
}

var _ = It("The documented commands for an upgrade from v0.1.15 work at their stated moments", func() {
	start(environment.Options{})
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, "v0.1.15", sources)).To(Succeed())
	Expect(crds.InstallFiles(ctx, env.Management.Config(), filepath.Join(sources, "config", "crd", "bases"))).To(Succeed())
	run("sed 's/system-scheduledmachine-gaps/caap5spot-&/' earlier/config/admission/gaps.yaml | kubectl apply -f -")

	withoutTimeouts := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "", ""
	}
	// expectDefault waits until the API server gives a new ScheduledMachine this drain timeout.
	expectDefault := func(timeout string) {
		GinkgoHelper()
		Eventually(func(g Gomega) {
			probe := environment.ScheduledMachine(clusterName, "probe", withoutTimeouts)
			g.Expect(env.Client.Create(ctx, probe, client.DryRunAll)).To(Succeed())
			g.Expect(probe.Spec.NodeDrainTimeout).To(Equal(timeout))
		}).Should(Succeed())
	}
	expectDefault("5m")
	sm := create(env.Client, environment.ScheduledMachine(clusterName, "defaulted", withoutTimeouts))
	timeouts := func(g Gomega) []string {
		spec := expectations.Get(ctx, env.Client, sm)(g).Spec
		return []string{spec.NodeDrainTimeout, spec.NodeVolumeDetachTimeout}
	}
	removeTimeouts := strings.Replace(commandAfterUpgrade("kubectl patch"), "NAME", sm.Name, 1)

	By("listing the objects before the upgrade")
	run("ln -s " + must(binaries.Repository()) + "/hack .")
	list := listCommand("v0.1.16")
	Expect(outputOf(list)).To(ContainSubstring("/defaulted has the drain timeout 5m"))

	By("removing the timeouts too early")
	run(removeTimeouts)
	Expect(timeouts(Default)).To(HaveExactElements("5m", "30m"))

	By("taking the steps after the upgrade")
	Expect(crds.Install(ctx, env.Management.Config(), config.CRDs()...)).To(Succeed())
	expectDefault("")
	Expect(timeouts(Default)).To(HaveExactElements("5m", "30m"))
	run(removeTimeouts)
	Expect(timeouts(Default)).To(HaveExactElements("", ""))
	Expect(outputOf(list)).To(BeEmpty())
	run(commandAfterUpgrade("kubectl delete"))
	Expect(outputOf("kubectl get validatingadmissionpolicies,validatingadmissionpolicybindings -o name")).NotTo(ContainSubstring("gaps"))
})

// objectsOfExamples returns the objects of these kinds in the directory examples.
func objectsOfExamples(kinds ...string) (objects []map[string]any) {
	GinkgoHelper()
	for _, page := range must(doctest.All()) {
		if filepath.Ext(page.Name) != ".yaml" {
			continue
		}

		for _, document := range regexp.MustCompile(`(?m)^---$`).Split(page.Text, -1) {
			if !slices.ContainsFunc(kinds, func(kind string) bool { return strings.Contains(document, "\nkind: "+kind+"\n") }) {
				continue
			}
			var object map[string]any
			Expect(yaml.Unmarshal([]byte(document), &object)).To(Succeed(), page.Name)
			objects = append(objects, object)
		}
	}
	Expect(objects).NotTo(BeEmpty())
	return objects
}

var _ = It("The documented command lists the objects that need a step from v0.1.16, and none of the examples", func() {
	start(environment.Options{})
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, "v0.1.16", sources)).To(Succeed())
	Expect(crds.InstallFiles(ctx, env.Management.Config(), filepath.Join(sources, "config", "crd", "bases"))).To(Succeed())
	run("ln -s " + must(binaries.Repository()) + "/hack .")
	list := listCommand("v0.1.17")

	By("reading the examples")
	_, filter, _ := strings.Cut(list, "|")
	examples := must(json.Marshal(map[string]any{"items": objectsOfExamples("ScheduledMachine", "AetherAddon")}))
	Expect(os.WriteFile(filepath.Join(dir, "examples.json"), examples, 0o600)).To(Succeed())
	Expect(outputOf("cat examples.json |" + filter)).To(BeEmpty())

	By("reading objects that need each step, and similar ones that need none")
	addHost := func(name string, changes ...func(*v1alpha1.ScheduledMachine)) {
		create(env.Client, environment.ScheduledMachine(clusterName, name, changes...))
	}
	bootstrap := func(kind string) func(*v1alpha1.ScheduledMachine) {
		return func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.BootstrapSpec = nil
			sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: kind, Name: "workers"}
		}
	}
	reserved := environment.Taints("team=a:NoSchedule")
	addHost("rke2", bootstrap("RKE2ConfigTemplate"), reserved)
	addHost("k3s", bootstrap("KThreesConfigTemplate"), reserved)
	addHost("k3s-notice", bootstrap("KThreesConfigTemplate"), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.ShutdownNotice = []string{"10m"} })
	addHost("rke2-preferred", bootstrap("RKE2ConfigTemplate"), environment.Taints("team=a:PreferNoSchedule"))
	addHost("rke2-held", bootstrap("RKE2ConfigTemplate"), reserved, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.HoldUntilTainted = true })
	addHost("kubeadm", bootstrap("KubeadmConfigTemplate"), reserved)

	run(`echo '{apiVersion: 5spot.finos.org/v1alpha1, kind: AetherAddon, metadata: {name: pinned}, ` +
		`spec: {clusterSelector: {}, images: {guard: "example.com/guard:v0.1.1"}}}' | kubectl create -f -`)

	Expect(strings.Split(strings.TrimSpace(strings.ReplaceAll(outputOf(list), environment.Namespace+"/", "")), "\n")).To(ConsistOf(
		"ScheduledMachine rke2 will register its Node with the pending taint, which is untested with RKE2ConfigTemplate",
		"ScheduledMachine k3s will register its Node with the pending taint, which is untested with KThreesConfigTemplate",
		"AetherAddon pinned has its own guard image example.com/guard:v0.1.1, which must be newer than v0.1.1",
	))
})
