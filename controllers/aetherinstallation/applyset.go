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
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Aether's objects form an ApplySet, a format that other tools understand too. Each member has a label
// that refers to a parent object, and the parent lists the kinds and namespaces of the members.
// https://github.com/kubernetes/enhancements/tree/master/keps/sig-cli/3659-kubectl-apply-prune
const (
	parentLabel          = "applyset.kubernetes.io/id"
	memberLabel          = "applyset.kubernetes.io/part-of"
	toolingAnnotation    = "applyset.kubernetes.io/tooling"
	kindsAnnotation      = "applyset.kubernetes.io/contains-group-kinds"
	namespacesAnnotation = "applyset.kubernetes.io/additional-namespaces"

	tooling = "5spot/v1"
)

// nodeRecordAnnotation on the ApplySet parent ConfigMap means that its list of Nodes with the CNI plugin
// is complete, because the list was started before the first agent ran.
//
// Older provider releases do not update that list. They use the same field manager that owns this
// annotation, so after a rollback their server-side apply removes the annotation, as intended.
const nodeRecordAnnotation = "5spot.finos.org/node-record-complete"

// parentKey identifies the ApplySet parent. The data of this ConfigMap holds the digest of each member
// as it was last applied, plus the keys cniDirsKey and installedNodesKey.
var parentKey = client.ObjectKey{Namespace: agent.Namespace, Name: "aether"}

// applySetID is derived from the parent's name, as the ApplySet specification requires.
var applySetID = func() string {
	hash := sha256.Sum256([]byte(strings.Join([]string{parentKey.Name, parentKey.Namespace, "ConfigMap", ""}, ".")))
	return "applyset-" + base64.RawURLEncoding.EncodeToString(hash[:]) + "-v1"
}()

// objectID returns the key under which the ApplySet parent stores an object's digest.
func objectID(kind schema.GroupKind, o metav1.Object) string {
	return strings.Join([]string{kind.String(), o.GetNamespace(), o.GetName()}, "_")
}

// memberID returns the objectID of an object whose kind is set.
func memberID(o client.Object) string {
	return objectID(o.GetObjectKind().GroupVersionKind().GroupKind(), o)
}

// appliedDigest returns a digest for detecting drift. It covers the hash of the object's manifest and the
// set of fields that this controller owns. It changes if another field manager changes or removes one of
// those fields, but not if it adds fields.
func appliedDigest(o client.Object) string {
	if cached, ok := o.(cachedObject); ok {
		return cached.digest
	}
	hash := sha256.New()
	hash.Write([]byte(sourceHash(o)))
	hash.Write(appliedEntry(o).FieldsV1.GetRawBytes())
	return hex.EncodeToString(hash.Sum(nil)[:8])
}

func sourceHash(o client.Object) string { return o.GetAnnotations()[v1alpha1.SourceHashAnnotation] }

// appliedEntry returns this controller's managedFields entry, or an empty entry if there is none.
func appliedEntry(o client.Object) metav1.ManagedFieldsEntry {
	return lists.First(o.GetManagedFields(), isAppliedEntry)
}

func isAppliedEntry(entry metav1.ManagedFieldsEntry) bool {
	return entry.Manager == v1alpha1.AetherFieldManager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == ""
}

// parentContent holds the fields of the ApplySet parent ConfigMap that are applied as AetherFieldManager.
// The lists of CNI directories and of Nodes are applied separately.
type parentContent struct {
	kinds      sets.Set[string]
	namespaces sets.Set[string]
	// digests maps each applied object's ID to the digest that is used to detect drift.
	digests map[string]string
	// nodeRecordComplete is true if the ConfigMap's list of Nodes with the CNI plugin is known to be complete.
	nodeRecordComplete bool
}

func newParent() parentContent {
	return parentContent{kinds: sets.New[string](), namespaces: sets.New[string](), digests: map[string]string{}}
}

// parseParent returns the content of an ApplySet parent. A nil ConfigMap yields empty content.
func parseParent(stored *corev1.ConfigMap) parentContent {
	p := newParent()
	if stored != nil {
		p.kinds.Insert(splitList(stored.Annotations[kindsAnnotation])...)
		p.namespaces.Insert(splitList(stored.Annotations[namespacesAnnotation])...)
		p.nodeRecordComplete = stored.Annotations[nodeRecordAnnotation] == "true"
		maps.Copy(p.digests, stored.Data)
		delete(p.digests, cniDirsKey)
		delete(p.digests, installedNodesKey)
	}
	return p
}

func splitList(list string) []string {
	return slices.DeleteFunc(strings.Split(list, ","), func(s string) bool { return s == "" })
}

// addMember adds an object's kind and namespace to those that the ApplySet parent lists.
func (p parentContent) addMember(o *unstructured.Unstructured) {
	p.kinds.Insert(o.GroupVersionKind().GroupKind().String())
	if namespace := o.GetNamespace(); namespace != "" && namespace != parentKey.Namespace {
		p.namespaces.Insert(namespace)
	}
}

// matches reports whether a ConfigMap has this content. Additional labels, annotations and keys are ignored.
func (p parentContent) matches(stored *corev1.ConfigMap) bool {
	c := p.applyConfiguration()
	return stored != nil && containsAll(stored.Labels, c.Labels) && containsAll(stored.Annotations, c.Annotations) && containsAll(stored.Data, c.Data)
}

func containsAll(all, subset map[string]string) bool {
	return maps.Equal(labels.Merge(all, subset), all)
}

func (p parentContent) applyConfiguration() *corev1ac.ConfigMapApplyConfiguration {
	c := corev1ac.ConfigMap(parentKey.Name, parentKey.Namespace).
		WithLabels(map[string]string{parentLabel: applySetID}).
		WithAnnotations(map[string]string{
			toolingAnnotation:    tooling,
			kindsAnnotation:      strings.Join(sets.List(p.kinds), ","),
			namespacesAnnotation: strings.Join(sets.List(p.namespaces), ","),
		}).
		WithData(p.digests)
	if p.nodeRecordComplete {
		c.WithAnnotations(map[string]string{nodeRecordAnnotation: "true"})
	}
	return c
}

// parentData returns an apply configuration that sets a single key of the ApplySet parent.
func parentData(key, value string) *corev1ac.ConfigMapApplyConfiguration {
	return corev1ac.ConfigMap(parentKey.Name, parentKey.Namespace).WithData(map[string]string{key: value})
}

// getParent reads the ApplySet parent from the API server. It returns nil if the parent does not exist, or if
// another owner's ConfigMap has its name.
func getParent(ctx context.Context, live client.Reader) (*corev1.ConfigMap, error) {
	stored := &corev1.ConfigMap{}
	if err := live.Get(ctx, parentKey, stored); err != nil {
		return nil, client.IgnoreNotFound(fmt.Errorf("reading ConfigMap %s: %w", parentKey, err))
	}
	if !isParent(stored) {
		return nil, nil
	}
	return stored, nil
}

// isParent reports whether this controller has written a ConfigMap that has the name of the ApplySet parent.
func isParent(o client.Object) bool {
	return o.GetLabels()[parentLabel] == applySetID || slices.ContainsFunc(o.GetManagedFields(), isOwnManager)
}

// writeParent applies one field manager's part of the ApplySet parent, and returns the whole parent.
func writeParent(ctx context.Context, live client.Client, c *corev1ac.ConfigMapApplyConfiguration, owner client.FieldOwner) (*corev1.ConfigMap, error) {
	if err := live.Apply(ctx, c, owner, client.ForceOwnership); err != nil {
		return nil, fmt.Errorf("applying ConfigMap %s: %w", parentKey, err)
	}
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Labels: c.Labels, Annotations: c.Annotations}, Data: c.Data}, nil
}

// updateParent calls writeParent and stores the result in the inventory.
func (inv *inventory) updateParent(ctx context.Context, live client.Client, c *corev1ac.ConfigMapApplyConfiguration, owner client.FieldOwner) error {
	stored, err := writeParent(ctx, live, c, owner)
	if err == nil {
		inv.parent = stored
	}
	return err
}

// applyParent writes the ApplySet parent unless it already has the given content.
func (inv *inventory) applyParent(ctx context.Context, live client.Client, content parentContent) error {
	if content.matches(inv.parent) {
		return nil
	}
	return inv.updateParent(ctx, live, content.applyConfiguration(), v1alpha1.AetherFieldManager)
}
