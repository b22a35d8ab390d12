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
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
)

// memberKinds lists the kinds that occur in Aether's manifests.
var memberKinds = []schema.GroupVersionKind{
	namespaceKind,
	corev1.SchemeGroupVersion.WithKind("ResourceQuota"),
	{Group: "scheduling.k8s.io", Version: "v1", Kind: "PriorityClass"},
	serviceAccountKind,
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
	namespaceKind      = corev1.SchemeGroupVersion.WithKind("Namespace")
	serviceAccountKind = corev1.SchemeGroupVersion.WithKind("ServiceAccount")
	configMapKind      = corev1.SchemeGroupVersion.WithKind("ConfigMap")
	daemonSetKind      = appsv1.SchemeGroupVersion.WithKind("DaemonSet")
	deploymentKind     = appsv1.SchemeGroupVersion.WithKind("Deployment")

	agentsID = objectID(daemonSetKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name})
	guardID  = objectID(deploymentKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName})
	canaryID = objectID(deploymentKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.CanaryName})
)

// inventory holds the Aether objects that exist in a workload cluster.
type inventory struct {
	observedAt time.Time
	// parent is the ApplySet parent, or nil if it does not exist.
	parent *corev1.ConfigMap
	// members holds the applied objects by ID. For kinds other than DaemonSet and Deployment, only metadata is
	// read.
	members map[string]client.Object
	// unadoptedAgents is an agent DaemonSet that is not in the ApplySet yet, such as one from the kustomize base.
	// syncLive sets it before it applies anything.
	unadoptedAgents *appsv1.DaemonSet
	// deferred holds the IDs of objects that have drifted but are not corrected until their backoff expires.
	deferred sets.Set[string]
}

func newInventory() *inventory {
	return &inventory{observedAt: time.Now(), members: map[string]client.Object{}}
}

// readInventory reads Aether's objects from the API server. If includeObsoleteKinds is true, it also
// lists kinds that only another release of this provider applied.
func readInventory(ctx context.Context, live client.Client, includeObsoleteKinds bool) (inv *inventory, err error) {
	inv = newInventory()
	if inv.parent, err = getParent(ctx, live); err != nil {
		return nil, err
	}

	kinds := memberKinds
	if includeObsoleteKinds {
		obsolete, err := inv.obsoleteKinds(live.RESTMapper())
		if err != nil {
			return nil, err
		}
		kinds = slices.Concat(obsolete, memberKinds)
	}

	for _, kind := range kinds {
		list := newList(kind)
		err := live.List(ctx, list, client.MatchingLabels{memberLabel: applySetID})
		if meta.IsNoMatchError(err) {
			continue // The cluster does not serve this kind, so it has no such objects.
		}
		if err != nil {
			return nil, fmt.Errorf("listing %s objects: %w", kind.Kind, err)
		}
		for _, o := range object.ItemsOf(list) {
			o.GetObjectKind().SetGroupVersionKind(kind)
			inv.members[memberID(o)] = o
		}
	}
	return inv, nil
}

// confirm reads the ApplySet parent, and reports whether a cached inventory has exactly the objects that it records.
// The cache then has all of this controller's writes and no drift, so the kinds need not be listed.
func (inv *inventory) confirm(ctx context.Context, live client.Client) (_ bool, err error) {
	if inv.parent, err = getParent(ctx, live); inv.parent == nil || err != nil {
		return false, err
	}
	obsolete, err := inv.obsoleteKinds(live.RESTMapper())
	if len(obsolete) > 0 || err != nil {
		return false, err
	}
	return maps.EqualFunc(parseParent(inv.parent).digests, inv.members, func(digest string, o client.Object) bool { return digest == appliedDigest(o) }), nil
}

// obsoleteKinds returns the kinds that the ApplySet parent lists but the current manifests do not contain.
func (inv *inventory) obsoleteKinds(mapper meta.RESTMapper) ([]schema.GroupVersionKind, error) {
	names := parseParent(inv.parent).kinds
	for _, kind := range memberKinds {
		names.Delete(kind.GroupKind().String())
	}

	var obsolete []schema.GroupVersionKind
	for _, name := range sets.List(names) {
		mapping, err := mapper.RESTMapping(schema.ParseGroupKind(name))
		if meta.IsNoMatchError(err) {
			continue // A kind that is no longer served has no objects to prune.
		}
		if err != nil {
			return nil, err
		}
		obsolete = append(obsolete, mapping.GroupVersionKind)
	}
	return obsolete, nil
}

// isWorkloadKind reports whether a kind runs Pods, in which case the controller needs its spec and status.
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

// recordedDigest returns the digest that the ApplySet parent stores for a member, or "" if it has none.
func (inv *inventory) recordedDigest(id string) string {
	if inv.parent == nil {
		return ""
	}
	return inv.parent.Data[id]
}

// canSkipApply reports whether an object needs no write: it is up to date and has not drifted, or its
// correction is deferred.
func (inv *inventory) canSkipApply(desired *unstructured.Unstructured) bool {
	id := memberID(desired)
	current := inv.members[id]
	return inv.deferred.Has(id) || (current != nil && current.GetDeletionTimestamp().IsZero() &&
		sourceHash(current) == sourceHash(desired) && inv.recordedDigest(id) == appliedDigest(current))
}

// matchesAll reports whether the inventory consists of exactly the desired objects, and none needs a write.
func (inv *inventory) matchesAll(desired []*unstructured.Unstructured) bool {
	parent := newParent()
	for _, o := range desired {
		if !inv.canSkipApply(o) {
			return false
		}
		parent.addMember(o)
	}
	return len(inv.members) == len(desired) && parent.matches(inv.parent)
}

// firstTerminating returns the first desired object that is being deleted, or nil.
func (inv *inventory) firstTerminating(desired []*unstructured.Unstructured) client.Object {
	for _, o := range desired {
		if current := inv.members[memberID(o)]; current != nil && !current.GetDeletionTimestamp().IsZero() {
			return current
		}
	}
	return nil
}

// agents returns the agent DaemonSet, or nil if it does not exist.
func (inv *inventory) agents() *appsv1.DaemonSet {
	return asTyped[appsv1.DaemonSet](inv.members[agentsID])
}

// guard returns the guard Deployment, or nil if it does not exist.
func (inv *inventory) guard() *appsv1.Deployment {
	return asTyped[appsv1.Deployment](inv.members[guardID])
}

// canary returns the temporary Deployment that tests new agents, or nil if it does not exist.
func (inv *inventory) canary() *appsv1.Deployment {
	return asTyped[appsv1.Deployment](inv.members[canaryID])
}

// asTyped converts a cached or unstructured object to *T. It returns nil if that is not possible.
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

// displayName returns "Kind namespace/name" for use in messages.
func displayName(o client.Object) string {
	return o.GetObjectKind().GroupVersionKind().Kind + " " + strings.TrimPrefix(client.ObjectKeyFromObject(o).String(), "/")
}
