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

// Package preflight finds out, before a window opens, whether a ScheduledMachine's next Machine can be created
// and can join its cluster. It reports the result in the ObjectsValid condition.
package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// dryRunTimeout limits each dry-run request, so that an unresponsive webhook cannot keep a worker from
	// handling schedule transitions. The limit is per request because the dry runs of all objects together can
	// take longer on a busy API server.
	dryRunTimeout = 2 * time.Second
	// timedOutKindBackoff is how long dry runs of a kind are skipped in a namespace after one of them has timed out.
	timedOutKindBackoff = time.Minute
	// maxConcurrentPreflights limits the number of concurrent preflight checks. Without a limit, a burst of
	// checks would overload the API server, which makes dry runs time out and delays the creation of Machines.
	maxConcurrentPreflights = 5
	// minPreflightRetry and maxPreflightRetry bound the delay before a failed preflight check is retried.
	// Within these bounds, the delay equals the time for which the check has been failing. Polling is needed
	// because templates are not watched.
	minPreflightRetry, maxPreflightRetry = 3 * time.Second, 10 * time.Minute
	// sharedDryRunMaxAge is how long an accepted dry run serves the repeated checks of equal objects.
	sharedDryRunMaxAge = time.Hour
)

// Subject is the ScheduledMachine to check.
type Subject struct {
	// ScheduledMachine receives the ObjectsValid condition.
	ScheduledMachine *v1alpha1.ScheduledMachine
	Cluster          *clusterv1.Cluster
	Sources          providers.Pair[providers.Source]
	Objects          providers.Client
	// FromPool has the values that the pool in spec.templatesFrom supplies.
	FromPool templates.Supplied
	// Machine is the current Machine, or nil.
	Machine *clusterv1.Machine
	// Now comes from the clock that evaluates schedules.
	Now time.Time
	// NextWindow is the time at which the next Machine will be created, or zero if there is none.
	NextWindow time.Time
	// NoticeWarning describes a problem with spec.shutdownNotice, or is empty.
	NoticeWarning string
	// EditedTemplates has the versions of the templates that are known to have changed. They are checked without waiting for a poll.
	EditedTemplates providers.Pair[string]
}

// spec returns the spec with the values of the pool.
func (s Subject) spec() v1alpha1.ScheduledMachineSpec {
	return s.FromPool.Fill(s.ScheduledMachine.Spec)
}

// WithRecentReads returns a subject whose reads may reuse a recent response, which saves requests while polling.
func (s Subject) WithRecentReads() Subject {
	s.Objects.Freshness = s.polling().freshness(s.Now)
	return s
}

// Builder builds the next Machine and its objects without creating them.
type Builder interface {
	// Child returns the bootstrap or infrastructure object, and its template if it has one.
	Child(context.Context, providers.Client, providers.Source) (obj, template *unstructured.Unstructured, err error)
	// Machine returns the Machine with the given Kubernetes version.
	Machine(version string) *clusterv1.Machine
	// CheckNames returns errors if unrelated objects have the name of the Machine or of its bootstrap Secret.
	CheckNames(context.Context) []error
	// CheckOwner returns an error if an existing bootstrap or infrastructure object has another owner. It reads the
	// cache unless live is true.
	CheckOwner(ctx context.Context, c providers.Source, live bool) error
}

// Run creates the next Machine and its objects in a dry run, compares the spec with the Cluster, and reports
// the result in the ObjectsValid condition. The dry run happens after a spec change, when the result of the
// comparison, the pool or a template changes, and before each window. Run returns the time at which to call it again,
// and the templates that the Cluster should own but does not.
func (r *Checker) Run(ctx context.Context, s Subject, next Builder) (retryAt time.Time, unowned []*unstructured.Unstructured) {
	if s.FromPool.Problem != nil {
		findings := []error{s.FromPool.Problem}
		status.Set(s.ScheduledMachine, objectsValidCondition(findings))
		r.record(s, findings)
		return time.Time{}, nil // Pools are watched.
	}

	last := r.restore(s)
	if last != nil && last.isExpired {
		last = nil
	}

	compared := s
	if last.isSuccess() && !last.hasFindings() { // Otherwise, the user may be waiting for the result of an edit or a repair.
		compared = s.WithRecentReads()
	}

	findings := r.compareWithCluster(ctx, compared)
	if s.NoticeWarning != "" {
		findings = append(findings, warning{status.NewProblem(v1alpha1.MachineNoticeTooLongReason, s.NoticeWarning)})
	}
	if last.isDue(ctx, s, findings) {
		retryAt = s.Now.Add(minPreflightRetry) // This applies if too many other checks are in progress.
		r.runIfBelowLimit(func() {
			run := r.newDryRuns(s, next, last)
			errs := slices.Concat(findings, run.all(ctx))
			status.Set(s.ScheduledMachine, objectsValidCondition(errs))
			last = r.record(s, findings)
			last.errs = errs
			unowned = run.unowned
			last.templates = run.templates
			retryAt = time.Time{}
		})
	}

	c := Current(s.ScheduledMachine)
	switch {
	case c != nil && c.Status != metav1.ConditionTrue:
		retryAt = s.retryTime(*c)
	case retryAt.IsZero():
		retryAt = last.pollAt
	}

	if c != nil && c.Reason == v1alpha1.ObjectsAcceptedReason {
		// Check for outdated API versions on every reconcile, because a provider upgrade can make a version outdated
		// without a spec change.
		c.Message = outdatedVersionWarnings(ctx, s)
		status.Set(s.ScheduledMachine, *c)
	}
	return retryAt, unowned
}

// AddErrors adds errors to the result of the check that has just run. It returns the time at which to call Run again.
func (r *Checker) AddErrors(s Subject, errs []error) time.Time {
	last := r.lastResult(s.ScheduledMachine)
	status.Set(s.ScheduledMachine, objectsValidCondition(slices.Concat(last.errs, errs)))
	last.condition = *Current(s.ScheduledMachine)
	return s.retryTime(last.condition)
}

// retryTime returns when to repeat a check that has not succeeded. LastTransitionTime is in real time, so it cannot be
// compared with the injected clock.
func (s Subject) retryTime(c metav1.Condition) time.Time {
	return s.Now.Add(preflightRetryDelay(c.Reason, time.Since(c.LastTransitionTime.Time)))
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

// Restore sets ObjectsValid to the latest result for the current spec, without a new check.
func (r *Checker) Restore(s Subject) { r.restore(s) }

// restore is like Restore, and returns the result or nil.
// After a restart, a success in the status counts as the latest result, so that not all checks are repeated at once.
// The pool may have changed since, so that success does not count if it could cause the replacement of a Machine.
func (r *Checker) restore(s Subject) *checkResult {
	last := r.lastResult(s.ScheduledMachine)
	if last != nil {
		status.Set(s.ScheduledMachine, last.condition)
		last.pollAt = instants.Earliest(last.pollAt, s.nextPoll(last.checked)) // The next window may have moved.
		return last
	}

	awaitsHost := s.Machine != nil && s.Machine.Spec.ProviderID == ""
	mayBeReplaced := awaitsHost && s.FromPool.Pool != ""
	stored := Current(s.ScheduledMachine)
	wasAccepted := stored != nil && stored.Reason == v1alpha1.ObjectsAcceptedReason
	if !wasAccepted || mayBeReplaced {
		return nil
	}

	restored := r.record(s, nil)
	restored.checked = time.Time{} // The time of that check is unknown, so the first poll repeats it.
	restored.pollAt = instants.Earliest(restored.pollAt, s.Now.Add(restartDelay+s.spreadOver(restartSpread)))
	return restored
}

// ReportFailedCreation replaces a preflight result that the real creation has disproved. The check is repeated as
// soon as the creation succeeds or the window closes.
func (r *Checker) ReportFailedCreation(s Subject, err error) {
	r.restore(s)
	found := objectsValidCondition([]error{err})
	stored := ptr.Deref(Current(s.ScheduledMachine), found)
	differs := stored.Status != found.Status || stored.Reason != found.Reason
	isRefuted := differs && !providers.IsInconclusive(err)
	poolHasReturned := stored.Reason == v1alpha1.PoolNotFoundReason && s.FromPool.Problem == nil
	if isRefuted || poolHasReturned {
		status.Set(s.ScheduledMachine, found)
		r.record(s, []error{err})
	}
}

// compareWithCluster returns the errors and warnings about the version and the failure domain of the next Machine.
func (r *Checker) compareWithCluster(ctx context.Context, s Subject) []error {
	var findings []error
	controlPlane := r.knownControlPlane(ctx, s)
	p := s.versionProblem(ctx, controlPlane)
	isSkewed := p != nil && p.Reason == v1alpha1.VersionSkewReason
	coversKubelet := isSkewed && IsSameMinor(KubeletVersion(s.Machine), s.spec().Version)
	kubelet := s.kubeletProblem(controlPlane)
	if kubelet != nil && !coversKubelet {
		findings = append(findings, warning{kubelet})
	}

	switch {
	case isSkewed && s.HasSkewPolicyWait():
		findings = append(findings, p)
	case p != nil:
		findings = append(findings, warning{p})
	}

	domains := lists.Map(s.Cluster.Status.FailureDomains, func(domain clusterv1.FailureDomain) string { return domain.Name })
	name := s.spec().FailureDomain
	canCheckDomain := name != "" && len(domains) > 0
	if canCheckDomain && !slices.Contains(domains, name) {
		findings = append(findings, warning{status.NewProblem(v1alpha1.UnknownFailureDomainReason, fmt.Sprintf(
			"%s: Cluster %s has no failure domain %s; use one of %s", s.FromPool.FailureDomainField(), s.Cluster.Name, name, strings.Join(domains, ", ")))})
	}
	return findings
}

// outdatedVersionWarnings returns warnings for embedded objects that use an outdated but still served API
// version.
func outdatedVersionWarnings(ctx context.Context, s Subject) string {
	var warnings []string
	for _, c := range s.Sources.All() {
		if crd, err := s.Objects.CRDMetadata(ctx, c.Kind); err == nil {
			warnings = append(warnings, outdatedVersionWarning(c, crd.Labels))
		}
	}
	return sentences.JoinWith("; ", warnings...)
}

// outdatedVersionWarning returns a warning if the contract labels of the CRD list a newer API version than
// the embedded object uses. Providers eventually stop serving old versions, and Machine creation then
// fails.
func outdatedVersionWarning(c providers.Source, labels map[string]string) string {
	if c.Embedded == nil {
		return ""
	}
	gvk, newest := schema.FromAPIVersionAndKind(c.Embedded.APIVersion, c.Embedded.Kind), providers.ContractVersion(labels)
	if newest == "" || version.CompareKubeAwareVersionStrings(gvk.Version, newest) >= 0 {
		return ""
	}
	return fmt.Sprintf("spec.%s.apiVersion: %s is outdated, and a later release of its provider will reject it; use apiVersion %s and update the fields to match",
		c.SpecField(), c.Embedded.APIVersion, gvk.GroupKind().WithVersion(newest).GroupVersion())
}
