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

package ownership

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

const minSizeKey, maxSizeKey = clusterv1.AutoscalerMinSizeAnnotation, clusterv1.AutoscalerMaxSizeAnnotation

// Claims holds the schedules of a pool, and everything else that can set its size.
type Claims struct {
	Cluster *clusterv1.Cluster
	Pool    pool.Pool
	Target  sizing.Target
	// Topology is nil if the pool is not part of its Cluster's topology.
	Topology *TopologyEntry
	Owners   Owners
	// TakenOver is true if the admission policy keeps tools and the topology from undoing the scheduled size.
	TakenOver bool
	// TakeOverPolicyMissing is true if a schedule sets takeOver, but the admission policy has no effect on the pool.
	TakeOverPolicyMissing bool
}

// Pin describes another controller that would revert a change to a pool's replicas or bounds.
type Pin struct {
	// Cause follows the words "Not scaling on schedule", and names the owner.
	Cause string
	// Remedy describes how to hand the size over. It is empty if the user can only wait.
	Remedy string
	// Temporary is true if the pin ends without user action.
	Temporary bool
	// NoWrite is true if the controller must not even co-own the current values.
	NoWrite bool
}

// Explain returns the message of the ReplicasScheduled condition for a pin. caution follows the pin's own remedy.
func (c Claims) Explain(pin *Pin, caution string) string {
	problem := "Not scaling on schedule " + pin.Cause
	if pin.Remedy == "" {
		return problem
	}

	remedy := pin.Remedy + caution
	if pin.Temporary || HasExternalAutoscaler(c.Pool) {
		return problem + ": " + remedy
	}
	if c.Target.HasScheduledPool() {
		remedy = c.howToTakeOver() + ". Alternatively, " + remedy
	}
	return problem + ": " + remedy + c.helmHint()
}

// HasExternalAutoscaler reports whether the infrastructure provider sets the replicas of a pool.
func HasExternalAutoscaler(p pool.Pool) bool {
	return p.IsMachinePool() && annotations.ReplicasManagedByExternalAutoscaler(p)
}

// ReplicasPin returns nil if the schedule may set the replicas.
func (c Claims) ReplicasPin() *Pin {
	owners, entry := c.Owners.OfReplicas(), c.Topology
	switch {
	case HasExternalAutoscaler(c.Pool):
		return &Pin{NoWrite: true, Cause: "because an external autoscaler sets replicas",
			Remedy: "turn off autoscaling at the infrastructure provider, and remove the annotation " + clusterv1.ReplicasManagedByAnnotation}
	case c.TakenOver:
		return nil
	case entry != nil && entry.replicas != nil:
		return &Pin{NoWrite: *entry.replicas != c.Pool.Replicas(), Cause: "because the topology sets replicas",
			Remedy: fmt.Sprintf("remove %s.replicas from Cluster %s so that %s takes effect", entry.Path(), c.Cluster.Name, c.Target.Deciding)}
	// After replicas is removed from the topology, Cluster API may apply the old value once more, which would
	// overwrite the scheduled value. So wait until it has observed the change. Also wait until this controller
	// is a field manager of spec.replicas. Otherwise, server-side apply would delete the field when Cluster API
	// stops setting it.
	case entry != nil && owners.Has(TopologyManager) && (!TopologyObserved(c.Cluster) || !owners.Has(FieldManager)):
		return &Pin{Temporary: true, Cause: fmt.Sprintf("until Cluster API has observed that %s.replicas was removed from Cluster %s", entry.Path(), c.Cluster.Name)}
	}
	return c.applierPin(owners)
}

// BoundsPin returns nil if the schedule may set the autoscaler bounds.
func (c Claims) BoundsPin() *Pin {
	if c.TakenOver {
		return nil
	}

	owners, entry := c.Owners.OfAnnotations(sizing.BoundKeys...), c.Topology
	if entry == nil || !owners.Has(TopologyManager) {
		return c.applierPin(owners)
	}

	const cause = "because the topology sets the autoscaler bounds"
	if entry.annotations[minSizeKey] != "" || entry.annotations[maxSizeKey] != "" {
		return &Pin{Cause: cause, Remedy: fmt.Sprintf("remove %s from %s.metadata of Cluster %s",
			describeFields(false, true), entry.Path(), c.Cluster.Name)}
	}
	return &Pin{Temporary: !TopologyObserved(c.Cluster), Cause: cause, Remedy: fmt.Sprintf(
		"remove %s from spec.workers.%s[%s].metadata of ClusterClass %s. "+
			"If they are already removed, check the Cluster's %s condition",
		describeFields(false, true), entry.list, entry.class, c.Cluster.Spec.Topology.ClassRef.Name, clusterv1.ClusterTopologyReconciledCondition)}
}

// applierPin returns a pin if a tool such as Flux is among the owners of a field.
//
// The remedy includes an annotation because removing the line is not enough. This controller co-owns the
// value, so Flux would see no difference, skip the apply, and remain an owner.
func (c Claims) applierPin(ofField Owners) *Pin {
	tools := c.toolsOf(ofField)
	if len(tools) == 0 || c.IsHandedOver() {
		return nil
	}

	hasReplicas := len(c.toolsOf(c.Owners.OfReplicas())) > 0
	hasBounds := c.Target.HasScheduledPool() && len(c.toolsOf(c.Owners.OfAnnotations(sizing.BoundKeys...))) > 0
	return &Pin{
		Cause: fmt.Sprintf("because field manager %s applies the size of the pool", tools),
		Remedy: fmt.Sprintf("in the manifest of %s, remove %s, and add the annotation %s: %s",
			c.Pool, describeFields(hasReplicas, hasBounds), v1alpha1.ReplicasOwnerAnnotation, v1alpha1.ReplicasOwnerSchedule),
	}
}

// toolsOf returns the tools that apply a field. Without the admission policy, the write that hands a pool back takes
// the field from its tool, which may not apply it again for months. The tools that apply the rest of the pool then count.
func (c Claims) toolsOf(ofField Owners) Owners {
	wasHandedBack := ofField.Has(TakeOverManager) && c.Pool.State().Applied.Mode == sizing.Pinned
	if wasHandedBack && c.Topology == nil { // Cluster API applies a topology again at once.
		return c.Owners.where(Owner.isTool)
	}
	return ofField.where(Owner.isTool)
}

// DescribeRevert names a tool that has overwritten the scheduled size although the pool is handed over, or
// returns "". Only the sole owner of a field has changed it. A tool that ignores the field applies its current
// value, and so shares it with the last writer.
func (c Claims) DescribeRevert(scheduled sizing.Decision, current sizing.State) string {
	if scheduled.IsAwake || c.TakenOver {
		return ""
	}

	var tools Owners
	reverted := func(ofField Owners, differs bool) bool {
		if !differs || len(ofField) != 1 || !ofField[0].isTool() {
			return false
		}
		tools = append(tools, ofField[0])
		return true
	}

	revertedBound := func(key string, bound int32) bool {
		return c.Target.HasScheduledPool() && reverted(c.Owners.OfAnnotations(key), c.Pool.GetAnnotations()[key] != fmt.Sprint(bound))
	}

	size := scheduled.Wanted
	lines := describeFields(reverted(c.Owners.OfReplicas(), size.Clamp(current.Replicas) != current.Replicas),
		revertedBound(minSizeKey, size.Min) || revertedBound(maxSizeKey, size.Max))
	if lines == "" {
		return ""
	}
	// Without the annotation, this controller co-owns the size. Only then is it safe to remove the lines.
	return fmt.Sprintf("Field manager %s overwrote the scheduled size of %s: first remove the annotation %s from %s. "+
		"In a second change, remove %s from its manifest, and add that annotation again. %s",
		tools, size, v1alpha1.ReplicasOwnerAnnotation, c.Pool, lines, c.takeOverAlternative())
}

// ClientSideApplyRisk returns a warning if the next client-side apply will reset the size, or "".
func (c Claims) ClientSideApplyRisk() string {
	if c.TakenOver {
		return ""
	}

	var applied struct {
		Metadata struct{ Annotations map[string]string }
		Spec     struct{ Replicas *int32 }
	}

	if json.Unmarshal([]byte(c.Pool.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &applied) != nil || c.IsHandedOver() {
		return ""
	}

	_, hasBounds := sizing.BoundsOf(applied.Metadata.Annotations).Size()
	lines := describeFields(applied.Spec.Replicas != nil, hasBounds && c.Target.HasScheduledPool())
	if lines == "" {
		return ""
	}
	return fmt.Sprintf("The next apply by %s will reset the size of the pool: remove %s from the manifest of %s. "+
		"Run `kubectl apply set-last-applied` with the new manifest before it is applied, or the pool can drop to 1 replica",
		cmp.Or(c.Owners.OfAnnotations(corev1.LastAppliedConfigAnnotation).String(), "kubectl"), lines, c.Pool)
}

// IsHandedOver reports whether the user has declared that the schedule owns the size of the pool.
func (c Claims) IsHandedOver() bool {
	return c.Pool.GetAnnotations()[v1alpha1.ReplicasOwnerAnnotation] == v1alpha1.ReplicasOwnerSchedule
}

// describeFields names the lines of a manifest that set the replicas, the bounds, or both.
func describeFields(replicas, bounds bool) string {
	var names []string
	if replicas {
		names = append(names, "spec.replicas")
	}
	if bounds {
		names = append(names, "the annotations "+minSizeKey, maxSizeKey)
	}
	return strings.Join(names, " and ")
}
