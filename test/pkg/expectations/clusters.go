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

package expectations

import (
	"context"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// StartRestartableManager runs this provider's manager until the environment stops. The returned function stops
// the manager, calls its arguments, and starts a new manager.
func StartRestartableManager(env *environment.Environment, options environment.ManagerOptions) (restart func(whileStopped ...func())) {
	GinkgoHelper()
	var stop func() error
	start := func() {
		GinkgoHelper()
		var err error
		stop, err = env.StartManager(options)
		Expect(err).NotTo(HaveOccurred())
	}
	start()
	return func(whileStopped ...func()) {
		GinkgoHelper()
		Expect(stop()).To(Succeed())
		defer start() // Later specs need a manager even if this one fails.
		for _, do := range whileStopped {
			do()
		}
	}
}

// EditTopology applies changes to a Cluster's topology, retrying on conflicts.
func EditTopology(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, changes ...func(*clusterv1.Topology)) {
	GinkgoHelper()
	Edit(ctx, c, cluster, func(cluster *clusterv1.Cluster) {
		for _, change := range changes {
			change(&cluster.Spec.Topology)
		}
	})
}

// Pool returns a change that edits the named MachineDeployment of a topology.
func Pool(name string, changes ...func(*clusterv1.MachineDeploymentTopology)) func(*clusterv1.Topology) {
	return func(t *clusterv1.Topology) {
		pools := t.Workers.MachineDeployments
		pool := &pools[slices.IndexFunc(pools, func(p clusterv1.MachineDeploymentTopology) bool { return p.Name == name })]
		for _, change := range changes {
			change(pool)
		}
	}
}

// Variable returns a change that sets a topology variable to a YAML value. An empty value removes the variable.
func Variable(name, value string) func(*clusterv1.Topology) {
	return func(t *clusterv1.Topology) { t.Variables = setVariable(t.Variables, name, value) }
}

// Override returns a change that overrides a variable for one MachineDeployment. An empty value removes the
// override.
func Override(name, value string) func(*clusterv1.MachineDeploymentTopology) {
	return func(pool *clusterv1.MachineDeploymentTopology) {
		pool.Variables.Overrides = setVariable(pool.Variables.Overrides, name, value)
	}
}

// OverrideControlPlane returns a change that overrides a variable for the control plane. An empty value removes
// the override.
func OverrideControlPlane(name, value string) func(*clusterv1.Topology) {
	return func(t *clusterv1.Topology) {
		t.ControlPlane.Variables.Overrides = setVariable(t.ControlPlane.Variables.Overrides, name, value)
	}
}

func setVariable(all []clusterv1.ClusterVariable, name, value string) []clusterv1.ClusterVariable {
	GinkgoHelper()
	all = slices.DeleteFunc(all, func(v clusterv1.ClusterVariable) bool { return v.Name == name })
	if value != "" {
		raw, err := yaml.YAMLToJSON([]byte(value))
		Expect(err).NotTo(HaveOccurred())
		return append(all, clusterv1.ClusterVariable{Name: name, Value: apiextensionsv1.JSON{Raw: raw}})
	}
	if len(all) == 0 {
		return nil // The API server rejects an empty list.
	}
	return all
}

// WithoutReplicas clears a pool's replicas, so that the topology controller no longer manages its size.
func WithoutReplicas(pool *clusterv1.MachineDeploymentTopology) { pool.Replicas = nil }

// MachineDeployment returns a function that reads the MachineDeployment of a topology's pool.
func MachineDeployment(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, pool string) func(Gomega) *clusterv1.MachineDeployment {
	return func(g Gomega) *clusterv1.MachineDeployment {
		list := &clusterv1.MachineDeploymentList{}
		g.Expect(c.List(ctx, list, inPool(cluster, pool)...)).To(Succeed())
		g.Expect(list.Items).To(HaveLen(1))
		return &list.Items[0]
	}
}

// Machines returns a function that lists the Machines of a topology's pool.
func Machines(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, pool string) func(Gomega) []clusterv1.Machine {
	return func(g Gomega) []clusterv1.Machine {
		list := &clusterv1.MachineList{}
		g.Expect(c.List(ctx, list, inPool(cluster, pool)...)).To(Succeed())
		return list.Items
	}
}

func inPool(cluster *clusterv1.Cluster, pool string) []client.ListOption {
	return []client.ListOption{client.InNamespace(cluster.Namespace), client.MatchingLabels{
		clusterv1.ClusterNameLabel: cluster.Name, clusterv1.ClusterTopologyMachineDeploymentNameLabel: pool,
	}}
}
