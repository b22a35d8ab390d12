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

package scheduledmachine_test

import (
	"os/exec"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	infrastructureGroup = "infrastructure.cluster.x-k8s.io"
	bootstrapGroup      = "bootstrap.cluster.x-k8s.io"
)

func fromTemplates(name string) change {
	return func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec, sm.Spec.BootstrapSpec = nil, nil
		sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: infrastructureGroup, Kind: "HostMachineTemplate", Name: name}
		sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: bootstrapGroup, Kind: "HostConfigTemplate", Name: name}
	}
}

var _ = Describe("A ScheduledMachine in its window", func() {
	It("creates the infrastructure object, bootstrap object and Machine from embedded specs", expectations.MainPath, func() {
		sm := createReady("embedded", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.NodeDrainTimeout = "1m30s"
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"nodeName":"embedded-node"}}`)
			sm.Spec.InfrastructureSpec.Metadata = &v1alpha1.EmbeddedMetadata{
				Labels: map[string]string{"rack": "7"}, Annotations: map[string]string{"example.com/note": "host"},
			}
			sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeLabels":{"from":"bootstrap"}}`)
			sm.Spec.BootstrapSpec.Metadata = &v1alpha1.EmbeddedMetadata{Labels: map[string]string{"image": "v1"}}
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{
				Labels: map[string]string{"team": "batch"}, Annotations: map[string]string{"example.com/note": "machine"},
			}
		})
		ours := And(HaveKeyWithValue(v1alpha1.ScheduledMachineLabel, "embedded"), HaveKeyWithValue(clusterv1.ClusterNameLabel, cluster))

		By("checking the Machine")
		m := machine(sm)(Default)
		Expect(m.Labels).To(And(ours, HaveKeyWithValue("team", "batch")))
		Expect(m.Annotations).To(HaveKeyWithValue("example.com/note", "machine"))
		Expect(m.OwnerReferences).To(HaveExactElements(metav1.OwnerReference{
			APIVersion: "5spot.finos.org/v1alpha1", Kind: "ScheduledMachine", Name: "embedded", UID: sm.UID,
			Controller: ptr.To(true), BlockOwnerDeletion: ptr.To(true),
		}, metav1.OwnerReference{APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Cluster", Name: cluster, UID: workload.Cluster.UID}))
		Expect(m.Spec).To(And(HaveField("ClusterName", cluster), HaveField("Version", "v1.36.3"),
			HaveField("Deletion.NodeDrainTimeoutSeconds", HaveValue(BeEquivalentTo(90))),
			HaveField("Deletion.NodeVolumeDetachTimeoutSeconds", HaveValue(BeEquivalentTo(1800))),
			HaveField("InfrastructureRef", clusterv1.ContractVersionedObjectReference{APIGroup: infrastructureGroup, Kind: "HostMachine", Name: "embedded"}),
			HaveField("Bootstrap.ConfigRef", clusterv1.ContractVersionedObjectReference{APIGroup: bootstrapGroup, Kind: "HostConfig", Name: "embedded"})))

		By("checking the infrastructure and bootstrap objects")
		h, c := host(sm)(Default), config(sm)(Default)
		Expect(h.Labels).To(And(ours, HaveKeyWithValue("rack", "7"), HaveKeyWithValue("team", "batch")))
		Expect(h.Annotations).To(HaveKeyWithValue("example.com/note", "host"))
		Expect(c.Spec.NodeLabels).To(HaveKeyWithValue("from", "bootstrap"))
		Expect(c.Labels).To(And(ours, HaveKeyWithValue("image", "v1"), HaveKeyWithValue("team", "batch")))
		for _, o := range []client.Object{h, c} {
			Expect(owners(o)).To(ConsistOf("Machine/embedded*", "ScheduledMachine/embedded"))
		}

		By("checking that status refers to all three objects")
		reference := func(apiVersion, kind string) any {
			return HaveValue(Equal(v1alpha1.ObjectReference{APIVersion: apiVersion, Kind: kind, Name: "embedded", Namespace: sm.Namespace}))
		}
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status", And(
			HaveField("MachineRef", reference("cluster.x-k8s.io/v1beta2", "Machine")),
			HaveField("InfrastructureRef", reference(infrastructureGroup+"/v1beta2", "HostMachine")),
			HaveField("BootstrapRef", reference(bootstrapGroup+"/v1beta2", "HostConfig")),
			HaveField("NodeRef", HaveValue(HaveField("Name", "embedded-node"))),
			HaveField("ProviderID", And(Equal(m.Spec.ProviderID), Not(BeEmpty()))),
			HaveField("LastScheduledTime", Not(BeNil())))))
		Eventually(events(sm, v1alpha1.MachineCreatedEvent)).Should(HaveLen(1))
	})

	It("clones its templates and adds the Cluster to their owners", expectations.MainPath, func() {
		host := &infrav1.HostMachineTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "workers"}}
		host.Spec.Template.ObjectMeta = clusterv1.ObjectMeta{Labels: map[string]string{"rack": "8"}, Annotations: map[string]string{"example.com/note": "t"}}
		host.Spec.Template.Spec.Simulated.NodeName = "cloned-node"
		config := &hostbootstrapv1.HostConfigTemplate{ObjectMeta: host.ObjectMeta}
		config.Spec.Template.Spec.NodeLabels = map[string]string{"from": "template"}
		expectations.Create(ctx, env.Client, host)
		expectations.Create(ctx, env.Client, config)
		// A ScheduledMachine that was moved from another management cluster already has the finalizer. Its name may be
		// longer than the 63 characters that a label value allows.
		moved := func(sm *v1alpha1.ScheduledMachine) { sm.Finalizers = []string{v1alpha1.ScheduledMachineFinalizer} }
		sm := createReady("cloned-"+strings.Repeat("long-", 15)+"name", fromTemplates("workers"), moved)

		hostClone, configClone := expectations.Get(ctx, env.Client, named[infrav1.HostMachine](sm))(Default), expectations.Get(ctx, env.Client, named[hostbootstrapv1.HostConfig](sm))(Default)
		Expect(hostClone.Spec.Simulated.NodeName).To(Equal("cloned-node"))
		Expect(hostClone.Labels).To(HaveKeyWithValue("rack", "8"))
		Expect(hostClone.Annotations).To(HaveKeyWithValue("example.com/note", "t"))
		Expect(configClone.Spec.NodeLabels).To(HaveKeyWithValue("from", "template"))
		for kind, o := range map[string]client.Object{
			"HostMachineTemplate." + infrastructureGroup: hostClone, "HostConfigTemplate." + bootstrapGroup: configClone,
		} {
			Expect(o.GetAnnotations()).To(And(
				HaveKeyWithValue(clusterv1.TemplateClonedFromNameAnnotation, "workers"),
				HaveKeyWithValue(clusterv1.TemplateClonedFromGroupKindAnnotation, kind)))
			Expect(o.GetLabels()).To(And(
				HaveKeyWithValue(v1alpha1.ScheduledMachineLabel, format.MustFormatValue(sm.Name)),
				HaveKeyWithValue(clusterv1.ClusterNameLabel, cluster)))
			Expect(owners(o)).To(ConsistOf("Machine/"+sm.Name+"*", "ScheduledMachine/"+sm.Name))
		}
		Expect(owners(expectations.Get(ctx, env.Client, host)(Default))).To(Equal([]string{"Cluster/" + cluster}))
		Expect(owners(expectations.Get(ctx, env.Client, config)(Default))).To(Equal([]string{"Cluster/" + cluster}))
	})

	It("recreates a Machine that another user deleted", expectations.Periodic, func() {
		sm := createReady("again", withPreDrainHook)
		first, firstHost, seen := machine(sm)(Default), host(sm)(Default), phases(sm)
		Expect(env.Client.Delete(ctx, first)).To(Succeed())
		waitForPhase(sm, v1alpha1.PhasePending)
		Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("Waiting for the previous Machine again to be deleted"))
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default).UID).To(Equal(first.UID))

		release(sm)
		Eventually(machine(sm)).Should(HaveField("UID", Not(Equal(first.UID))))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(host(sm)(Default).UID).NotTo(Equal(firstHost.UID))
		Expect(seen()).To(Equal([]v1alpha1.Phase{"Active", "Pending", "Active"}))
	})

	It("updates its Machine in place and preserves the metadata of other users", func() {
		sm := createReady("inplace", func(sm *v1alpha1.ScheduledMachine) {
			both := map[string]string{"changes": "old", "goes": "x"}
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: both, Annotations: both}
		})
		before := machine(sm)(Default)
		theirs := before.DeepCopy()
		theirs.Labels["theirs"], theirs.Annotations["theirs"] = "kept", "kept"
		Expect(env.Client.Patch(ctx, theirs, client.MergeFrom(before), client.FieldOwner("somebody"))).To(Succeed())

		edit(sm, func(sm *v1alpha1.ScheduledMachine) {
			both := map[string]string{"changes": "new", "comes": "x"}
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: both, Annotations: both}
			sm.Spec.NodeDrainTimeout = "77s"
			// These fields take effect with the next Machine.
			sm.Spec.Version = "v1.36.4"
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"nodeName":"another"}}`)
		})
		wanted := And(HaveKeyWithValue("changes", "new"), HaveKeyWithValue("comes", "x"), HaveKeyWithValue("theirs", "kept"), Not(HaveKey("goes")))
		Eventually(machine(sm)).Should(And(HaveField("Labels", wanted), HaveField("Annotations", wanted),
			HaveField("Spec.Deletion.NodeDrainTimeoutSeconds", HaveValue(BeEquivalentTo(77)))))
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default)).To(And(HaveField("UID", before.UID), HaveField("Spec.Version", "v1.36.3")))
		Expect(host(sm)(Default).Spec.Simulated.NodeName).NotTo(Equal("another"))

		By("restoring a label that another user removed")
		expectations.Edit(ctx, env.Client, machine(sm)(Default), func(m *clusterv1.Machine) { delete(m.Labels, "comes") })
		Eventually(machine(sm)).Should(HaveField("Labels", wanted))

		By("applying the remaining edits to the next Machine")
		expectations.Delete(ctx, env.Client, machine(sm)(Default))
		Eventually(machine(sm)).Should(HaveField("Spec.Version", "v1.36.4"))
		Expect(host(sm)(Default).Spec.Simulated.NodeName).To(Equal("another"))
	})
})

var _ = Describe("Ready", func() {
	It("stays True during a normal startup and shutdown", func() {
		sm := create("telling", grace("1h"), environment.Taints("workload=batch:NoSchedule"), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"readyAfter":"1h"}}`)
		})
		isReady := condition(sm, v1alpha1.ReadyCondition)

		By("reporting Starting until the Machine is Ready and its Node is tainted")
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		Eventually(isReady).Should(Equal("True/Starting"))
		Expect(message(sm, v1alpha1.ReadyCondition)(Default)).To(HavePrefix("MachineReady: "))
		Expect(env.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), "telling", true)).To(Succeed())
		Eventually(isReady).Should(Equal("True/Ready"))

		By("reporting ShuttingDown during the grace period")
		edit(sm, schedule(environment.NeverOpen()))
		Eventually(isReady).Should(Equal("True/ShuttingDown"))
		Expect(message(sm, v1alpha1.ReadyCondition)(Default)).To(ContainSubstring("unless the window opens again"))
		Eventually(events(sm, v1alpha1.ShutdownStartedEvent)).Should(ConsistOf(MatchRegexp(`^Inactive .*[^.]; Machine telling will be drained at `)))

		By("skipping the grace period with killSwitch")
		edit(sm, killed(true))
		waitForPhase(sm, v1alpha1.PhaseTerminated)
		Eventually(existingKinds(sm)).Should(BeEmpty())
		Eventually(isReady).Should(Equal("True/KillSwitch"))
		expectNoMoreWrites(sm)
		Expect(message(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(ContainSubstring("set it to false to resume the schedule"))

		By("following the schedule after killSwitch is unset")
		edit(sm, killed(false))
		Eventually(isReady).Should(Equal("True/OutOfWindow"))
		edit(sm, enabled(false))
		Eventually(isReady).Should(Equal("True/Disabled"))
		Expect(message(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(ContainSubstring("spec.schedule.enabled is false"))
	})
})

var _ = Describe("kubectl", func() {
	It("lists ScheduledMachines by short name and category, with their printer columns", expectations.Periodic, func() {
		programs, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
		Expect(err).NotTo(HaveOccurred())
		kubeconfig, err := env.Management.WriteKubeconfig("kubectl.kubeconfig", env.Management.Config())
		Expect(err).NotTo(HaveOccurred())
		kubectl := func(args ...string) string {
			GinkgoHelper()
			out, err := exec.CommandContext(ctx, programs.Path(binaries.Kubectl),
				append([]string{"--kubeconfig", kubeconfig, "--namespace", environment.Namespace}, args...)...).CombinedOutput()
			Expect(err).NotTo(HaveOccurred(), "%s", out)
			return string(out)
		}
		end := now.TransitionTime()
		createReady("glance-on", windows(minutes(end, -60), end))
		off := create("glance-off", windows(end, minutes(end, 60)))
		Eventually(condition(off, v1alpha1.ReadyCondition)).Should(Equal("True/OutOfWindow"))
		Eventually(condition(off, v1alpha1.NodeTaintedCondition)).Should(Equal("Unknown/NoNodeYet"))

		table := kubectl("get", "sm")
		header, _, _ := strings.Cut(table, "\n")
		Expect(strings.Fields(header)).To(Equal(strings.Fields("NAME CLUSTER SEVERITY VERDICT PHASE NEXT CHANGE TO AGE")))
		next := end.UTC().Format("2006-01-02T15:04:05Z")
		Expect(table).To(MatchRegexp(`(?m)^glance-on +life +OK +\w+ +Active +%s +0 +\d+s$`, next))
		Expect(table).To(MatchRegexp(`(?m)^glance-off +life +OK +OutOfWindow +Inactive +%s +1 +\d+s$`, next))
		wide := kubectl("get", "sm", "-o", "wide")
		Expect(wide).To(MatchRegexp(`AGE +NODE +TAINTED +IN SCHEDULE +BECAUSE +NEXT TRANSITION +READY +PAUSED +WHY\n`))
		Expect(wide).To(MatchRegexp(`(?m)^glance-on .* glance-on +True +true +InWindow +%s +True +False `, next))
		Expect(wide).To(MatchRegexp(`(?m)^glance-off .* Unknown +false +OutOfWindow +%s +True +False +Inactive until `, next))
		Expect(kubectl("get", "cluster-api", "-o", "name")).To(And(
			ContainSubstring("scheduledmachine.5spot.finos.org/glance-on\n"), ContainSubstring("machine.cluster.x-k8s.io/glance-on\n")))
	})
})
