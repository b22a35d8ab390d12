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

package live

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Missing returns a message for each prerequisite of the Machine that the management cluster lacks: the Cluster, a
// provider CRD or a template. Objects that the user is not allowed to read are not reported.
func (r Reader) Missing(ctx context.Context, sm *v1alpha1.ScheduledMachine) []string {
	missing, err := r.missingPrerequisites(ctx, sm)
	if err != nil {
		missing = append(missing, fmt.Sprintf("Some prerequisites of the Machine could not be checked: %v.", wrapReadError("the prerequisites of the Machine", err)))
	}
	return missing
}

// missingPrerequisites implements Missing. It stops at the first connection error, because every further request
// would wait for the same timeout.
func (r Reader) missingPrerequisites(ctx context.Context, sm *v1alpha1.ScheduledMachine) ([]string, error) {
	var missing []string
	addMissing := func(format string, args ...any) {
		missing = append(missing, fmt.Sprintf(format, args...)+": no Machine is created until it exists.")
	}

	checkExists := func(o client.Object, kind, name string) error {
		err := r.management.Get(ctx, client.ObjectKey{Namespace: sm.Namespace, Name: name}, o)
		if apierrors.IsNotFound(err) {
			addMissing("There is no %s %s in namespace %s", kind, name, sm.Namespace)
		}
		if isConnectionError(err) {
			return err
		}
		return nil
	}

	if err := checkExists(&clusterv1.Cluster{}, "Cluster", sm.Spec.ClusterName); err != nil {
		return missing, err
	}

	r.prefetchTemplates(ctx, sm)
	for _, source := range []struct {
		embedded *v1alpha1.EmbeddedObject
		template *v1alpha1.TemplateReference
	}{
		{sm.Spec.InfrastructureSpec, sm.Spec.InfrastructureRef},
		{sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef},
	} {
		var kind schema.GroupKind
		var version string
		switch {
		case source.template != nil:
			kind = schema.GroupKind{Group: source.template.APIGroup, Kind: source.template.Kind}
		case source.embedded != nil:
			gvk := schema.FromAPIVersionAndKind(source.embedded.APIVersion, source.embedded.Kind)
			kind, version = gvk.GroupKind(), gvk.Version
		default:
			continue // The template of a pool is unknown.
		}
		mapping, err := r.management.RESTMapper().RESTMapping(kind)
		if meta.IsNoMatchError(err) {
			missing = append(missing, fmt.Sprintf("There is no provider CRD for kind %s: install its provider, or correct the kind.", kind))
		}
		if isConnectionError(err) {
			return missing, err
		}
		if err == nil && version != "" {
			if _, err := r.management.RESTMapper().RESTMapping(kind, version); meta.IsNoMatchError(err) {
				missing = append(missing, fmt.Sprintf("%s is not served as %s/%s: no Machine is created until you change apiVersion to %s and use the fields of that version.",
					kind.Kind, kind.Group, version, mapping.GroupVersionKind.GroupVersion()))
			}
		}
		if err != nil || source.template == nil {
			continue
		}
		if err := checkExists(metadataOf(mapping), kind.Kind, source.template.Name); err != nil {
			return missing, err
		}
	}
	return missing, nil
}

// prefetchTemplates starts to read both templates concurrently. The snapshot keeps the results.
func (r Reader) prefetchTemplates(ctx context.Context, sm *v1alpha1.ScheduledMachine) {
	for _, ref := range []*v1alpha1.TemplateReference{sm.Spec.InfrastructureRef, sm.Spec.BootstrapRef} {
		if ref != nil {
			go r.prefetchTemplate(ctx, sm.Namespace, *ref)
		}
	}
}

func (r Reader) prefetchTemplate(ctx context.Context, namespace string, ref v1alpha1.TemplateReference) {
	mapping, err := r.management.RESTMapper().RESTMapping(schema.GroupKind{Group: ref.APIGroup, Kind: ref.Kind})
	if err == nil {
		_ = r.management.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, metadataOf(mapping))
	}
}

func metadataOf(mapping *meta.RESTMapping) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(mapping.GroupVersionKind)
	return o
}
