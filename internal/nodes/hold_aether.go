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

package nodes

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// aetherAgent holds Aether's DaemonSet and the Pods of its namespace on one Node.
type aetherAgent struct {
	daemonSet appsv1.DaemonSet
	pods      corev1.PodList
}

// readAether reads the state of Aether's agent on a held Node.
func (d *Declaration) readAether(ctx context.Context, live client.Reader, node *corev1.Node) (err error) {
	if taints.IsHeld(node) {
		d.aether, err = readAetherAgent(ctx, live, node)
	}
	return err
}

// AwaitsAether reports whether a Node has joined since Aether was installed, and lacks a Ready agent that it should run.
func AwaitsAether(ctx context.Context, live client.Reader, node *corev1.Node) (bool, error) {
	agent, err := readAetherAgent(ctx, live, node)
	if agent == nil {
		return false, err
	}
	joinedEarlier := node.CreationTimestamp.Before(&agent.daemonSet.CreationTimestamp)
	return !joinedEarlier && gate.NeedsAetherTaint(&agent.daemonSet, agent.pods.Items, node), nil
}

// readAetherAgent reads Aether's DaemonSet and the Pods of its namespace on a Node. It returns nil if Aether is not
// installed. A kubeconfig that may not read the DaemonSet cannot have installed it.
func readAetherAgent(ctx context.Context, live client.Reader, node *corev1.Node) (*aetherAgent, error) {
	agent := &aetherAgent{}
	err := live.Get(ctx, gate.AetherDaemonSet, &agent.daemonSet)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}

	if err == nil {
		err = live.List(ctx, &agent.pods, client.InNamespace(agent.daemonSet.Namespace), client.MatchingFields{"spec.nodeName": node.Name})
	}
	if err != nil {
		return nil, fmt.Errorf("checking whether Node %s must wait for Aether: %w", node.Name, err)
	}
	return agent, nil
}

// withAetherTaint adds Aether's startup taint to a plan that removes the holdUntilTainted startup taint before the
// agent is Ready. Aether's guard controller cannot add it on a cluster's first Node, because the guard does not run
// until the hold has ended.
func (d *Declaration) withAetherTaint(node *corev1.Node, plan taints.Plan) taints.Plan {
	if d.aether == nil { // The Node is not held, or Aether is not installed.
		return plan
	}

	// Judge the Node as the plan leaves it, because its new taints decide whether the agent can run there.
	after := *node
	after.Spec.Taints = slices.Clone(plan.Taints)
	after.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: taints.EncodeRecord(plan.Owned)}

	endsHold := !taints.IsHeld(&after)
	if endsHold && gate.NeedsAetherTaint(&d.aether.daemonSet, d.aether.pods.Items, &after) {
		gate.Aether.AddTaint(time.Now())(&after)
		plan.Taints = after.Spec.Taints
	}
	return plan
}
