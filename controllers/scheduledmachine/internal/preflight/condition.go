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
	"cmp"
	"errors"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Current returns the ObjectsValid condition, or nil if it is missing or describes an older generation.
func Current(sm *v1alpha1.ScheduledMachine) *metav1.Condition {
	c := conditions.Get(sm, v1alpha1.ObjectsValidCondition)
	if c != nil && c.ObservedGeneration == sm.Generation {
		return c
	}
	return nil
}

// warning is a finding of the preflight check that does not make ObjectsValid False.
type warning struct{ *status.Problem }

func (w warning) Unwrap() error { return w.Problem }

// IsWarning reports whether a condition is ObjectsValid and has the reason of a warning.
func IsWarning(c *metav1.Condition) bool {
	mayWarn := c.Type == v1alpha1.ObjectsValidCondition && c.Status != metav1.ConditionFalse
	hasNoFinding := c.Reason == v1alpha1.ObjectsAcceptedReason || c.Reason == v1alpha1.ObjectsNotCheckedReason
	return mayWarn && !hasNoFinding
}

// objectsValidCondition builds the ObjectsValid condition from the dry-run errors. The most severe error
// determines the reason. The message does not list the objects whose dry run was inconclusive, because on
// a busy API server that list varies, and every retry would write status.
func objectsValidCondition(errs []error) metav1.Condition {
	var messages, blockers []string
	var reason string
	worst := severityNone
	conclusive := true
	for _, err := range errs {
		if providers.IsInconclusive(err) {
			conclusive = false
			found := providers.DryRunBlocker.FindString(err.Error())
			if found != "" && !slices.Contains(blockers, found) {
				blockers = append(blockers, found)
			}
			continue
		}

		p := status.AsProblem(v1alpha1.CreateFailedReason, err)
		severity := severityOf(err, p.Reason)
		if severity > worst {
			reason, worst = p.Reason, severity
		}
		messages = append(messages, p.Message)
	}

	const t = v1alpha1.ObjectsValidCondition
	switch {
	case worst > severityWarning:
		return metav1.Condition{Type: t, Status: metav1.ConditionFalse, Reason: reason, Message: strings.Join(messages, "; ")}
	case !conclusive:
		messages = append(messages, "The dry run could not be completed and will be retried: "+cmp.Or(strings.Join(blockers, "; "), "the management cluster did not respond"))
		return metav1.Condition{Type: t, Status: metav1.ConditionUnknown, Reason: cmp.Or(reason, v1alpha1.ObjectsNotCheckedReason), Message: strings.Join(messages, ". ")}
	default:
		return metav1.Condition{Type: t, Status: metav1.ConditionTrue, Reason: cmp.Or(reason, v1alpha1.ObjectsAcceptedReason), Message: strings.Join(messages, "; ")}
	}
}

// The severities of preflight findings, in ascending order.
const (
	severityNone = iota
	severityPassing
	severityWarning
	severityFieldDropped
	severityNoMachine
)

func severityOf(err error, reason string) int {
	isWarning := errors.As(err, &warning{})
	switch {
	case isWarning && reason == v1alpha1.ControlPlaneNotStableReason: // It raises no alert, so it must not hide a warning that does.
		return severityPassing
	case isWarning:
		return severityWarning
	case reason == v1alpha1.UnknownFieldReason:
		return severityFieldDropped
	default:
		return severityNoMachine
	}
}
