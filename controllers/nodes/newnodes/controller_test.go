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

package newnodes

import (
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestReconcileHoldsOnlyANewNodeThatWillGetATaint(t *testing.T) {
	for name, row := range map[string]struct {
		steps func(*fixture)
		want  string
	}{
		"it has the name of its Machine": {func(f *fixture) { f.addMachine("a"); f.register("a") }, "held"},
		"it has the provider ID of its Machine": {func(f *fixture) {
			f.addMachine("m", func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" })
			f.register("a", func(n *corev1.Node) { n.Spec.ProviderID = "host://1" })
		}, "held"},
		"it has the name of a Machine with another provider ID": {func(f *fixture) {
			f.addMachine("a", func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" })
			f.register("a", func(n *corev1.Node) { n.Spec.ProviderID = "host://2" })
		}, "free"},
		"it has no Machine":              {func(f *fixture) { f.addMachine("b"); f.register("a") }, "free"},
		"it is Ready":                    {func(f *fixture) { f.addMachine("a"); f.register("a"); f.setReady("a") }, "free"},
		"it waits for the cloud":         {func(f *fixture) { f.addMachine("a"); f.register("a", withTaint(taints.CloudTaint)); f.setReady("a") }, "held"},
		"it registered with a hold":      {func(f *fixture) { f.addMachine("a"); f.register("a", withTaint(v1alpha1.PendingTaint)) }, "free"},
		"it is older than its taints":    {func(f *fixture) { f.register("a"); f.advance(2 * declarationSlack); f.addMachine("a") }, "free"},
		"it joined during a long outage": {func(f *fixture) { f.addMachine("a"); f.register("a"); f.advance(newNodeAge) }, "free"},
		"it has been Ready before": {func(f *fixture) {
			f.addMachine("a")
			f.register("a", func(n *corev1.Node) { n.Status.Conditions[0].LastTransitionTime.Time = f.clock.Now().Add(time.Minute) })
		}, "free"},
		"its Cluster is paused": {func(f *fixture) { f.pause(); f.installAether(); f.addMachine("a"); f.register("a") }, "free"},
		"its ScheduledMachine is paused": {func(f *fixture) {
			sm := &v1alpha1.ScheduledMachine{ObjectMeta: f.meta(clusterKey.Namespace, "a")}
			metav1.SetMetaDataAnnotation(&sm.ObjectMeta, clusterv1.PausedAnnotation, "")
			f.add(f.management, sm)
			f.addMachine("a")
			f.register("a")
		}, "free"},
		"the kubeconfig may not read DaemonSets": {func(f *fixture) {
			f.listErr = apierrors.NewForbidden(corev1.Resource("daemonsets"), "", errors.New("no role"))
			f.addMachine("a")
			f.register("a")
		}, "free"},
		"it registered with the hold, and with an unknown name": {func(f *fixture) { f.addMachine("m"); f.register("a", withAutomaticHold) }, "held"},
		"it registered with the hold, and the kubeconfig cannot show what it needs": {func(f *fixture) {
			f.listErr = apierrors.NewForbidden(corev1.Resource("daemonsets"), "", errors.New("no role"))
			f.addMachine("a")
			f.register("a", withAutomaticHold)
		}, "free"},
		"it registered with the hold for taints that are no longer declared": {func(f *fixture) {
			f.addMachine("a", func(m *clusterv1.Machine) { m.Annotations = nil })
			f.register("a", withAutomaticHold)
		}, "free"},
		"its Cluster has Aether":      {func(f *fixture) { f.installAether(); f.register("a", f.guarded) }, "gated"},
		"it also has declared taints": {func(f *fixture) { f.installAether(); f.addMachine("a"); f.register("a") }, "held"},
		"the guard has tainted it":    {func(f *fixture) { f.installAether(); f.register("a", withTaint(gate.TaintKey)) }, "gated"},
		"it is older than Aether":     {func(f *fixture) { f.register("a"); f.advance(time.Second); f.installAether() }, "free"},
		"only a NodeGate taints it":   {func(f *fixture) { f.gateAgents = []client.ObjectKey{}; f.register("a") }, "free"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			row.steps(f)
			f.Expect(f.stateAfter(0)).To(Equal(row.want))
		})
	}
}

func TestReconcileEndsAHoldAMinuteAfterItHasSeenTheNodeReady(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"the Node gets no provider ID": func(f *fixture) { f.editNode("a", withoutTaint(taints.CloudTaint)) },
		"the Cluster is paused":        func(f *fixture) { f.editNode("a", withoutTaint(taints.CloudTaint)); f.pause() },
		"DaemonSets cannot be read": func(f *fixture) {
			f.listErr = apierrors.NewForbidden(corev1.Resource("daemonsets"), "", errors.New("no role"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.addMachine("a")
			f.register("a", withTaint(taints.CloudTaint))
			f.Expect(f.stateAfter(0)).To(Equal("held"))

			change(f)
			f.setReady("a")
			f.Expect(f.stateAfter(0)).To(Equal("held"))
			f.Expect(f.stateAfter(maxReadyHold - time.Second)).To(Equal("held"))
			f.Expect(f.stateAfter(time.Second)).To(Equal("free"))
			f.Expect(f.stateAfter(pollInterval)).To(Equal("free"))
		})
	}
}

func TestReconcileKeepsAHoldAfterAnOutageAndAMove(t *testing.T) {
	f := newFixture(t)
	hasProviderID := func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" }
	machine := f.addMachine("m", hasProviderID)
	f.register("a", func(n *corev1.Node) { n.Spec.ProviderID = "host://1" })
	f.Expect(f.stateAfter(0)).To(Equal("held"))

	f.setReady("a")
	f.advance(time.Hour)
	f.Expect(f.management.Delete(f.ctx, machine)).To(Succeed())
	f.addMachine("m", hasProviderID, func(m *clusterv1.Machine) { m.Annotations = machine.Annotations })
	f.restartManager()
	f.Expect(f.stateAfter(0)).To(Equal("held"))
}

func TestReconcileKeepsAHoldWhileTheCloudHasNotInitializedTheNode(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a")
	f.register("a", withTaint(taints.CloudTaint))
	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(f.stateAfter(80 * time.Second)).To(Equal("held"))

	f.editNode("a", withoutTaint(taints.CloudTaint))
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(f.stateAfter(maxReadyHold)).To(Equal("free"))
}

func TestReconcileReleasesANodeOnceItsMachineIsDeleted(t *testing.T) {
	f := newFixture(t)
	machine := f.addMachine("a")
	f.register("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))

	f.Expect(f.management.Delete(f.ctx, machine)).To(Succeed())
	f.Expect(f.stateAfter(0)).To(Equal("free"))
	f.Expect(f.node("a").Spec.Taints).To(ConsistOf(HaveField("Key", corev1.TaintNodeNotReady)))
}

// Two Cluster objects can add workers to one cluster.
func TestReconcileLeavesTheHoldOfAnotherClustersNodeUntilAMinuteAfterItIsReady(t *testing.T) {
	f := newFixture(t)
	f.addMachine("own", func(m *clusterv1.Machine) { m.Status.NodeRef.Name = "own" })
	f.register("a", withAutomaticHold)
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(f.stateAfter(time.Hour)).To(Equal("held"))

	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(f.stateAfter(maxReadyHold - time.Second)).To(Equal("held"))
	f.Expect(f.stateAfter(time.Second)).To(Equal("free"))
}

func TestReconcileReleasesANodeWhosePoolHasLostItsTaintsDuringAnOutage(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a", func(machine *clusterv1.Machine) {
		machine.OwnerReferences, machine.Annotations = nil, nil
		machine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown}}
	})
	f.register("a", withAutomaticHold)
	f.Expect(f.stateAfter(time.Hour)).To(Equal("free"))
}

func TestReconcileHoldsANodeAtTheRetryAfterOneFailedRead(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a")
	f.register("a")
	f.listErr = apierrors.NewServiceUnavailable("try again")
	_, err := f.reconcile()
	f.Expect(err).To(HaveOccurred())

	f.listErr = nil
	f.Expect(f.stateAfter(0)).To(Equal("held"))
}

func TestReconcileChecksAWaitingNodeWhenItChangesOrAtTheNextPoll(t *testing.T) {
	for name, cause := range map[string]func(*fixture){
		"the Node becomes Ready": func(f *fixture) { f.setReady("a") },
		"the poll is due":        func(f *fixture) { f.advance(pollInterval) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			machine := f.addMachine("a")
			f.register("a")
			for range 2 {
				f.Expect(f.stateAfter(0)).To(Equal("held"))
			}

			f.Expect(f.management.Delete(f.ctx, machine)).To(Succeed())
			f.Expect(f.stateAfter(0)).To(Equal("held"))
			cause(f)
			f.Expect(f.stateAfter(0)).To(Equal("free"))
		})
	}
}

func TestReconcileSharesItsReadsAmongNodesAndStopsReadingOnceTheyRun(t *testing.T) {
	const count = 200
	f := newFixture(t)
	for i := range count {
		f.addMachine(fmt.Sprint("node-", i))
		f.register(fmt.Sprint("node-", i))
	}

	for range 2 {
		f.Expect(f.reconcile()).To(HaveField("RequeueAfter", pollInterval))
	}
	f.Expect(f.reads).To(Equal(2), "one list of DaemonSets, and one of waiting Pods")

	for i := range count {
		f.Expect(taints.IsHeldAutomatically(f.node(fmt.Sprint("node-", i)))).To(BeTrue())
		f.setReady(fmt.Sprint("node-", i))
	}
	for range 2 {
		f.Expect(f.reconcile()).Error().NotTo(HaveOccurred())
		f.advance(maxReadyHold)
	}
	f.Expect(f.reconcile()).To(BeZero())
	f.Expect(f.reads).To(Equal(2))
}

func TestMachineEventsAreSkippedOnlyWhileNoNodeCanGetTheHold(t *testing.T) {
	f := newFixture(t)
	machine := f.addMachine("a", func(m *clusterv1.Machine) { m.Spec.ClusterName = clusterKey.Name })
	linked := machine.DeepCopy()
	linked.Spec.ProviderID = "host://b"
	isAccepted := func() bool {
		return f.reconciler.machineEvents().Update(event.UpdateEvent{ObjectOld: machine, ObjectNew: linked})
	}
	f.Expect(isAccepted()).To(BeTrue(), "before the Nodes were read")

	f.register("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(f.stateAfter(0)).To(Equal("held"))
	f.Expect(isAccepted()).To(BeFalse())

	f.register("b")
	f.Expect(f.reconcile()).Error().NotTo(HaveOccurred())
	f.Expect(isAccepted()).To(BeTrue(), "Node b has no Machine yet")
}
