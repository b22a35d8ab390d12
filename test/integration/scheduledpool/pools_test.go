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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const (
	inWindow    = "True/InWindow"
	outOfWindow = "True/OutOfWindow"
)

// window returns a 20-minute window that is so far ahead that it opens only if a spec advances the clock.
func window() (opening, closing time.Time) {
	opening = now.TransitionTime()
	return opening, opening.Add(20 * time.Minute)
}

var _ = Describe("A pool with the schedule variable", func() {
	It("scales up when the window opens and down when it closes, in one step each", expectations.MainPath, func() {
		opening, closing := window()
		md := addPool("office", scheduled(opening, closing, 3, 1))
		becomes(md, outOfWindow)
		Eventually(nodes("office")).Should(HaveLen(1))

		now.Jump(opening)
		becomes(md, inWindow)
		Eventually(nodes("office")).Should(HaveLen(3))

		Expect(replicas(md)(Default)).To(BeEquivalentTo(3), "the pool must not shrink before the window closes")
		now.Jump(closing)
		becomes(md, outOfWindow)
		Eventually(nodes("office")).Should(HaveLen(1))

		Eventually(expectations.Events(ctx, env.Client, md, pool.ScaledEvent)).Should(ConsistOf(
			HavePrefix("Scaled from 1 to 3: Active until "), HavePrefix("Scaled from 3 to 1: Inactive until ")))
		Expect(expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.FieldManager == ownership.FieldManager },
			"machinedeployments", client.ObjectKeyFromObject(md))).To(HaveLen(4), "one initial write, one for each transition, and one after the drain")
	})

	It("applies a transition that the manager missed, and skips a window that it missed entirely", expectations.Periodic, func() {
		opening, closing := window()
		md := addPool("restart", scheduled(opening, closing, 2, 1))
		becomes(md, outOfWindow)
		had := numbers(md)

		restart(func() { now.Jump(closing.Add(time.Minute)) })
		Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Annotations",
			HaveKeyWithValue(sizing.RecordAnnotation, "1 since "+closing.UTC().Format(time.RFC3339))))
		Expect(had()).To(Equal([]int32{1}), "a window that was missed entirely is skipped")

		restart(func() { now.Jump(opening.Add(24*time.Hour + time.Minute)) })
		Eventually(had).Should(Equal([]int32{1, 2}), "a missed transition is applied")
	})

	It("is not scaled while its Cluster is paused", expectations.Periodic, func() {
		opening, closing := window()
		md := addPool("paused", scheduled(opening, closing, 2, 1))
		becomes(md, outOfWindow)
		pause := func(yes bool) {
			GinkgoHelper()
			expectations.Edit(ctx, env.Client, cluster, func(c *clusterv1.Cluster) { c.Spec.Paused = ptr.To(yes) })
		}
		DeferCleanup(pause, false)
		// This ScheduledMachine shows when the manager has seen the pause.
		sentinel := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster.Name, "sentinel", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = environment.NeverOpen()
		}))
		pause(true)
		Eventually(expectations.Condition(ctx, env.Client, sentinel, clusterv1.PausedCondition)).Should(Equal("True/Paused"))
		now.Jump(opening)
		Consistently(replicas(md)).Should(BeEquivalentTo(1))
		pause(false)
		Eventually(replicas(md)).Should(BeEquivalentTo(2))
	})

	It("does not shrink if the variable is invalid or removed", expectations.Periodic, func() {
		opening, closing := window()
		md := addPool("variable", scheduled(opening, closing, 1, 2))
		becomes(md, outOfWindow)
		had := numbers(md)

		editPool("variable", expectations.Override(variables.Schedule, `{daysOfWeek: [monday], hoursOfDay: ["9"], replicas: {inside: 1, outside: 1}}`))
		becomes(md, "False/"+sizing.InvalidScheduleReason)
		Eventually(expectations.Events(ctx, env.Client, md, sizing.InvalidScheduleReason)).Should(
			ConsistOf(ContainSubstring("variable schedule of MachineDeployment variable.daysOfWeek")))

		editPool("variable", expectations.Override(variables.Schedule, ""))
		Eventually(func(g Gomega) *metav1.Condition {
			return conditions.Get(expectations.Get(ctx, env.Client, md)(g), pool.ReplicasScheduledCondition)
		}).Should(BeNil())
		applyAgain("variable", md)
		Expect(md.Annotations).NotTo(HaveKey(sizing.RecordAnnotation))
		Expect(md.ManagedFields).NotTo(ContainElement(HaveField("Manager", ownership.FieldManager)))
		Expect(had()).To(Equal([]int32{2}))
	})
})

var _ = Describe("A scheduled pool that others also scale", expectations.Periodic, func() {
	It("keeps the size set by a user or the cluster-autoscaler until the next transition", func() {
		opening, closing := window()
		md := addPool("autoscaled", scheduled(opening, closing, 3, 1), func(pool *clusterv1.MachineDeploymentTopology) {
			pool.Metadata.Annotations = map[string]string{clusterv1.AutoscalerMinSizeAnnotation: "1", clusterv1.AutoscalerMaxSizeAnnotation: "5"}
		})
		becomes(md, outOfWindow)
		scale(md, 4, "kubectl")
		becomes(md, outOfWindow)
		scale(md, 2, "cluster-autoscaler")
		becomes(md, outOfWindow)
		restart()
		applyAgain("autoscaled", md)
		becomes(md, outOfWindow)
		Expect(replicas(md)(Default)).To(BeEquivalentTo(2))

		now.Jump(opening)
		Eventually(replicas(md)).Should(BeEquivalentTo(3))
	})

	It("keeps the topology's replicas, and loses no Machine when they are removed from the topology", func() {
		opening, closing := window()
		md := addPool("pinned", scheduled(opening, closing, 1, 3), pinned(2))
		becomes(md, "False/"+sizing.ReplicasPinnedReason)
		Eventually(expectations.Events(ctx, env.Client, md, sizing.ReplicasPinnedReason)).Should(
			ConsistOf(ContainSubstring("remove spec.topology.workers.machineDeployments[pinned].replicas from Cluster pools")))
		Eventually(nodes("pinned")).Should(HaveLen(2))
		before := nodes("pinned")(Default)

		had := numbers(md)
		restart(func() { // Cluster API releases the replicas while no manager can take them over.
			editPool("pinned", expectations.WithoutReplicas)
			applyAgain("pinned", md)
		})
		becomes(md, outOfWindow)
		Eventually(had).Should(Equal([]int32{2, 3}))
		Eventually(nodes("pinned")).Should(And(HaveLen(3), ContainElements(before)))
	})

	It("follows the schedule once the topology's replicas are removed, even while the ClusterClass is paused", func() {
		opening, closing := window()
		md := addPool("held", scheduled(opening, closing, 1, 3), pinned(2))
		becomes(md, "False/"+sizing.ReplicasPinnedReason)
		scale(md, 3, "kubectl")
		Eventually(func(g Gomega) bool {
			return replicas(md)(g) == 2 && fields.Managers(md, "spec", "replicas").Has(ownership.FieldManager)
		}).Should(BeTrue(), "Cluster API restores the replicas, and the schedule co-owns the field again")

		had := numbers(md)
		// hold pauses and edits the ClusterClass. Cluster API then applies no topology until it has reconciled that edit.
		hold := func(paused bool) {
			GinkgoHelper()
			expectations.Edit(ctx, env.Client, class, func(c *clusterv1.ClusterClass) {
				delete(c.Annotations, clusterv1.PausedAnnotation)
				if paused {
					metav1.SetMetaDataAnnotation(&c.ObjectMeta, clusterv1.PausedAnnotation, "")
					c.Spec.Workers.MachineDeployments[0].Metadata.Annotations = map[string]string{"test": "held"}
				}
			})
		}
		DeferCleanup(hold, false)
		hold(true)
		editPool("held", expectations.WithoutReplicas)
		becomes(md, outOfWindow)
		Eventually(replicas(md)).Should(BeEquivalentTo(3))
		hold(false)
		applyAgain("held", md)
		Eventually(had).Should(Equal([]int32{2, 3}))
	})

	It("returns to the scheduled size after Cluster API resets its replicas to the default", func() {
		opening, closing := window()
		md := addPool("dropped", scheduled(opening, closing, 1, 3))
		becomes(md, outOfWindow)
		Expect(replicas(md)(Default)).To(BeEquivalentTo(3))
		restart(func() {
			editPool("dropped", pinned(2))
			Eventually(replicas(md)).Should(BeEquivalentTo(2))
			editPool("dropped", expectations.WithoutReplicas)
			Eventually(replicas(md)).Should(BeEquivalentTo(1), "Cluster API's default")
		})
		Eventually(replicas(md)).Should(BeEquivalentTo(3))
	})
})
