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

package aetheragent_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const (
	agentMay = "aether-agent may only remove the taint aether.io/agent-not-ready from its own Node; no other change is allowed"
	guardMay = "aether-guard may only add or remove the taint aether.io/agent-not-ready:NoSchedule with timeAdded set; no other change is allowed"
)

// waitForPolicy waits until the admission policies are enforced.
func waitForPolicy(ctx context.Context) {
	GinkgoHelper()
	node := expectations.Node(ctx, admin)
	c := asAgent(ctx, node)
	Eventually(dryRunPatch).WithContext(ctx).WithArguments(c, node, func(n *corev1.Node) { n.Labels["a"] = "b" }).Should(beDeniedWith(agentMay))
	Eventually(dryRunEvent).WithContext(ctx).WithArguments(c, expectations.NewNode("another")).Should(beDeniedWith("aether-agent may only write Events about its own Node"))
}

// asAgent returns a client with the token of an agent Pod on the Node.
func asAgent(ctx context.Context, node *corev1.Node) client.Client {
	GinkgoHelper()
	return expectations.Client(expectations.Credentials(ctx, cluster, expectations.AgentPod(ctx, admin, node.Name)))
}

func asGuard(ctx context.Context, node *corev1.Node) client.Client {
	GinkgoHelper()
	return expectations.Client(expectations.Credentials(ctx, cluster, expectations.GuardPod(ctx, admin, node.Name)))
}

// withUnboundToken returns a client whose token has no node name claim.
func withUnboundToken(ctx context.Context, account string) client.Client {
	GinkgoHelper()
	return expectations.Client(expectations.Credentials(ctx, cluster, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace}, Spec: corev1.PodSpec{ServiceAccountName: account},
	}))
}

// dryRunPatch sends a change to a Node as a dry run, and returns the error from admission.
func dryRunPatch(ctx context.Context, c client.Client, node *corev1.Node, change func(*corev1.Node)) error {
	before := expectations.Get(ctx, admin, node)(Default)
	after := before.DeepCopy()
	change(after)
	return c.Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), client.DryRunAll)
}

// dryRunEvent creates an Event for a Node in a dry run.
func dryRunEvent(ctx context.Context, c client.Client, node *corev1.Node) error {
	return c.Create(ctx, &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, GenerateName: "story-"},
		InvolvedObject: corev1.ObjectReference{APIVersion: "v1", Kind: "Node", Name: node.Name},
		Reason:         "Story", Type: corev1.EventTypeNormal,
	}, client.DryRunAll)
}

// beDeniedWith matches a rejection by the admission policies.
func beDeniedWith(message string) OmegaMatcher {
	return And(WithTransform(apierrors.IsForbidden, BeTrue()), MatchError(ContainSubstring("denied request: "+message)))
}

// add adds the startup taint as the guard does.
var add = gate.Aether.AddTaint(time.Now())

// addOwner adds an owner reference that would get the Node garbage collected.
func addOwner(n *corev1.Node) {
	n.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: "gone", UID: "gone"}}
}

// forbiddenChanges are denied to the agent and the guard, alone or together with an allowed change.
var forbiddenChanges = []struct {
	what   string
	change func(*corev1.Node)
}{
	{"a label", func(n *corev1.Node) { n.Labels["node-role.kubernetes.io/control-plane"] = "" }},
	{"a removed label", func(n *corev1.Node) { delete(n.Labels, corev1.LabelHostname) }},
	{"an annotation", func(n *corev1.Node) { n.Annotations = map[string]string{"a": "b"} }},
	{"a finalizer", func(n *corev1.Node) { n.Finalizers = []string{"example.com/never"} }},
	{"another field manager's managedFields entry", func(n *corev1.Node) {
		n.ManagedFields = append(n.ManagedFields, metav1.ManagedFieldsEntry{
			Manager: "another", Operation: metav1.ManagedFieldsOperationApply, APIVersion: "v1",
			FieldsType: "FieldsV1", FieldsV1: &metav1.FieldsV1{Raw: []byte(`{"f:metadata":{"f:labels":{"f:kubernetes.io/hostname":{}}}}`)},
		})
	}},
	{"a cordon", func(n *corev1.Node) { n.Spec.Unschedulable = true }},
	{"a field that the policy does not name", func(n *corev1.Node) { n.Spec.PodCIDR, n.Spec.PodCIDRs = "10.0.0.0/24", []string{"10.0.0.0/24"} }},
	{"another taint", func(n *corev1.Node) { n.Spec.Taints = append(n.Spec.Taints, environment.ParseTaint("new:NoExecute")) }},
	{"a removed unrelated taint", func(n *corev1.Node) { n.Spec.Taints = n.Spec.Taints[1:] }},
	{"another taint's value", func(n *corev1.Node) { n.Spec.Taints[0].Value = "2" }},
	{"the order of taints", func(n *corev1.Node) { n.Spec.Taints[0], n.Spec.Taints[1] = n.Spec.Taints[1], n.Spec.Taints[0] }},
}

var _ = Describe("Aether's admission policy", Ordered, func() {
	var open, closed *corev1.Node // Nodes without and with the startup taint.

	BeforeAll(func(ctx SpecContext) {
		others := []string{"first=1:NoSchedule", "second:NoExecute", "aether.io/agent-not-ready:PreferNoSchedule"}
		open, closed = expectations.Node(ctx, admin, others...), expectations.Node(ctx, admin, append(others, startupTaint, noExecute)...)
	})

	Describe("for the agent", func() {
		var ownAgent client.Client

		BeforeAll(func(ctx SpecContext) { ownAgent = asAgent(ctx, closed) })

		It("rejects writes and Events for another Node", func(ctx SpecContext) {
			otherAgent := asAgent(ctx, open)
			Expect(dryRunPatch(ctx, otherAgent, closed, gate.Aether.RemoveTaint)).To(beDeniedWith(fmt.Sprintf("the agent of Node %s may only modify that Node", open.Name)))
			Expect(dryRunEvent(ctx, ownAgent, closed)).To(Succeed())
			Expect(dryRunEvent(ctx, ownAgent, open)).To(beDeniedWith("aether-agent may only write Events about its own Node"))
		})

		It("rejects adding or changing the startup taint", func(ctx SpecContext) {
			Expect(dryRunPatch(ctx, asAgent(ctx, open), open, add)).To(beDeniedWith(agentMay))
			Expect(dryRunPatch(ctx, ownAgent, closed, func(n *corev1.Node) { n.Spec.Taints[3].Value = "other" })).To(beDeniedWith(agentMay))
		})

		It("rejects any other Node change, alone or together with the taint", func(ctx SpecContext) {
			for _, m := range forbiddenChanges {
				Expect(dryRunPatch(ctx, ownAgent, closed, m.change)).To(beDeniedWith(agentMay), m.what)
				Expect(dryRunPatch(ctx, ownAgent, closed, func(n *corev1.Node) {
					m.change(n)
					gate.Aether.RemoveTaint(n)
				})).To(beDeniedWith(agentMay), m.what+" beside the taint")
			}
		})
	})

	It("allows taint changes on a Node that another controller manages with server-side apply", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin)
		applied := map[string]any{
			"apiVersion": "v1", "kind": "Node",
			"metadata": map[string]any{"name": node.Name, "labels": map[string]any{"theirs": "1"}},
			"spec":     map[string]any{"unschedulable": true, "taints": []any{map[string]any{"key": "theirs", "effect": "NoExecute"}}},
		}
		Expect(admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(&unstructured.Unstructured{Object: applied}),
			client.FieldOwner("another"), client.ForceOwnership)).To(Succeed())
		closed, err := taints.Write(ctx, asGuard(ctx, node), expectations.Get(ctx, admin, node)(Default), agent.GuardName, add)
		Expect(err).NotTo(HaveOccurred())
		Expect(taints.Write(ctx, asAgent(ctx, node), closed, agent.Name, gate.Aether.RemoveTaint)).Error().NotTo(HaveOccurred())
		Expect(expectations.Get(ctx, admin, node)(Default).Spec.Taints).To(HaveLen(1))
	})

	Describe("for the guard", func() {
		var guard client.Client

		BeforeAll(func(ctx SpecContext) { guard = asGuard(ctx, closed) })

		It("allows adding the startup taint to any Node", func(ctx SpecContext) {
			Expect(dryRunPatch(ctx, guard, open, add)).To(Succeed())
		})

		It("allows removing only a startup taint that the guard added", func(ctx SpecContext) {
			node := expectations.Node(ctx, admin, startupTaint)
			Expect(dryRunPatch(ctx, guard, node, gate.Aether.RemoveTaint)).To(beDeniedWith(guardMay))
			expectations.SetTaints(ctx, admin, node)
			expectations.Edit(ctx, admin, node, add)
			Expect(dryRunPatch(ctx, guard, node, gate.Aether.RemoveTaint)).To(Succeed())
		})

		It("rejects the effect NoExecute", func(ctx SpecContext) {
			Expect(dryRunPatch(ctx, guard, open, func(n *corev1.Node) {
				add(n)
				n.Spec.Taints[3].Effect = corev1.TaintEffectNoExecute
			})).To(beDeniedWith(guardMay))
		})

		It("rejects any other Node change, alone or together with the taint", func(ctx SpecContext) {
			for _, m := range forbiddenChanges {
				Expect(dryRunPatch(ctx, guard, open, m.change)).To(beDeniedWith(guardMay), m.what)
				Expect(dryRunPatch(ctx, guard, open, func(n *corev1.Node) {
					m.change(n)
					add(n)
				})).To(beDeniedWith(guardMay), m.what+" beside the taint")
			}
		})
	})

	It("rejects a token without a node name claim", func(ctx SpecContext) {
		const silent = "the ServiceAccount token has no node name claim"
		Expect(dryRunPatch(ctx, withUnboundToken(ctx, agent.Name), closed, gate.Aether.RemoveTaint)).To(beDeniedWith(silent))
		Expect(dryRunPatch(ctx, withUnboundToken(ctx, agent.GuardName), open, add)).To(beDeniedWith(silent))
		Expect(dryRunEvent(ctx, withUnboundToken(ctx, agent.Name), closed)).To(beDeniedWith("aether-agent may only write Events"))
	})

	It("still restricts an agent that has full RBAC permissions on Nodes", func(ctx SpecContext) {
		role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "too-much"}, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"nodes", "nodes/status"}, Verbs: []string{"*"}},
		}}
		binding := &rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: "too-much"},
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "too-much"},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: agent.Namespace, Name: agent.Name}},
		}
		for _, object := range []client.Object{role, binding} {
			Expect(admin.Create(ctx, object)).To(Succeed())
			DeferCleanup(func(ctx context.Context) { Expect(admin.Delete(ctx, object)).To(Succeed()) })
		}
		ownAgent := asAgent(ctx, closed)
		node := expectations.Get(ctx, admin, closed)(Default)
		// Retry until the RBAC authorizer has seen the new ClusterRole.
		Eventually(func() error { return ownAgent.Delete(ctx, node.DeepCopy(), client.DryRunAll) }).Should(beDeniedWith(agentMay))
		Expect(ownAgent.Create(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "ghost"}}, client.DryRunAll)).
			To(beDeniedWith(fmt.Sprintf("the agent of Node %s may only modify that Node", closed.Name)))
		// Without the delete permission, the API server would reject a new owner reference before the policy sees it.
		Expect(dryRunPatch(ctx, ownAgent, closed, addOwner)).To(beDeniedWith(agentMay))
		status := node.DeepCopy()
		status.Status.Phase = corev1.NodeTerminated
		Expect(ownAgent.Status().Patch(ctx, status, client.MergeFrom(node), client.DryRunAll)).To(beDeniedWith(agentMay))
	})

	It("allows the agent to remove the taint from a very large Node", func(ctx SpecContext) {
		expectations.Edit(ctx, admin, closed, func(n *corev1.Node) {
			n.Annotations = map[string]string{"large": strings.Repeat("x", 250<<10)}
			for i := range 200 {
				n.Labels[fmt.Sprintf("example.com/label-%d", i)] = "value"
			}
		})
		node := expectations.Get(ctx, admin, closed)(Default)
		before := client.MergeFrom(node.DeepCopy())
		for i := range 50 {
			node.Status.Images = append(node.Status.Images, corev1.ContainerImage{
				Names: []string{fmt.Sprintf("example.com/image-%d:v1", i), fmt.Sprintf("example.com/image-%d@sha256:%064d", i, i)}, SizeBytes: 1,
			})
		}
		Expect(admin.Status().Patch(ctx, node, before)).To(Succeed())
		ownAgent := asAgent(ctx, closed)
		Expect(dryRunPatch(ctx, ownAgent, closed, gate.Aether.RemoveTaint)).To(Succeed())
	})
})
