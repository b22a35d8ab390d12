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
	"maps"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("Scaling by a ScheduledPool", func() {
	It("scales both kinds of pools once per transition, with replicas and with bounds, and never oscillates", expectations.Periodic, func() {
		installInstanceGroups()
		opening, closing := window()
		fixed, autoscaled := []int32{0, 3, 0, 3, 0}, []int32{0, 1, 3, 0, 1, 3, 0}
		rows := []*struct {
			fakeAutoscaler
			inside   *v1alpha1.PoolSize
			expected []int32
			history  func() []int32
		}{
			{fakeAutoscaler: fakeAutoscaler{pool: addDeployment("md-replicas", 0)}, inside: exactly(3), expected: fixed},
			{fakeAutoscaler: fakeAutoscaler{pool: addDeployment("md-bounds", 0), pods: 3, skipDrain: true}, inside: between(1, 4), expected: autoscaled},
			{fakeAutoscaler: fakeAutoscaler{pool: addMachinePool("mp-replicas")}, inside: exactly(3), expected: fixed},
			{fakeAutoscaler: fakeAutoscaler{pool: addMachinePool("mp-bounds"), pods: 3, skipDrain: true}, inside: between(1, 4), expected: autoscaled},
		}
		for _, row := range rows {
			row.history = numbers(row.pool)
			addSchedule(row.pool.GetName(), opening, closing, sizes(row.inside, exactly(0)), func(sp *v1alpha1.ScheduledPool) {
				if pool.Of(row.pool).IsMachinePool() {
					sp.Spec.MachineDeployment, sp.Spec.MachinePool = "", sp.Name
				}
			})
		}
		expectNodes := func(count int, condition string) {
			GinkgoHelper()
			Eventually(func(g Gomega) (counts []int) {
				for _, row := range rows {
					counts = append(counts, row.run(g), int(pool.Of(row.pool).ReadyReplicas()))
				}
				return counts
			}).WithPolling(250 * time.Millisecond).Should(HaveEach(count)) // The autoscaler adds Machines only after the first one is Ready.
			for _, row := range rows {
				Eventually(expectations.Condition(ctx, env.Client, pool.Of(row.pool).Object, pool.ReplicasScheduledCondition)).Should(Equal(condition))
			}
		}
		expectNodes(0, outOfWindow)

		for _, offset := range []time.Duration{0, day} {
			now.Jump(opening.Add(offset))
			expectNodes(3, inWindow)
			now.Jump(closing.Add(offset))
			expectNodes(0, outOfWindow)
		}

		for _, row := range rows {
			Expect(row.history()).To(Equal(row.expected), row.pool.GetName())
			writes := 5 // The first reconcile and four transitions.
			if row.inside.Max != nil {
				writes += 2 // The maximum rises when the first Node is Ready.
			}
			if !pool.Of(row.pool).IsMachinePool() {
				writes += 2 // The replicas are lowered after the drain.
			}
			Expect(specWrites(row.pool)).To(HaveLen(writes), row.pool.GetName())
		}
	})

	It("moves the replicas into the bounds, and otherwise leaves the removal of idle Nodes to the autoscaler", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addDeployment("lower-minimum", 0)
		addSchedule(md.Name, opening, closing, sizes(between(3, 4), between(0, 4)))
		busy, autoscaler := waitForNodes(md, 3)[0], &fakeAutoscaler{pool: md, pods: 1}
		Eventually(size(md)).Should(Equal("3 in 3-4"))
		autoscaler.run(Default)
		Expect(size(md)(Default)).To(Equal("3 in 3-4"))

		now.Jump(closing)
		Eventually(size(md)).Should(Equal("3 in 0-4"))
		Eventually(autoscaler.run).Should(Equal(1))
		Expect(poolNodes(md)(Default)).To(ConsistOf(busy))
	})

	It("applies the largest size of several schedules, including the variable", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addPool("levels", scheduled(opening, closing.Add(time.Hour), 1, 0))
		addSchedule("levels", opening, closing)
		Eventually(size(md)).Should(Equal("2"))
		now.Jump(closing)
		Eventually(size(md)).Should(Equal("1"))
		now.Jump(closing.Add(time.Hour))
		Eventually(size(md)).Should(Equal("0"))
	})

	It("returns hibernated pools to their sizes, also after a restore and when the ScheduledPool is deleted", expectations.MainPath, func() {
		opening, closing := window()
		labels := map[string]string{"hibernate": "nightly"}
		fixed := addDeployment("hibernated", 2, func(md *clusterv1.MachineDeployment) { md.Labels = maps.Clone(labels) })
		autoscaled := addDeployment("hibernated-bounds", 1, func(md *clusterv1.MachineDeployment) {
			md.Labels, md.Annotations = maps.Clone(labels), expectations.AutoscalerBounds(0, 4)
		})
		both := func(g Gomega) string { return size(fixed)(g) + ", " + size(autoscaled)(g) }
		sp := addSchedule("nightly", opening, closing, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment, sp.Spec.Inside, sp.Spec.Selector = "", nil, &metav1.LabelSelector{MatchLabels: labels}
		})
		Eventually(both).Should(Equal("0, 0 in 0-0"))

		By("losing the managedFields of one pool, as a restore from a backup can")
		expectations.Edit(ctx, env.Client, autoscaled, func(md *clusterv1.MachineDeployment) { md.ManagedFields = []metav1.ManagedFieldsEntry{{}} })
		now.Jump(opening)
		Eventually(both).Should(Equal("2, 1 in 0-4"))

		scale(autoscaled, 2, autoscalerManager)
		now.Jump(closing)
		Eventually(both).Should(Equal("0, 0 in 0-0"))
		expectations.Delete(ctx, env.Client, sp)
		Eventually(both).Should(Equal("2, 2 in 0-4"))
		for _, md := range []client.Object{fixed, autoscaled} {
			Expect(md.GetAnnotations()).NotTo(HaveKey(HavePrefix("5spot.finos.org/")))
			Expect(md.GetManagedFields()).NotTo(ContainElement(HaveField("Manager", ownership.FieldManager)))
		}
	})

	It("hibernates only workers, and does not raise a parked pool", func() {
		opening, closing := window()
		labels := map[string]string{"hibernate": "workers"}
		selected := func(md *clusterv1.MachineDeployment) { md.Labels = maps.Clone(labels) }
		workers := addDeployment("only-workers", 2, selected)
		parked := addDeployment("parked", 0, selected)
		etcd := addDeployment("etcd", 2, selected, func(md *clusterv1.MachineDeployment) {
			md.Spec.Template.Labels = map[string]string{"rke.cattle.io/etcd-role": "true"}
		})
		sp := addSchedule("keep-one", opening, closing, sizes(nil, exactly(1)), func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment = ""
			sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
		})

		Eventually(size(workers)).Should(Equal("1"))
		Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("MachineDeployment etcd is not scheduled"))
		Expect(size(parked)(Default)).To(Equal("0"))
		Expect(size(etcd)(Default)).To(Equal("2"))
	})

	It("leaves bounds to the topology, and takes them over without losing a Machine", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addPool("bounded", func(entry *clusterv1.MachineDeploymentTopology) {
			entry.Metadata.Annotations = expectations.AutoscalerBounds(2, 3)
		})
		history := numbers(md)
		addSchedule("bounded", opening, closing, sizes(between(1, 5), exactly(0)))
		Eventually(scheduledMessage(md)).Should(HaveSuffix("from spec.topology.workers.machineDeployments[bounded].metadata of Cluster pools"))
		Expect(size(md)(Default)).To(Equal("2 in 2-3"))

		editPool("bounded", func(entry *clusterv1.MachineDeploymentTopology) { entry.Metadata.Annotations = nil })
		becomes(md, inWindow)
		applyAgain("bounded", md)
		Expect(size(md)(Default)).To(Equal("2 in 1-5"))
		Expect(history()).To(Equal([]int32{2}))
	})
})
