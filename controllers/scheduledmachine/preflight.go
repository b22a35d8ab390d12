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

package scheduledmachine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	// dryRunTimeout limits each dry-run request, so that an unresponsive webhook cannot keep a worker from
	// handling schedule transitions. The limit is per request because the dry runs of all objects together can
	// take longer on a busy API server.
	dryRunTimeout = 2 * time.Second
	// timedOutKindBackoff is how long dry runs of a kind are skipped after one of them has timed out.
	timedOutKindBackoff = time.Minute
	// maxConcurrentPreflights limits the number of concurrent preflight checks. Without a limit, a burst of
	// checks would overload the API server, which makes dry runs time out and delays the creation of Machines.
	maxConcurrentPreflights = 5
	// minPreflightRetry and maxPreflightRetry bound the delay before a failed preflight check is retried.
	// Within these bounds, the delay equals the time for which the check has been failing. Polling is needed
	// because templates are not watched.
	minPreflightRetry, maxPreflightRetry = 3 * time.Second, 10 * time.Minute
)

// runPreflight creates the next Machine and its objects in a dry run, and reports the result in the
// ObjectsValid condition. The check runs after a spec change and is retried until it succeeds. It comes
// late in the reconcile so that it does not delay the creation or deletion of a Machine.
func (r *Reconciler) runPreflight(ctx context.Context, s *statusBuilder) {
	last := r.preflight.lastResult(s.sm)
	if last != nil {
		s.setCondition(last.condition)
	}
	if s.problem != nil || s.cluster == nil || isDeleting(s.cluster) || isDeleting(s.sm) || len(s.specErrors) > 0 {
		return // Skip the dry run if another problem must be fixed first, or if there will be no next Machine.
	}
	// Do not repeat a dry run that has only just failed. Writing its result to the status triggers another
	// reconcile, which would otherwise repeat it immediately.
	if c := s.currentObjectsValid(); c == nil || c.Status != metav1.ConditionTrue && (last == nil || time.Since(last.checkedAt) > expectationTTL) {
		r.preflight.runIfBelowLimit(func() {
			s.setCondition(objectsValidCondition(r.dryRunAll(ctx, s)))
			r.preflight.record(s.sm, *s.currentObjectsValid(), time.Now())
		})
	}
	switch c := s.currentObjectsValid(); {
	case c == nil: // The dry run was skipped because too many others are in progress.
		s.preflightRetryAt = s.now.Add(minPreflightRetry)
	case c.Reason == v1alpha1.ObjectsAcceptedReason:
		// Check for outdated API versions on every reconcile, because a provider upgrade can make a version outdated
		// without a spec change.
		c.Message = r.outdatedVersionWarnings(ctx, s)
		s.setCondition(*c)
	case c.Status != metav1.ConditionTrue:
		// LastTransitionTime is in real time, so it cannot be compared with the injected clock.
		s.preflightRetryAt = s.now.Add(min(max(time.Since(c.LastTransitionTime.Time), minPreflightRetry), maxPreflightRetry))
	}
}

// outdatedVersionWarnings returns warnings for embedded objects that use an outdated but still served API
// version.
func (r *Reconciler) outdatedVersionWarnings(ctx context.Context, s *statusBuilder) string {
	var warnings []string
	for _, c := range s.sources.all() {
		if crd, err := r.getCRDMetadata(ctx, c.kind); err == nil {
			warnings = append(warnings, c.outdatedVersionWarning(crd.Labels))
		}
	}
	return strings.Join(slices.DeleteFunc(warnings, func(text string) bool { return text == "" }), "; ")
}

// outdatedVersionWarning returns a warning if the contract labels of the CRD list a newer API version than
// the embedded object uses. Providers eventually stop serving old versions, and Machine creation then
// fails.
func (c childSource) outdatedVersionWarning(labels map[string]string) string {
	if c.embedded == nil {
		return ""
	}
	gvk, newest := schema.FromAPIVersionAndKind(c.embedded.APIVersion, c.embedded.Kind), contractVersion(labels)
	if newest == "" || version.CompareKubeAwareVersionStrings(gvk.Version, newest) >= 0 {
		return ""
	}
	return fmt.Sprintf("spec.%s.apiVersion: %s is outdated, and a later release of its provider will reject it; use apiVersion %s and update the fields to match",
		c.specField(), c.embedded.APIVersion, gvk.GroupKind().WithVersion(newest).GroupVersion())
}

// currentObjectsValid returns the ObjectsValid condition, or nil if it is missing or describes an older
// generation.
func (s *statusBuilder) currentObjectsValid() *metav1.Condition {
	if c := conditions.Get(s.sm, v1alpha1.ObjectsValidCondition); c != nil && c.ObservedGeneration == s.sm.Generation {
		return c
	}
	return nil
}

// dryRunAll creates the next Machine and its bootstrap and infrastructure objects in a dry run. It returns
// all errors and warnings.
func (r *Reconciler) dryRunAll(ctx context.Context, s *statusBuilder) []error {
	var errs []error
	if s.machine == nil {
		// Check only the names of the Machine and the bootstrap Secret here. dryRunChild checks the names of the
		// bootstrap and infrastructure objects.
		if _, ok := s.nameConflict.(*clusterv1.Machine); ok {
			errs = append(errs, nameTaken(s.nameConflict))
		}
		_, err := r.checkSecretName(ctx, s.observed, s.bootstrapSecretName())
		errs = append(errs, err)
	}
	next := s.observed
	var err error
	next.version, err = r.machineVersion(ctx, next)
	errs = append(errs, err)
	var children childPair[*unstructured.Unstructured]
	for _, c := range s.sources.all() {
		obj, childErrs := r.dryRunChild(ctx, s, c)
		children.set(c.role, obj)
		errs = append(errs, childErrs...)
	}
	if children.infrastructure != nil && children.bootstrap != nil {
		machine := next.newMachine(children.infrastructure, children.bootstrap)
		if err := r.dryRun(ctx, machine, metav1.FieldValidationIgnore); client.IgnoreAlreadyExists(err) != nil {
			errs = append(errs, fmt.Errorf("creating Machine %s: %w", machine.Name, err))
		}
	}
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

// dryRunChild creates a bootstrap or infrastructure object in a dry run. It returns the object, or nil if
// it was not accepted, together with all errors and warnings.
func (r *Reconciler) dryRunChild(ctx context.Context, s *statusBuilder, c childSource) (*unstructured.Unstructured, []error) {
	if err := r.checkContract(ctx, c); err != nil {
		return nil, []error{err}
	}
	obj, template, err := r.newChild(ctx, s.observed, c)
	if err != nil {
		return nil, []error{err}
	}
	errs := c.templateWarnings(template)
	err = r.dryRun(ctx, obj, metav1.FieldValidationStrict)
	if fields := unknownFields(err); fields != "" {
		errs = append(errs, &problem{v1alpha1.UnknownFieldReason, fmt.Sprintf("spec.%s: %s: %s in %s has no such field, so it is dropped when the object is created; correct or remove the field",
			c.specField(), fields, obj.GetKind(), obj.GetAPIVersion())})
		// Retry without strict validation, because an unknown field hides all other errors.
		err = r.dryRun(ctx, obj, metav1.FieldValidationIgnore)
	}
	switch {
	case apierrors.IsAlreadyExists(err) && s.machine == nil:
		return obj, append(errs, r.checkOwner(ctx, s, c))
	case client.IgnoreAlreadyExists(err) != nil:
		return nil, append(errs, c.wrapCreateError(obj, err))
	}
	return obj, errs
}

// checkOwner returns an error if the bootstrap or infrastructure object exists but does not belong to the
// ScheduledMachine.
func (r *Reconciler) checkOwner(ctx context.Context, s *statusBuilder, c childSource) error {
	obj, err := r.getChild(ctx, c.kind, s.sm, true)
	if err == nil && obj != nil && !s.ownsChild(obj) {
		return nameTaken(obj)
	}
	return err
}

// dryRun sends a dry-run create request. The API server validates the object before it checks for an
// existing object with the same name, so an AlreadyExists error means that the object is valid.
func (r *Reconciler) dryRun(ctx context.Context, o client.Object, validation string) error {
	kind := o.GetObjectKind().GroupVersionKind().GroupKind()
	if r.preflight.isBackingOff(kind) {
		return fmt.Errorf("postponing validation because a recent dry-run request to create the same resource type timed out: %w", context.DeadlineExceeded)
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	err := r.createObject(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, client.FieldValidation(validation))
	if ctx.Err() != nil {
		r.preflight.backOff(kind)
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

// dryRunBlocker matches webhook and quota errors that prevent the API server from completing a dry run.
var dryRunBlocker = regexp.MustCompile(`failed calling webhook .*|admission webhook .* does not support dry run|(exceeded|status unknown for) quota: [^,]+`)

// objectsValidCondition builds the ObjectsValid condition from the dry-run errors. The most severe error
// determines the reason. The message does not list the objects whose dry run was inconclusive, because on
// a busy API server that list varies, and every retry would write status.
func objectsValidCondition(errs []error) metav1.Condition {
	var messages, blockers []string
	reason, conclusive := "", true
	for _, err := range errs {
		if isInconclusive(err) {
			conclusive = false
			if found := dryRunBlocker.FindString(err.Error()); found != "" && !slices.Contains(blockers, found) {
				blockers = append(blockers, found)
			}
			continue
		}
		p := asProblem(v1alpha1.CreateFailedReason, err)
		if reason == "" || reasonRank[p.reason] < reasonRank[reason] {
			reason = p.reason
		}
		messages = append(messages, p.message)
	}
	const t = v1alpha1.ObjectsValidCondition
	switch {
	case len(messages) > 0 && reason != v1alpha1.TemplateWillGoReason:
		return newCondition(t, metav1.ConditionFalse, reason, strings.Join(messages, "; "))
	case !conclusive:
		return newCondition(t, metav1.ConditionUnknown, v1alpha1.ObjectsNotCheckedReason,
			"The dry run could not be completed and will be retried: "+cmp.Or(strings.Join(blockers, "; "), "the management cluster did not respond"))
	case len(messages) > 0:
		return newCondition(t, metav1.ConditionTrue, reason, strings.Join(messages, "; "))
	default:
		return newCondition(t, metav1.ConditionTrue, v1alpha1.ObjectsAcceptedReason, "")
	}
}

// reasonRank orders the reasons of ObjectsValid by severity, with the lowest rank being the most severe.
// Reasons that prevent the creation of a Machine are not listed and have rank 0.
var reasonRank = map[string]int{v1alpha1.UnknownFieldReason: 1, v1alpha1.TemplateWillGoReason: 2}

// isInconclusive reports whether an error is unrelated to the validity of the object. That includes
// transient errors, an unreachable API server or webhook, and a webhook that does not support dry runs.
func isInconclusive(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		var network net.Error // context.DeadlineExceeded also implements net.Error.
		return errors.As(err, &network) || errors.Is(err, context.Canceled)
	}
	switch code := status.Status().Code; code {
	case http.StatusUnauthorized, http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return true
	default:
		return code >= http.StatusInternalServerError ||
			dryRunBlocker.MatchString(err.Error())
	}
}

// templateWarnings returns warnings for a template that can be cloned now but is likely to cause problems
// later. The template is nil for an embedded object.
func (c childSource) templateWarnings(template *unstructured.Unstructured) []error {
	if template == nil {
		return nil
	}
	var warnings []error
	warn := func(detail string) {
		warnings = append(warnings, &problem{v1alpha1.TemplateWillGoReason, fmt.Sprintf("spec.%s: %s %s %s", c.specField(), template.GetKind(), template.GetName(), detail)})
	}
	if _, owned := template.GetLabels()[clusterv1.ClusterTopologyOwnedLabel]; owned {
		warn("belongs to a pool that is managed by a ClusterClass, and Cluster API deletes it when the pool's template changes; copy the template and refer to the copy")
	}
	if detail := providerTemplateWarning(template); detail != "" {
		warn(detail)
	}
	return warnings
}
