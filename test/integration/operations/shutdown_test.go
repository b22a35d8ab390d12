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

package operations_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// pair is a ScheduledMachine and a pool of one Machine, with the same name and the same shutdown settings.
type pair struct {
	sm *v1alpha1.ScheduledMachine
	md *clusterv1.MachineDeployment
	sp *v1alpha1.ScheduledPool
	// machines holds the names of both Machines, after waitUntilReady.
	machines []string
}

func createPair(name string, hours v1alpha1.Schedule, gracePeriod string, notices ...string) *pair {
	GinkgoHelper()
	const drainTimeout = "10h"
	return &pair{
		md: create(env.Client, environment.MachineDeployment(clusterName, name, templates, 1)),
		sm: create(env.Client, environment.ScheduledMachine(clusterName, name, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = hours
			sm.Spec.GracefulShutdownTimeout = gracePeriod
			sm.Spec.ShutdownNotice = notices
			sm.Spec.NodeDrainTimeout = drainTimeout
		})),
		sp: create(env.Client, environment.ScheduledPool(clusterName, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = hours
			sp.Spec.GracefulShutdownTimeout = gracePeriod
			sp.Spec.ShutdownNotice = notices
			sp.Spec.NodeDrainTimeout = drainTimeout
			sp.Spec.Inside.Replicas = new(int32(1))
		})),
	}
}

func (p *pair) waitUntilReady() {
	GinkgoHelper()
	Eventually(condition(p.sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Eventually(condition(p.sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	p.machines = slices.AppendSeq([]string{p.sm.Name}, maps.Keys(expectations.WaitForMachines(ctx, env.Client, p.md, 1)))
}

func (p *pair) stop() {
	GinkgoHelper()
	for _, o := range []client.Object{p.sm, p.sp} {
		create(env.Client, environment.Override(o, v1alpha1.OverrideStopped, time.Now().Add(12*time.Hour)))
	}
}

// stopAndDeleteMachines leaves the drains to Cluster API, as a rollout or a pre-drain hook would.
func (p *pair) stopAndDeleteMachines() {
	GinkgoHelper()
	p.stop()
	for _, name := range p.machines {
		waitForBlockedDrain(name)
		Expect(env.Client.Delete(ctx, machineNamed(name))).To(Succeed())
	}
	Eventually(expectations.Get(ctx, env.Client, p.md)).Should(HaveField("Spec.Replicas", HaveValue(BeZero())))
}

// beginShutdowns creates three pairs: one with a shutdown notice, one in its grace period and one that is being drained.
// The drains of the first two are due in an hour.
func beginShutdowns(prefix string) []*pair {
	GinkgoHelper()
	notified := createPair(prefix+"notified", environment.Window(time.Now().Add(-4*time.Hour), time.Now().Add(time.Hour)), "0s", "2h")
	closing := createPair(prefix+"closing", environment.AlwaysOpen(), "1h")
	draining := createPair(prefix+"draining", environment.AlwaysOpen(), "0s")
	pairs := []*pair{notified, closing, draining}
	for _, p := range pairs {
		p.waitUntilReady()
	}
	for _, name := range draining.machines {
		protect(name)
	}
	closing.stop()
	draining.stop()

	for _, name := range notified.machines {
		Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(name))).Should(WithTransform(noticesOf, HaveLen(1)))
	}
	Eventually(expectations.Get(ctx, env.Client, machineNamed(closing.sm.Name))).Should(HaveField("Annotations", HaveKey(v1alpha1.ShutdownSinceAnnotation)))
	Eventually(expectations.Get(ctx, env.Client, closing.md)).Should(HaveField("Annotations", HaveKey(sizing.GracePeriodAnnotation)))
	for _, name := range draining.machines {
		waitForBlockedDrain(name)
	}
	return pairs
}

func noticesOf(node *corev1.Node) []string {
	return slices.DeleteFunc(environment.TaintTexts(node), func(taint string) bool { return !strings.HasPrefix(taint, v1alpha1.NoticeTaintPrefix) })
}

// describeShutdowns waits until the manager has reported on each pair, and lists how far each shutdown has come.
func describeShutdowns(pairs []*pair) (lines []string) {
	GinkgoHelper()
	for _, p := range pairs {
		Eventually(condition(p.sm, v1alpha1.ReadyCondition)).ShouldNot(BeEmpty())
		waitUntilSettled(p.md)
	}
	Eventually(condition(pairs[0].sm, v1alpha1.NodeTaintedCondition)).Should(HavePrefix("True/"), "the manager has reached the Nodes")
	for _, p := range pairs {
		size := expectations.PoolSize(ctx, env.Client, p.md)(Default)
		lines = append(lines, fmt.Sprintf("%s: %s, grace period %q", p.md.Name, size, p.md.Annotations[sizing.GracePeriodAnnotation]))
	}
	for _, m := range machines() {
		node := expectations.Get(ctx, workload.Client, expectations.NewNode(m.Name))(Default)
		Expect(m.Annotations).NotTo(HaveKey(clusterv1.ExcludeNodeDrainingAnnotation), m.Name)
		lines = append(lines, fmt.Sprintf("%s %s: taints %v, cordoned %t, shutdown since %q, deleted at %v",
			m.Name, m.UID, environment.TaintTexts(node), node.Spec.Unschedulable, m.Annotations[v1alpha1.ShutdownSinceAnnotation], m.DeletionTimestamp))
	}
	return lines
}

var _ = It("An upgrade and a rollback during a notice, a grace period and a drain remove no Machine early, and change no taint or cordon", func() {
	start(environment.Options{})
	var pairs []*pair
	expectUnchangedBy := func(startManager func()) {
		GinkgoHelper()
		before := describeShutdowns(pairs)
		stopManager()
		for _, p := range pairs {
			clearConditions(p.sm, p.md)
		}
		startManager()
		Expect(describeShutdowns(pairs)).To(Equal(before))
		Consistently(describeShutdowns, environment.ShortSettlingTime, time.Second).WithArguments(pairs).Should(Equal(before))
	}

	By("upgrading during the shutdowns of the latest release")
	runManager(earlier)
	began := time.Now()
	pairs = beginShutdowns("earlier-")
	expectUnchangedBy(func() { runManager(later) })

	By("rolling back during the shutdowns of both versions")
	pairs = append(pairs, beginShutdowns("later-")...)
	due := time.Now().Add(time.Hour)
	expectUnchangedBy(func() { runManager(earlier) })

	By("upgrading again shortly before the announced time")
	now := &environment.Clock{}
	now.Jump(began.Add(50 * time.Minute))
	expectUnchangedBy(func() {
		expectations.StartManager(env, environment.ManagerOptions{Clock: now, PoolSettlingTime: sizing.DefaultSettlingTime})
	})

	By("reaching the announced time")
	now.Jump(due)
	Eventually(machines).Should(And(HaveLen(4), HaveEach(HaveField("Name", ContainSubstring("draining")))))

	By("ending the drains that the latest release began")
	draining := pairs[2]
	expectations.Edit(ctx, env.Client, draining.sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "2s" })
	expectations.Edit(ctx, env.Client, draining.sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeDrainTimeout = "2s" })
	Eventually(func() []clusterv1.Machine {
		now.Jump(now.Now().Add(time.Second)) // The edit must settle.
		return machines()
	}).Should(HaveEach(HaveField("Name", HavePrefix("later-"))))
})

var _ = It("A move during blocked drains keeps the hosts, whose Nodes accept Pods again in the next window", expectations.Periodic, func() {
	_, target := expectations.Start(environment.Options{ControllerManager: true})
	start(environment.Options{ControllerManager: true})
	publish()
	run("cp -r bin/repository/addon-5spot .config/cluster-api/repository/")
	initialize(later)
	restartManager()
	p := createPair("draining", environment.AlwaysOpen(), "0s")
	p.waitUntilReady()
	for _, name := range p.machines {
		protect(name)
	}
	p.stop()
	for _, name := range p.machines {
		waitForBlockedDrain(name)
	}
	before := nodes()

	moveTo(target)
	for _, name := range p.machines {
		waitForBlockedDrain(name)
	}

	run("kubectl delete scheduleoverrides --all")
	Eventually(nodes).Should(HaveEach(HaveField("Spec.Unschedulable", false)))
	Expect(nodes()).To(HaveExactElements(HaveField("UID", before[0].UID), HaveField("UID", before[1].UID)))
	Expect(machineCreationsAndDeletions()).To(HaveLen(2), "clusterctl creates each Machine once")
})
