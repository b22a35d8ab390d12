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
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// remedy is a command for the workload cluster, and the sentence that introduces it. The command is empty if none helps.
type remedy struct{ condition, command string }

// fields is a JSON object.
type fields = map[string]any

func kubectl(arguments ...string) string {
	return "kubectl " + strings.Join(lists.Map(arguments, shell.Quote), " ")
}

// patch returns a strategic merge patch. The name has its kind as a prefix, so that kubectl cannot take it for a flag.
func patch(kind, name string, change fields, more ...string) string {
	var body strings.Builder
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(change) // It has only strings, numbers and API types.
	return kubectl(slices.Concat([]string{"patch", strings.ToLower(kind) + "/" + name}, more, []string{"-p", strings.TrimSpace(body.String())})...)
}

func patchTemplate(pod *corev1.Pod, template fields) string {
	w := workloadOf(pod)
	return patch(w.kind, w.name, fields{"spec": fields{"template": template}}, "-n", w.namespace)
}

func label(pods []*corev1.Pod, change string) string {
	names := lists.Map(pods, func(pod *corev1.Pod) string { return pod.Name })
	slices.Sort(names)
	return kubectl(slices.Concat([]string{"label", "pods", "-n", pods[0].Namespace}, names, []string{change, "--overwrite"})...)
}

// relaxBudget lets a number of further Pods go. It keeps the field that the budget uses, unless Kubernetes cannot compute that.
func relaxBudget(b *policyv1.PodDisruptionBudget, pods int32) remedy {
	spec := fields{"maxUnavailable": nil, "minAvailable": max(b.Status.CurrentHealthy-pods, 0)}
	if b.Spec.MaxUnavailable != nil && b.Status.ExpectedPods > 0 {
		spec = fields{"maxUnavailable": max(b.Status.ExpectedPods-b.Status.CurrentHealthy, 0) + pods}
	}
	return remedy{"If the workload may be interrupted, also by day, relax the budget", patch("pdb", b.Name, fields{"spec": spec}, "-n", b.Namespace)}
}

func editBudgets(namespace string, names []string) remedy {
	return remedy{"Let only one budget select each Pod", kubectl(slices.Concat([]string{"edit", "pdb", "-n", namespace}, names)...)}
}

func waitForEnd(pods []*corev1.Pod) remedy {
	return remedy{"To keep their Node until they end or the drain times out", label(pods, clusterv1.PodDrainLabel+"=wait-completed")}
}

func stopWaiting(pods []*corev1.Pod) remedy {
	if !metav1.HasLabel(pods[0].ObjectMeta, clusterv1.PodDrainLabel) { // The label outranks their MachineDrainRule.
		return remedy{"To let them stop with their host instead", label(pods, clusterv1.PodDrainLabel+"=skip")}
	}
	return remedy{"To evict them instead, which loses their work", label(pods, clusterv1.PodDrainLabel+"-")}
}

func moveData([]*corev1.Pod) remedy {
	return remedy{condition: "Move the data to a network volume, or to a Node that no schedule removes"}
}

func markSafeToEvict(pods []*corev1.Pod) remedy {
	template := fields{"metadata": fields{"annotations": fields{eviction.SafeToEvictAnnotation: "true"}}}
	return remedy{"If the files are disposable, say so. That restarts the Pods", patchTemplate(pods[0], template)}
}

func skipInDrain(pods []*corev1.Pod) remedy {
	template := fields{"metadata": fields{"labels": fields{clusterv1.PodDrainLabel: "skip"}}}
	return remedy{"Let it run until its host is deleted. Hosts that stop later still wait for their volumes", patchTemplate(pods[0], template)}
}

// moveToControlPlane repeats the Pod's tolerations, because a patch replaces that list. It omits those that admission adds.
func moveToControlPlane(pods []*corev1.Pod) remedy {
	isOwn := func(t corev1.Toleration) bool {
		return t.Key != corev1.TaintNodeNotReady && t.Key != corev1.TaintNodeUnreachable
	}
	tolerations := append(lists.Filter(pods[0].Spec.Tolerations, isOwn), corev1.Toleration{Key: controlPlaneRole, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule})
	return remedy{"Let it run on the control plane", patchTemplate(pods[0], fields{"spec": fields{"tolerations": tolerations}})}
}

func exemptWake(hook webhook, covered []write) remedy {
	var terms []string
	namespaces, hasNodes := namespacesOf(covered)
	if hasNodes {
		terms = append(terms, `request.resource.resource != "nodes"`)
	}
	if len(namespaces) > 0 {
		terms = append(terms, fmt.Sprintf(`!(has(request.namespace) && request.namespace in ["%s"])`, strings.Join(namespaces, `", "`)))
	}

	condition := admissionv1.MatchCondition{Name: wakeCondition, Expression: strings.Join(terms, " && ")}
	change := fields{"webhooks": []fields{{"name": hook.name, "matchConditions": []admissionv1.MatchCondition{condition}}}}
	return remedy{"If it need not check these requests, exempt them", patch(hook.kind, hook.configuration, change)}
}
