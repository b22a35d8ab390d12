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
	"fmt"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

type poolChange = func(*clusterv1.MachineDeploymentTopology)

// scheduled sets a pool's schedule variable to a daily window, with sizes for inside and outside.
func scheduled(opening, closing time.Time, inside, outside int) poolChange {
	return expectations.Override(variables.Schedule, fmt.Sprintf("{windows: [{days: [mon-sun], start: %q, end: %q}], replicas: {inside: %d, outside: %d}}",
		opening.UTC().Format("15:04"), closing.UTC().Format("15:04"), inside, outside))
}

func pinned(replicas int32) poolChange {
	return func(pool *clusterv1.MachineDeploymentTopology) { pool.Replicas = &replicas }
}

// addPool adds a pool with replicas unset to the Cluster's topology, and waits for its MachineDeployment.
func addPool(name string, changes ...poolChange) *clusterv1.MachineDeployment {
	GinkgoHelper()
	expectations.EditTopology(ctx, env.Client, cluster, environment.Workers(name, 0, append([]poolChange{expectations.WithoutReplicas}, changes...)...))
	var md *clusterv1.MachineDeployment
	Eventually(func(g Gomega) { md = expectations.MachineDeployment(ctx, env.Client, cluster, name)(g) }).Should(Succeed())
	// Remove the schedule afterwards, or the pool would scale whenever a later spec advances the clock.
	DeferCleanup(editPool, name, expectations.Override(variables.Schedule, ""))
	return md
}

func editPool(name string, change poolChange) {
	GinkgoHelper()
	expectations.EditTopology(ctx, env.Client, cluster, expectations.Pool(name, change))
}

// applyAgain makes Cluster API's topology controller apply a pool again, and waits until it has.
func applyAgain(name string, md *clusterv1.MachineDeployment) {
	GinkgoHelper()
	editPool(name, func(pool *clusterv1.MachineDeploymentTopology) {
		pool.Metadata.Labels = map[string]string{"test": "again"}
	})
	Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Labels", HaveKeyWithValue("test", "again")))
}

func replicas(md *clusterv1.MachineDeployment) func(Gomega) int32 {
	return func(g Gomega) int32 { return ptr.Deref(expectations.Get(ctx, env.Client, md)(g).Spec.Replicas, -1) }
}

// becomes waits until ReplicasScheduled is Status/Reason for the current generation, which shows that the controller has seen all earlier changes.
func becomes(md *clusterv1.MachineDeployment, is string) {
	GinkgoHelper()
	Eventually(expectations.Condition(ctx, env.Client, md, pool.ReplicasScheduledCondition)).Should(Equal(is))
}

// nodes returns the Node names of a pool's Machines. Every Machine must have a Node.
func nodes(pool string) func(Gomega) []string {
	return func(g Gomega) []string {
		names := []string{}
		for _, machine := range expectations.Machines(ctx, env.Client, cluster, pool)(g) {
			g.Expect(machine.Status.NodeRef.Name).NotTo(BeEmpty(), machine.Name)
			names = append(names, machine.Status.NodeRef.Name)
		}
		return names
	}
}

// scale scales a pool as kubectl scale and the cluster-autoscaler do.
func scale(md *clusterv1.MachineDeployment, to int32, who string) {
	GinkgoHelper()
	wanted := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: to}}
	Expect(env.Client.SubResource("scale").Update(ctx, md, client.WithSubResourceBody(wanted), client.FieldOwner(who))).To(Succeed())
}

// numbers starts recording each change of a pool's replicas, and returns a function that reads the values.
func numbers(o client.Object) func() []int32 {
	GinkgoHelper()
	var mu sync.Mutex
	var seen []int32
	var list client.ObjectList = &clusterv1.MachineDeploymentList{}
	if pool.Of(o).IsMachinePool() {
		list = &clusterv1.MachinePoolList{}
	}
	stop, err := versions.Watch(ctx, env.Client, list, "", func(event watch.Event) {
		if version, ok := event.Object.(client.Object); ok {
			mu.Lock()
			defer mu.Unlock()
			seen = slices.Compact(append(seen, pool.Of(version).Replicas()))
		}
	}, client.InNamespace(o.GetNamespace()), client.MatchingFields{"metadata.name": o.GetName()})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	return func() []int32 {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(seen)
	}
}
