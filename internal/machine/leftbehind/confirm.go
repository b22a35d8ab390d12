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

package leftbehind

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Gone is the result for a Node that was deleted or has changed. The event of that change starts another search.
var Gone = Node{claim: adopted}

// Confirm repeats the decision for one Node without the caches. Cluster API annotates a Node that it adopts, so that
// annotation and the optimistic lock of the following write cover the time since the Machines were listed.
func (m *Machines) Confirm(ctx context.Context, live client.Reader, cached Node) (Node, *corev1.Node, error) {
	node := &corev1.Node{}
	switch err := live.Get(ctx, client.ObjectKey{Name: cached.Name}, node); {
	case apierrors.IsNotFound(err):
		return Gone, node, nil
	case err != nil:
		return cached, node, fmt.Errorf("reading Node %s: %w", cached.Name, err)
	case node.UID != cached.uid || node.Spec.ProviderID != cached.ProviderID:
		return Gone, node, nil
	}

	current, err := m.judge(ctx, cached.withStateOf(node))
	if err != nil {
		return cached, node, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}
	if current.annotatedMachine != cached.annotatedMachine && current.claim != adopted {
		return Gone, node, nil
	}
	return current, node, nil
}
