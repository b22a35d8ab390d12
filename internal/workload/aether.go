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

package workload

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// ReadAetherAgent reads Aether's DaemonSet and the Pods of its namespace on a Node. It returns nil if Aether is not
// installed. A kubeconfig that may not read the DaemonSet cannot have installed it.
func ReadAetherAgent(ctx context.Context, live client.Reader, node *corev1.Node) (*gate.AetherAgent, error) {
	agent := &gate.AetherAgent{}
	err := live.Get(ctx, gate.AetherDaemonSet, &agent.DaemonSet)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}

	if err == nil {
		err = live.List(ctx, &agent.Pods, client.InNamespace(agent.DaemonSet.Namespace), client.MatchingFields{"spec.nodeName": node.Name})
	}
	if err != nil {
		return nil, fmt.Errorf("checking whether Node %s must wait for Aether: %w", node.Name, err)
	}
	return agent, nil
}
