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
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// kinds are those of the manifests, in the order in which they are applied.
var kinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("Namespace"),
	corev1.SchemeGroupVersion.WithKind("ResourceQuota"),
	corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
	rbacv1.SchemeGroupVersion.WithKind("ClusterRole"),
	rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"),
	rbacv1.SchemeGroupVersion.WithKind("Role"),
	rbacv1.SchemeGroupVersion.WithKind("RoleBinding"),
	{Group: "admissionregistration.k8s.io", Version: "v1", Kind: "ValidatingAdmissionPolicy"},
	{Group: "admissionregistration.k8s.io", Version: "v1", Kind: "ValidatingAdmissionPolicyBinding"},
	policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget"),
	daemonSetKind,
	deploymentKind,
}

var (
	daemonSetKind  = appsv1.SchemeGroupVersion.WithKind("DaemonSet")
	deploymentKind = appsv1.SchemeGroupVersion.WithKind("Deployment")
)

// sight is what there is of Aether in a workload cluster.
type inventory struct {
	at     time.Time
	parent *corev1.ConfigMap // nil: there is none
	// members are by their IDs: of most only metadata, of DaemonSet and Deployment all.
	members map[string]client.Object
	// left are those that stay for now as another writer has changed them.
	left sets.Set[string]
}

// kept is an object without the account of its fields, which is most of it, and the record of it as it was whole.
type cachedObject struct {
	client.Object
	record string
}

func newInventory() *inventory {
	return &inventory{at: time.Now(), members: map[string]client.Object{}}
}

func (s *inventory) add(kind schema.GroupVersionKind, o client.Object) {
	o.GetObjectKind().SetGroupVersionKind(kind)
	s.members[objectID(kind.GroupKind(), o)] = o
}

// lookAt reads all that is ours in a workload cluster. foreign says whether kinds that the
// manifests do not have count too, of which an earlier release may have left something.
func readInventory(ctx context.Context, from client.Client, foreign bool) (*inventory, error) {
	inv := newInventory()
	there := &corev1.ConfigMap{}
	switch err := from.Get(ctx, parentKey, there); {
	case err == nil:
		inv.parent = there
	case !apierrors.IsNotFound(err):
		return nil, fmt.Errorf("reading ConfigMap %s: %w", parentKey, err)
	}
	all := kinds
	if foreign {
		all = append(inv.foreignKinds(from.RESTMapper()), kinds...)
	}
	for _, kind := range all {
		list := newList(kind)
		err := from.List(ctx, list, client.MatchingLabels{memberLabel: applySetID})
		if meta.IsNoMatchError(err) {
			continue // It has none of a kind that it does not serve.
		}
		if err != nil {
			return nil, fmt.Errorf("listing each %s: %w", kind.Kind, err)
		}
		if err := meta.EachListItem(list, func(item runtime.Object) error {
			inv.add(kind, item.(client.Object))
			return nil
		}); err != nil {
			return nil, err
		}
	}
	return inv, nil
}

// foreignKinds are those that the parent names and the manifests do not have.
func (s *inventory) foreignKinds(mapper meta.RESTMapper) []schema.GroupVersionKind {
	names := parseParent(s.parent).kinds
	for _, kind := range kinds {
		names.Delete(kind.GroupKind().String())
	}
	var foreign []schema.GroupVersionKind
	for _, name := range sets.List(names) {
		// A kind that is not served any more has no objects.
		if mapping, err := mapper.RESTMapping(schema.ParseGroupKind(name)); err == nil {
			foreign = append(foreign, mapping.GroupVersionKind)
		}
	}
	return foreign
}

// isWorkload tells whether a kind has a status that is waited for.
func isWorkloadKind(kind schema.GroupVersionKind) bool {
	return kind == daemonSetKind || kind == deploymentKind
}

func newList(kind schema.GroupVersionKind) client.ObjectList {
	var list client.ObjectList = &metav1.PartialObjectMetadataList{}
	if isWorkloadKind(kind) {
		list = &unstructured.UnstructuredList{}
	}
	list.GetObjectKind().SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	return list
}

// has tells whether an object is there as it was applied, or is to be left alone.
func (s *inventory) has(want *unstructured.Unstructured) bool {
	id := objectID(want.GroupVersionKind().GroupKind(), want)
	there := s.members[id]
	return s.left.Has(id) || there != nil && there.GetDeletionTimestamp().IsZero() &&
		sourceHash(there) == sourceHash(want) &&
		s.parent != nil && s.parent.Data[id] == appliedDigest(there)
}

// is tells whether exactly these objects are there, as they were applied.
func (s *inventory) is(want []*unstructured.Unstructured) bool {
	whole := newParent()
	for _, o := range want {
		if !s.has(o) {
			return false
		}
		whole.add(o.GroupVersionKind().GroupKind(), o)
	}
	return len(s.members) == len(want) && whole.is(s.parent)
}

// leaving is an object that is wanted and being deleted by somebody.
func (s *inventory) leaving(want []*unstructured.Unstructured) client.Object {
	for _, o := range want {
		if there := s.members[objectID(o.GroupVersionKind().GroupKind(), o)]; there != nil && !there.GetDeletionTimestamp().IsZero() {
			return there
		}
	}
	return nil
}

// describe names an object for people.
func displayName(o client.Object) string {
	return o.GetObjectKind().GroupVersionKind().Kind + " " + strings.TrimPrefix(client.ObjectKeyFromObject(o).String(), "/")
}

var (
	agentsID = objectID(daemonSetKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name})
	guardID  = objectID(deploymentKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName})
)

// agents reads the DaemonSet; nil: there is none.
func (s *inventory) agents() *appsv1.DaemonSet { return asTyped[appsv1.DaemonSet](s.members[agentsID]) }

// guard reads the Deployment; nil: there is none.
func (s *inventory) guard() *appsv1.Deployment { return asTyped[appsv1.Deployment](s.members[guardID]) }

func asTyped[T any](o any) *T {
	switch o := o.(type) {
	case cachedObject:
		t, _ := o.Object.(any).(*T)
		return t
	case *unstructured.Unstructured:
		t := new(T)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, t); err == nil {
			return t
		}
	}
	return nil
}

func isAgents(o *unstructured.Unstructured) bool {
	return objectID(o.GroupVersionKind().GroupKind(), o) == agentsID
}

// agentsIn reads the DaemonSet among rendered objects, which always have it; nil: a patch made something else of it.
func findAgents(objects []*unstructured.Unstructured) *appsv1.DaemonSet {
	return asTyped[appsv1.DaemonSet](objects[slices.IndexFunc(objects, isAgents)])
}

// Aether is an ApplySet, which other tools understand as well: each object says in a label
// that it belongs to a parent, and the parent says of which kinds and where they are.
// https://github.com/kubernetes/enhancements/tree/master/keps/sig-cli/3659-kubectl-apply-prune
const (
	parentLabel          = "applyset.kubernetes.io/id"
	memberLabel          = "applyset.kubernetes.io/part-of"
	toolingAnnotation    = "applyset.kubernetes.io/tooling"
	kindsAnnotation      = "applyset.kubernetes.io/contains-group-kinds"
	namespacesAnnotation = "applyset.kubernetes.io/additional-namespaces"

	tooling = "5spot/v1"
)

// parentKey is the parent, a ConfigMap. In its data it keeps, for each object, a record of
// it as it was right after it had been applied; and, below foldersKey, what agents leave on nodes.
var parentKey = client.ObjectKey{Namespace: agent.Namespace, Name: "aether"}

// applySet is the ID that follows from the parent's name.
var applySetID = func() string {
	hash := sha256.Sum256([]byte(strings.Join([]string{parentKey.Name, parentKey.Namespace, "ConfigMap", ""}, ".")))
	return "applyset-" + base64.RawURLEncoding.EncodeToString(hash[:]) + "-v1"
}()

// idOf identifies an object in the parent's data.
func objectID(kind schema.GroupKind, o metav1.Object) string {
	return strings.Join([]string{kind.String(), o.GetNamespace(), o.GetName()}, "_")
}

// recordOf is a digest of what we applied and of which fields are ours by it. It stays the
// same while others add fields of their own; it becomes another when they change or remove
// one of ours.
func appliedDigest(o client.Object) string {
	if k, ok := o.(cachedObject); ok {
		return k.record
	}
	hash := sha256.New()
	hash.Write([]byte(sourceHash(o)))
	hash.Write(appliedEntry(o).FieldsV1.GetRawBytes())
	return hex.EncodeToString(hash.Sum(nil)[:8])
}

func sourceHash(o client.Object) string { return o.GetAnnotations()[v1alpha1.SourceHashAnnotation] }

// entryOf is the API server's account of what we applied to an object; empty: there is none.
func appliedEntry(o client.Object) metav1.ManagedFieldsEntry {
	for _, entry := range o.GetManagedFields() {
		if isAppliedEntry(entry) {
			return entry
		}
	}
	return metav1.ManagedFieldsEntry{}
}

func isAppliedEntry(entry metav1.ManagedFieldsEntry) bool {
	return entry.Manager == v1alpha1.AetherFieldManager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == ""
}

// parent is what the parent is to be.
type parent struct {
	kinds      sets.Set[string]
	namespaces sets.Set[string]
	records    map[string]string
}

func newParent() parent {
	return parent{kinds: sets.New[string](), namespaces: sets.New[string](), records: map[string]string{}}
}

// readParent reads one that may be nil.
func parseParent(from *corev1.ConfigMap) parent {
	p := newParent()
	if from != nil {
		p.kinds.Insert(split(from.Annotations[kindsAnnotation])...)
		p.namespaces.Insert(split(from.Annotations[namespacesAnnotation])...)
		maps.Copy(p.records, from.Data)
		delete(p.records, cniDirsKey)
	}
	return p
}

func split(list string) []string {
	return slices.DeleteFunc(strings.Split(list, ","), func(s string) bool { return s == "" })
}

// add counts an object as a member.
func (p parent) add(kind schema.GroupKind, o client.Object) {
	p.kinds.Insert(kind.String())
	if namespace := o.GetNamespace(); namespace != "" && namespace != parentKey.Namespace {
		p.namespaces.Insert(namespace)
	}
}

// is tells whether a ConfigMap says all this. What others wrote into it does not matter.
func (p parent) is(there *corev1.ConfigMap) bool {
	c := p.configuration()
	return there != nil && contains(there.Labels, c.Labels) && contains(there.Annotations, c.Annotations) && contains(there.Data, c.Data)
}

func contains(all, some map[string]string) bool { return maps.Equal(labels.Merge(all, some), all) }

func (p parent) configuration() *corev1ac.ConfigMapApplyConfiguration {
	return corev1ac.ConfigMap(parentKey.Name, parentKey.Namespace).
		WithLabels(map[string]string{parentLabel: applySetID}).
		WithAnnotations(map[string]string{
			toolingAnnotation:    tooling,
			kindsAnnotation:      strings.Join(sets.List(p.kinds), ","),
			namespacesAnnotation: strings.Join(sets.List(p.namespaces), ","),
		}).
		WithData(p.records)
}
