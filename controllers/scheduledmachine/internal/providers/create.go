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

package providers

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
)

// CheckContract returns an error unless the CRD of the kind has a Cluster API contract label. Without this
// check, a user could use a ScheduledMachine to create any kind of object that the manager may create.
func (r Client) CheckContract(ctx context.Context, c Source) error {
	crd, err := r.CRDMetadata(ctx, c.Kind)
	switch {
	case apierrors.IsNotFound(err):
		return fmt.Errorf("spec.%s refers to kind %s, but there is no CustomResourceDefinition %s: install its provider, or correct the kind", c.SpecField(), c.Kind, crd.Name)
	case err != nil:
		return err
	}

	for label := range crd.Labels {
		if strings.HasPrefix(label, clusterv1.GroupVersion.Group+"/v1beta") {
			return nil
		}
	}
	return fmt.Errorf("spec.%s refers to kind %s, whose CustomResourceDefinition %s has no contract label %s/v1beta*; "+
		"use a kind from a Cluster API provider", c.SpecField(), c.Kind, crd.Name, clusterv1.GroupVersion.Group)
}

// Build returns the object for a source, without owners and without creating it. If the object is cloned, Build
// also returns the template.
func (r Client) Build(ctx context.Context, sm *v1alpha1.ScheduledMachine, c Source) (obj, template *unstructured.Unstructured, err error) {
	if c.Embedded != nil {
		obj, err = fromEmbedded(c.Embedded)
	} else {
		obj, template, err = r.fromTemplate(ctx, sm, c)
	}
	if err != nil {
		return nil, nil, err
	}
	if c.Role == Bootstrap && sm.Spec.HoldUntilTainted {
		// If the object stays unchanged and its Node is not held, the nodetaints controller reports that.
		if _, err := registration.AddPendingTaint(obj); err != nil {
			return nil, nil, fmt.Errorf("spec.%s: cannot add the taint for holdUntilTainted to the %s: %w", c.SpecField(), obj.GetKind(), err)
		}
	}

	obj.SetName(sm.Name)
	obj.SetNamespace(sm.Namespace)
	annotations.AddAnnotations(obj, map[string]string{v1alpha1.SourceHashAnnotation: c.Hash.String()})

	host := c.FixedHost()
	if host != "" {
		obj.SetLabels(util.MergeMap(map[string]string{hostLabel: HashJSON(host)}, obj.GetLabels()))
	}
	return obj, template, r.checkSSHKey(ctx, c, obj)
}

func fromEmbedded(e *v1alpha1.EmbeddedObject) (*unstructured.Unstructured, error) {
	obj := &unstructured.Unstructured{Object: map[string]any{}}
	if len(e.Spec.Raw) > 0 {
		spec := map[string]any{}
		if err := json.Unmarshal(e.Spec.Raw, &spec); err != nil {
			return nil, fmt.Errorf("reading the embedded spec of %s: %w", e.Kind, err)
		}
		obj.Object["spec"] = spec
	}

	obj.SetAPIVersion(e.APIVersion)
	obj.SetKind(e.Kind)
	if e.Metadata != nil {
		obj.SetLabels(e.Metadata.Labels)
		obj.SetAnnotations(e.Metadata.Annotations)
	}
	return obj, nil
}

// fromTemplate clones a template in the same way as a MachineDeployment. It returns the clone and the
// template.
func (r Client) fromTemplate(ctx context.Context, sm *v1alpha1.ScheduledMachine, c Source) (obj, template *unstructured.Unstructured, err error) {
	template, err = r.readTemplate(ctx, c.Template, sm.Namespace)
	isInconclusive := err != nil && IsInconclusive(err)
	switch {
	case isInconclusive || apierrors.IsForbidden(err):
		return nil, nil, fmt.Errorf("reading %s %s: %w", c.Template.Kind, c.Template.Name, err)
	case apierrors.IsNotFound(err):
		return nil, nil, status.NewProblem(v1alpha1.TemplateNotFoundReason, fmt.Sprintf("spec.%s: %s %s in namespace %s does not exist; create the template or refer to a different one",
			c.SpecField(), c.Template.Kind, c.Template.Name, sm.Namespace))
	case err != nil:
		return nil, nil, status.NewProblem(v1alpha1.TemplateNotFoundReason, fmt.Sprintf("spec.%s: %s %s in namespace %s: %v; create the template or refer to a different one",
			c.SpecField(), c.Template.Kind, c.Template.Name, sm.Namespace, err))
	}

	obj, err = external.GenerateTemplate(&external.GenerateTemplateInput{
		Template:    template,
		TemplateRef: &corev1.ObjectReference{APIVersion: template.GetAPIVersion(), Kind: template.GetKind(), Name: template.GetName()},
		Namespace:   sm.Namespace,
		Name:        sm.Name,
		ClusterName: sm.Spec.ClusterName,
	})
	return obj, template, err
}

// EnsureTemplateOwner adds the Cluster as an owner of the template, as Cluster API does for the templates
// of MachineDeployments. `clusterctl move` does not move a template that has no owner. Do not call it for the template of a pool.
func (r Client) EnsureTemplateOwner(ctx context.Context, cluster *clusterv1.Cluster, template *unstructured.Unstructured) error {
	owner := capi.ClusterOwner(cluster)
	if util.HasExactOwnerRef(template.GetOwnerReferences(), owner) {
		return nil
	}
	defer r.forgetTemplate(template)
	original := template
	template = original.DeepCopy() // Other ScheduledMachines share the original.
	template.SetOwnerReferences(util.EnsureOwnerRef(template.GetOwnerReferences(), owner))
	if err := r.Client.Patch(ctx, template, client.MergeFromWithOptions(original, client.MergeFromWithOptimisticLock{}), client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return fmt.Errorf("adding the Cluster as an owner of %s %s: %w", template.GetKind(), template.GetName(), err)
	}
	return nil
}

// emptySpecError is part of the API server's error message for a CRD that rejects an empty spec.
const emptySpecError = "spec in body should have at least 1 properties"

// Create creates an object. If the API server rejects an empty spec, it retries without the spec. An
// empty spec is not dropped up front, because other kinds require it or need it for defaulting.
func (r Client) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	options = append(options, client.FieldOwner(v1alpha1.FieldManager))
	err := withoutRejectedStructs(r.Client.Create(ctx, o, options...))
	// The RESTMapper remembers a version that a provider's upgrade has removed. The API server then returns NotFound.
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		return r.suggestServedVersion(ctx, o.GetObjectKind().GroupVersionKind(), err)
	}

	child, ok := o.(*unstructured.Unstructured)
	isInvalidChild := ok && apierrors.IsInvalid(err)
	if !isInvalidChild || !strings.Contains(err.Error(), emptySpecError) {
		return err
	}

	delete(child.Object, "spec")
	return withoutRejectedStructs(r.Client.Create(ctx, child, options...))
}

// suggestServedVersion adds a remedy to the error of a request, if the provider serves the kind in another version.
func (r Client) suggestServedVersion(ctx context.Context, requested schema.GroupVersionKind, err error) error {
	served, servedErr := r.ServedVersion(ctx, requested.GroupKind())
	if servedErr != nil || served == requested {
		return err
	}
	return fmt.Errorf("%w: use apiVersion %s and update the fields to match", err, served.GroupVersion())
}

// WrapCreateError adds the object's kind and name, and the spec field that defines it, to a creation
// error.
func (c Source) WrapCreateError(obj *unstructured.Unstructured, err error) error {
	return fmt.Errorf("creating %s %s from spec.%s: %w", obj.GetKind(), obj.GetName(), c.SpecField(), err)
}
