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

package uninstall

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// appliedObjects returns the objects whose manifests would bring a schedule or gate back.
func (f *fleet) appliedObjects() []client.Object {
	return slices.Concat(f.ownObjects(), asObjects(f.clustersWithScheduleVariable()))
}

// describeWriters lists each writer with its objects.
func (f *fleet) describeWriters() (lines []string) {
	objects := map[string][]string{}
	for _, o := range f.appliedObjects() {
		for writer := range writersOf(o) {
			objects[writer] = append(objects[writer], describe(o))
		}
	}
	for _, writer := range slices.Sorted(maps.Keys(objects)) {
		lines = append(lines, writer+": "+status.JoinTruncated(objects[writer]))
	}
	return lines
}

// writersOf names the Helm release of an object, and the field managers of its spec except the manager and this plugin.
func writersOf(o client.Object) sets.Set[string] {
	writers := sets.New[string]()
	release := o.GetAnnotations()["meta.helm.sh/release-name"]
	if release != "" {
		writers.Insert("Helm release " + o.GetAnnotations()["meta.helm.sh/release-namespace"] + "/" + release)
	}

	_, isCluster := o.(*clusterv1.Cluster)
	for _, entry := range o.GetManagedFields() {
		written := fields.Of(entry.FieldsV1).WithPrefix(fieldpath.PathElement{FieldName: new("spec")})
		if isCluster { // Cluster API writes other parts of the spec.
			written = written.WithPrefix(fieldpath.PathElement{FieldName: new("topology")})
		}
		isOwn := strings.HasPrefix(entry.Manager, "5spot") || entry.Manager == "kubectl-5spot"
		if !written.Empty() && !isOwn {
			writers.Insert("Field manager " + entry.Manager)
		}
	}
	return writers
}

// The kinds of the GitOps tools whose state the uninstall can check.
var (
	fluxKustomization = schema.GroupKind{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}
	fluxHelmRelease   = schema.GroupKind{Group: "helm.toolkit.fluxcd.io", Kind: "HelmRelease"}
	argoApplication   = schema.GroupKind{Group: "argoproj.io", Kind: "Application"}
)

// source is the object on whose behalf a tool or controller recreates other objects. Argo CD may omit the namespace.
type source struct {
	kind            schema.GroupKind
	namespace, name string
}

func (s source) String() string {
	return s.kind.Kind + " " + strings.TrimPrefix(s.namespace+"/"+s.name, "/")
}

// sourceOf returns the source from which an object is applied, according to its metadata.
func sourceOf(o metav1.Object) (_ source, found bool) {
	labels := o.GetLabels()
	for _, kind := range []schema.GroupKind{fluxKustomization, fluxHelmRelease} {
		name := labels[kind.Group+"/name"]
		if name != "" {
			return source{kind, labels[kind.Group+"/namespace"], name}, true
		}
	}

	application := applicationOf(o)
	if application != "" {
		namespace, name, hasNamespace := strings.Cut(application, "_")
		if !hasNamespace {
			return source{kind: argoApplication, name: application}, true
		}
		return source{argoApplication, namespace, name}, true
	}

	owner := metav1.GetControllerOf(o)
	if owner == nil {
		return source{}, false
	}

	kind := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind()
	recreates := kind.Group != v1alpha1.GroupVersion.Group && kind.Group != clusterv1.GroupVersion.Group
	return source{kind, o.GetNamespace(), owner.Name}, recreates
}

// applicationOf returns the Argo CD Application that tracks an object by annotation or by label, or "".
func applicationOf(o metav1.Object) string {
	application, _, _ := strings.Cut(o.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	isAppliedByArgo := slices.ContainsFunc(o.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return strings.HasPrefix(e.Manager, "argocd-") })
	if application == "" && isAppliedByArgo { // Helm charts set this label too.
		return o.GetLabels()["app.kubernetes.io/instance"]
	}
	return application
}

// findTools returns a blocker for each source that would undo the uninstall, unless it is known to be paused.
func findTools(ctx context.Context, c client.Client, f *fleet) (blockers []string, err error) {
	l := &lister{client: c}
	listed := map[schema.GroupKind][]*unstructured.Unstructured{}
	var seen []source
	for _, o := range f.appliedObjects() {
		s, found := sourceOf(o)
		if !found || slices.Contains(seen, s) {
			continue
		}
		seen = append(seen, s)
		_, isListed := listed[s.kind]
		if !isListed && slices.Contains([]schema.GroupKind{fluxKustomization, fluxHelmRelease, argoApplication}, s.kind) {
			listed[s.kind] = items[*unstructured.Unstructured](ctx, l, l.listOfKind(s.kind)...)
		}
		remedy := s.remedy(listed[s.kind])
		if remedy != "" {
			blockers = append(blockers, fmt.Sprintf("%s would apply %s again: %s. Keep the manifests until the uninstall has finished, or sizes are lost",
				s, describe(o), remedy))
		}
	}
	return blockers, l.err
}

// remedy returns what the user must do about the source, or "" if it is paused. all holds the objects of its kind.
func (s source) remedy(all []*unstructured.Unstructured) string {
	matching := slices.DeleteFunc(slices.Clone(all), func(o *unstructured.Unstructured) bool {
		return o.GetName() != s.name || (s.namespace != "" && o.GetNamespace() != s.namespace)
	})
	switch {
	case len(matching) == 0:
		return "pause it, and pass --ignore-gitops, because its state cannot be checked in this cluster"
	case slices.ContainsFunc(matching, s.isRunning):
		return "suspend it or turn off its automated sync, also in any object that generates it"
	default:
		return ""
	}
}

func (s source) isRunning(o *unstructured.Unstructured) bool {
	if s.kind == argoApplication {
		automated, isAutomated, _ := unstructured.NestedMap(o.Object, "spec", "syncPolicy", "automated")
		return isAutomated && automated["enabled"] != false
	}
	isPaused, _, _ := unstructured.NestedBool(o.Object, "spec", "suspend")
	return !isPaused
}
