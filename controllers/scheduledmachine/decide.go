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
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// wish is what should be, and why.
type desiredState struct {
	want    schedule.Wants
	reason  string // for ScheduleActive
	message string
}

// verb is one write.
type action int

const (
	// nothing: an event or the clock brings the next step.
	actionNone action = iota
	// create makes what is missing next: infrastructure, bootstrap object, Machine.
	actionCreate
	// update changes the Machine in place.
	actionUpdateMachine
	// deleteMachine has Cluster API drain its Node and delete it with all that belongs to it.
	actionDeleteMachine
	// deleteObjects takes away what has no Machine.
	actionDeleteChildren
	// release lets the ScheduledMachine go: nothing is left of it.
	actionRemoveFinalizer
)

// final tells whether a stale cache could make it a wrong one: a Machine that is wanted would go, since its host is
// not shown yet.
func (o observed) needsLiveRead(a action) bool {
	return a == actionDeleteChildren || a == actionRemoveFinalizer || a == actionDeleteMachine && o.want == schedule.On
}

// step is one write or one wait, and what status says of it.
type step struct {
	action action
	// waiting is true if the controller is waiting for a grace period or a deletion to finish.
	waiting bool
	// reason and message say what is waited for; empty: the Machine speaks for itself.
	reason, message string
	// due is when the clock alone brings the next step; zero: never.
	requeueAt time.Time
	// why is the Machine's end, for whoever asks who deleted it.
	deletionCause string
	// problem is what a person has to mend, and err what is tried again until it can be done.
	problem *problem
	err     error
}

func waitFor(reason, format string, args ...any) step {
	return step{waiting: true, reason: reason, message: fmt.Sprintf(format, args...)}
}

func waitForDeletion(obj *unstructured.Unstructured) step {
	next := waitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s %s to be gone", obj.GetKind(), obj.GetName())
	if len(obj.GetFinalizers()) > 0 {
		next.message += ": " + describeFinalizers(obj)
	}
	return next
}

// held names who keeps an object that is going: each finalizer is somebody's to take off.
func describeFinalizers(o metav1.Object) string {
	return "held by finalizers " + strings.Join(o.GetFinalizers(), ", ")
}

// decide says what is to be done now. It is pure, and all there is to decide.
func decide(o observed) step {
	var next step
	switch {
	case o.machine == nil && o.want == schedule.Keep:
		return step{}
	case o.machine == nil:
		return decideAbsent(o)
	case isDeleting(o.machine):
		next = decideDeleting(o)
	default:
		next = decideRunning(o)
	}
	if next.action == actionNone && !equality.Semantic.DeepEqual(o.machine, o.desiredMachine()) {
		next.action = actionUpdateMachine
	}
	return next
}

// fill decides where there is no Machine.
func decideAbsent(o observed) step {
	obsolete := o.obsoleteChildren()
	switch {
	case o.readErr != nil:
		return step{err: o.readErr}
	case o.want == schedule.On && o.nameConflict != nil:
		return step{problem: nameTaken(o.nameConflict)}
	case len(obsolete) > 0:
		next := waitForDeletion(obsolete[0])
		if slices.ContainsFunc(obsolete, func(obj *unstructured.Unstructured) bool { return !isDeleting(obj) }) {
			next.action = actionDeleteChildren
		}
		return next
	case o.want == schedule.On && o.leftover != "":
		next := waitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s, which the previous Machine left, to be gone", o.leftover)
		next.requeueAt = o.now.Add(time.Second) // No event tells of it.
		return next
	case o.want == schedule.On:
		return step{action: actionCreate}
	case !o.sm.DeletionTimestamp.IsZero():
		return step{action: actionRemoveFinalizer}
	default:
		return step{}
	}
}

// await decides where the Machine is going.
func decideDeleting(o observed) step {
	next := waitFor(v1alpha1.MachineDeletingReason, "Waiting for Cluster API to drain and delete Machine %s", o.machine.Name)
	if o.want == schedule.On {
		next = waitFor(v1alpha1.MachineDeletingReason, "Waiting for the previous Machine %s to be gone", o.machine.Name)
	}
	stage := deletionStageOf(o.machine)
	for _, detail := range []string{stage.String(), conditions.GetMessage(o.machine, clusterv1.MachineDeletingCondition)} {
		if detail != "" {
			next.message += ": " + detail
		}
	}
	if stage.wakeAt.After(o.realNow) {
		next.requeueAt = o.now.Add(stage.wakeAt.Sub(o.realNow))
	}
	return next
}

// tend decides where the Machine is there.
func decideRunning(o observed) step {
	deleteBecause := func(cause string) step {
		next := decideDeleting(o)
		next.action, next.deletionCause = actionDeleteMachine, cause
		return next
	}
	switch o.want {
	case schedule.Keep:
		return step{}
	case schedule.Gone:
		return deleteBecause(o.message)
	case schedule.WithCluster:
		if isForegroundDeletion(o.cluster) {
			return deleteBecause(o.message)
		}
		return waitFor(v1alpha1.MachineDeletingReason, "Cluster API deletes Machine %s together with Cluster %s", o.machine.Name, o.cluster.Name)
	case schedule.Off:
		switch deadline := o.gracePeriodEnd(); {
		case !o.now.Before(deadline):
			return deleteBecause(o.message)
		case o.isNodeIdle():
			return deleteBecause("its Node is idle. " + o.message)
		default:
			next := waitFor(v1alpha1.WaitingForShutdownGraceReason, "Machine %s is deleted %s", o.machine.Name, o.describeGracePeriod())
			next.requeueAt = deadline
			return next
		}
	}
	switch {
	case collections.IsUnhealthyAndOwnerRemediated(o.machine):
		return deleteBecause("a MachineHealthCheck found it unhealthy and leaves it to its owner to replace it")
	case o.readErr != nil:
		return step{err: o.readErr}
	case o.nameConflict != nil:
		return step{problem: nameTaken(o.nameConflict)}
	case o.isMissing(o.sources.infrastructure) && o.machine.Spec.ProviderID != "":
		// It was on its way out when clusterctl moved it, which knows no deletions.
		return deleteBecause("the host that it had is gone")
	case o.terminatingChild() != nil:
		return waitForDeletion(o.terminatingChild())
	case slices.ContainsFunc(o.sources.all(), o.isMissing):
		return step{action: actionCreate}
	default:
		return step{}
	}
}

// inForeground tells whether Kubernetes deletes what a Cluster owns before the Cluster, and asks no
// hooks of Cluster API's. It takes the Cluster off the owners of what somebody else owns as well.
func isForegroundDeletion(cluster *clusterv1.Cluster) bool {
	return slices.Contains(cluster.Finalizers, metav1.FinalizerDeleteDependents)
}

// isDeleting reports whether an object has a deletion timestamp.
func isDeleting(o metav1.Object) bool { return !o.GetDeletionTimestamp().IsZero() }
