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

package nodegate_test

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatesequence"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

var firstSeed = flag.Int("seed", 1, "The seed of the first sequence.")

var _ = DescribeTable("Sequences of events keep the guarantees about gates and taints", expectations.Periodic, func(number int) {
	seed := *firstSeed + number - 1
	expectations.Delete(ctx, env.Client, nodeGate)
	expectations.Delete(ctx, workload.Client, healthy)
	s := &servers{}
	DeferCleanup(proxy.OnRequest(func(r *http.Request) fault.Action {
		if r.URL.Query().Get("fieldManager") == "5spot-nodegate" && s.failNext.Swap(false) {
			return fault.Fail(http.StatusInternalServerError)
		}
		return fault.Pass
	}))
	Expect(gatesequence.Run(s, rand.New(rand.NewPCG(uint64(seed), 0)).IntN, func(step func() error) {
		for range 25 {
			if step() != nil {
				return
			}
		}
	})).To(Succeed())
}, EntryDescription("in sequence %d"), Entry(nil, 1), Entry(nil, 2), Entry(nil, 3))

// servers runs a sequence on the suite's manager and API servers.
type servers struct {
	failNext   atomic.Bool
	daemonSets []*appsv1.DaemonSet
}

// decisions returns how often the manager has evaluated a gate for a Node.
func decisions() (count uint64) {
	families, err := metrics.Registry.Gather()
	Expect(err).NotTo(HaveOccurred())
	for _, family := range families {
		if family.GetName() == "caap5spot_nodegate_decision_duration_seconds" {
			count = family.GetMetric()[0].GetHistogram().GetSampleCount()
		}
	}
	return count
}

// waitUntilIdle waits until the manager has evaluated no gate for the given number of polls.
func waitUntilIdle(polls int) {
	last := decisions()
	Eventually(func() bool {
		previous := last
		last = decisions()
		return last == previous
	}).MustPassRepeatedly(polls).Should(BeTrue())
}

func (*servers) Now() time.Time { return now.Now() }

func (*servers) Advance(d time.Duration) {
	if d > statusStep*2 { // The checks tolerate a change that the manager sees a few seconds late.
		waitUntilIdle(6)
		defer waitUntilIdle(3)
	}
	advance(d)
}

func (*servers) Verify(timed bool, check func() error) (violation error) {
	timeout := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, timeouts.Suite, true, func(context.Context) (bool, error) {
		if violation = check(); violation != nil && timed {
			advance(statusStep)
		}
		return violation == nil, nil
	})
	return cmp.Or(violation, timeout)
}

func (s *servers) CreateDaemonSet(ds *appsv1.DaemonSet) {
	Expect(client.IgnoreAlreadyExists(workload.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ds.Namespace}}))).To(Succeed())
	s.daemonSets = append(s.daemonSets, expectations.Create(ctx, workload.Client, ds))
}

func (s *servers) ApplyGate(g *v1alpha1.NodeGate) {
	if g.UID == "" {
		g.Namespace = environment.Namespace
		Expect(env.Client.Create(ctx, g)).To(Succeed())
		DeferCleanup(s.DeleteGate, g)
	}
	stored := g.DeepCopy()
	expectations.Edit(ctx, env.Client, stored, func(stored *v1alpha1.NodeGate) { stored.Spec = *g.Spec.DeepCopy() })
	Eventually(expectations.Get(ctx, env.Client, stored)).Should(And(
		HaveField("Status.ObservedGeneration", stored.Generation), HaveField("Status.Problems", Not(haveProblem("", v1alpha1.GateSyncingReason)))))
	waitUntilIdle(3)
}

func (s *servers) RestoreGate(g *v1alpha1.NodeGate) {
	lost := g.DeepCopy()
	expectations.Edit(ctx, env.Client, lost, func(lost *v1alpha1.NodeGate) { lost.Finalizers = nil })
	s.DeleteGate(lost)
	g.ObjectMeta = metav1.ObjectMeta{Namespace: lost.Namespace, Name: lost.Name, Annotations: lost.Annotations}
	Expect(env.Client.Create(ctx, g)).To(Succeed())
}

func (*servers) DeleteGate(g *v1alpha1.NodeGate) { expectations.Delete(ctx, env.Client, g.DeepCopy()) }

func (*servers) Status(g *v1alpha1.NodeGate) v1alpha1.NodeGateStatus {
	return expectations.Get(ctx, env.Client, g.DeepCopy())(Default).Status
}

func (s *servers) CreateNode(node *corev1.Node) {
	if taints.IsHeld(node) {
		serial++
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine("gated", fmt.Sprint("held-", serial), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.HoldUntilTainted, sm.Spec.NodeTaints = true, []v1alpha1.NodeTaint{gatesequence.DeclaredTaint}
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"24h"}}`) // The sequence acts as the kubelet.
		}))
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		Eventually(expectations.Get(ctx, env.Client, machine)).Should(HaveField("Spec.ProviderID", Not(BeEmpty())))
		node.Spec.ProviderID = machine.Spec.ProviderID
	}
	Expect(workload.Client.Create(ctx, node)).To(Succeed())
	DeferCleanup(s.DeleteNode, node.Name)
}

func (s *servers) EditNode(name string, change func(*corev1.Node)) {
	node := s.Node(name)
	before := client.MergeFrom(node.DeepCopy())
	change(node)
	Expect(workload.Client.Status().Patch(ctx, node, before)).To(Succeed())
	expectations.Edit(ctx, workload.Client, node, change)
}

func (s *servers) DeleteNode(name string) {
	expectations.Delete(ctx, workload.Client, expectations.NewNode(name))
	for _, ds := range s.daemonSets {
		expectations.Delete(ctx, workload.Client, environment.DaemonPod(ds, name), client.GracePeriodSeconds(0))
	}
}

func (*servers) Node(name string) *corev1.Node {
	return expectations.Get(ctx, workload.Client, expectations.NewNode(name))(Default)
}

func (*servers) SetPod(ds *appsv1.DaemonSet, node string, ready corev1.ConditionStatus) {
	pod := environment.DaemonPod(ds, node)
	Expect(client.IgnoreAlreadyExists(workload.Client.Create(ctx, pod))).To(Succeed())
	expectations.ReportReady(ctx, workload.Client, pod, ready, now.Now())
}

func (*servers) RestartManager(whileDown func()) {
	var before uint64
	waitUntilIdle(6)
	restartManager(whileDown, func() { before = decisions() })
	Eventually(decisions).Should(BeNumerically(">", before))
	waitUntilIdle(3)
}

func (s *servers) FailNextWrite() { s.failNext.Store(true) }

func (*servers) Writes() int { return len(writes(&corev1.Node{})()) }
