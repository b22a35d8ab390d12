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

package act

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// SyncUpToDateAndOverride performs the writes that depend on the new status of a ScheduledMachine.
func (a *Actor) SyncUpToDateAndOverride(ctx context.Context, s state.Snapshot, reported *v1alpha1.ScheduledMachine) error {
	s.ScheduledMachine = reported
	return errors.Join(a.writeUpToDateCondition(ctx, s), a.reconcileOverride(ctx, s))
}

// reconcileOverride deletes the ScheduledMachine's override after it expires, unless it was modified
// concurrently. An expired override is kept during a shutdown, because it determines the start of the
// grace period. A manually created override is marked for deletion with the ScheduledMachine.
//
// The sharedschedule controller manages the override of a SharedSchedule.
func (a *Actor) reconcileOverride(ctx context.Context, s state.Snapshot) error {
	override := s.Inputs.Override
	if override == nil {
		return nil
	}
	hasExpired := s.HasArrived(&override.Spec.Until) // A reclaim can have no expiry time.
	shuttingDown := !shutdown.StartOf(s.ScheduledMachine, s.Machine).Time.IsZero()
	return overrides.Reconcile(ctx, a.Client, override, s.ScheduledMachine, hasExpired && !shuttingDown)
}

// writeUpToDateCondition copies MachineUpToDate to the Machine's UpToDate condition. Cluster API derives the
// Cluster's WorkerMachinesUpToDate condition and replica counts from it.
func (a *Actor) writeUpToDateCondition(ctx context.Context, s state.Snapshot) error {
	own := conditions.Get(s.ScheduledMachine, v1alpha1.MachineUpToDateCondition)
	hasConditionToCopy := own != nil && s.Machine != nil
	// Let Cluster API write the first status, which a concurrent write would make it repeat.
	if !hasConditionToCopy || !conditions.Has(s.Machine, clusterv1.MachineReadyCondition) {
		return nil
	}

	// observedGeneration is left out, because Cluster API changes the spec of every Machine during provisioning.
	upToDate := metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: own.Status, Reason: own.Reason, Message: own.Message, LastTransitionTime: own.LastTransitionTime}
	if own.Status == metav1.ConditionFalse {
		upToDate.Reason = clusterv1.MachineNotUpToDateReason
	}
	if a.hasCondition(s.Machine, upToDate) {
		return nil
	}

	// Server-side apply changes one condition without a lock, so it does not conflict with Cluster API's frequent writes.
	body := codec.Encode(map[string]any{
		"apiVersion": clusterv1.GroupVersion.String(), "kind": "Machine",
		"metadata": map[string]any{"name": s.Machine.Name},
		"status":   map[string]any{"conditions": []metav1.Condition{upToDate}},
	})
	written := s.Machine.DeepCopy()
	err := a.Client.Status().Patch(ctx, written, client.RawPatch(types.ApplyPatchType, []byte(body)), client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
	switch {
	case err == nil:
		a.upToDateWrites.Set(written.UID, writtenCondition{upToDate, written.ResourceVersion}, time.Minute)
	case !status.IsStaleWrite(err):
		return fmt.Errorf("setting the UpToDate condition of Machine %s: %w", s.Machine.Name, err)
	}
	return nil
}

// writtenCondition is a condition of a Machine, with the version of the Machine that its write has returned.
type writtenCondition struct {
	metav1.Condition
	resourceVersion string
}

// hasCondition reports whether a cached Machine has an UpToDate condition, or lacks it only because the cache is older
// than its write.
func (a *Actor) hasCondition(cached *clusterv1.Machine, wanted metav1.Condition) bool {
	isWanted := func(c *metav1.Condition) bool { return c.Status == wanted.Status && c.Message == wanted.Message }
	current := conditions.Get(cached, wanted.Type)
	if current != nil && isWanted(current) {
		return true
	}

	last, found := a.upToDateWrites.Get(cached.UID)
	order, err := resourceversion.CompareResourceVersion(cached.ResourceVersion, last.resourceVersion)
	isCacheOlder := err == nil && order < 0
	lacksLastWrite := found && isCacheOlder
	return lacksLastWrite && isWanted(&last.Condition)
}
