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

package aetherinstallation

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// An agent can be Ready and still fail the network setup of every Pod. Each agent version is therefore
// tested by starting one Pod, the canary, before the rollout moves to the next Cluster. The guard's Pods
// cannot serve as this test: the CNI plugin lets them start without the agent, and they may run on Nodes
// that have no agent.

const (
	// agentsAnnotation identifies an agent version by the hash of its DaemonSet manifest. On the Pod template
	// of the canary (a test Pod), it is the version being tested. On the guard's Pod template, it is the last
	// version that passed the test. Updating it restarts the guard's Pods, whose readiness then shows that new
	// Pods have a working network.
	agentsAnnotation = "5spot.finos.org/agents"

	// maxCanaryNodes limits how many Nodes are listed in the node affinity of the Pod that tests new agents.
	maxCanaryNodes = 20
)

// annotatedAgents returns the agentsAnnotation of a Deployment, or "" if the Deployment is nil.
func annotatedAgents(d *appsv1.Deployment) string {
	if d == nil {
		return ""
	}
	return d.Spec.Template.Annotations[agentsAnnotation]
}

// withAgentsAnnotation returns the Deployment with agentsAnnotation set, unless the hash is empty.
func withAgentsAnnotation(deployment *unstructured.Unstructured, agentsHash string) (*unstructured.Unstructured, error) {
	if agentsHash == "" {
		return deployment, nil
	}
	deployment = deployment.DeepCopy()
	extendSourceHash(deployment, agentsHash)
	values := labels.Merge(asTyped[appsv1.Deployment](deployment).Spec.Template.Annotations, labels.Set{agentsAnnotation: agentsHash})
	return deployment, unstructured.SetNestedStringMap(deployment.Object, values, "spec", "template", "metadata", "annotations")
}

// lastVerifiedHash returns the hash of the latest agent version that is known to let Pods start, or "" if
// there is none. The version agentsHash qualifies as soon as its canary (test) Pod is Ready.
func (inv *inventory) lastVerifiedHash(agentsHash string) string {
	if canary := inv.canary(); canary != nil && annotatedAgents(canary) == agentsHash && deploymentProblem(canary) == "" {
		return agentsHash
	}
	return annotatedAgents(inv.guard())
}

// canRunCanary reports whether the given agent version is rolled out far enough to test it by starting a
// canary Pod. It stays true if the agents become unready during the test, because setting up the canary's
// network may be what crashes them, and deleting the canary would hide that failure.
func (inv *inventory) canRunCanary(agentsHash string) bool {
	ds := inv.agents()
	if ds == nil || sourceHash(ds) != agentsHash || ds.Status.DesiredNumberScheduled == 0 {
		return false
	}
	enough, _ := enoughAgentsReady(ds, inv.observedAt)
	return enough || annotatedAgents(inv.canary()) == agentsHash
}

// selectCanaryNodes returns Nodes on which all agent Pods are Ready and of the latest revision.
func selectCanaryNodes(agents []corev1.Pod) []string {
	latest := latestRevision(agents)
	suitable, unsuitable := sets.New[string](), sets.New[string]()
	for i := range agents {
		switch pod := &agents[i]; {
		case gate.IsAgentReady(pod) && revisionOf(pod) == latest:
			suitable.Insert(pod.Spec.NodeName)
		case !hasTerminated(pod):
			unsuitable.Insert(pod.Spec.NodeName)
		}
	}

	names := sets.List(suitable.Difference(unsuitable))
	return slices.Clone(names[:min(len(names), maxCanaryNodes)])
}

// newCanary returns a single-Pod Deployment that tests whether the agents let new Pods start. The Pod runs
// on one of the given Nodes, or on any Node with an agent if none are given. It uses the guard's Pod
// template, whose image, pull secrets and patches already suit the cluster, but none of the guard's
// credentials.
//
// serviceAccount should be that of the agents. A kubelet can request a token for any Pod on its Node, even if
// none is mounted, and it already has the agent's token.
func newCanary(guard *unstructured.Unstructured, serviceAccount, agentsHash string, nodes []string) (*unstructured.Unstructured, error) {
	canary, err := withAgentsAnnotation(guard.DeepCopy(), agentsHash)
	if err != nil {
		return nil, err
	}

	selector := labels.Set{agent.NameLabel: agent.CanaryName}
	canary.SetName(agent.CanaryName)
	canary.SetLabels(labels.Merge(canary.GetLabels(), selector))
	extendSourceHash(canary, hashNames(nodes))
	for _, field := range []string{"selector", "strategy", "minReadySeconds"} {
		unstructured.RemoveNestedField(canary.Object, "spec", field)
	}

	for _, field := range []string{"hostNetwork", "topologySpreadConstraints", "serviceAccount", "volumes", "initContainers"} {
		unstructured.RemoveNestedField(canary.Object, podSpecPath(field)...)
	}

	affinity := requireNodes(termsForNodeNames(nodes))
	if len(nodes) == 0 {
		affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			LabelSelector: &metav1.LabelSelector{MatchLabels: labels.Set{agent.NameLabel: agent.Name}}, TopologyKey: corev1.LabelHostname,
		}}}}
	}

	podLabels := labels.Merge(asTyped[appsv1.Deployment](guard).Spec.Template.Labels, selector)
	return canary, errors.Join(
		unstructured.SetNestedField(canary.Object, int64(1), "spec", "replicas"),
		unstructured.SetNestedStringMap(canary.Object, selector, "spec", "selector", "matchLabels"),
		unstructured.SetNestedStringMap(canary.Object, podLabels, "spec", "template", "metadata", "labels"),
		unstructured.SetNestedField(canary.Object, serviceAccount, podSpecPath("serviceAccountName")...),
		unstructured.SetNestedField(canary.Object, false, podSpecPath("automountServiceAccountToken")...),
		unstructured.SetNestedSlice(canary.Object, canaryContainers(templateContainers(canary)), podSpecPath("containers")...),
		replaceNodeSelection(canary, affinity),
		tolerateAllTaints(canary),
	)
}

// canaryContainers returns a single container that runs the guard's image and only waits. Sidecars, mounts
// and environment variables from users' patches are left out, because they may hold credentials.
func canaryContainers(guardContainers []map[string]any) []any {
	if len(guardContainers) == 0 {
		return nil // A patch broke the guard Deployment. The API server will reject it with a precise error.
	}

	// If a patch has renamed the guard's container, use the first one.
	guard := guardContainers[max(slices.IndexFunc(guardContainers, func(c map[string]any) bool { return c["name"] == agent.GuardName }), 0)]
	container := map[string]any{"env": []any{map[string]any{"name": agent.CanaryEnv, "value": "true"}}}
	for _, field := range []string{"name", "image", "imagePullPolicy", "command", "securityContext", "terminationMessagePolicy"} {
		if value, ok := guard[field]; ok {
			container[field] = value
		}
	}

	// Without requests, the canary fits on a Node whose CPU and memory are all requested. A quota can require the fields.
	resources := map[string]any{"requests": map[string]any{"cpu": "0", "memory": "0"}}
	if limits, found, _ := unstructured.NestedMap(guard, "resources", "limits"); found {
		resources["limits"] = limits
	}

	container["resources"] = resources
	return []any{container}
}

// pluginFailure matches a Pod failure message that contains an error from Aether's CNI plugin, in libcni's
// format. The submatches are the Node name and the plugin's error.
var pluginFailure = regexp.MustCompile(`(?s)^([^\s:]+).*?plugin type="` + agent.PluginType + `".*? failed \(add\): (.*)`)

// generatedID matches container IDs, network namespace IDs and temporary file suffixes in an agent's error.
// They differ on every attempt, and each new message would cause a status write and an Event.
var generatedID = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{12,}`)

// canaryCondition returns the reason and message of the AgentsReady condition while the Pod that tests new
// agents has not started. cause explains why that Pod has not started.
func canaryCondition(cause string) (reason, message string) {
	if match := pluginFailure.FindStringSubmatch(cause); match != nil {
		quoted := generatedID.ReplaceAllString(strings.TrimSuffix(match[2], "."), "<id>")
		return v1alpha1.PodRejectedReason, fmt.Sprintf("Aether rejected the canary Pod on Node %s: %s. Other new Pods probably cannot start either. "+
			"Fix the agent or the CNI configuration, or revert the last change to the AetherAddon", match[1], quoted)
	}
	return v1alpha1.StartingReason, "Waiting for an agent to attach the canary Pod " + agent.CanaryName + "; " + cause
}
