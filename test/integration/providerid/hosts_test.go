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

package providerid_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const declared, gracePeriod = "team=a:NoSchedule", "4h"

// createScheduledMachine returns a ScheduledMachine whose host does not register a Node itself.
func createScheduledMachine(workload *environment.Workload, name string) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.ScheduledMachine(workload.Cluster.Name, name, environment.Taints(declared), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"100h"}}`)
		sm.Spec.ShutdownWhenIdle = true
		sm.Spec.GracefulShutdownTimeout = gracePeriod
	}))
}

// createPool returns the schedule and the two Machines of a pool whose hosts do not register Nodes themselves.
func createPool(workload *environment.Workload) (*v1alpha1.ScheduledPool, []clusterv1.Machine) {
	GinkgoHelper()
	name := workload.Cluster.Name
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: 100 * time.Hour}}}
	Expect(env.AddMachineTemplates(ctx, name, host)).To(Succeed())
	expectations.Create(ctx, env.Client, environment.MachineDeployment(name, name, name, 2))
	hours := expectations.Create(ctx, env.Client, environment.ScheduledPool(name, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "team", Value: "a", Effect: "NoSchedule"}}
		sp.Spec.ShutdownWhenIdle = true
		sp.Spec.GracefulShutdownTimeout = gracePeriod
	}))

	machines := &clusterv1.MachineList{}
	Eventually(func(g Gomega) []clusterv1.Machine {
		g.Expect(env.Client.List(ctx, machines, client.InNamespace(environment.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: name})).To(Succeed())
		return machines.Items
	}).Should(HaveLen(2))
	return hours, machines.Items
}

func machineNamed(name string) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
}

// nodeConditions returns the conditions that Cluster API reads for the readiness of a Machine.
func nodeConditions(ready corev1.ConditionStatus) []corev1.NodeCondition {
	return []corev1.NodeCondition{
		{Type: corev1.NodeReady, Status: ready},
		{Type: corev1.NodeMemoryPressure, Status: corev1.ConditionFalse},
		{Type: corev1.NodeDiskPressure, Status: corev1.ConditionFalse},
		{Type: corev1.NodePIDPressure, Status: corev1.ConditionFalse},
	}
}

// register creates a Node without a provider ID, and waits until it is reported. owner is a ScheduledMachine, or the
// Machine of a pool.
func register(workload *environment.Workload, owner expectations.Conditioned, ready corev1.ConditionStatus) {
	GinkgoHelper()
	machine := machineNamed(owner.GetName())
	Eventually(expectations.Get(ctx, env.Client, machine)).Should(HaveField("Status.Phase", string(clusterv1.MachinePhaseProvisioned)))

	node := expectations.NewNode(machine.Name)
	node.Status.Conditions = nodeConditions(ready)
	expectations.Create(ctx, workload.Client, node)

	Eventually(func(g Gomega) string {
		// The manager searches for such a Node once a minute, and whenever a label of the Machine changes.
		expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) {
			metav1.SetMetaDataLabel(&m.ObjectMeta, "example.com/search", m.ResourceVersion)
		})
		return expectations.Message(ctx, env.Client, owner, v1alpha1.NodeTaintedCondition)(g)
	}).WithPolling(time.Second).Should(HavePrefix("Node " + node.Name + " has no providerID"))
}

// link gives a Node its provider ID and makes it Ready, as a cloud controller manager and a CNI do.
func link(workload *environment.Workload, name string) {
	GinkgoHelper()
	machine := expectations.Get(ctx, env.Client, machineNamed(name))(Default)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
	expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) {
		n.Spec.ProviderID = machine.Spec.ProviderID
		n.Spec.Taints = nil // Admission adds the not-ready taint to every new Node.
	})

	patch := client.MergeFrom(node.DeepCopy())
	node.Status.Conditions = nodeConditions(corev1.ConditionTrue)
	Expect(workload.Client.Status().Patch(ctx, node, patch)).To(Succeed())
}

// running returns a function that lists those of the named Machines that exist and are not being deleted.
func running(names ...string) func(Gomega) []string {
	return func(g Gomega) (found []string) {
		for _, name := range names {
			machine := machineNamed(name)
			err := env.Client.Get(ctx, client.ObjectKeyFromObject(machine), machine)
			g.Expect(client.IgnoreNotFound(err)).To(Succeed())
			if err == nil && machine.DeletionTimestamp.IsZero() {
				found = append(found, name)
			}
		}
		return found
	}
}

func eventsAbout(o client.Object) func(Gomega) []corev1.Event {
	return func(g Gomega) []corev1.Event {
		events := &corev1.EventList{}
		g.Expect(env.Client.List(ctx, events, client.MatchingFields{"involvedObject.uid": string(o.GetUID())})).To(Succeed())
		return events.Items
	}
}
