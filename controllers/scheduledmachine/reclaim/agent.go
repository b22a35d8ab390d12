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

package reclaim

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/pelletier/go-toml/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// These values are defined by FINOS 5-Spot's reclaim agent and its DaemonSet.
const (
	agentNamespace      = "5spot-system"
	agentName           = "5spot-reclaim-agent"
	agentLabel          = "5spot.finos.org/reclaim-agent"
	agentEnabled        = "enabled"
	requestedAnnotation = "5spot.finos.org/reclaim-requested"
	reasonAnnotation    = "5spot.finos.org/reclaim-reason"
	configMapPrefix     = "reclaim-agent-"
	configKey           = "reclaim.toml"
	pollInterval        = 250 * time.Millisecond
)

// agentStartTime is how long a new Node may be without a Ready agent before the manager emits a Warning.
const agentStartTime = 5 * time.Minute

// AgentMetadataChanged accepts Node updates that change the reclaim request or the agent's label.
func AgentMetadataChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetAnnotations()[requestedAnnotation] != e.ObjectNew.GetAnnotations()[requestedAnnotation] ||
			e.ObjectOld.GetLabels()[agentLabel] != e.ObjectNew.GetLabels()[agentLabel]
	}}
}

func configMapOf(node *corev1.Node) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: agentNamespace, Name: configMapPrefix + node.Name}}
}

// arm writes the agent's ConfigMap, and sets ReclaimArmed.
func arm(ctx context.Context, workload client.Client, sm *v1alpha1.ScheduledMachine, node *corev1.Node) error {
	err := writeConfig(ctx, workload, node, sm.Spec.KillIfCommands)
	switch {
	case apierrors.IsNotFound(err):
		status.Set(sm, armedCondition(metav1.ConditionFalse, v1alpha1.ReclaimAgentNotReadyReason, fmt.Sprintf(
			"Workload cluster %s has no namespace %s, so spec.killIfCommands has no effect: install FINOS 5-Spot's reclaim agent there", sm.Spec.ClusterName, agentNamespace)))
		return nil
	case err != nil:
		return fmt.Errorf("writing ConfigMap %s in the workload cluster: %w", client.ObjectKeyFromObject(configMapOf(node)), err)
	}

	pods := &corev1.PodList{}
	if err := workload.List(ctx, pods, client.InNamespace(agentNamespace), client.MatchingLabels{"app": agentName}, client.MatchingFields{"spec.nodeName": node.Name}); err != nil {
		return fmt.Errorf("listing the reclaim agent Pods of Node %s: %w", node.Name, err)
	}

	status.Set(sm, agentCondition(node, pods.Items, time.Now()))
	return nil
}

// disarm removes the ConfigMap and the condition that arm wrote, once the Node has lost its label.
func disarm(ctx context.Context, workload client.Client, sm *v1alpha1.ScheduledMachine, node *corev1.Node) error {
	if node.Labels[agentLabel] == agentEnabled {
		return nil
	}
	// Without the permission, the ConfigMap stays until its Node is deleted. No agent reads it.
	if err := workload.Delete(ctx, configMapOf(node)); client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return fmt.Errorf("deleting the reclaim agent's ConfigMap for Node %s: %w", node.Name, err)
	}
	conditions.Delete(sm, v1alpha1.ReclaimArmedCondition)
	return nil
}

// writeConfig creates or updates the agent's ConfigMap. The Node owns it, so that both are deleted together.
func writeConfig(ctx context.Context, workload client.Client, node *corev1.Node, commands []string) error {
	config, err := toml.Marshal(map[string]any{"match_commands": commands, "match_argv_substrings": []string{}, "poll_interval_ms": pollInterval.Milliseconds()})
	if err != nil {
		return err
	}
	configMap := configMapOf(node)
	_, err = controllerutil.CreateOrPatch(ctx, client.WithFieldOwner(workload, string(fieldOwner)), configMap, func() error {
		configMap.Data = map[string]string{configKey: string(config)}
		return controllerutil.SetOwnerReference(node, configMap, workload.Scheme())
	})
	return err
}

// NodeLabels returns the label that the agent's DaemonSet selects. An empty value removes it. The label waits for the condition
// ReclaimArmed, which follows the ConfigMap and outlasts killIfCommands.
func NodeLabels(sm *v1alpha1.ScheduledMachine) map[string]string {
	switch {
	case !conditions.Has(sm, v1alpha1.ReclaimArmedCondition):
		return nil
	case len(sm.Spec.KillIfCommands) == 0:
		return map[string]string{agentLabel: ""}
	default:
		return map[string]string{agentLabel: agentEnabled}
	}
}

// agentCondition returns ReclaimArmed for a Node that has its label and ConfigMap, given the agent Pods on it.
func agentCondition(node *corev1.Node, pods []corev1.Pod, now time.Time) metav1.Condition {
	switch {
	case slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return gate.IsAgentReady(&pod) }):
		return armedCondition(metav1.ConditionTrue, v1alpha1.ReclaimArmedReason, "The reclaim agent is Ready on Node "+node.Name)
	case now.Sub(node.CreationTimestamp.Time) < agentStartTime:
		return armedCondition(metav1.ConditionFalse, v1alpha1.ReclaimAgentStartingReason, "Waiting for the reclaim agent to start on Node "+node.Name)
	default:
		return armedCondition(metav1.ConditionFalse, v1alpha1.ReclaimAgentNotReadyReason, fmt.Sprintf(
			"Node %s has no Ready reclaim agent, so spec.killIfCommands has no effect: check DaemonSet %s/%s in the workload cluster", node.Name, agentNamespace, agentName))
	}
}
