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
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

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
		"a quota rejects the Pod": {apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("exceeded quota")), "gated"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.installAether()
			f.admissionErr = row.admissionErr
			f.register("a", f.guarded)
			f.Expect(f.stateAfter(0)).To(Equal(row.want))

			f.admissionErr = nil
			f.Expect(f.stateAfter(openPollInterval)).To(Equal("gated"))
		})
	}
}

func TestReconcileOpensAReadyNodeThatTheGuardHasTaintedWhileAWebhookIsDown(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.admissionErr = apierrors.NewInternalError(errors.New("failed calling webhook"))
	f.register("a", f.guarded)
	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(HavePrefix("open for the webhook"))

	f.admissionErr = nil
	f.Expect(f.stateAfter(openPollInterval)).To(Equal("gated"))
}

func TestReconcileOpensANodeForAFirstReplicaButNotForASpareOne(t *testing.T) {
	for name, component := range map[string]func(*corev1.PodSpec){"Cilium's operator": systempods.CiliumOperator, "Typha": systempods.Typha} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.addMachine("a")
			f.register("a", withAutomaticHold)
			first := f.addReplica("first", "", component)
			f.addReplica("second", "", component)
			f.Expect(f.stateAfter(0)).To(Equal("open for Pod net/first"))

			first.Spec.NodeName = "a"
			f.Expect(f.remote.Update(f.ctx, first)).To(Succeed())
			f.Expect(f.stateAfter(openPollInterval)).To(Equal("held"))
			f.Expect(f.stateAfter(2 * attemptRest)).To(Equal("held"))
		})
	}
}

func TestReconcileKeepsANodeOpenForADaemonSetExactlyUntilItsPodIsBound(t *testing.T) {
	f := newFixture(t)
	f.addMachine("a")
	f.register("a")
	cni := f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "cni"}, tolerating(corev1.TaintNodeNotReady))
	for range 3 {
		f.Expect(f.stateAfter(2*attemptStep)).To(Equal("open for DaemonSet net/cni"), "the scheduler is busy")
	}

	f.bindPodOf(cni, "a")
	go f.bindings.Delete(&corev1.Pod{})
	f.Eventually(f.enqueued, time.Minute).Should(Receive(Equal(ctrl.Request{NamespacedName: clusterKey})))
	f.Expect(f.stateAfter(0)).To(Equal("held"))
}

func TestReconcileOpensANodeWithoutWaitingForTheWatchOfBindings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.watchDelay = 3 * time.Second
		f.addMachine("a")
		f.register("a")
		f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "cni"}, tolerating(corev1.TaintNodeNotReady))

		began := time.Now()
		f.Expect(f.stateAfter(0)).To(Equal("open for DaemonSet net/cni"))
		f.Expect(time.Since(began)).To(BeZero())

		f.bindings.Delete(&corev1.Pod{})
		f.Expect(<-f.enqueued).To(Equal(ctrl.Request{NamespacedName: clusterKey}))
	})
}

func TestReconcileOpensANodeOnlyBrieflyForADaemonSetThatIsStuck(t *testing.T) {
	for name, block := range map[string]func(*fixture, *appsv1.DaemonSet){
		"its Pod does not fit": func(f *fixture, ds *appsv1.DaemonSet) {
			f.bindPodOf(ds, "", corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable})
		},
		"its Pod is rejected": func(f *fixture, _ *appsv1.DaemonSet) {
			f.admissionErr = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("violates PodSecurity"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.addMachine("a")
			f.register("a", withAutomaticHold)
			block(f, f.addDaemonSet(client.ObjectKey{Namespace: "net", Name: "cni"}, tolerating(corev1.TaintNodeNotReady)))
			f.Expect(f.stateAfter(0)).To(Equal("open for DaemonSet net/cni"))
			f.Expect(f.stateAfter(attemptStep)).To(Equal("held"))
			f.Expect(f.stateAfter(pollInterval)).To(Equal("held"))
		})
	}
}

func TestReconcileHoldsANodeWithAnUnknownNameAgainAfterAnOpening(t *testing.T) {
	f := newFixture(t)
	f.addMachine("m")
	f.register("a", withAutomaticHold, withTaint(taints.CloudTaint))
	f.register("foreign")
	operator := f.addReplica("operator", "", systempods.CiliumOperator)
	f.Expect(f.stateAfter(0)).To(Equal("open for Pod net/operator"))

	f.Expect(f.remote.Delete(f.ctx, operator)).To(Succeed())
	f.Expect(f.stateAfter(openPollInterval)).To(Equal("held"))
	f.Expect(f.node("foreign")).NotTo(Satisfy(taints.IsHeld))
}

func TestReconcileOpensANodeForAWebhookThatTimesOutOnlyIfTheAgentIsOverdue(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.admissionErr = context.DeadlineExceeded // Gatekeeper admits the Pod after 3 seconds, which the dry run does not await.
	f.register("a", f.guarded)
	f.Expect(f.stateAfter(0)).To(Equal("gated"))
	f.Expect(f.stateAfter(2*newNodeAge)).To(Equal("gated"), "the Pod of an agent may be created only once the Node is Ready")

	f.setReady("a")
	f.Expect(f.stateAfter(0)).To(Equal("gated"))
	f.Expect(f.stateAfter(maxAdmission - time.Second)).To(Equal("gated"))
	f.Expect(f.stateAfter(time.Second)).To(HavePrefix("open for the webhook"))
}

func TestReconcileOpensNoNodeForAWebhookBeforeItHasItsDeclaredTaints(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.gateAgents = []client.ObjectKey{gate.AetherDaemonSet}
	f.admissionErr = apierrors.NewInternalError(errors.New("failed calling webhook"))
	f.addMachine("a")
	f.register("a")
	for range 2 {
		f.Expect(f.stateAfter(pollInterval)).To(Equal("held"))
	}
}

func TestReconcileClosesAnOpenNodeDuringAPause(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.admissionErr = apierrors.NewInternalError(errors.New("failed calling webhook"))
	f.register("a", f.guarded)
	f.Expect(f.stateAfter(0)).To(HavePrefix("open"))

	f.pause()
	f.admissionErr = nil
	f.setReady("a")
	f.Expect(f.stateAfter(24 * time.Hour)).To(Equal("gated"))
}
