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
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// installKind installs a provider's kind without a schema or a controller.
func installKind(group, kind string) {
	GinkgoHelper()
	crd := rackMachines(group, "v1beta1")
	crd.Spec.Names = apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, Plural: strings.ToLower(kind) + "s"}
	crd.Name, crd.Spec.Versions = crd.Spec.Names.Plural+"."+group, crd.Spec.Versions[1:]
	Expect(crds.Install(ctx, env.Management.Config(), crd)).To(Succeed())
}

// These specs imitate the writes of k0smotron's internal/controller/infrastructure/remote_machine_controller.go. That
// controller holds a finalizer until it has cleaned up the host, and copies the address and key of a pooled host to the
// spec.
var _ = Describe("A ScheduledMachine with a RemoteMachine", Ordered, ContinueOnFailure, func() {
	const machineReady = v1alpha1.MachineReadyCondition
	group := infrav1.GroupVersion.Group
	object := func(kind, name string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": group + "/v1beta1", "kind": kind, "metadata": map[string]any{"namespace": environment.Namespace, "name": name},
		}}
	}
	remote := func(spec string) change {
		return func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec, sm.Spec.GracefulShutdownTimeout = environment.Embedded(group+"/v1beta1", "RemoteMachine", spec), "0s"
		}
	}
	patch := func(sm *v1alpha1.ScheduledMachine, body string) {
		GinkgoHelper()
		Expect(client.IgnoreNotFound(env.Client.Patch(ctx, object("RemoteMachine", sm.Name), client.RawPatch(types.MergePatchType, []byte(body))))).To(Succeed())
	}
	finishCleanup := func(sm *v1alpha1.ScheduledMachine) { patch(sm, `{"metadata": {"finalizers": null}}`) }
	addFinalizer := func(sm *v1alpha1.ScheduledMachine) {
		GinkgoHelper()
		Eventually(machine(sm)).Should(HaveField("Spec.Bootstrap.DataSecretName", Not(BeNil())))
		patch(sm, `{"metadata": {"finalizers": ["remotemachine.k0smotron.io/finalizer"]}}`)
		DeferCleanup(finishCleanup, sm)
	}
	stop := func(sm *v1alpha1.ScheduledMachine) *v1alpha1.ScheduleOverride {
		return expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStopped, minutes(now.Now(), 600)))
	}
	secret := func(name string) *corev1.Secret {
		return expectations.Create(ctx, env.Client, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}})
	}
	polled := func(sm *v1alpha1.ScheduledMachine) func(Gomega) string {
		return func(g Gomega) string {
			now.Jump(now.Now().Add(10 * time.Second))
			return message(sm, machineReady)(g)
		}
	}

	BeforeAll(func() {
		installKind(group, "RemoteMachine")
		installKind(group, "RemoteMachineTemplate")
		installKind(group, "PooledRemoteMachine")
		secret("ssh")
	})

	It("takes over a shared host only after its cleanup and the end of a reclaim", func() {
		day := create("day-shift", remote(`{"address": "192.0.2.10", "sshKeyRef": {"name": "ssh"}}`))
		addFinalizer(day)
		night := create("night-shift", remote(`{"address": "192.0.2.10", "port": 22, "sshKeyRef": {"name": "ssh"}}`))
		Eventually(condition(night, machineReady)).Should(Equal("False/WaitingForPreviousMachine"))

		By("restarting during the cleanup of an object that an earlier release created")
		reclaim := expectations.Create(ctx, env.Client, environment.Override(day, v1alpha1.OverrideReclaimed, time.Time{}))
		Eventually(message(day, machineReady)).Should(ContainSubstring("to delete the host"))
		restart(func() { patch(day, `{"metadata": {"labels": {"5spot.finos.org/host": null}}}`) })
		expectNoMoreWrites(night)
		Expect(message(night, machineReady)(Default)).To(Equal("Waiting for host 192.0.2.10:22, which RemoteMachine day-shift uses"))

		finishCleanup(day)
		Eventually(polled(night)).Should(ContainSubstring("kubectl 5spot resume day-shift"))
		Expect(existingKinds(night)(Default)).To(BeEmpty())

		edit(day, schedule(environment.NeverOpen()))
		expectNoMoreWrites(day)
		Expect(env.Client.Delete(ctx, reclaim)).To(Succeed())
		Eventually(polled(night)).ShouldNot(ContainSubstring("Waiting for host"))
		waitForPhase(night, v1alpha1.PhaseActive)
	})

	It("ends the deletion of a Machine that never got a host from its pool", func() {
		stopped := create("empty-host-pool", remote(`{"pool": "empty"}`))
		switchedOff := create("killed-without-host", remote(`{"pool": "empty"}`))
		addFinalizer(stopped)
		addFinalizer(switchedOff)
		override := stop(stopped)
		edit(switchedOff, killed(true))
		for _, sm := range []*v1alpha1.ScheduledMachine{stopped, switchedOff} {
			Eventually(events(sm, "FinalizerRemoved")).Should(ConsistOf(ContainSubstring("never got a host")))
			Eventually(expectations.Gone(ctx, env.Client, named[clusterv1.Machine](sm))).Should(BeTrue())
		}
		Expect(env.Client.Delete(ctx, override)).To(Succeed())
		waitForPhase(stopped, v1alpha1.PhaseActive)
	})

	It("keeps a Machine without an SSH key for the next window, and deletes it if it gets a key before then", func() {
		sm := create("no-ssh-key", remote(`{"address": "192.0.2.12"}`))
		addFinalizer(sm)
		override := stop(sm)
		Eventually(condition(sm, machineReady)).Should(Equal("False/DeletionDeferred"))
		Eventually(events(sm, v1alpha1.DeletionDeferredReason)).Should(ContainElement(ContainSubstring("has no SSH key")))
		Expect(env.Client.Delete(ctx, override)).To(Succeed())
		waitForPhase(sm, v1alpha1.PhaseActive)

		stop(sm)
		Eventually(condition(sm, machineReady)).Should(Equal("False/DeletionDeferred"))
		now.Jump(minutes(now.Now(), 120))
		patch(sm, `{"spec": {"sshKeyRef": {"name": "ssh"}}}`)
		Eventually(condition(sm, machineReady)).Should(Equal("False/Deleting"))
		Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("True/ShuttingDown"))
	})

	It("reports an SSH Secret that is deleted while there is no Machine", func() {
		key := secret("deleted-key")
		sm := create("key-deleted", remote(`{"address": "192.0.2.12", "sshKeyRef": {"name": "deleted-key"}}`), killed(true))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/NoHostCleanup"))
		expectNoMoreWrites(sm)
		Expect(env.Client.Delete(ctx, key)).To(Succeed())
		now.Jump(minutes(now.Now(), 60))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("False/SSHKeyNotFound"))
	})

	It("neither creates nor replaces a Machine whose SSH Secret is missing", func() {
		withKey := func(name string) change {
			return remote(`{"address": "192.0.2.11", "sshKeyRef": {"name": "` + name + `"}}`)
		}
		sm := create("key-typo", withKey("shh"), killed(true))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("False/SSHKeyNotFound"))
		edit(sm, killed(false))
		Eventually(message(sm, machineReady)).Should(ContainSubstring("Secret shh does not exist"))
		Expect(expectations.Gone(ctx, env.Client, named[clusterv1.Machine](sm))(Default)).To(BeTrue())

		old := secret("old-key")
		edit(sm, withKey(old.Name))
		addFinalizer(sm)
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/NoHostCleanup"))
		Expect(env.Client.Delete(ctx, old)).To(Succeed())
		edit(sm, withKey("ssh"))
		Eventually(message(sm, machineReady)).Should(And(ContainSubstring("is kept"), ContainSubstring("needs Secret old-key")))
		secret(old.Name)
		Eventually(polled(sm)).Should(ContainSubstring("Waiting for the previous Machine"))
	})

	It("warns that a template's pool would reuse a reclaimed host", func() {
		template := object("RemoteMachineTemplate", "desks")
		Expect(unstructured.SetNestedField(template.Object, "desks", "spec", "template", "spec", "pool")).To(Succeed())
		expectations.Create(ctx, env.Client, template)
		sm := create("pooled-desk", schedule(environment.NeverOpen()), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.KillIfCommands, sm.Spec.InfrastructureSpec = []string{"blender"}, nil
			sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: group, Kind: template.GetKind(), Name: template.GetName()}
		})
		Eventually(events(sm, v1alpha1.ReclaimedHostReusedReason)).Should(ContainElement(ContainSubstring("fixed address")))
	})
})
