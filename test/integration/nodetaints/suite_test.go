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

// Package nodetaints_test checks on real API servers that a ScheduledMachine's taints are applied to its Node, and
// that the taints of other users are preserved. The ownership rules are tested in internal/taints.
package nodetaints_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

const cluster = "taints"

var (
	env      *environment.Environment
	workload *environment.Workload
	// proxy injects faults into the controllers' requests to the workload cluster.
	proxy *fault.Proxy
	ctx   context.Context
)

func TestNodeTaints(t *testing.T) { expectations.Run(t, "Node taints") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{
		Shared: true, CoreFeatureGates: map[string]bool{"MachineTaintPropagation": true}, CoreUnlimited: true,
	})
	// Run a real kube-controller-manager, because it is the field manager of spec.taints on every Node.
	workload, proxy = expectations.AddProxiedWorkload(ctx, env, cluster, controlplane.Options{ControllerManager: true, Audit: true})
	expectations.StartManager(env, environment.ManagerOptions{})
})

type change = func(*v1alpha1.ScheduledMachine)

var serial atomic.Int32

// create creates a ScheduledMachine with a unique name. Its Node gets the same name.
func create(changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, fmt.Sprintf("host-%d", serial.Add(1)), changes...))
}

// createTainted creates a ScheduledMachine with the given taints and waits until it is Ready.
func createTainted(list []string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := create(append(changes, environment.Taints(list...))...)
	Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	return sm
}

func edit(sm *v1alpha1.ScheduledMachine, changes ...change) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, sm, changes...)
}

func condition(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, sm, conditionType)
}

func message(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Message(ctx, env.Client, sm, conditionType)
}

func events(sm *v1alpha1.ScheduledMachine, reason string) func(Gomega) []string {
	return expectations.Events(ctx, env.Client, sm, reason)
}

// readyOnRequest keeps the simulated Node NotReady until setReady is called.
func readyOnRequest(sm *v1alpha1.ScheduledMachine) {
	sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"readyAfter":"1h"}}`)
}

func setReady(sm *v1alpha1.ScheduledMachine, ready bool) {
	GinkgoHelper()
	Expect(env.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), sm.Name, ready)).To(Succeed())
}

func node(sm *v1alpha1.ScheduledMachine) func(Gomega) *corev1.Node {
	return expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}})
}

func nodeTaints(sm *v1alpha1.ScheduledMachine) func(Gomega) []string {
	return expectations.NodeTaints(ctx, workload.Client, sm.Name)
}

// ownedTaints returns the taints in the Node's ownership annotation, and asserts that the status agrees with them.
func ownedTaints(sm *v1alpha1.ScheduledMachine) func(Gomega) []string {
	return func(g Gomega) []string {
		n := node(sm)(g)
		record, err := taints.DecodeRecord(n.Annotations[v1alpha1.AppliedTaintsAnnotation])
		g.Expect(err).NotTo(HaveOccurred())
		expectations.Get(ctx, env.Client, sm)(g)
		g.Expect(sm.Status.AppliedNodeTaints).To(ConsistOf(record))
		g.Expect(sm.Status.NodeRef).To(HaveValue(Equal(v1alpha1.NodeReference{APIVersion: "v1", Kind: "Node", Name: n.Name, UID: string(n.UID)})))
		texts := []string{}
		for _, t := range record {
			texts = append(texts, (&corev1.Taint{Key: t.Key, Value: t.Value, Effect: corev1.TaintEffect(t.Effect)}).ToString())
		}
		return texts
	}
}

// editTaints changes a Node's taints as an administrator would.
func editTaints(sm *v1alpha1.ScheduledMachine, changes ...func([]corev1.Taint) []corev1.Taint) {
	GinkgoHelper()
	expectations.Edit(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}, func(n *corev1.Node) {
		for _, change := range changes {
			n.Spec.Taints = change(n.Spec.Taints)
		}
	})
}

// setTaint adds a taint, or changes its value if the Node already has it.
func setTaint(text string) func([]corev1.Taint) []corev1.Taint {
	taint := environment.ParseTaint(text)
	return func(list []corev1.Taint) []corev1.Taint {
		for i := range list {
			if list[i].MatchTaint(&taint) {
				list[i].Value = taint.Value
				return list
			}
		}
		return append(list, taint)
	}
}

// removeTaint removes a taint.
func removeTaint(text string) func([]corev1.Taint) []corev1.Taint {
	return func(list []corev1.Taint) []corev1.Taint {
		return slices.DeleteFunc(list, func(t corev1.Taint) bool { return t.ToString() == text })
	}
}

// requests returns the manager's read and write requests for the Node, from the audit log.
func requests(sm *v1alpha1.ScheduledMachine) []controlplane.AuditEvent {
	GinkgoHelper()
	found, err := workload.Audit(func(e controlplane.AuditEvent) bool {
		return e.Resource == "nodes" && e.Name == sm.Name && expectations.ByManagerExceptForNewNodes(e)
	})
	Expect(err).NotTo(HaveOccurred())
	return found
}

// writes returns the manager's requests that changed the Node.
func writes(sm *v1alpha1.ScheduledMachine) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(workload.ControlPlane, expectations.ByManagerExceptForNewNodes, "nodes", client.ObjectKey{Name: sm.Name})
}

// rejectedWrites returns the manager's writes to the Node that the API server rejected.
func rejectedWrites(sm *v1alpha1.ScheduledMachine) []controlplane.AuditEvent {
	GinkgoHelper()
	return slices.DeleteFunc(requests(sm), func(e controlplane.AuditEvent) bool { return !e.Write() || e.Code < 300 })
}
