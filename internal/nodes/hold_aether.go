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
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// readAether reads the state of Aether's agent on a held Node.
func (d *Declaration) readAether(ctx context.Context, live client.Reader, node *corev1.Node) (err error) {
	if taints.IsHeld(node) {
		d.aether, err = workload.ReadAetherAgent(ctx, live, node)
	}
	return err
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
	if endsHold && gate.NeedsAetherTaint(&d.aether.DaemonSet, d.aether.Pods.Items, &after) {
		gate.Aether.AddTaint(time.Now())(&after)
		plan.Taints = after.Spec.Taints
	}
	return plan
}
