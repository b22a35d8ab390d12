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

package drains_test

import (
	"fmt"
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// addServices adds ten Deployments of a mesh, whose budgets each let one of five replicas go. They spread over all Nodes.
func (s shop) addServices() (apps []string) {
	GinkgoHelper()
	tier := map[string]string{"tier": "services"}
	for i := range 10 {
		app := fmt.Sprint("service-", i)
		d := deployment(app, 5, withVolume(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}))
		maps.Copy(d.Spec.Template.Labels, tier)
		d.Spec.Template.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
			MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.ScheduleAnyway, LabelSelector: &metav1.LabelSelector{MatchLabels: tier},
		}}
		s.create(d, budget(app, 1))
		apps = append(apps, app)
	}
	return apps
}

// addValuablePods gives each of six Nodes a Job, a protected database or a local volume.
func (s shop) addValuablePods(nodes []string) (apps []string) {
	GinkgoHelper()
	for i, three := range slices.Collect(slices.Chunk(nodes, 3)) {
		job, database, wiki := fmt.Sprint("job-", i), fmt.Sprint("database-", i), fmt.Sprint("wiki-", i)
		template := podTemplate(database, requiring(onNodes(corev1.NodeSelectorOpIn, three[1])))
		s.create(
			jobOn(three[0], job),
			&appsv1.StatefulSet{ObjectMeta: inShop(database), Spec: appsv1.StatefulSetSpec{Selector: selectorOf(database), Template: template}},
			budget(database, 0),
			deployment(wiki, 1, s.addLocalVolume(wiki, three[2])),
		)
		apps = append(apps, job, database, wiki)
	}
	return apps
}

// startBoundPods is like [shop.startPods] for the Pods of this moment.
func (s shop) startBoundPods(g Gomega) {
	pods := &corev1.PodList{}
	g.Expect(s.List(ctx, pods, client.MatchingFields{"status.phase": string(corev1.PodPending)})).To(Succeed())
	for i := range pods.Items {
		s.startIfBound(&pods.Items[i])
	}
}

func (s shop) runningUIDs(g Gomega, apps []string) (uids []types.UID) {
	for _, app := range apps {
		for _, pod := range s.running(app)(g) {
			uids = append(uids, pod.UID)
		}
	}
	return uids
}

func (s shop) allowedEvictions(g Gomega) (allowed int32) {
	budgets := &policyv1.PodDisruptionBudgetList{}
	g.Expect(s.List(ctx, budgets)).To(Succeed())
	for _, b := range budgets.Items {
		allowed += b.Status.DisruptionsAllowed
	}
	return allowed
}

var _ = DescribeTable("A pool that shrinks from 20 to 6 keeps its Jobs, databases and local volumes, while 30 hosts use up the budgets", expectations.Periodic,
	func(name string, outage time.Duration) {
		cluster, err := env.AddWorkload(ctx, name, controlplane.Options{
			ControllerManager: true, Scheduler: true, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"},
		})
		Expect(err).NotTo(HaveOccurred())
		s := shop{cluster.Client}
		stop := func(owner client.Object) {
			expectations.Create(ctx, env.Client, environment.Override(owner, v1alpha1.OverrideStopped, now.Now().Add(time.Hour)))
		}

		var hosts []client.Object
		for i := range 30 {
			hosts = append(hosts, expectations.Create(ctx, env.Client, environment.ScheduledMachine(name, fmt.Sprint(name, "-host-", i), func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.NodeDrainTimeout = ""
			})))
		}
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(name, name, name, 20))
		pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(name, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas, sp.Spec.Outside.Replicas = new(int32(20)), new(int32(6))
		}))
		staying := slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 20)))[:6] // A choice by name removes these first.
		Eventually(s.nodes(false)).Should(HaveLen(50))
		Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))

		valuable, services := s.addValuablePods(staying), s.addServices()
		Eventually(func(g Gomega) {
			s.startBoundPods(g)
			g.Expect(s.runningUIDs(g, valuable)).To(HaveLen(len(staying)))
			g.Expect(s.allowedEvictions(g)).To(BeEquivalentTo(len(services)))
		}).Should(Succeed())
		before := s.runningUIDs(Default, valuable)

		By("closing the hosts, whose Pods' replacements are slow to start")
		for _, sm := range hosts {
			stop(sm)
		}
		Eventually(s.allowedEvictions).Should(BeNumerically("<=", 2), "the replicas of a service can all be in the pool")

		By("closing the pool")
		if outage == 0 {
			stop(pool)
		} else {
			thaw, err := cluster.FreezeAPIServer()
			Expect(err).NotTo(HaveOccurred())
			DeferCleanup(thaw)
			stop(pool)

			ends := time.Now().Add(outage)
			message := expectations.Message(ctx, env.Client, pool, v1alpha1.ReadyCondition)
			Eventually(message).Should(ContainSubstring("and then chooses the surplus Nodes"))
			Consistently(message).WithTimeout(time.Until(ends)).ShouldNot(ContainSubstring("draining"))
			Expect(thaw()).To(Succeed())
		}
		Eventually(expectations.Message(ctx, env.Client, pool, v1alpha1.ReadyCondition)).Should(ContainSubstring("draining"))

		By("letting the replacements start")
		Eventually(func(g Gomega) {
			s.startBoundPods(g)
			g.Expect(s.nodes(false)(g)).To(ConsistOf(staying))
			g.Expect(s.nodes(true)(g)).To(BeEmpty())
		}).WithPolling(time.Second).Should(Succeed())
		Expect(slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 6)))).To(Equal(staying))
		Expect(s.runningUIDs(Default, valuable)).To(Equal(before))
		Expect(lostWork(append(hosts, md)...)(Default)).To(BeEmpty())
	},
	Entry("with a healthy API server", "busy", time.Duration(0)),
	Entry("with an API server that is frozen for the first 40 seconds", "frozen", 40*time.Second),
)
