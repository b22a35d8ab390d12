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

// Package booking reports the status of Bookings, and deletes them after their end. It starts no Machine: the
// controllers of pools and ScheduledMachines read Bookings as windows of their schedules.
package booking

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ControllerName identifies the [Reconciler] in logs and metrics.
const ControllerName = "booking"

// maxWrites limits the status writes of one reconcile, so that a Cluster with many Bookings does not hold a worker or
// write outdated results.
const maxWrites = 100

// Read Bookings, which add windows to the schedules of pools and ScheduledMachines.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=bookings,verbs=get;list;watch

// Report whether the booked Nodes are usable.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=bookings/status,verbs=patch

// Warn about Bookings that have a problem.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler writes the status of Bookings. A request names a Cluster, so that its pools are read once for all its
// Bookings. The manager's cache must have the indexes of [schedules.AddIndexes].
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads the Nodes of workload clusters.
	Nodes    *workload.Nodes
	Recorder record.EventRecorder
	Clock    clock.PassiveClock
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
	// VariableEnabled is true if the ClusterClass variable named schedule also affects the size of pools.
	VariableEnabled bool

	// whyUnschedulable and readNode read one Node through Nodes.
	whyUnschedulable report.WhyUnschedulableFunc
	readNode         report.ReadNodeFunc
	// awaitsNodes reports whether the unread Nodes of a Cluster are about to arrive.
	awaitsNodes func(client.ObjectKey) bool
	knownOutage report.KnownOutageFunc
	// lookupNodes is optional.
	lookupNodes report.LookupNodesFunc
	explainer   *stuck.Explainer
	// booked has the key of each Cluster that had Bookings at its last reconcile.
	booked sync.Map
}

// update is a Booking before and after a change of its status.
type update struct{ before, after *v1alpha1.Booking }

// Reconcile updates the status of the Bookings of one Cluster, except those that have been reported as ended.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(req.Namespace, req.Name)))

	r.booked.Store(req.NamespacedName, true) // A change during the reconcile must cause another one.
	cluster, err := inputs.ReadCluster(ctx, r.Client, req.Namespace, req.Name)
	if err != nil {
		return ctrl.Result{}, err
	}

	evaluator := &schedules.Evaluator{Reader: pool.Indexed(r.Client), Now: r.Clock.Now()}
	set, err := evaluator.Bookings(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}

	all := slices.Concat(set.Accepted, set.BeyondLimit, set.Invalid)
	if len(all) == 0 {
		r.booked.Delete(req.NamespacedName)
		return ctrl.Result{}, nil
	}
	if !isOurs(cluster, r.WatchFilterValue) {
		return ctrl.Result{}, nil
	}

	nodes := &report.NodeReader{Read: r.whyUnschedulable, Awaits: r.awaitsNodes}
	observer := newObserver(report.Reader{
		Evaluator: evaluator, VariableEnabled: r.VariableEnabled, WhyUnschedulable: nodes.WhyUnschedulable, ReadNode: r.readNode,
		KnownOutage: r.knownOutage, LookupNodes: r.lookupNodes, Explainer: r.explainer,
	})
	var result ctrl.Result
	var newStates, newMessages []update
	for i, b := range all {
		ready, err := observer.readyCondition(ctx, b, i < len(set.Accepted))
		if err != nil {
			return ctrl.Result{}, err
		}
		ready.Message = status.Message(ready.Message)
		turnsReady := ready.Status == metav1.ConditionTrue && !conditions.IsTrue(b, ready.Type)
		if turnsReady && nodes.Missed {
			continue
		}
		if isCurrent(b, ready) {
			result = util.LowestNonZeroResult(result, status.RequeueForVerdict(b))
			continue
		}
		after := b.DeepCopy()
		after.Status.ObservedGeneration = b.Generation
		conditions.Set(after, ready)
		reportMiss(b, after, evaluator.Now)
		result = status.SetStalled(after, util.LowestNonZeroResult(result, status.RequeueForVerdict(after)))
		status.Publish(after, time.Now())
		switch {
		case !status.Differs(b, after):
		case b.Status.ObservedGeneration == b.Generation && conditions.GetReason(b, ready.Type) == ready.Reason:
			newMessages = append(newMessages, update{b, after})
		default:
			newStates = append(newStates, update{b, after})
		}
	}

	err = r.write(ctx, slices.Concat(newStates, newMessages))
	next := ctrl.Result{RequeueAfter: requeue.AfterReconcile(evaluator.Now, r.Clock.Now(), observer.nextChange)}
	return util.LowestNonZeroResult(result, next), err
}

// isCurrent reports whether a Booking has the given Ready condition and its verdict, and is not waiting to become stalled.
func isCurrent(b *v1alpha1.Booking, ready metav1.Condition) bool {
	stored := meta.FindStatusCondition(b.Status.Conditions, ready.Type)
	if stored == nil || b.Status.ObservedGeneration != b.Generation || meta.IsStatusConditionFalse(b.Status.Conditions, v1alpha1.StalledCondition) {
		return false
	}
	isSame := stored.Status == ready.Status && stored.Reason == ready.Reason && stored.Message == ready.Message
	return isSame && status.HasCurrentVerdict(b)
}

// write stores the first updates. Their watch events cause another reconcile for the rest.
func (r *Reconciler) write(ctx context.Context, updates []update) error {
	writer := status.Writer{Client: r.Client, Recorder: r.Recorder}
	var errs []error
	for _, u := range updates[:min(len(updates), maxWrites)] {
		if err := status.Write(ctx, writer, ownedStatus, u.before, u.after); err != nil {
			errs = append(errs, fmt.Errorf("updating Booking %s: %w", u.before.Name, err))
		}
	}
	return errors.Join(errs...)
}

var ownedStatus = status.OwnedFields[*v1alpha1.Booking]{
	Copy:   func(from, to *v1alpha1.Booking) { to.Status = *from.Status.DeepCopy() },
	Events: emitEvents,
}

// emitEvents emits a Warning if a Booking gets a problem, is outranked or was missed.
func emitEvents(before, b *v1alpha1.Booking, emit status.EmitFunc) {
	ready := conditions.Get(b, v1alpha1.ReadyCondition)
	isNew := ready.Reason != conditions.GetReason(before, v1alpha1.ReadyCondition)
	isNormal := slices.Contains([]string{v1alpha1.BookingUpcomingReason, v1alpha1.BookingStartingReason, v1alpha1.BookingEndedReason}, ready.Reason)
	if isNew && !isNormal && ready.Status != metav1.ConditionTrue {
		emit(corev1.EventTypeWarning, ready.Reason, ready.Message)
	}
	if missed := schedule.MissedBooking(b); missed != nil {
		emit(corev1.EventTypeWarning, missed.Reason, missed.Message)
	}
}
