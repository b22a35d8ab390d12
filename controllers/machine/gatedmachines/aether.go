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

package gatedmachines

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// judgeAether returns where the Node of a Machine stands with Aether.
func (r *Reconciler) judgeAether(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (gate.Verdict, error) {
	key := client.ObjectKeyFromObject(cluster)
	if err := r.Client.Get(ctx, key, &v1alpha1.AetherInstallation{}); err != nil {
		return gate.Verdict{}, client.IgnoreNotFound(err)
	}

	var verdict gate.Verdict
	req := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)}
	result := r.Nodes.DoLive(ctx, req, cluster, func(ctx context.Context, live client.Client) error {
		match, err := r.Nodes.Find(machine)
		if err == nil {
			verdict, err = aetherVerdict(ctx, live, machine, match.AtLeast(capi.Certain))
		}
		return err
	})
	switch {
	case result.Outcome == workload.Done:
		return verdict, nil
	case result.Failed():
		return gate.Verdict{Standing: gate.Pending, Message: result.Message}, nil
	default:
		return gate.Verdict{Standing: gate.Connecting}, result.Err
	}
}

// aetherVerdict judges a Node, which may be nil. The guard may be late or not running, so a missing taint proves nothing
// until the agent has been Ready. It sends no request for a Machine that has passed.
func aetherVerdict(ctx context.Context, live client.Reader, machine *clusterv1.Machine, node *corev1.Node) (gate.Verdict, error) {
	pending := gate.Verdict{Standing: gate.Pending, Message: "Aether's agent is not Ready on the Node. Check the status of the AetherInstallation"}
	switch {
	case node == nil:
		return gate.Verdict{Standing: gate.Pending, Message: "The Node was not found"}, nil
	case gate.Tainted(node):
		return gate.Verdict{Standing: gate.Gated, Message: "Aether keeps new Pods off the Node with the taint " + gate.TaintKey}, nil
	case hasPassed(machine):
		return gate.Verdict{Standing: gate.Passed}, nil
	case gate.IsInitializing(node):
		return gate.Verdict{Standing: gate.Pending, Message: "The Node is being initialized"}, nil
	}

	if waiting, err := awaitsAether(ctx, live, node); waiting || err != nil {
		return pending, err
	}
	return gate.Verdict{Standing: gate.Passed}, nil
}

// awaitsAether reports whether a Node has joined since Aether was installed, and lacks a Ready agent that it should run.
func awaitsAether(ctx context.Context, live client.Reader, node *corev1.Node) (bool, error) {
	agent, err := workload.ReadAetherAgent(ctx, live, node)
	if agent == nil {
		return false, err
	}
	joinedEarlier := node.CreationTimestamp.Before(&agent.DaemonSet.CreationTimestamp)
	return !joinedEarlier && gate.NeedsAetherTaint(&agent.DaemonSet, agent.Pods.Items, node), nil
}
