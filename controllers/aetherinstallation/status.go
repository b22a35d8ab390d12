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

package aetherinstallation

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

var (
	// errSilent: the workload cluster leaves health probes unanswered. No request is sent,
	// since it would hold a worker until it times out.
	errUnreachable = errors.New("the workload cluster does not answer")
	// errManagement marks errors that are none of the workload cluster's.
	errManagement = errors.New("management cluster")
)

// conflictRetry is the pause after somebody else was quicker in a workload cluster.
const conflictRetry = 50 * time.Millisecond

func (s *scope) set(conditionType string, is metav1.ConditionStatus, reason, message string) {
	status.Set(s.installation, metav1.Condition{Type: conditionType, Status: is, Reason: reason, Message: message})
}

// unknown: nothing can be said of the workload cluster.
func (s *scope) unknown(reason, message string) {
	for _, t := range []string{v1alpha1.AppliedCondition, v1alpha1.AgentsReadyCondition, v1alpha1.GuardReadyCondition} {
		s.set(t, metav1.ConditionUnknown, reason, message)
	}
}

// remedy is what helps where Aether cannot be removed.
const remedy = "delete the Cluster, or set spec.deletionPolicy to Orphan, if this cannot be mended"

// correction comes before that where spec may be the cause: with Orphan its nodes would start no Pods.
const correction = "; if that is due to spec, correct it in this AetherInstallation; " + remedy

// explain says in the conditions what an error means, and when to try again. Addresses and
// times stay in the log, since a message that is another each time would be a write each
// time.
func (r *Reconciler) explain(ctx context.Context, s *scope, err error) (ctrl.Result, error) {
	switch {
	case errors.Is(err, errManagement):
		return ctrl.Result{}, err
	case apierrors.IsConflict(err):
		s.untold = true
		return ctrl.Result{RequeueAfter: conflictRetry}, nil
	case meta.IsNoMatchError(err):
		s.failed(fmt.Sprintf("%v: Aether needs Kubernetes 1.30 or later", err))
		return ctrl.Result{}, err
	case isRejection(err):
		s.failed(fmt.Sprintf("The workload cluster refused: %v", err))
		return ctrl.Result{}, err
	}
	if r.Clusters.Untried(ctx, s.cluster) {
		s.untold = true // A rollout would go on to the next cluster if this one were said not to answer.
		return ctrl.Result{RequeueAfter: access.Retry}, nil
	}
	message := fmt.Sprintf("Workload cluster %s cannot be reached: %s", s.installation.Spec.ClusterName, r.Clusters.WhyUnreachable(ctx, s.key))
	if s.removing {
		message += ". Aether is taken off it once it can be; " + remedy
	}
	s.unknown(v1alpha1.ClusterUnreachableReason, message)
	switch {
	case errors.Is(err, clustercache.ErrClusterNotConnected):
		return ctrl.Result{}, nil // The connection is an event.
	case errors.Is(err, errUnreachable), access.TimedOut(err):
		return ctrl.Result{RequeueAfter: access.Retry}, nil
	}
	return ctrl.Result{}, err
}

// isRefusal tells whether an API server answered that it does not want to, rather than that
// it cannot or not now.
func isRejection(err error) bool {
	var answer apierrors.APIStatus
	return errors.As(err, &answer) && !apierrors.IsUnauthorized(err) && !apierrors.IsTooManyRequests(err) &&
		!apierrors.IsServiceUnavailable(err) && !apierrors.IsServerTimeout(err) && !apierrors.IsTimeout(err)
}

func (s *scope) failed(message string) {
	if s.removing {
		message += correction
	}
	s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.ApplyFailedReason, message)
}

// sum says in Ready what keeps Aether from running, or that it runs.
func (s *scope) sum() {
	i := s.installation
	i.Status.ObservedGeneration = i.Generation
	if applied := conditions.GetReason(i, v1alpha1.AppliedCondition); s.settled && (applied == v1alpha1.AetherAppliedReason || applied == v1alpha1.RemovingReason) {
		i.Status.ReadyGeneration = i.Generation
	}
	for _, t := range []string{v1alpha1.AppliedCondition, v1alpha1.AgentsReadyCondition, v1alpha1.GuardReadyCondition} {
		c := conditions.Get(i, t)
		switch {
		case c == nil:
			s.set(v1alpha1.ReadyCondition, metav1.ConditionUnknown, v1alpha1.StartingReason, "Waiting for "+t)
			return
		case c.Status != metav1.ConditionTrue:
			s.set(v1alpha1.ReadyCondition, c.Status, c.Reason, c.Message)
			return
		}
	}
	s.set(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
}

// part is all of an AetherInstallation's status. News is that Aether runs, and what a person has to mend.
var part = status.OwnedFields[*v1alpha1.AetherInstallation]{
	Copy: func(from, to *v1alpha1.AetherInstallation) { to.Status = from.Status },
	Events: func(before, now *v1alpha1.AetherInstallation, tell status.EmitFunc) {
		if now.Status.ReadyGeneration != before.Status.ReadyGeneration && conditions.IsTrue(now, v1alpha1.ReadyCondition) && !conditions.IsTrue(before, v1alpha1.ReadyCondition) {
			tell(corev1.EventTypeNormal, v1alpha1.InstalledEvent, fmt.Sprintf("Aether %s runs on Cluster %s", now.Spec.Release, now.Spec.ClusterName))
		}
		if conditions.IsFalse(now, v1alpha1.AppliedCondition) && status.NeedsUserAction(conditions.GetReason(now, v1alpha1.AppliedCondition)) {
			tell(corev1.EventTypeWarning, v1alpha1.InstallationFailedEvent, conditions.GetMessage(now, v1alpha1.AppliedCondition))
		}
	},
}
