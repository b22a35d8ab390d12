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
	// dryRunTimeout bounds each dry run: a webhook that does not answer must not keep a worker from
	// edges. A busy API server may take longer than that for all that a check asks.
	dryRunTimeout = 2 * time.Second
	// silence is for how long nobody asks of a kind whose webhook did not.
	timedOutKindBackoff = time.Minute
	// checksAbreast is how many are checked at once. More would have the API server take longer than
	// dryRunTimeout for each, where many come at once, and keep it from what an edge asks for.
	maxConcurrentPreflights = 5
	// firstRecheck and lastRecheck bound how soon what did not pass is asked again. It is after as
	// long as it has not passed: templates raise no event that we could watch for.
	minPreflightRetry, maxPreflightRetry = 3 * time.Second, 10 * time.Minute
)

// check asks the management cluster whether it would take what the next Machine is made of, in a
// dry run, and says so in the condition ObjectsValid: once for each generation, and again
// until it would. It comes last in a reconcile: what an edge asks for is done by then.
func (r *Reconciler) runPreflight(ctx context.Context, s *statusBuilder) {
	last := r.preflight.lastResult(s.sm)
	if last != nil {
		s.setCondition(last.condition)
	}
	if s.problem != nil || s.cluster == nil || isDeleting(s.cluster) || isDeleting(s.sm) || len(s.specErrors) > 0 {
		return // What is told already is to be mended first, and what goes needs no next Machine.
	}
	// What is said of it is an event that brings the next reconcile, which need not ask again.
	if c := s.currentObjectsValid(); c == nil || c.Status != metav1.ConditionTrue && (last == nil || time.Since(last.checkedAt) > expectationTTL) {
		r.preflight.runIfBelowLimit(func() {
			s.setCondition(objectsValidCondition(r.dryRunAll(ctx, s)))
			r.preflight.record(s.sm, *s.currentObjectsValid(), time.Now())
		})
	}
	switch c := s.currentObjectsValid(); {
	case c == nil: // Others are asked of.
		s.preflightRetryAt = s.now.Add(minPreflightRetry)
	case c.Reason == v1alpha1.ObjectsAcceptedReason:
		c.Message = r.outdatedVersionWarnings(ctx, s) // A provider's upgrade says when, not an edit of the spec.
		s.setCondition(*c)
	case c.Status != metav1.ConditionTrue:
		// The condition's time is by the real clock, not by that of schedules.
		s.preflightRetryAt = s.now.Add(min(max(time.Since(c.LastTransitionTime.Time), minPreflightRetry), maxPreflightRetry))
	}
}

// outdated names embedded versions that still work, and what to write instead.
func (r *Reconciler) outdatedVersionWarnings(ctx context.Context, s *statusBuilder) string {
	var warnings []string
	for _, c := range s.sources.all() {
		if crd, err := r.getCRDMetadata(ctx, c.kind); err == nil {
			warnings = append(warnings, c.outdatedVersionWarning(crd.Labels))
		}
	}
	return strings.Join(slices.DeleteFunc(warnings, func(text string) bool { return text == "" }), "; ")
}

// outdated tells by the labels of the kind's CRD. A version that others have followed is served for
// some releases of its provider, and no Machine is made after that.
func (c childSource) outdatedVersionWarning(labels map[string]string) string {
	if c.embedded == nil {
		return ""
	}
	gvk, newest := schema.FromAPIVersionAndKind(c.embedded.APIVersion, c.embedded.Kind), contractVersion(labels)
	if newest == "" || version.CompareKubeAwareVersionStrings(gvk.Version, newest) >= 0 {
		return ""
	}
	return fmt.Sprintf("spec.%s.apiVersion: %s is outdated, and a later release of its provider will refuse it; write %s, with the fields of that version",
		c.specField(), c.embedded.APIVersion, gvk.GroupKind().WithVersion(newest).GroupVersion())
}

// objectsValid is the condition where it speaks of the present spec.
func (s *statusBuilder) currentObjectsValid() *metav1.Condition {
	if c := conditions.Get(s.sm, v1alpha1.ObjectsValidCondition); c != nil && c.ObservedGeneration == s.sm.Generation {
		return c
	}
	return nil
}

// try makes the next Machine and its two children in a dry run, and returns all that is wrong.
func (r *Reconciler) dryRunAll(ctx context.Context, s *statusBuilder) []error {
	var errs []error
	if s.machine == nil {
		if _, ok := s.nameConflict.(*clusterv1.Machine); ok { // Of its objects is asked below.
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

// tryChild returns the child as it would be made, nil where it would not.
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
		errs = append(errs, &problem{v1alpha1.UnknownFieldReason, fmt.Sprintf("spec.%s: %s: %s in %s has no such field, and Machines are made without it; correct it, or leave it out",
			c.specField(), fields, obj.GetKind(), obj.GetAPIVersion())})
		err = r.dryRun(ctx, obj, metav1.FieldValidationIgnore) // That answer hid all others.
	}
	switch {
	case apierrors.IsAlreadyExists(err) && s.machine == nil:
		return obj, append(errs, r.checkOwner(ctx, s, c))
	case client.IgnoreAlreadyExists(err) != nil:
		return nil, append(errs, c.wrapCreateError(obj, err))
	}
	return obj, errs
}

// checkOwner refuses a child that is there and somebody else's.
func (r *Reconciler) checkOwner(ctx context.Context, s *statusBuilder, c childSource) error {
	obj, err := r.getChild(ctx, c.kind, s.sm, true)
	if err == nil && obj != nil && !s.ownsChild(obj) {
		return nameTaken(obj)
	}
	return err
}

// dryRun has the API server check an object, which it does before it looks whether one of that
// name exists.
func (r *Reconciler) dryRun(ctx context.Context, o client.Object, validation string) error {
	kind := o.GetObjectKind().GroupVersionKind().GroupKind()
	if r.preflight.isBackingOff(kind) {
		return fmt.Errorf("not asked now: %w", context.DeadlineExceeded)
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	err := r.createObject(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, client.FieldValidation(validation))
	if ctx.Err() != nil {
		r.preflight.backOff(kind)
	}
	return err
}

// unknownFields reads out of a refusal which fields would be dropped, as the API server writes it:
// unknown field "spec.simulatd", unknown field "spec.x".
func unknownFields(err error) string {
	const strict = "strict decoding error: "
	if !apierrors.IsBadRequest(err) {
		return ""
	}
	_, fields, _ := strings.Cut(err.Error(), strict)
	return fields
}

// obstacle is what keeps the API server from judging objects until somebody mends it.
var dryRunBlocker = regexp.MustCompile(`failed calling webhook .*|admission webhook .* does not support dry run|(exceeded|status unknown for) quota: [^,]+`)

// verdict sums up what is wrong. What keeps a Machine from being made gives the reason. Which objects
// were not judged is not said: on a busy API server they are others each time, and status would be
// written as often as it is asked.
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
			"It is asked again: "+cmp.Or(strings.Join(blockers, "; "), "the management cluster gave no answer"))
	case len(messages) > 0:
		return newCondition(t, metav1.ConditionTrue, reason, strings.Join(messages, "; "))
	default:
		return newCondition(t, metav1.ConditionTrue, v1alpha1.ObjectsAcceptedReason, "")
	}
}

// rank orders what can be wrong: of several the least counts, which keeps a Machine from being made.
var reasonRank = map[string]int{v1alpha1.UnknownFieldReason: 1, v1alpha1.TemplateWillGoReason: 2}

// noAnswer tells whether an error says nothing of the objects: the API server, or a webhook that it
// asks, did not answer or cannot do so in a dry run, or it is a matter of the moment.
func isInconclusive(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		var network net.Error // The end of a context is one, too.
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

// doubts are why a template that can be cloned today is the wrong one. It is nil where the object comes
// from none.
func (c childSource) templateWarnings(template *unstructured.Unstructured) []error {
	if template == nil {
		return nil
	}
	var warnings []error
	warn := func(detail string) {
		warnings = append(warnings, &problem{v1alpha1.TemplateWillGoReason, fmt.Sprintf("spec.%s: %s %s %s", c.specField(), template.GetKind(), template.GetName(), detail)})
	}
	if _, owned := template.GetLabels()[clusterv1.ClusterTopologyOwnedLabel]; owned {
		warn("belongs to a pool of a ClusterClass, and Cluster API deletes it as soon as the pool has another; copy it under a name of your own")
	}
	if detail := providerTemplateWarning(template); detail != "" {
		warn(detail)
	}
	return warnings
}
