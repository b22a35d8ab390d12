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

// Package scheduledpool_test tests ClusterClass-based Clusters with real API servers and Cluster API's topology
// controller. It checks that the nodeTaints variable taints the Nodes of the right pools, and that pools follow
// their schedule even if another controller scales them.
package scheduledpool_test

import (
	"context"
	"encoding/json"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var (
	env *environment.Environment
	// workload is the workload cluster of the Cluster "taints". The Cluster "pools" uses the same API server.
	workload *environment.Workload
	now      = &environment.Clock{}
	restart  func(meanwhile ...func())
	ctx      context.Context

	// cluster is the Cluster with scheduled pools, and class is its ClusterClass.
	cluster *clusterv1.Cluster
	class   *clusterv1.ClusterClass
)

func TestScheduledPool(t *testing.T) { expectations.Run(t, "ScheduledPool and ClusterClass variables") }

var _ = BeforeSuite(func() {
	Expect(feature.MutableGates.Set(string(feature.ScheduledPools) + "=true")).To(Succeed())
	// Specs other than the main paths change CRDs, which would pause the garbage collector of a shared cluster.
	ctx, env = expectations.Start(environment.Options{
		Shared:            expectations.OnlyMainPaths(),
		ControllerManager: true,
		CoreFeatureGates:  map[string]bool{"ClusterTopology": true, "MachineTaintPropagation": true},
	})
	_, err := env.AddClass(ctx, "class", environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	workload, err = env.AddTopologyWorkload(ctx, "taints", "class", controlplane.Options{Audit: true},
		environment.Workers("plain", 1), environment.Workers("gpu", 1, readyOnceTainted))
	Expect(err).NotTo(HaveOccurred())
	// Pods need this ServiceAccount, and the workload cluster has no controller that creates it.
	expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "default"}})
	class, err = env.AddClass(ctx, "scheduled", environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	cluster, err = env.RegisterTopology(ctx, "pools", class.Name, workload.Config())
	Expect(err).NotTo(HaveOccurred())
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
})

// readyOnceTainted makes NodeTainted a readiness gate of a pool's Machines.
func readyOnceTainted(pool *clusterv1.MachineDeploymentTopology) {
	pool.ReadinessGates = []clusterv1.MachineReadinessGate{{ConditionType: v1alpha1.NodeTaintedCondition}}
}

// edit changes the topology as a user would.
func edit(changes ...func(*clusterv1.Topology)) {
	GinkgoHelper()
	expectations.EditTopology(ctx, env.Client, workload.Cluster.DeepCopy(), changes...)
}

// everywhere sets the Cluster's nodeTaints variable, from kubectl's syntax.
func everywhere(texts ...string) func(*clusterv1.Topology) {
	return expectations.Variable(variables.NodeTaints, declare(texts))
}

// override overrides the nodeTaints variable for one pool.
func override(pool string, texts ...string) func(*clusterv1.Topology) {
	return expectations.Pool(pool, expectations.Override(variables.NodeTaints, declare(texts)))
}

// declare returns the variable's value for the taints, or "" if there are none.
func declare(texts []string) string {
	if len(texts) == 0 {
		return ""
	}
	raw, err := json.Marshal(environment.ParseTaints(texts...))
	Expect(err).NotTo(HaveOccurred())
	return string(raw)
}

// machine reads the only Machine of a pool.
func machine(pool string) func(Gomega) *clusterv1.Machine {
	return func(g Gomega) *clusterv1.Machine {
		all := expectations.Machines(ctx, env.Client, workload.Cluster, pool)(g)
		g.Expect(all).To(HaveLen(1))
		return &all[0]
	}
}

// taints reads the taints on a pool's Node.
func taints(pool string) func(Gomega) []string {
	return func(g Gomega) []string {
		return expectations.NodeTaints(ctx, workload.Client, machine(pool)(g).Status.NodeRef.Name)(g)
	}
}

// tainted reads the NodeTainted condition of a pool's Machine.
func tainted(pool string) func(Gomega) string {
	return func(g Gomega) string { return environment.Condition(machine(pool)(g), v1alpha1.NodeTaintedCondition) }
}
