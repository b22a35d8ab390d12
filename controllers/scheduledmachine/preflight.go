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
	ctrl "sigs.k8s.io/controller-runtime"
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
	// recheckInterval is the longest time for which a successful check is trusted. templateRecheckInterval applies if
	// the spec refers to a template, because templates are routinely replaced and deleted.
	recheckInterval, templateRecheckInterval = time.Hour, 10 * time.Minute
)

// runPreflight creates the next Machine and its objects in a dry run, compares the spec with the Cluster, and reports
// the result in the ObjectsValid condition. The dry run happens after a spec change, when the result of the
// comparison changes, and periodically. It comes late in the reconcile so that it does not delay the creation or
// deletion of a Machine.
func (r *Reconciler) runPreflight(ctx context.Context, s *statusBuilder) {
	last := r.restorePreflightResult(s)
	if s.problem != nil && s.problem != s.versionBlocker || s.cluster == nil || isDeleting(s.cluster) || isDeleting(s.sm) || len(s.specErrors) > 0 {
		return // Skip the dry run if another problem must be fixed first, or if there will be no next Machine.
	}
	findings := r.compareWithCluster(ctx, s.observed)
	if last.isDue(s.now, findings) {
		s.preflightRetryAt = s.now.Add(minPreflightRetry) // This applies if too many other checks are in progress.
		r.preflight.runIfBelowLimit(func() {
			s.setCondition(objectsValidCondition(append(findings, r.dryRunAll(ctx, s)...)))
			last, s.preflightRetryAt = r.preflight.record(s.observed, findings), time.Time{}
		})
	}
	c := s.currentObjectsValid()
	switch {
	case c != nil && c.Status != metav1.ConditionTrue:
		// LastTransitionTime is in real time, so it cannot be compared with the injected clock.
		s.preflightRetryAt = s.now.Add(preflightRetryDelay(c.Reason, time.Since(c.LastTransitionTime.Time)))
	case s.preflightRetryAt.IsZero():
		s.preflightRetryAt = last.recheckAt
	}
	if c != nil && c.Reason == v1alpha1.ObjectsAcceptedReason {
		// Check for outdated API versions on every reconcile, because a provider upgrade can make a version outdated
		// without a spec change.
		c.Message = r.outdatedVersionWarnings(ctx, s)
		s.setCondition(*c)
	}
}

// preflightRetryDelay returns the delay before the next attempt of a check that has been failing for some time. An
// inconclusive check is retried sooner, because its cause, such as a busy API server, usually ends by itself.
func preflightRetryDelay(reason string, failingFor time.Duration) time.Duration {
	limit := maxPreflightRetry
	if reason == v1alpha1.ObjectsNotCheckedReason {
		limit = timedOutKindBackoff / 2
	}
	return min(max(failingFor, minPreflightRetry), limit)
}

// restorePreflightResult sets ObjectsValid to the latest result for the current spec, and returns that result or nil.
// After a restart, a success in the status counts as the latest result, so that not all checks are repeated at once.
func (r *Reconciler) restorePreflightResult(s *statusBuilder) *preflightResult {
	if last := r.preflight.lastResult(s.sm); last != nil {
		s.setCondition(last.condition)
		return last
	}
	if c := s.currentObjectsValid(); c != nil && c.Reason == v1alpha1.ObjectsAcceptedReason {
		return r.preflight.record(s.observed, nil)
	}
	return nil
}

// reportFailedCreation replaces a successful preflight result if the real creation was rejected. The check is repeated
// as soon as the creation succeeds or the window closes.
func (r *Reconciler) reportFailedCreation(s *statusBuilder, err error) {
	r.restorePreflightResult(s)
	if s.next.action == actionCreate && !isInconclusive(err) && conditions.IsTrue(s.sm, v1alpha1.ObjectsValidCondition) {
		s.setCondition(objectsValidCondition([]error{err}))
		r.preflight.record(s.observed, []error{err})
	}
}

// compareWithCluster returns the errors and warnings about the version and the failure domain of the next Machine.
func (r *Reconciler) compareWithCluster(ctx context.Context, o observed) []error {
	var findings []error
	p, err := r.readVersionProblem(ctx, o)
	switch {
	case p != nil && p.reason == v1alpha1.VersionSkewReason && o.waitsForControlPlane():
		findings = append(findings, p)
	case p != nil:
		findings = append(findings, warning{p})
	case err != nil:
		ctrl.LoggerFrom(ctx).V(2).Info("Checked the version against the Cluster only", "error", err.Error())
	}
	domains := make([]string, len(o.cluster.Status.FailureDomains))
	for i, domain := range o.cluster.Status.FailureDomains {
		domains[i] = domain.Name
	}
	if name := o.sm.Spec.FailureDomain; name != "" && len(domains) > 0 && !slices.Contains(domains, name) {
		findings = append(findings, warning{&problem{v1alpha1.UnknownFailureDomainReason, fmt.Sprintf(
			"spec.failureDomain: Cluster %s has no failure domain %s; use one of %s", o.cluster.Name, name, strings.Join(domains, ", "))}})
	}
	return findings
}

// warning is a finding of the preflight check that does not make ObjectsValid False.
type warning struct{ *problem }

func (w warning) Unwrap() error { return w.problem }

// isPreflightWarning reports whether a condition is ObjectsValid and has the reason of a warning.
func isPreflightWarning(c *metav1.Condition) bool {
	return c.Type == v1alpha1.ObjectsValidCondition && c.Status != metav1.ConditionFalse &&
		c.Reason != v1alpha1.ObjectsAcceptedReason && c.Reason != v1alpha1.ObjectsNotCheckedReason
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
func (o observed) currentObjectsValid() *metav1.Condition {
	if c := conditions.Get(o.sm, v1alpha1.ObjectsValidCondition); c != nil && c.ObservedGeneration == o.sm.Generation {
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
	if err == nil && next.version == "" && next.followsControlPlane() {
		err = warning{next.versionMissing("without a version installs the latest release")}
	}
	errs = append(errs, err)
	allAccepted := true
	for _, c := range s.sources.all() {
		accepted, childErrs := r.dryRunChild(ctx, s, c)
		allAccepted = allAccepted && accepted
		errs = append(errs, childErrs...)
	}
	if allAccepted {
		machine := next.newMachine()
		if err := r.dryRun(ctx, machine, metav1.FieldValidationIgnore); client.IgnoreAlreadyExists(err) != nil {
			errs = append(errs, fmt.Errorf("creating Machine %s: %w", machine.Name, err))
		}
	}
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

// dryRunChild creates a bootstrap or infrastructure object in a dry run. It reports whether the object was
// accepted, and returns all errors and warnings.
func (r *Reconciler) dryRunChild(ctx context.Context, s *statusBuilder, c childSource) (bool, []error) {
	if err := r.checkContract(ctx, c); err != nil {
		return false, []error{err}
	}
	obj, template, err := r.newChild(ctx, s.observed, c)
	if err != nil {
		return false, []error{err}
	}
	errs := c.templateWarnings(template)
	// Add the owner now, because the Cluster may be moved before the first window opens.
	if template != nil {
		errs = append(errs, r.ensureTemplateOwner(ctx, s.cluster, template))
	}
	err = r.dryRun(ctx, obj, metav1.FieldValidationStrict)
	if fields := unknownFields(err); fields != "" {
		errs = append(errs, &problem{v1alpha1.UnknownFieldReason, fmt.Sprintf("spec.%s: %s: %s in %s has no such field, so it is dropped when the object is created; correct or remove the field",
			c.specField(), fields, obj.GetKind(), obj.GetAPIVersion())})
		// Retry without strict validation, because an unknown field hides all other errors.
		err = r.dryRun(ctx, obj, metav1.FieldValidationIgnore)
	}
	switch {
	case apierrors.IsAlreadyExists(err) && s.machine == nil:
		return true, append(errs, r.checkOwner(ctx, s, c))
	case client.IgnoreAlreadyExists(err) != nil:
		return false, append(errs, c.wrapCreateError(obj, err))
	}
	return true, errs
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
	gvk, err := r.Client.GroupVersionKindFor(o) // A typed object such as a Machine does not contain its kind.
	if err != nil {
		return err
	}
	kind := gvk.GroupKind()
	if r.preflight.isBackingOff(kind) {
		return fmt.Errorf("postponing validation because a recent dry-run request to create the same resource type timed out: %w", context.DeadlineExceeded)
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	err = r.createObject(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, client.FieldValidation(validation))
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

// dryRunUnsupported is part of the API server's error message for a webhook that has side effects.
const dryRunUnsupported = "does not support dry run"

// dryRunBlocker matches webhook and quota errors that prevent the API server from completing a dry run.
var dryRunBlocker = regexp.MustCompile(`failed calling webhook .*|admission webhook .* ` + dryRunUnsupported + `|(exceeded|status unknown for) quota: [^,]+`)

// objectsValidCondition builds the ObjectsValid condition from the dry-run errors. The most severe error
// determines the reason. The message does not list the objects whose dry run was inconclusive, because on
// a busy API server that list varies, and every retry would write status.
func objectsValidCondition(errs []error) metav1.Condition {
	var messages, blockers []string
	reason, worst, conclusive := "", severityNone, true
	for _, err := range errs {
		if isInconclusive(err) {
			conclusive = false
			if found := dryRunBlocker.FindString(err.Error()); found != "" && !slices.Contains(blockers, found) {
				blockers = append(blockers, found)
			}
			continue
		}
		p := asProblem(v1alpha1.CreateFailedReason, err)
		if severity := severityOf(err, p.reason); severity > worst {
			reason, worst = p.reason, severity
		}
		messages = append(messages, p.message)
	}
	const t = v1alpha1.ObjectsValidCondition
	switch {
	case worst > severityWarning:
		return newCondition(t, metav1.ConditionFalse, reason, strings.Join(messages, "; "))
	case !conclusive:
		messages = append(messages, "The dry run could not be completed and will be retried: "+cmp.Or(strings.Join(blockers, "; "), "the management cluster did not respond"))
		return newCondition(t, metav1.ConditionUnknown, cmp.Or(reason, v1alpha1.ObjectsNotCheckedReason), strings.Join(messages, ". "))
	default:
		return newCondition(t, metav1.ConditionTrue, cmp.Or(reason, v1alpha1.ObjectsAcceptedReason), strings.Join(messages, "; "))
	}
}

// The severities of preflight findings, in ascending order.
const (
	severityNone = iota
	severityWarning
	severityFieldDropped
	severityNoMachine
)

func severityOf(err error, reason string) int {
	switch {
	case errors.As(err, &warning{}):
		return severityWarning
	case reason == v1alpha1.UnknownFieldReason:
		return severityFieldDropped
	default:
		return severityNoMachine
	}
}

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
		warnings = append(warnings, warning{&problem{v1alpha1.TemplateWillGoReason, fmt.Sprintf("spec.%s: %s %s %s", c.specField(), template.GetKind(), template.GetName(), detail)}})
	}
	if _, owned := template.GetLabels()[clusterv1.ClusterTopologyOwnedLabel]; owned {
		warn("belongs to a pool that is managed by a ClusterClass, and Cluster API deletes it when the pool's template changes; copy the template and refer to the copy")
	}
	if detail := providerTemplateWarning(template); detail != "" {
		warn(detail)
	}
	return warnings
}
