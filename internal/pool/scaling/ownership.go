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

package scaling

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

const (
	// FieldManager is the server-side apply field manager that writes the size and the stored state of a pool.
	FieldManager = "5spot-pools"

	// topologyManager is the field manager of Cluster API's topology controller. It matches TopologyManagerName
	// in Cluster API's core/reconcilers/topology/cluster/structuredmerge package.
	topologyManager = "capi-topology"
)

const minSizeKey, maxSizeKey = clusterv1.AutoscalerMinSizeAnnotation, clusterv1.AutoscalerMaxSizeAnnotation

// owner is a parsed entry of a pool's managedFields.
type owner struct {
	metav1.ManagedFieldsEntry
	fields *fieldpath.Set
}

// isApplier reports whether the owner applies a manifest on the server side. It would revert a change to its
// fields, unlike `kubectl scale` or the autoscaler.
func (o owner) isApplier() bool {
	return o.Operation == metav1.ManagedFieldsOperationApply && o.Subresource == ""
}

// isTool reports whether the owner is an applier such as Flux, as opposed to this controller or Cluster API.
func (o owner) isTool() bool {
	return o.isApplier() && o.Manager != FieldManager && o.Manager != topologyManager
}

type owners []owner

func ownersOf(p pool.Pool) (all owners) {
	for _, entry := range p.GetManagedFields() {
		if entry.Subresource != "status" {
			all = append(all, owner{entry, fields.Of(entry.FieldsV1)})
		}
	}
	return all
}

func (all owners) where(keep func(owner) bool) owners {
	return slices.DeleteFunc(slices.Clone(all), func(o owner) bool { return !keep(o) })
}

func (all owners) ofReplicas() owners {
	return all.where(func(o owner) bool { return o.fields.Has(fieldpath.MakePathOrDie("spec", "replicas")) })
}

// ofAnnotations returns the owners of at least one of the annotations.
func (all owners) ofAnnotations(keys ...string) owners {
	return all.where(func(o owner) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return o.fields.Has(fieldpath.MakePathOrDie("metadata", "annotations", key)) })
	})
}

func (all owners) has(manager string) bool {
	return slices.ContainsFunc(all, func(o owner) bool { return o.Manager == manager })
}

// areOthers reports whether there are owners, and this controller is not one of them.
func (all owners) areOthers() bool { return len(all) > 0 && !all.has(FieldManager) }

func (all owners) String() string {
	var names []string
	for _, o := range all {
		names = append(names, o.Manager)
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), " and ")
}

// othersAppliedLast reports whether another applier may have changed the pool since this controller did.
func (all owners) othersAppliedLast() bool {
	ours := all.where(func(o owner) bool { return o.Manager == FieldManager })
	return slices.ContainsFunc(all, func(o owner) bool {
		return o.Manager != FieldManager && o.isApplier() && !slices.ContainsFunc(ours, func(own owner) bool { return o.Time.Before(own.Time) })
	})
}

// topologyEntry is the declaration of a pool in its Cluster's topology.
type topologyEntry struct {
	// list is machineDeployments or machinePools.
	list, name, class string
	replicas          *int32
	annotations       map[string]string
}

func (e *topologyEntry) path() string {
	return fmt.Sprintf("spec.topology.workers.%s[%s]", e.list, e.name)
}

// topologyOf returns nil if the pool was not created from the topology or has been removed from it.
func topologyOf(cluster *clusterv1.Cluster, p pool.Pool) *topologyEntry {
	workers, name := cluster.Spec.Topology.Workers, p.TopologyName()
	for _, md := range workers.MachineDeployments {
		if md.Name == name && !p.IsMachinePool() {
			return &topologyEntry{"machineDeployments", name, md.Class, md.Replicas, md.Metadata.Annotations}
		}
	}
	for _, mp := range workers.MachinePools {
		if mp.Name == name && p.IsMachinePool() {
			return &topologyEntry{"machinePools", name, mp.Class, mp.Replicas, mp.Metadata.Annotations}
		}
	}
	return nil
}

// topologyObserved reports whether Cluster API's topology controller has observed the Cluster's current
// generation.
func topologyObserved(cluster *clusterv1.Cluster) bool {
	c := conditions.Get(cluster, clusterv1.ClusterTopologyReconciledCondition)
	return c != nil && c.ObservedGeneration >= cluster.Generation
}

// pin describes another controller that would revert a change to a pool's replicas or bounds.
type pin struct {
	// message follows the words "Not scaling on schedule". It names the owner and the remedy.
	message string
	// temporary is true if the pin ends without user action.
	temporary bool
	// noWrite is true if the controller must not even co-own the current values.
	noWrite bool
}

// replicasPin returns nil if the schedule may set the replicas.
func (o *observed) replicasPin() *pin {
	owners, entry := o.owners.ofReplicas(), o.topology
	switch {
	case o.pool.IsMachinePool() && annotations.ReplicasManagedByExternalAutoscaler(o.pool):
		return &pin{noWrite: true, message: "because an external autoscaler sets replicas: turn off autoscaling at the infrastructure provider, " +
			"and remove the annotation " + clusterv1.ReplicasManagedByAnnotation}
	case entry != nil && entry.replicas != nil:
		return &pin{noWrite: *entry.replicas != o.pool.Replicas(), message: fmt.Sprintf(
			"because the topology sets replicas: remove %s.replicas from Cluster %s so that %s takes effect", entry.path(), o.cluster.Name, o.target.Deciding)}
	// After replicas is removed from the topology, Cluster API may apply the old value once more, which would
	// overwrite the scheduled value. So wait until it has observed the change. Also wait until this controller
	// is a field manager of spec.replicas. Otherwise, server-side apply would delete the field when Cluster API
	// stops setting it.
	case entry != nil && owners.has(topologyManager) && (!topologyObserved(o.cluster) || !owners.has(FieldManager)):
		return &pin{temporary: true, message: fmt.Sprintf("until Cluster API has observed that %s.replicas was removed from Cluster %s", entry.path(), o.cluster.Name)}
	}
	return o.applierPin(owners)
}

// boundsPin returns nil if the schedule may set the autoscaler bounds.
func (o *observed) boundsPin() *pin {
	owners, entry := o.owners.ofAnnotations(pool.BoundKeys...), o.topology
	if entry == nil || !owners.has(topologyManager) {
		return o.applierPin(owners)
	}
	if entry.annotations[minSizeKey] != "" || entry.annotations[maxSizeKey] != "" {
		return &pin{message: fmt.Sprintf("because the topology sets the autoscaler bounds: remove %s from %s.metadata of Cluster %s",
			describeFields(false, true), entry.path(), o.cluster.Name)}
	}
	return &pin{temporary: !topologyObserved(o.cluster), message: fmt.Sprintf(
		"because the topology sets the autoscaler bounds: remove %s from spec.workers.%s[%s].metadata of ClusterClass %s. "+
			"If they are already removed, check the Cluster's %s condition",
		describeFields(false, true), entry.list, entry.class, o.cluster.Spec.Topology.ClassRef.Name, clusterv1.ClusterTopologyReconciledCondition)}
}

// applierPin returns a pin if a tool such as Flux is among the owners of a field.
//
// The remedy includes an annotation because removing the line is not enough. This controller co-owns the
// value, so Flux would see no difference, skip the apply, and remain an owner.
func (o *observed) applierPin(ofField owners) *pin {
	tools := ofField.where(owner.isTool)
	if len(tools) == 0 || o.isHandedOver() {
		return nil
	}
	hasBounds := o.target.HasScheduledPool() && len(tools.ofAnnotations(pool.BoundKeys...)) > 0
	return &pin{message: fmt.Sprintf("because field manager %s applies the size of the pool: in the manifest of %s, remove %s, and add the annotation %s: %s",
		tools, o.pool, describeFields(len(tools.ofReplicas()) > 0, hasBounds), v1alpha1.ReplicasOwnerAnnotation, v1alpha1.ReplicasOwnerSchedule)}
}

// describeRevert names a tool that has overwritten the scheduled size although the pool is handed over, or
// returns "". Only the sole owner of a field has changed it. A tool that ignores the field applies its current
// value, and so shares it with the last writer.
func (o *observed) describeRevert() string {
	if o.scheduled.IsAwake {
		return ""
	}
	var tools owners
	reverted := func(ofField owners, differs bool) bool {
		if !differs || len(ofField) != 1 || !ofField[0].isTool() {
			return false
		}
		tools = append(tools, ofField[0])
		return true
	}
	revertedBound := func(key string, scheduled int32) bool {
		return o.target.HasScheduledPool() && reverted(o.owners.ofAnnotations(key), o.pool.GetAnnotations()[key] != fmt.Sprint(scheduled))
	}
	size := o.scheduled.Wanted
	lines := describeFields(reverted(o.owners.ofReplicas(), size.Clamp(o.current.Replicas) != o.current.Replicas),
		revertedBound(minSizeKey, size.Min) || revertedBound(maxSizeKey, size.Max))
	if lines == "" {
		return ""
	}
	// Without the annotation, this controller co-owns the size. Only then is it safe to remove the lines.
	return fmt.Sprintf("Field manager %s overwrote the scheduled size of %s: first remove the annotation %s from %s. "+
		"In a second change, remove %s from its manifest, and add that annotation again", tools, size, v1alpha1.ReplicasOwnerAnnotation, o.pool, lines)
}

// isHandedOver reports whether the user has declared that the schedule owns the size of the pool.
func (o *observed) isHandedOver() bool {
	return o.pool.GetAnnotations()[v1alpha1.ReplicasOwnerAnnotation] == v1alpha1.ReplicasOwnerSchedule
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
