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

package scale_test

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// shard is one Cluster with an empty pool, and a ScheduledPool that wants one Node in it.
type shard struct {
	name, flag string
	pool       *clusterv1.MachineDeployment
	schedule   *v1alpha1.ScheduledPool
}

var _ = Describe("Two managers that share a fleet as the manual describes", Ordered, func() {
	var ctx context.Context
	var env *environment.Environment

	BeforeAll(func() {
		ctx, env = expectations.Start(environment.Options{})
		previous := environment.Namespace
		DeferCleanup(func() { environment.Namespace = previous })
	})

	useNamespace := func(name string) {
		expectations.Create(ctx, env.Client, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
		environment.Namespace = name
	}
	selectClusters := func(selector *metav1.LabelSelector, labels map[string]string) func(*v1alpha1.ScheduledPool) {
		return func(sp *v1alpha1.ScheduledPool) {
			sp.Labels = labels
			sp.Spec.MachineDeployment = ""
			sp.Spec.ClusterSelector = selector
			sp.Spec.Inside.Replicas = new(int32(1))
		}
	}
	newShard := func(name, flag string, labels map[string]string) shard {
		cluster, err := env.Register(ctx, name, env.Management.Config())
		Expect(err).NotTo(HaveOccurred())
		expectations.Edit(ctx, env.Client, cluster, func(c *clusterv1.Cluster) { c.Labels = labels })
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		md := environment.MachineDeployment(name, name, name, 0)
		md.Labels = labels
		sp := environment.ScheduledPool("", name, selectClusters(&metav1.LabelSelector{MatchLabels: labels}, labels))
		return shard{name: name, flag: flag, pool: expectations.Create(ctx, env.Client, md), schedule: expectations.Create(ctx, env.Client, sp)}
	}
	startManager := func(s shard) {
		scripts, err := doctest.Scripts("docs/operations/configuration.md", "Shard a large fleet")
		Expect(err).NotTo(HaveOccurred())
		Expect(scripts).To(HaveLen(1))
		leaseNamespace := "caap5spot-" + s.name
		expectations.Shell(ctx, env.Management, GinkgoT().TempDir())(strings.ReplaceAll(scripts[0], "caap5spot-east", leaseNamespace))
		manager, err := env.StartManagerProcess(ctx, nil, s.flag, "--leader-elect", "--leader-elect-namespace="+leaseNamespace)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(manager.Stop)
		Eventually(expectations.Condition(ctx, env.Client, s.schedule, v1alpha1.ReadyCondition)).Should(Equal("True/AtDesiredSize"))
		Expect(s.schedule.Status.ReadyNodes).To(HaveValue(BeEquivalentTo(1)))

		leases := &coordinationv1.LeaseList{}
		Expect(env.Client.List(ctx, leases, client.InNamespace(leaseNamespace))).To(Succeed())
		Expect(leases.Items).To(ConsistOf(HaveField("Spec.HolderIdentity", HaveValue(Not(BeEmpty())))))
	}
	expectEachToRunItsOwn := func(first, second shard) {
		startManager(first)
		Expect(expectations.Get(ctx, env.Client, second.pool)(Default).Spec.Replicas).To(HaveValue(BeZero()))
		Expect(expectations.Get(ctx, env.Client, second.schedule)(Default).Status.Conditions).To(BeEmpty())
		startManager(second)
	}

	It("each scale and report only their own namespace", func() {
		labels := map[string]string{"environment": "dev"}
		useNamespace("north")
		north := newShard("north", "--namespace=north", labels)
		useNamespace("south")
		south := newShard("south", "--namespace=south", labels)
		expectEachToRunItsOwn(north, south)
	})

	It("each scale and report only the objects of their watch filter, and name a ScheduledPool that spans both", func() {
		useNamespace("shared")
		east := newShard("east", "--watch-filter=east", map[string]string{clusterv1.WatchLabel: "east"})
		west := newShard("west", "--watch-filter=west", map[string]string{clusterv1.WatchLabel: "west"})
		expectEachToRunItsOwn(east, west)

		both := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: clusterv1.WatchLabel, Operator: metav1.LabelSelectorOpExists}}}
		spanning := expectations.Create(ctx, env.Client, environment.ScheduledPool("", "both", selectClusters(both, east.schedule.Labels)))
		Eventually(expectations.Condition(ctx, env.Client, spanning, v1alpha1.ReadyCondition)).Should(Equal("False/PoolNotWatched"))
		Expect(expectations.Message(ctx, env.Client, spanning, v1alpha1.ReadyCondition)(Default)).To(ContainSubstring("Cluster west lacks the label"))
		Expect(spanning.Status.ReadyNodes).To(HaveValue(BeEquivalentTo(2)))
		Expect(spanning.Status.Outcome.MissingNodes).To(BeNil())
	})
})
