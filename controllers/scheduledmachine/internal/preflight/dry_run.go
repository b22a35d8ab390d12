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

package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// dryRunAll creates the next Machine and its bootstrap and infrastructure objects in a dry run. It returns
// all errors and warnings.
func (r *Checker) dryRunAll(ctx context.Context, s Subject, next Builder) []error {
	errs := next.CheckNames(ctx)
	nextVersion, err := r.MachineVersion(ctx, s)
	if err == nil && nextVersion == "" && s.FollowsControlPlane() {
		err = warning{s.versionMissing()}
	}
	errs = append(errs, err)
	allAccepted := true
	for _, c := range s.Sources.All() {
		accepted, childErrs := r.dryRunChild(ctx, s, next, c)
		allAccepted = allAccepted && accepted
		errs = append(errs, childErrs...)
	}
	if allAccepted {
		machine := next.Machine(nextVersion)
		if err := r.dryRun(ctx, s, machine, metav1.FieldValidationIgnore); client.IgnoreAlreadyExists(err) != nil {
			errs = append(errs, fmt.Errorf("creating Machine %s: %w", machine.Name, err))
		}
	}
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

// dryRunChild creates a bootstrap or infrastructure object in a dry run. It reports whether the object was
// accepted, and returns all errors and warnings.
func (r *Checker) dryRunChild(ctx context.Context, s Subject, next Builder, c providers.Source) (bool, []error) {
	if err := s.Objects.CheckContract(ctx, c); err != nil {
		return false, []error{err}
	}
	obj, template, err := next.Child(ctx, c)
	if err != nil {
		return false, []error{err}
	}
	errs := templateWarnings(c, template)
	for _, p := range providers.HostWarnings(s.ScheduledMachine.Spec, obj) {
		errs = append(errs, warning{p})
	}
	// Add the owner now, because the Cluster may be moved before the first window opens.
	if template != nil {
		errs = append(errs, s.Objects.EnsureTemplateOwner(ctx, s.Cluster, template))
	}
	err = r.dryRun(ctx, s, obj, metav1.FieldValidationStrict)
	if fields := unknownFields(err); fields != "" {
		errs = append(errs, status.NewProblem(v1alpha1.UnknownFieldReason, fmt.Sprintf("spec.%s: %s: %s in %s has no such field, so it is dropped when the object is created; correct or remove the field",
			c.SpecField(), fields, obj.GetKind(), obj.GetAPIVersion())))
		// Retry without strict validation, because an unknown field hides all other errors.
		err = r.dryRun(ctx, s, obj, metav1.FieldValidationIgnore)
	}
	switch {
	case apierrors.IsAlreadyExists(err):
		return true, append(errs, next.CheckOwner(ctx, c))
	case client.IgnoreAlreadyExists(err) != nil:
		return false, append(errs, c.WrapCreateError(obj, err))
	}
	return true, errs
}

// dryRun sends a dry-run create request. The API server validates the object before it checks for an
// existing object with the same name, so an AlreadyExists error means that the object is valid.
func (r *Checker) dryRun(ctx context.Context, s Subject, o client.Object, validation string) error {
	gvk, err := s.Objects.Client.GroupVersionKindFor(o) // A typed object such as a Machine does not contain its kind.
	if err != nil {
		return err
	}
	kind := gvk.GroupKind()
	if r.isBackingOff(kind) {
		return fmt.Errorf("postponing validation because a recent dry-run request to create the same resource type timed out: %w", context.DeadlineExceeded)
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	err = s.Objects.Create(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, client.FieldValidation(validation))
	if ctx.Err() != nil {
		r.backOff(kind)
	}
	return err
}

// unknownFields extracts the list of unknown fields from a strict decoding error, such as `unknown field
// "spec.a", unknown field "spec.b"`. It returns an empty string for other errors.
func unknownFields(err error) string {
	const strict = "strict decoding error: "
	if !apierrors.IsBadRequest(err) {
		return ""
	}
	_, fields, _ := strings.Cut(err.Error(), strict)
	return fields
}

// templateWarnings returns warnings for a template that can be cloned now but is likely to cause problems
// later. The template is nil for an embedded object.
func templateWarnings(c providers.Source, template *unstructured.Unstructured) []error {
	if template == nil {
		return nil
	}
	var warnings []error
	warn := func(detail string) {
		warnings = append(warnings, warning{status.NewProblem(v1alpha1.TemplateWillGoReason, fmt.Sprintf("spec.%s: %s %s %s", c.SpecField(), template.GetKind(), template.GetName(), detail))})
	}
	if _, owned := template.GetLabels()[clusterv1.ClusterTopologyOwnedLabel]; owned {
		warn("belongs to a pool that is managed by a ClusterClass, and Cluster API deletes it when the pool's template changes; copy the template and refer to the copy")
	}
	if detail := providers.TemplateWarning(template); detail != "" {
		warn(detail)
	}
	return warnings
}
