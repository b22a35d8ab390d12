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

package taints

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// Swap is like [Write] for a change of only the taints. Its preconditions are the Node's UID and taints, instead of the
// resourceVersion. A Node gets many other writes in its first second, and each conflict with one would let Pods in.
//
// c must not read from a cache.
func Swap(ctx context.Context, c client.Client, node *corev1.Node, owner string, change func(*corev1.Node)) (*corev1.Node, error) {
	changed := node.DeepCopy()
	change(changed)

	patch := codec.Encode([]map[string]any{
		{"op": "test", "path": "/metadata/uid", "value": node.UID},
		{"op": "test", "path": "/spec/taints", "value": node.Spec.Taints}, // null matches a Node without taints.
		{"op": "add", "path": "/spec/taints", "value": changed.Spec.Taints},
	})
	err := c.Patch(ctx, changed, client.RawPatch(types.JSONPatchType, []byte(patch)), client.FieldOwner(owner))
	if apierrors.IsInvalid(err) && hasOtherTaints(ctx, c, node) { // A failed test has the same status as a refusal by a policy.
		err = apierrors.NewConflict(corev1.Resource("nodes"), node.Name, errors.New("its taints have changed"))
	}
	if err != nil {
		return nil, fmt.Errorf("writing the taints of Node %s: %w", node.Name, classifyWriteError(err))
	}
	return changed, nil
}

// hasOtherTaints reports whether the API server shows that a Node has been recreated, or that its taints have changed.
func hasOtherTaints(ctx context.Context, live client.Reader, read *corev1.Node) bool {
	current := &corev1.Node{}
	if err := live.Get(ctx, client.ObjectKeyFromObject(read), current); err != nil {
		return false
	}
	return current.UID != read.UID || !equality.Semantic.DeepEqual(current.Spec.Taints, read.Spec.Taints)
}
