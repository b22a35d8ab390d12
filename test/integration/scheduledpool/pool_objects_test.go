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

package scheduledpool_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const day = 24 * time.Hour

// addDeployment creates a MachineDeployment that is not part of the Cluster's topology.
func addDeployment(name string, replicas int32, changes ...func(*clusterv1.MachineDeployment)) *clusterv1.MachineDeployment {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster.Name, name, class.Name, replicas), changes...)
}

// addSchedule creates a ScheduledPool with a daily window for the pool of the same name.
func addSchedule(name string, opening, closing time.Time, changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
	GinkgoHelper()
	sp := environment.ScheduledPool(cluster.Name, name, changes...)
	sp.Spec.Schedule = environment.Window(opening, closing)
	return expectations.Create(ctx, env.Client, sp)
}

// openWindow returns a new window, and advances the clock to its start.
func openWindow() (opening, closing time.Time) {
	opening, closing = window()
	now.Jump(opening)
	return opening, closing
}

func sizes(inside, outside *v1alpha1.PoolSize) func(*v1alpha1.ScheduledPool) {
	return func(sp *v1alpha1.ScheduledPool) { sp.Spec.Inside, sp.Spec.Outside = inside, *outside }
}

func exactly(replicas int32) *v1alpha1.PoolSize { return &v1alpha1.PoolSize{Replicas: &replicas} }

func between(lower, upper int32) *v1alpha1.PoolSize {
	return &v1alpha1.PoolSize{Min: &lower, Max: &upper}
}

func size(o client.Object) func(Gomega) string { return expectations.PoolSize(ctx, env.Client, o) }

func scheduledMessage(md *clusterv1.MachineDeployment) func(Gomega) string {
	return expectations.Message(ctx, env.Client, md, pool.ReplicasScheduledCondition)
}

// poolNodes returns a function that reads a pool into o and lists its Nodes, including those that are being
// drained. For a MachinePool, it also runs the infrastructure provider.
func poolNodes(o client.Object) func(Gomega) []string {
	return func(g Gomega) (names []string) {
		if mp, ok := expectations.Get(ctx, env.Client, o)(g).(*clusterv1.MachinePool); ok {
			resizeInstanceGroup(g, mp)
			for _, node := range mp.Status.NodeRefs {
				names = append(names, node.Name)
			}
			return names
		}
		machines, err := pool.Of(o).Machines(ctx, env.Client)
		g.Expect(err).NotTo(HaveOccurred())
		for _, machine := range machines {
			if machine.Status.NodeRef.IsDefined() {
				names = append(names, machine.Status.NodeRef.Name)
			}
		}
		return names
	}
}

func waitForNodes(o client.Object, count int) []string {
	GinkgoHelper()
	Eventually(poolNodes(o)).Should(HaveLen(count))
	return poolNodes(o)(Default)
}

// specWrites returns the manager's writes to a pool, except those to its status.
func specWrites(o client.Object) []controlplane.AuditEvent {
	GinkgoHelper()
	resource := "machinedeployments"
	if pool.Of(o).IsMachinePool() {
		resource = "machinepools"
	}
	return expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return expectations.ByManager(e) && e.Subresource == "" },
		resource, client.ObjectKeyFromObject(o))
}

// podOn returns a Pod that is bound to the Node of the same name.
func podOn(node string) *corev1.Pod {
	pod := expectations.NewPod(node, node)
	pod.Labels, pod.Spec.TerminationGracePeriodSeconds = map[string]string{"node": node}, ptr.To[int64](0)
	return pod
}
