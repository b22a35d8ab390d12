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
		"its Cluster has Aether":    {func(f *fixture) { f.installAether(); f.register("a") }, "held"},
		"the guard has tainted it":  {func(f *fixture) { f.installAether(); f.register("a", withTaint(gate.TaintKey)) }, "free"},
		"it is older than Aether":   {func(f *fixture) { f.register("a"); f.advance(time.Second); f.installAether() }, "free"},
		"only a NodeGate taints it": {func(f *fixture) { f.gateAgents = []client.ObjectKey{}; f.register("a") }, "free"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			row.steps(f)
			f.Expect(f.stateAfter(0)).To(Equal(row.want))
		})
	}
}

func TestReconcileOpensANodeOnlyForAPodThatItMayNeed(t *testing.T) {
	notReady, cloud := tolerating(corev1.TaintNodeNotReady), tolerating(taints.CloudTaint)
	const opened = "open for Pod kube-system/waiting"
	for name, row := range map[string]struct {
		nodeTaint string
		pod       corev1.PodSpec
		want      string
	}{
		"the CNI's operator":             {"", corev1.PodSpec{HostNetwork: true, Tolerations: []corev1.Toleration{notReady}}, opened},
		"a cloud controller manager":     {taints.CloudTaint, corev1.PodSpec{Tolerations: []corev1.Toleration{notReady, cloud}}, opened},
		"a Pod that needs the CNI":       {"", corev1.PodSpec{Tolerations: []corev1.Toleration{notReady, cloud}}, "held"},
		"a Pod that needs a Ready Node":  {"", corev1.PodSpec{HostNetwork: true}, "held"},
		"a Pod that tolerates the hold":  {"", corev1.PodSpec{HostNetwork: true, Tolerations: []corev1.Toleration{tolerating("")}}, "held"},
		"a Pod that another taint stops": {"other", corev1.PodSpec{HostNetwork: true, Tolerations: []corev1.Toleration{notReady}}, "held"},
		"a Pod for other Nodes": {"", corev1.PodSpec{
			HostNetwork: true, Tolerations: []corev1.Toleration{notReady}, NodeSelector: map[string]string{"pool": "other"},
		}, "held"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.addMachine("a")
			f.register("a", func(node *corev1.Node) {
				if row.nodeTaint != "" {
					withTaint(row.nodeTaint)(node)
				}
			})
			f.add(f.remote, &corev1.Pod{ObjectMeta: f.meta(metav1.NamespaceSystem, "waiting"), Spec: row.pod})
			f.Expect(f.stateAfter(0)).To(Equal(row.want))
		})
	}
}

func TestReconcileOpensANodeOnlyBrieflyForPodsThatAreNotBound(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a")
	f.register("a")
	spec := corev1.PodSpec{HostNetwork: true, Tolerations: []corev1.Toleration{tolerating(corev1.TaintNodeNotReady)}}
	for _, name := range []string{"stuck-1", "stuck-2"} {
		f.add(f.remote, &corev1.Pod{ObjectMeta: f.meta("net", name), Spec: spec})
	}
	f.Expect(f.stateAfter(0)).To(Equal("open for Pod net/stuck-1"))
	f.Expect(f.stateAfter(5*time.Second)).To(Equal("held"), "both Pods have had their attempt")

	cni := f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "cni"}, spec.Tolerations...)
	f.Expect(f.stateAfter(10*time.Second)).To(Equal("open for DaemonSet net/cni"), "a new cause does not wait")
	f.bindPodOf(cni, "a")
	f.Expect(f.stateAfter(time.Second)).To(Equal("held"))

	f.Expect(f.stateAfter(40 * time.Second)).To(Equal("open for Pod net/stuck-1"))
	f.Expect(f.stateAfter(9*time.Second)).To(Equal("open for Pod net/stuck-1"), "the second attempt is longer")
	f.Expect(f.stateAfter(time.Second)).To(Equal("held"))
}

func TestReconcileOpensANodeForALateCNIAlsoDuringAPause(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a")
	f.register("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))

	cni := f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "cni"}, tolerating(corev1.TaintNodeNotReady))
	f.Expect(f.stateAfter(time.Hour)).To(Equal("open for DaemonSet net/cni"))

	f.bindPodOf(cni, "a")
	f.Expect(f.stateAfter(pollInterval)).To(Equal("held"))

	f.pause()
	f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "proxy"}, tolerating(corev1.TaintNodeNotReady))
	f.Expect(f.stateAfter(pollInterval)).To(Equal("open for DaemonSet net/proxy"))
}

func TestReconcileOpensANodeOnlyWhileAWebhookThatIsDownRejectsTheAgent(t *testing.T) {
	for name, row := range map[string]struct {
		admissionErr error
		want         string
	}{
		"a webhook is down": {
			apierrors.NewInternalError(errors.New("failed calling webhook")),
			"open for the webhook that must admit the Pod of DaemonSet aether-system/aether-agent",
		},
		"a quota rejects the Pod": {apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("exceeded quota")), "held"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.installAether()
			f.admissionErr = row.admissionErr
			f.register("a")
			f.Expect(f.stateAfter(0)).To(Equal(row.want))

			f.admissionErr = nil
			f.Expect(f.stateAfter(openPollInterval)).To(Equal("held"))
		})
	}
}

func TestReconcileOpensAReadyNodeThatTheGuardHasTaintedWhileAWebhookIsDown(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.admissionErr = apierrors.NewInternalError(errors.New("failed calling webhook"))
	f.register("a", gate.Aether.AddTaint(f.clock.Now()))
	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(HavePrefix("open for the webhook"))

	f.admissionErr = nil
	f.stateAfter(openPollInterval)
	f.Expect(gate.IsOpen(f.node("a"))).To(BeFalse())
}

func TestReconcileEndsAHoldAMinuteAfterItHasSeenTheNodeReady(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"the Node gets no provider ID": func(*fixture) {},
		"the Cluster is paused":        (*fixture).pause,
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

func TestReconcileReleasesANodeOnceItWillGetNoTaint(t *testing.T) {
	for name, cause := range map[string]func(*fixture) client.Object{
		"its Machine is deleted": func(f *fixture) client.Object { return f.addMachine("a") },
		"Aether is uninstalled":  func(f *fixture) client.Object { return f.installAether() },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			o := cause(f)
			f.register("a")
			f.Expect(f.stateAfter(0)).To(Equal("held"))

			f.Expect(f.management.Delete(f.ctx, o)).To(Succeed())
			f.Expect(f.stateAfter(0)).To(Equal("free"))
			f.Expect(f.node("a").Spec.Taints).To(ConsistOf(HaveField("Key", corev1.TaintNodeNotReady)))
		})
	}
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

func TestReconcileReplacesTheHoldWithAethersTaint(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.register("a")
	f.Expect(f.stateAfter(0)).To(Equal("held"))

	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(Equal("free"))
	f.Expect(f.node("a").Spec.Taints).To(ConsistOf(HaveField("Key", gate.TaintKey)))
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
