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

// Package gatedmachines_test tests how Cluster API reacts to the NodeGated condition of Machines.
package gatedmachines_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const agentReady = "AgentReady"

var (
	ctx            context.Context
	env            *environment.Environment
	workload       *environment.Workload
	proxy          *fault.Proxy
	now            = &environment.Clock{}
	restartManager func(whileStopped ...func())
)

func TestGatedMachines(t *testing.T) { expectations.Run(t, "Gated Machines") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true})
	workload, proxy = expectations.AddProxiedWorkload(ctx, env, "gated-machines", controlplane.Options{})
	for _, name := range []string{"v1", "v2"} {
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
	}
	restartManager = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
})

func createGate() *v1alpha1.NodeGate {
	GinkgoHelper()
	g := environment.ConditionGate("agent", agentReady)
	g.Spec.Timeout = &metav1.Duration{Duration: time.Hour}
	expectations.Create(ctx, env.Client, g)
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, g) })
	Eventually(expectations.Get(ctx, env.Client, g)).Should(HaveField("Annotations", HaveKey(v1alpha1.NodeGateClustersAnnotation)))
	return g
}

func createPool(name string, replicas int32, changes ...func(*clusterv1.MachineDeployment)) *clusterv1.MachineDeployment {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.MachineDeployment(workload.Cluster.Name, name, "v1", replicas), changes...)
}

func machinesOf(g Gomega, md *clusterv1.MachineDeployment) []clusterv1.Machine {
	list := &clusterv1.MachineList{}
	g.Expect(env.Client.List(ctx, list, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
	return list.Items
}

// states returns a function that reads the status of NodeGated for each Machine of a pool, or "absent" or "deleted".
func states(md *clusterv1.MachineDeployment) func(Gomega) []string {
	return func(g Gomega) (all []string) {
		for _, m := range machinesOf(g, md) {
			switch c := conditions.Get(&m, v1alpha1.NodeGatedCondition); {
			case !m.DeletionTimestamp.IsZero():
				all = append(all, "deleted")
			case c == nil:
				all = append(all, "absent")
			default:
				all = append(all, string(c.Status))
			}
		}
		return all
	}
}

func available(md *clusterv1.MachineDeployment) func(Gomega) int {
	return func(g Gomega) int {
		return int(ptr.Deref(expectations.Get(ctx, env.Client, md)(g).Status.AvailableReplicas, 0))
	}
}

func startAgents(g Gomega, machines ...clusterv1.Machine) {
	for _, m := range machines {
		g.Expect(environment.ReportNodeCondition(ctx, workload.Client, m.Status.NodeRef.Name, agentReady)).To(Succeed())
	}
}

// createHalfGatedPool returns a pool of two Machines, and the one whose Node is not gated.
func createHalfGatedPool(name string, changes ...func(*clusterv1.MachineDeployment)) (*clusterv1.MachineDeployment, clusterv1.Machine) {
	GinkgoHelper()
	md := createPool(name, 2, changes...)
	Eventually(states(md)).Should(ConsistOf("True", "True"))
	working := machinesOf(Default, md)[0]
	startAgents(Default, working)
	Eventually(states(md)).Should(ConsistOf("False", "True"))
	return md, working
}
