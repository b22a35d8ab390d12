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

package pools

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// decision is the desired state of a MachineDeployment, computed from its schedule variable, the Cluster's
// topology and the current time.
type decision struct {
	// record is the desired value of the annotation that stores the last scaling decision. If the
	// MachineDeployment has a different value, the controller writes both replicas and the annotation. If record
	// is empty, the controller removes the annotation and gives up ownership of replicas.
	record   string
	replicas int32
	// reapply forces a write even though the annotation is up to date, because the replica count or this
	// controller's ownership of it was lost.
	reapply bool
	// scheduleMessage describes the state of the schedule, for the scaling Event.
	scheduleMessage string
	// condition is the desired ReplicasScheduled condition, or nil to remove it.
	condition *metav1.Condition
	// next is the time of the next schedule transition, or zero if there is none.
	next time.Time
}

// decide computes the desired state of a MachineDeployment in the Cluster's topology. It has no side effects.
func decide(cluster *clusterv1.Cluster, pool *clusterv1.MachineDeploymentTopology, md *clusterv1.MachineDeployment, now time.Time) decision {
	ref := variables.Pool{Kind: variables.MachineDeployment, Name: pool.Name}
	spec, err := variables.ScheduleOf(cluster, ref)
	if spec == nil && err == nil {
		return decision{}
	}
	lastRecord := md.Annotations[RecordAnnotation]
	if err != nil {
		return notScaling(lastRecord, InvalidScheduleReason, "Not scaling on schedule: %v", err)
	}
	root := field.NewPath("variable " + variables.Schedule + " of " + ref.String())
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: spec.Schedule}, root)
	errs = append(errs, spec.Validate(root)...)
	state := plan.At(now)
	switch {
	case state.Reason == v1alpha1.DisabledReason:
		// Forget the last scaling decision, so that the pool is scaled as soon as the schedule is enabled again.
		return notScaling("", state.Reason, "Not scaling on schedule: enabled is false in the %s variable", variables.Schedule)
	case len(errs) > 0:
		return notScaling(lastRecord, InvalidScheduleReason, "Not scaling on schedule: %v", errs.ToAggregate())
	}
	owners := fields.Managers(md, "spec", "replicas")
	// After replicas is removed from the topology, Cluster API may apply the old value once more, which would
	// overwrite the scheduled value. So wait until it has observed the change. Also wait until this controller
	// is a field manager of spec.replicas. Otherwise, server-side apply would delete the field when Cluster API
	// stops setting it.
	if pool.Replicas != nil || owners.Has(topologyManager) && (!topologyObserved(cluster) || !owners.Has(FieldManager)) {
		return leaveToTopology(cluster, pool, md, owners)
	}

	d := decision{replicas: *spec.Replicas.Outside, scheduleMessage: state.Message, next: state.Until}
	// If the last owner of replicas releases the field, Cluster API's webhook defaults it to 1, and the
	// scheduled value must be restored. Empty managedFields do not indicate this case: the API server drops them
	// from objects near the size limit.
	d.reapply = len(owners) == 0 && len(md.ManagedFields) > 0 && ptr.Equal(md.Spec.Replicas, ptr.To[int32](1))
	if state.Wants == schedule.On {
		d.replicas = *spec.Replicas.Inside
	}
	d.record = fmt.Sprint(d.replicas)
	if !state.Since.IsZero() {
		d.record += " since " + state.Since.Format(time.RFC3339)
	}
	d.condition = &metav1.Condition{
		Type: ReplicasScheduledCondition, Status: metav1.ConditionTrue, Reason: state.Reason,
		Message: fmt.Sprintf("Scheduled replicas: %d. %s", d.replicas, state.Message),
	}
	return d
}

// leaveToTopology returns a decision that keeps the replica count set by the Cluster's topology, and co-owns
// the field once Cluster API has written it. Without a second owner, removing replicas from the topology
// would delete the field, and Cluster API's webhook would default it to 1.
func leaveToTopology(cluster *clusterv1.Cluster, pool *clusterv1.MachineDeploymentTopology, md *clusterv1.MachineDeployment, owners sets.Set[string]) decision {
	replicasPath := fmt.Sprintf("spec.topology.workers.machineDeployments[%s].replicas", pool.Name)
	d := notScaling(md.Annotations[RecordAnnotation], ReplicasPinnedReason,
		"Not scaling on schedule because the topology sets replicas: remove %s from Cluster %s so that the %s variable takes effect", replicasPath, cluster.Name, variables.Schedule)
	if pool.Replicas == nil {
		d.condition.Status = metav1.ConditionUnknown
		d.condition.Message = fmt.Sprintf("Not scaling on schedule until Cluster API has observed that %s was removed from Cluster %s", replicasPath, cluster.Name)
	}
	if pool.Replicas == nil || ptr.Equal(pool.Replicas, md.Spec.Replicas) {
		d.replicas = *md.Spec.Replicas
		d.record = fmt.Sprintf("%d pinned", d.replicas)
		d.reapply = !owners.Has(FieldManager) // Manual scaling removes this controller as a field manager of replicas.
	}
	return d
}

// topologyObserved reports whether Cluster API's topology controller has observed the Cluster's current
// generation.
func topologyObserved(cluster *clusterv1.Cluster) bool {
	c := conditions.Get(cluster, clusterv1.ClusterTopologyReconciledCondition)
	return c != nil && c.ObservedGeneration >= cluster.Generation
}

// notScaling returns a decision that leaves replicas unchanged and sets ReplicasScheduled to False with the
// given reason.
func notScaling(record, reason, format string, args ...any) decision {
	return decision{record: record, condition: &metav1.Condition{
		Type: ReplicasScheduledCondition, Status: metav1.ConditionFalse, Reason: reason, Message: fmt.Sprintf(format, args...),
	}}
}

// requeueAfter returns the time until the next schedule transition, or zero if there is none.
func (d *decision) requeueAfter(now time.Time) time.Duration {
	if d.next.IsZero() {
		return 0
	}
	// Return at least one millisecond, because zero disables the requeue.
	return max(d.next.Sub(now), time.Millisecond)
}
