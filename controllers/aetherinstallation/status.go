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

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

var (
	// errUnreachable is returned instead of sending a request to a cluster whose connection is down.
	// The request would block a worker until it timed out.
	errUnreachable = errors.New("the workload cluster is unreachable")
	// errManagement wraps errors that come from the management cluster, not from the workload cluster.
	errManagement = errors.New("management cluster")
)

const (
	// conflictRetryDelay is the delay before retrying after a write conflict in a workload cluster.
	conflictRetryDelay = 50 * time.Millisecond

	// skipUninstallHint tells users how to give up on an uninstall that cannot finish.
	skipUninstallHint = "If the uninstall cannot finish, delete the Cluster or set spec.deletionPolicy to Orphan"
	// fixCauseHint is the advice for a failing uninstall. It suggests fixing the cause before resorting to
	// deletionPolicy Orphan, which can leave Nodes with a broken agent and unable to start Pods.
	fixCauseHint = "If a quota or a policy rejects the Pods, exempt the namespace " + agent.Namespace + " from it. " +
		"If the spec is the cause, fix it in this AetherInstallation. " + skipUninstallHint
)

// summarizedConditions are the conditions that Ready summarizes, in order of precedence.
var summarizedConditions = []string{v1alpha1.AppliedCondition, v1alpha1.AgentsReadyCondition, v1alpha1.GuardReadyCondition}

func (s *scope) setCondition(conditionType string, value metav1.ConditionStatus, reason, message string) {
	status.Set(s.installation, metav1.Condition{Type: conditionType, Status: value, Reason: reason, Message: message})
}

func (s *scope) markNotApplied(reason, message string) {
	s.setCondition(v1alpha1.AppliedCondition, metav1.ConditionFalse, reason, message)
}

func (s *scope) markApplyFailed(message string) {
	if s.deleting {
		message += ". " + fixCauseHint
	}
	s.markNotApplied(v1alpha1.ApplyFailedReason, message)
}

// markAllUnknown sets all conditions that describe the workload cluster to Unknown.
func (s *scope) markAllUnknown(reason, message string) {
	for _, conditionType := range summarizedConditions {
		s.setCondition(conditionType, metav1.ConditionUnknown, reason, message)
	}
}

// handleError reports a reconcile error in the conditions and decides when to retry. Connection errors
// are only logged: their addresses and timestamps would cause a status write on every attempt.
func (r *Reconciler) handleError(ctx context.Context, s *scope, err error) (statusAction, ctrl.Result, error) {
	switch {
	case errors.Is(err, errManagement):
		return updateStatus, ctrl.Result{}, err
	case apierrors.IsConflict(err):
		return skipStatusUpdate, ctrl.Result{RequeueAfter: conflictRetryDelay}, nil
	case meta.IsNoMatchError(err):
		s.markNotApplied(v1alpha1.UnsupportedClusterReason, fmt.Sprintf(
			"Aether needs Kubernetes 1.30 or later. Upgrade the cluster, or exclude it from the AetherAddon's clusterSelector: %v", err))
		return updateStatus, ctrl.Result{}, err
	case isRejection(err):
		s.markApplyFailed(fmt.Sprintf("The workload cluster rejected a request: %v", err))
		return updateStatus, ctrl.Result{}, err
	case r.Clusters.Untried(s.cluster):
		// No connection has been attempted yet. Reporting the cluster as unreachable would let the rollout skip it.
		return skipStatusUpdate, ctrl.Result{RequeueAfter: workload.RetryInterval}, nil
	}

	message := fmt.Sprintf("Workload cluster %s is unreachable: %s", s.installation.Spec.ClusterName, workload.ExplainFailure(ctx, r.Clusters, s.cluster, err))
	if s.deleting {
		message += ". Aether will be uninstalled when the cluster is reachable again. " + skipUninstallHint
	}

	s.markAllUnknown(v1alpha1.ClusterUnreachableReason, message)
	switch {
	case errors.Is(err, clustercache.ErrClusterNotConnected):
		return updateStatus, ctrl.Result{}, nil // The next connection triggers a reconcile.
	case errors.Is(err, errUnreachable) || workload.TimedOut(err):
		return updateStatus, ctrl.Result{RequeueAfter: workload.RetryInterval}, nil
	}
	return updateStatus, ctrl.Result{}, err
}

// isRejection reports whether the API server rejected the request itself, as opposed to being
// unavailable, overloaded or unable to authenticate the client.
func isRejection(err error) bool {
	return errors.As(err, new(apierrors.APIStatus)) && !apierrors.IsUnauthorized(err) && !apierrors.IsTooManyRequests(err) &&
		!apierrors.IsServiceUnavailable(err) && !apierrors.IsServerTimeout(err) && !apierrors.IsTimeout(err)
}

// summarizeStatus sets observedGeneration, readyGeneration and the Ready condition.
func (s *scope) summarizeStatus() {
	i := s.installation
	i.Status.ObservedGeneration = i.Generation
	if applied := conditions.GetReason(i, v1alpha1.AppliedCondition); s.rolloutDone && (applied == v1alpha1.AetherAppliedReason || applied == v1alpha1.RemovingReason) {
		i.Status.ReadyGeneration = i.Generation
	}

	for _, t := range summarizedConditions {
		c := conditions.Get(i, t)
		switch {
		case c == nil:
			s.setCondition(v1alpha1.ReadyCondition, metav1.ConditionUnknown, v1alpha1.StartingReason, "Waiting for the "+t+" condition to be reported")
			return
		case c.Reason == v1alpha1.ManagerGuardsReason: // GuardReady is the last condition.
			s.setCondition(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, c.Message)
			return
		case c.Status != metav1.ConditionTrue:
			s.setCondition(v1alpha1.ReadyCondition, readyStatus(i, c), c.Reason, c.Message)
			return
		}
	}
	s.setCondition(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
}

// readyStatus returns the status that Ready takes from a condition that is not True. It is Unknown while Aether cannot
// begin to start. The start then changes lastTransitionTime, so that the wait does not count toward its time limit.
func readyStatus(i *v1alpha1.AetherInstallation, cause *metav1.Condition) metav1.ConditionStatus {
	if health.WaitsToStart(i, cause.Reason) {
		return metav1.ConditionUnknown
	}
	return cause.Status
}

// ownedStatus declares that this controller owns the whole status. It emits an Event when a new spec
// becomes Ready, and a Warning for each problem that needs user action.
var ownedStatus = status.OwnedFields[*v1alpha1.AetherInstallation]{
	Copy: func(from, to *v1alpha1.AetherInstallation) { to.Status = from.Status },
	Events: func(before, after *v1alpha1.AetherInstallation, emit status.EmitFunc) {
		becameReady := conditions.IsTrue(after, v1alpha1.ReadyCondition) && !conditions.IsTrue(before, v1alpha1.ReadyCondition)
		if becameReady && after.Status.ReadyGeneration != before.Status.ReadyGeneration {
			emit(corev1.EventTypeNormal, v1alpha1.InstalledEvent, fmt.Sprintf("Aether %s is running in Cluster %s", after.Spec.Release, after.Spec.ClusterName))
		}
		if conditions.IsTrue(after, aether.PodsBypassedCondition) && !conditions.IsTrue(before, aether.PodsBypassedCondition) {
			emit(corev1.EventTypeWarning, aether.PodsBypassedReason, conditions.GetMessage(after, aether.PodsBypassedCondition))
		}
		for _, t := range summarizedConditions {
			if conditions.IsFalse(after, t) && status.NeedsUserAction(conditions.GetReason(after, t)) {
				emit(corev1.EventTypeWarning, v1alpha1.InstallationFailedEvent, conditions.GetMessage(after, t))
			}
		}
	},
}
