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

package nextclosing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// wakeCondition names the match condition with which the remedy exempts a wake from a webhook.
const wakeCondition = "5spot-wake"

// webhook is a validating or a mutating webhook that fails closed, and is served from within the cluster.
type webhook struct {
	kind, configuration, name string
	service                   *admissionv1.ServiceReference
	rules                     []admissionv1.RuleWithOperations
	namespaces, objects       *metav1.LabelSelector
}

// write is a request that a Node needs before it runs ordinary Pods. The namespace is empty for a Node.
type write struct {
	group, resource, namespace string
	labels                     labels.Set
}

// findWebhooks returns the webhooks that reject a wake, because their own Pods have no Node after the closings up to a time.
func (f *Forecaster) findWebhooks(ctx context.Context, t time.Time) (findings []Finding, _ error) {
	hooks, err := f.readWebhooks(ctx)
	if err != nil || len(hooks) == 0 {
		return nil, err
	}

	services, namespaces := &corev1.ServiceList{}, &corev1.NamespaceList{}
	n, err := f.nightAt(ctx, t)
	if err := cmp.Or(err, f.list(ctx, services), f.list(ctx, namespaces)); err != nil {
		return nil, err
	}
	nodes, _ := f.readNodes(ctx) // nightAt has read them.
	servicesByKey, namespacesByKey := index.ByKey(services.Items), index.ByKey(namespaces.Items)

	for _, hook := range hooks {
		service := servicesByKey[client.ObjectKey{Namespace: hook.service.Namespace, Name: hook.service.Name}]
		if service == nil || len(service.Spec.Selector) == 0 {
			continue
		}
		servers := n.running(service.Namespace, labels.SelectorFromSet(service.Spec.Selector))
		if !n.stopsAll(servers) {
			continue
		}

		covered := lists.Filter(n.writesOfWake(nodes, servers), func(w write) bool { return hook.covers(w, namespacesByKey[client.ObjectKey{Name: w.namespace}]) })
		if len(covered) > 0 {
			subject := fmt.Sprintf("Webhook %s of %s %s", hook.name, hook.kind, hook.configuration)
			findings = append(findings, newFinding(PreventsWake, subject, servers, "no Node stays for it, and it then rejects "+describeWrites(covered), exemptWake(hook, covered)))
		}
	}
	return findings, nil
}

func (f *Forecaster) readWebhooks(ctx context.Context) (hooks []webhook, _ error) {
	validating, mutating := &admissionv1.ValidatingWebhookConfigurationList{}, &admissionv1.MutatingWebhookConfigurationList{}
	err := cmp.Or(f.list(ctx, validating), f.list(ctx, mutating))

	add := func(hook webhook, policy *admissionv1.FailurePolicyType, conditions []admissionv1.MatchCondition) {
		failsClosed := ptr.Deref(policy, admissionv1.Fail) == admissionv1.Fail
		isExempt := slices.ContainsFunc(conditions, func(c admissionv1.MatchCondition) bool { return c.Name == wakeCondition })
		mayCoverWake := slices.ContainsFunc([]write{{resource: "pods"}, {resource: "nodes"}, leaseOfNode}, hook.hasRuleFor)
		if hook.service != nil && failsClosed && !isExempt && mayCoverWake {
			hooks = append(hooks, hook)
		}
	}
	for _, c := range validating.Items {
		for _, w := range c.Webhooks {
			add(webhook{"ValidatingWebhookConfiguration", c.Name, w.Name, w.ClientConfig.Service, w.Rules, w.NamespaceSelector, w.ObjectSelector}, w.FailurePolicy, w.MatchConditions)
		}
	}
	for _, c := range mutating.Items {
		for _, w := range c.Webhooks {
			add(webhook{"MutatingWebhookConfiguration", c.Name, w.Name, w.ClientConfig.Service, w.Rules, w.NamespaceSelector, w.ObjectSelector}, w.FailurePolicy, w.MatchConditions)
		}
	}
	return hooks, err
}

var leaseOfNode = write{group: coordinationv1.GroupName, resource: "leases", namespace: corev1.NamespaceNodeLease}

// writesOfWake returns what must be written before a webhook's Pods can run again: the Nodes, their Leases, the Pods
// of the DaemonSets that start a Node, and the webhook's own Pods.
func (n *night) writesOfWake(nodes map[string]*corev1.Node, servers []*corev1.Pod) []write {
	writes := []write{leaseOfNode}
	for name := range n.gone {
		if node := nodes[name]; node != nil {
			writes = append(writes, write{resource: "nodes", labels: node.Labels})
		}
	}

	pods := slices.Clone(servers)
	for i := range n.pods {
		if pod := &n.pods[i]; n.gone.Has(pod.Spec.NodeName) && startsNode(pod) {
			pods = append(pods, pod)
		}
	}
	for _, pod := range pods {
		writes = append(writes, write{resource: "pods", namespace: pod.Namespace, labels: pod.Labels})
	}
	return writes
}

// startsNode reports whether a Pod belongs to a DaemonSet such as a CNI, kube-proxy or the agent of a gate.
func startsNode(pod *corev1.Pod) bool {
	passesStartupTaint := func(t corev1.Toleration) bool {
		return (t.Key == "" || taints.IsStartupKey(t.Key)) && t.Effect != corev1.TaintEffectNoExecute
	}
	return workloadOf(pod).kind == "DaemonSet" && (pod.Spec.HostNetwork || slices.ContainsFunc(pod.Spec.Tolerations, passesStartupTaint))
}

// covers reports whether the API server sends a write to the webhook. namespace is nil for a Node.
func (w webhook) covers(request write, namespace *corev1.Namespace) bool {
	return w.hasRuleFor(request) && selects(w.objects, request.labels) && (namespace == nil || selects(w.namespaces, namespace.Labels))
}

func (w webhook) hasRuleFor(request write) bool {
	resources := []string{"*", "*/*", "*/status", request.resource, request.resource + "/*", request.resource + "/status", request.resource + "/binding"}
	otherScope := admissionv1.ClusterScope
	if request.resource == "nodes" {
		otherScope = admissionv1.NamespacedScope
	}

	return slices.ContainsFunc(w.rules, func(rule admissionv1.RuleWithOperations) bool {
		return sets.New(rule.Operations...).HasAny(admissionv1.OperationAll, admissionv1.Create, admissionv1.Update) &&
			sets.New(rule.APIGroups...).HasAny("*", request.group) &&
			sets.New(rule.Resources...).HasAny(resources...) &&
			!ptr.Equal(rule.Scope, &otherScope)
	})
}

// selects reports whether a webhook's selector matches. Without one, it gets all requests.
func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(cmp.Or(selector, &metav1.LabelSelector{}))
	return err == nil && parsed.Matches(set)
}

// namespacesOf returns the sorted namespaces of the writes, and whether one of them is for a Node.
func namespacesOf(writes []write) (namespaces []string, hasNodes bool) {
	all := sets.New(lists.Map(writes, func(w write) string { return w.namespace })...)
	hasNodes = all.Has("")
	return sets.List(all.Delete("")), hasNodes
}

func describeWrites(writes []write) string {
	var parts []string
	namespaces, hasNodes := namespacesOf(writes)
	if hasNodes {
		parts = append(parts, "new Nodes")
	}
	if len(namespaces) > 0 {
		parts = append(parts, "what a new Node needs in "+strings.Join(namespaces, ", "))
	}
	return strings.Join(parts, ", and ")
}
