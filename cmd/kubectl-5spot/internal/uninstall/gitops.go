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
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The kinds with which GitOps tools apply manifests.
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
	for _, o := range slices.Concat(f.ownObjects(), asObjects(f.clustersWithScheduleVariable())) {
		s, found := sourceOf(o)
		if !found || slices.Contains(seen, s) {
			continue
		}
		seen = append(seen, s)
		_, isListed := listed[s.kind]
		if !isListed && s.howToPause() != "" {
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
		return o.GetName() != s.name || s.namespace != "" && o.GetNamespace() != s.namespace
	})
	switch {
	case len(matching) == 0:
		return "pause it, and pass --ignore-gitops, because its state cannot be checked in this cluster"
	case slices.ContainsFunc(matching, s.isRunning):
		return "pause it with `" + s.howToPause() + "`"
	default:
		return ""
	}
}

// howToPause returns a command, or "" for an unknown controller.
func (s source) howToPause() string {
	switch s.kind {
	case fluxKustomization, fluxHelmRelease:
		return fmt.Sprintf("flux suspend %s %s -n %s", strings.ToLower(s.kind.Kind), s.name, s.namespace)
	case argoApplication:
		return "argocd app set " + strings.TrimPrefix(s.namespace+"/"+s.name, "/") + " --sync-policy none"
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
