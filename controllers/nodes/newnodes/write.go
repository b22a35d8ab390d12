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
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// write performs a step in one request. It sends none if the Node already shows the result.
func write(ctx context.Context, live client.Client, hasAether bool, s situation, next step) (isWritten bool, err error) {
	var aether *gate.AetherAgent
	endsHold := next == release && taints.IsHeldAutomatically(s.node)
	mayNeedAether := s.aetherGivesWay || (endsHold && hasAether)
	if next == release && mayNeedAether { // The shared reads can miss that the agent has just removed its taint.
		aether, err = workload.ReadAetherAgent(ctx, live, s.node)
		if err != nil {
			return false, err
		}
	}

	written, err := taints.Write(ctx, live, s.node, taints.NewNodeFieldManager, func(node *corev1.Node) {
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, taints.IsAutomaticHold)
		delete(node.Annotations, v1alpha1.OpenForAnnotation)

		switch {
		case next == hold:
			node.Spec.Taints = append(node.Spec.Taints, taints.AutomaticHold())
		case next == open:
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, v1alpha1.OpenForAnnotation, s.needed)
			if s.aetherGivesWay && !gate.Aether.TaintedByNodeGate(node) {
				gate.Aether.RemoveOwnTaint(node)
			}
		case aether != nil && gate.NeedsAetherTaint(&aether.DaemonSet, aether.Pods.Items, node):
			gate.Aether.AddTaint(s.now)(node) // A separate write would let Pods in.
		}
	})
	if err != nil || written == s.node {
		return false, err
	}

	log := ctrl.LoggerFrom(ctx, "Node", klog.KObj(s.node))
	switch {
	case next == hold:
		log.V(1).Info("Held a new Node until it has its taints")
	case next == open:
		log.Info("Opened a starting Node for a Pod that it needs", "needed", s.needed)
	case endsHold && s.isOverdue():
		log.Info("Released a Ready Node that has not got its taints", "waited", maxReadyHold.String())
	default:
		log.V(1).Info("Ended the hold or the opening of a new Node")
	}
	return true, nil
}
