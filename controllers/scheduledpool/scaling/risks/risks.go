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

// Package risks computes the ScheduleAtRisk condition of a pool. It reads the objects of providers and sends dry runs.
package risks

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// capacityPrefix starts the annotations that describe a new Node of an empty pool to the cluster-autoscaler.
const capacityPrefix = "capacity.cluster-autoscaler.kubernetes.io/"

// Condition returns the ScheduleAtRisk condition, or nil if there is nothing to warn about. The first
// problem determines the reason, so the problems that prevent the next start come first. rolloutWarning is the
// message for RolloutGated, or empty.
func Condition(ctx context.Context, o *decide.Observed, l *Lookups, rolloutWarning string) *metav1.Condition {
	if len(o.Target.Sources) == 0 {
		return combineRisks([]risk{{pool.RolloutGatedReason, rolloutWarning}})
	}

	var infrastructure map[string]any
	if o.Pool.IsMachinePool() {
		infrastructure = l.infrastructure(ctx, o.Pool)
	}

	lastingSkew, passingSkew := versionRisks(ctx, o, l)
	noCapacity, unknownCapacity := capacityRisks(ctx, o, l)
	return combineRisks([]risk{
		{pool.NoSizeToRestoreReason, savedSizeRisk(o)},
		{pool.NoSizeToRestoreReason, ownSizeRisk(o)},
		{pool.PoolTemplateMissingReason, templateRisk(o)},
		{pool.ScaleFromZeroReason, noCapacity},
		{pool.PoolVersionSkewReason, lastingSkew},
		{pool.RolloutGatedReason, rolloutWarning},

		{pool.ManagerOnPoolReason, managerRisk(ctx, o, l)},
		{pool.HibernationSupersededReason, supersededRisk(o)},
		{pool.ProviderLimitReason, providerLimitRisk(o, infrastructure)},
		{pool.ProviderSkipsDrainReason, clusterDrainRisk(ctx, o, l)},
		{pool.ProviderSkipsDrainReason, providerDrainRisk(o, infrastructure)},
		{pool.ClientSideApplyReason, o.Claims().ClientSideApplyRisk()},
		{pool.AutoscalerConflictReason, autoscalerRisk(o)},
		{pool.NoDrainTimeoutReason, drainRisk(o)},
		{pool.NoticeIncompleteReason, noticeRisk(o)},
		{pool.NoticeTooLongReason, o.Scheduled.WholeWindowWarning()},
		{pool.CapacityUnknownReason, unknownCapacity},

		{pool.ControlPlaneNotStableReason, passingSkew},
	})
}

// risk is a reason of ScheduleAtRisk. Its message is empty if it does not apply.
type risk struct{ reason, message string }

func combineRisks(all []risk) (c *metav1.Condition) {
	for _, risk := range all {
		switch {
		case risk.message == "":
		case c == nil:
			c = &metav1.Condition{Type: pool.ScheduleAtRiskCondition, Status: metav1.ConditionTrue, Reason: risk.reason, Message: risk.message}
		default:
			c.Message += ". " + risk.message
		}
	}
	return c
}

// NeedsPolling reports whether the ScheduleAtRisk condition depends on objects of providers, which are not watched.
func NeedsPolling(o *decide.Observed, risk *metav1.Condition) bool {
	if len(o.Target.Sources) == 0 {
		return false
	}
	if risk != nil && risk.Reason == pool.PoolVersionSkewReason { // An annotation on the bootstrap template can end it.
		return true
	}
	return o.Pool.IsMachinePool() || needsCapacity(o) || needsControlPlaneLookup(o)
}

func autoscalerRisk(o *decide.Observed) string {
	if o.Target.HasScheduledPool() || !o.Current.Bounds.Exist() {
		return ""
	}
	return "The cluster-autoscaler can undo the scheduled replicas, because the schedule variable does not change its bounds: " +
		"replace the variable with a ScheduledPool that sets min and max"
}

func drainRisk(o *decide.Observed) string {
	isOfTopology := !o.Pool.IsMachinePool() && o.Topology != nil
	hasTimeout := o.Scheduled.Policy().DrainTimeout != nil || o.Pool.MachineSpec().Deletion.NodeDrainTimeoutSeconds != nil
	if !isOfTopology || hasTimeout || !closesCompletely(o) {
		return ""
	}
	return fmt.Sprintf("The pool is scaled to 0 without a drain timeout, so a PodDisruptionBudget can keep a host running until the next window: "+
		"set %s.deletion.nodeDrainTimeoutSeconds in Cluster %s. To limit the wait for volumes too, set nodeVolumeDetachTimeoutSeconds beside it", o.Topology.Path(), o.Cluster.Name)
}

// closesCompletely reports whether the pool has no replicas while all its schedules are inactive.
func closesCompletely(o *decide.Observed) bool {
	return o.Target.Outside.Max == 0 && slices.ContainsFunc(o.Target.Sources, func(s sizing.Source) bool { return !s.OnlyRaises })
}

func managerRisk(ctx context.Context, o *decide.Observed, l *Lookups) string {
	if !closesCompletely(o) {
		return ""
	}

	node := l.managerNode(ctx)
	found := slices.ContainsFunc(o.Machines, func(m clusterv1.Machine) bool { return m.Status.NodeRef.Name == node })
	if mp, ok := o.Pool.Object.(*clusterv1.MachinePool); ok {
		found = slices.ContainsFunc(mp.Status.NodeRefs, func(ref corev1.ObjectReference) bool { return ref.Name == node })
	}
	if node == "" || !found {
		return ""
	}
	return fmt.Sprintf("The manager runs on Node %s of this pool, which is scaled to 0. If it cannot move, nothing scales the pool up again: "+
		"keep one worker pool of the management cluster without a schedule, for the manager, Cluster API, its providers, cert-manager and hosted control planes", node)
}

func supersededRisk(o *decide.Observed) string {
	if len(o.Target.Superseded) == 0 {
		return ""
	}
	explicit := o.Target.Sources[slices.IndexFunc(o.Target.Sources, func(s sizing.Source) bool { return !s.OnlyRaises })]
	remedy := "to only raise the pool during its window, remove spec.outside from " + explicit.String()
	if explicit.Name == "" {
		remedy = "remove the variable"
	}
	return fmt.Sprintf("%s does not wake or hibernate the pool, because %s sets its size at all times: %s", o.Target.Superseded[0], explicit, remedy)
}

func savedSizeRisk(o *decide.Observed) string {
	invalid := o.Current.InvalidSavedSize()
	if o.Target.Hibernates && invalid != "" {
		return "The pool cannot wake, because the " + invalid
	}
	return o.Scheduled.LostSizeWarning()
}

// templateRisk describes a missing template. Cluster API can take 10 minutes to notice that a template was deleted.
func templateRisk(o *decide.Observed) string {
	if message := conditions.GetMessage(o.Pool, clusterv1.ScalingUpCondition); capi.WouldBlockScaleUp(message) {
		return message + ": create the template, or correct the reference in the pool"
	}
	return ""
}

// needsCapacity reports whether only the autoscaler creates the first Node of a window, and the pool has no
// capacity annotations for it.
func needsCapacity(o *decide.Observed) bool {
	var inside sizing.Size
	for _, source := range o.Target.Sources {
		switch own := o.Scheduled.Own; {
		case source.Inside == nil:
			inside = sizing.Largest(inside, sizing.Size{Min: own.Replicas, Max: own.Size().Max})
		case !source.OnlyRaises:
			inside = sizing.Largest(inside, sizing.Largest(*source.Inside, source.Outside))
		}
	}

	all := o.Pool.GetAnnotations()
	opensEmpty := inside.Min == 0 && inside.Max > 0
	hasCapacity := all[capacityPrefix+"cpu"] != "" && all[capacityPrefix+"memory"] != ""
	return opensEmpty && !hasCapacity
}

// capacityRisks describes capacity data that the autoscaler lacks, or may lack because the template cannot be read.
func capacityRisks(ctx context.Context, o *decide.Observed, l *Lookups) (missing, unknown string) {
	if !needsCapacity(o) || l.reportsCapacity(ctx, o.Pool) {
		return "", ""
	}
	message := fmt.Sprintf("The window opens with 0 replicas, so the cluster-autoscaler creates the first Node and must not run on this pool. "+
		"It also needs the capacity of a Node: add the annotations %[1]scpu and %[1]smemory", capacityPrefix)
	readFailed := l.infrastructure(ctx, o.Pool) == nil
	if readFailed {
		return "", message + ", unless the infrastructure template reports it. The manager cannot read that template"
	}
	return message, ""
}
