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
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// dryRuns are the requests of one check.
type dryRuns struct {
	checker *Checker
	subject Subject
	next    Builder
	// lastCheckSucceeded is true if the previous check of the same spec has succeeded. The check can then share its requests
	// with equal ScheduledMachines. The first one cannot, because a provider or a policy may reject only some names.
	lastCheckSucceeded bool
	// templates receives the versions of the templates that were used.
	templates templateVersions
	// unowned receives the templates that the Cluster should own, but does not.
	unowned []*unstructured.Unstructured
}

func (r *Checker) newDryRuns(s Subject, next Builder, last *checkResult) *dryRuns {
	if last.isSuccess() {
		s = s.WithRecentReads()
	}
	return &dryRuns{checker: r, subject: s, next: next, lastCheckSucceeded: last.isSuccess()}
}

// all creates the next Machine and its bootstrap and infrastructure objects in a dry run. It returns
// all errors and warnings.
func (d *dryRuns) all(ctx context.Context) []error {
	s := d.subject
	errs := d.next.CheckNames(ctx)
	nextVersion, err := d.checker.MachineVersion(ctx, s)
	hasNoVersion := err == nil && nextVersion == ""
	if hasNoVersion && s.FollowsControlPlane() {
		err = warning{s.versionMissing()}
	}

	errs = append(errs, err)
	allAccepted := true
	for _, c := range s.Sources.All() {
		accepted, childErrs := d.child(ctx, c)
		allAccepted = allAccepted && accepted
		errs = append(errs, childErrs...)
	}

	if allAccepted {
		errs = append(errs, d.machine(ctx, nextVersion))
	}
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

func (d *dryRuns) machine(ctx context.Context, version string) error {
	machine := d.next.Machine(version)
	if d.isAcceptedForAll(ctx, machine, metav1.FieldValidationIgnore) {
		return nil
	}
	if err := d.checker.dryRun(ctx, d.subject, machine, metav1.FieldValidationIgnore); client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("creating Machine %s: %w", machine.Name, err)
	}
	return nil
}

// child creates a bootstrap or infrastructure object in a dry run. It reports whether the object was
// accepted, and returns all errors and warnings.
func (d *dryRuns) child(ctx context.Context, c providers.Source) (bool, []error) {
	s := d.subject
	if err := s.Objects.CheckContract(ctx, c); err != nil {
		return false, []error{err}
	}

	obj, template, err := d.next.Child(ctx, s.Objects, c)
	if err != nil {
		return false, []error{err}
	}

	d.templates.Set(c.Role, providers.TemplateVersion(template))
	errs := templateWarnings(c, template)
	for _, p := range providers.HostWarnings(s.spec(), obj) {
		errs = append(errs, warning{p})
	}

	needsOwner := template != nil && !c.IsFromPool
	if needsOwner && !util.HasExactOwnerRef(template.GetOwnerReferences(), capi.ClusterOwner(s.Cluster)) {
		d.unowned = append(d.unowned, template)
	}
	if d.isAcceptedForAll(ctx, obj, metav1.FieldValidationStrict) {
		return true, append(errs, d.next.CheckOwner(ctx, c, false))
	}

	err = d.checker.dryRun(ctx, s, obj, metav1.FieldValidationStrict)
	fields := unknownFields(err)
	if fields != "" {
		errs = append(errs, status.NewProblem(v1alpha1.UnknownFieldReason, fmt.Sprintf("spec.%s: %s: %s in %s has no such field, so it is dropped when the object is created; correct or remove the field",
			c.SpecField(), fields, obj.GetKind(), obj.GetAPIVersion())))
		// Retry without strict validation, because an unknown field hides all other errors.
		err = d.checker.dryRun(ctx, s, obj, metav1.FieldValidationIgnore)
	}

	switch {
	case apierrors.IsAlreadyExists(err):
		return true, append(errs, d.next.CheckOwner(ctx, c, true))
	case client.IgnoreAlreadyExists(err) != nil:
		return false, append(errs, c.WrapCreateError(obj, err))
	}
	return true, errs
}

// isAcceptedForAll reports whether a repeated check can rely on one dry run for all objects that differ only in their
// names. If that dry run fails, each ScheduledMachine sends its own, so that its message names its own object.
func (d *dryRuns) isAcceptedForAll(ctx context.Context, o client.Object, validation string) bool {
	if !d.lastCheckSucceeded {
		return false
	}

	encoded, err := json.Marshal(o)
	if err != nil {
		return false
	}

	sm := d.subject.ScheduledMachine
	anonymous := strings.NewReplacer(`"name":"`+sm.Name+`"`, "", `"`+v1alpha1.ScheduledMachineLabel+`":"`+sm.Name+`"`, "", `"uid":"`+string(sm.UID)+`"`, "")
	recent := memo.Freshness{MaxAge: sharedDryRunMaxAge, Now: d.subject.Now}
	_, err = d.checker.accepted.Get(ctx, providers.HashJSON(anonymous.Replace(string(encoded))), recent, func() (struct{}, error) {
		return struct{}{}, client.IgnoreAlreadyExists(d.checker.dryRun(ctx, d.subject, o, validation))
	})
	return err == nil
}

// dryRun sends a dry-run create request. The API server validates the object before it checks for an
// existing object with the same name, so an AlreadyExists error means that the object is valid.
func (r *Checker) dryRun(ctx context.Context, s Subject, o client.Object, validation string) error {
	gvk, err := s.Objects.Client.GroupVersionKindFor(o) // A typed object such as a Machine does not contain its kind.
	if err != nil {
		return err
	}

	class := dryRunClass{kind: gvk.GroupKind(), namespace: o.GetNamespace()}
	if r.isBackingOff(class) {
		return fmt.Errorf("postponing validation because a recent dry-run request to create the same resource type timed out: %w", context.DeadlineExceeded)
	}

	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	err = s.Objects.Create(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, client.FieldValidation(validation))
	if ctx.Err() != nil {
		r.backOff(class)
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

	_, isGenerated := template.GetLabels()[clusterv1.ClusterTopologyOwnedLabel]
	if isGenerated && !c.IsFromPool {
		warn("is labeled as the generated template of a pool, which Cluster API deletes when that pool changes; " +
			"name that pool in spec.templatesFrom instead. If the template is a copy, remove its label " + clusterv1.ClusterTopologyOwnedLabel)
	}

	isOfClass := util.HasOwner(template.GetOwnerReferences(), clusterv1.GroupVersion.String(), []string{clusterv1.ClusterClassKind})
	if isOfClass && !c.IsFromPool {
		warn("is owned by a ClusterClass, whose patches do not apply to a ScheduledMachine; name a pool of this Cluster in spec.templatesFrom instead")
	}

	detail := providers.TemplateWarning(template)
	if detail != "" {
		warn(detail)
	}
	return warnings
}
