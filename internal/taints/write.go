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
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var (
	// ErrStale means that the Node has changed since it was read. The caller should read it again and compute a
	// new plan. A recreated Node usually causes this error too, because the API server compares the
	// resourceVersion before the UID.
	ErrStale = errors.New("the Node has changed since it was read")
	// ErrNodeGone means that the Node was deleted after it was read. A new Node with the same name may exist, but the
	// provider owns none of its taints.
	ErrNodeGone = errors.New("the Node was deleted after it was read")
)

// Apply executes a plan in one server-side apply and returns the updated Node. node must be the Node from which
// the plan was computed. If the plan is empty, Apply sends no request and returns node.
//
// The apply is forced, because spec.taints is an atomic list that kube-controller-manager owns on nearly every
// Node. The resourceVersion in the request protects the taints of other users: the API server rejects the write if
// the Node has changed. The UID prevents the request from recreating a deleted Node or tainting a new Node with
// the same name.
//
// The error wraps [ErrStale] or [ErrNodeGone] if the Node was changed or deleted after it was read.
func Apply(ctx context.Context, c client.Client, node *corev1.Node, p Plan) (*corev1.Node, error) {
	if p.Empty() {
		return node, nil
	}
	if node.UID == "" || node.ResourceVersion == "" {
		return nil, fmt.Errorf("applying taints to Node %s: the object was not read from an API server: uid (%q) and resourceVersion (%q) are required",
			node.Name, node.UID, node.ResourceVersion)
	}

	request := applyConfiguration(node, p)
	err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(request),
		client.ForceOwnership, client.FieldOwner(v1alpha1.NodeFieldManager))
	if err != nil {
		return nil, fmt.Errorf("applying taints to Node %s: %w", node.Name, classifyWriteError(err))
	}

	result := &corev1.Node{}
	// Clear kind and apiVersion, so that the result equals a Node that a typed client has read.
	request.SetGroupVersionKind(schema.GroupVersionKind{})
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(request.Object, result); err != nil {
		return nil, fmt.Errorf("decoding the apply response for Node %s: %w", node.Name, err)
	}
	return result, nil
}

// applyConfiguration builds the server-side apply request for a plan. It is unstructured because the typed
// configuration omits an empty taint list, and an omitted field is removed only if no other field manager owns it.
//
// For the same reason, the request always includes the applied-taints annotation, as "[]" if no taints are
// owned. If a user had edited the annotation, omitting it would leave the old value in place and cause
// endless retries.
func applyConfiguration(node *corev1.Node, p Plan) *unstructured.Unstructured {
	typedSpec := struct {
		Taints []corev1.Taint `json:"taints"`
	}{
		Taints: append([]corev1.Taint{}, p.Taints...), // Encode an empty list as [] instead of null.
	}
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&typedSpec)
	utilruntime.Must(err) // Taints can always be converted.

	annotations := map[string]any{v1alpha1.AppliedTaintsAnnotation: encodeRecord(p.Owned, p.valueless)}
	if len(p.Late) > 0 {
		annotations[v1alpha1.LateTaintsAnnotation] = EncodeDated(p.Late)
	}
	if len(p.Since) > 0 {
		annotations[v1alpha1.TaintsSinceAnnotation] = EncodeDated(p.Since)
	}

	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "Node",
		"metadata": map[string]any{
			"name":            node.Name,
			"uid":             string(node.UID),
			"resourceVersion": node.ResourceVersion,
			"annotations":     annotations,
		},
		"spec": spec,
	}}
}

// Write calls change on a copy of the Node, patches the difference, and returns the updated Node. It sends
// no request if nothing changed. owner is the field manager.
//
// node may come from a cache. Write is used for changes that the applied-taints annotation does not track, such as
// a cordon, the shutdownWhenIdle taint, and the startup taints of Aether and NodeGates.
//
// It has the same preconditions and errors as [Apply], but sends a merge patch. Server-side apply would also
// change managedFields in a way that the admission policies for Aether's components reject.
func Write(ctx context.Context, c client.Client, node *corev1.Node, owner string, change func(*corev1.Node)) (*corev1.Node, error) {
	base := *node
	changed := node.DeepCopy()
	change(changed)
	if equality.Semantic.DeepEqual(node, changed) {
		return node, nil
	}

	base.UID = "" // Clearing the UID in the base makes the patch include it as a precondition.
	patch := client.MergeFromWithOptions(&base, client.MergeFromWithOptimisticLock{})
	removesAllAnnotations := len(changed.Annotations) == 0 && len(base.Annotations) > 0
	if removesAllAnnotations {
		patch = keepOtherAnnotations{Patch: patch, deleted: base.Annotations}
	}

	if err := c.Patch(ctx, changed, patch, client.FieldOwner(owner)); err != nil {
		return nil, fmt.Errorf("writing the taints of Node %s: %w", node.Name, classifyWriteError(err))
	}
	return changed, nil
}

// keepOtherAnnotations is a merge patch that deletes annotations by name. A computed patch deletes the whole map
// with its last entry, which would include the annotations that a cache has dropped from its copy of the Node.
type keepOtherAnnotations struct {
	client.Patch
	deleted map[string]string
}

// Data returns the wrapped patch with one null for each deleted annotation. A null for the whole map would also delete
// the annotations that the cached Node omits. [Write] uses it only if no annotation remains, so no other change is lost.
func (p keepOtherAnnotations) Data(o client.Object) ([]byte, error) {
	data, err := p.Patch.Data(o)
	if err != nil {
		return nil, err
	}

	var patch map[string]map[string]any
	if err := json.Unmarshal(data, &patch); err != nil {
		return nil, err
	}

	nulls := map[string]any{}
	for name := range p.deleted {
		nulls[name] = nil
	}

	patch["metadata"]["annotations"] = nulls
	return json.Marshal(patch)
}

// classifyWriteError wraps the error of a Node write in [ErrStale] or [ErrNodeGone] if one of them applies.
// The API server responds as follows:
//
//   - 409 Conflict if the resourceVersion is stale. A forced apply has no field manager conflicts.
//   - 409 Conflict with "uid mismatch" if the Node does not exist (applyPatch in k8s.io/apiserver,
//     pkg/endpoints/handlers/patch.go). Only the message identifies this case. If the message changes, the
//     caller gets ErrStale, reads the Node again, and finds that it was deleted.
//   - 422 Invalid for metadata.uid if a different Node has the same name and resourceVersion. A recreated
//     Node normally has a new resourceVersion, which is the first case.
func classifyWriteError(err error) error {
	invalid, _ := apierrors.StatusCause(err, metav1.CauseTypeFieldValueInvalid)
	wasReplaced := invalid.Field == "metadata.uid"
	isUIDMismatch := apierrors.IsConflict(err) && strings.Contains(err.Error(), "uid mismatch")
	wasDeleted := apierrors.IsNotFound(err) || isUIDMismatch

	switch {
	case wasDeleted || wasReplaced:
		return fmt.Errorf("%w: %w", ErrNodeGone, err)
	case apierrors.IsConflict(err):
		return fmt.Errorf("%w: %w", ErrStale, err)
	}
	return err
}
