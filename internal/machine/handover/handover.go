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

// Package handover has the exception: the drains that the manager leaves to Cluster API, such as after a pre-drain hook.
//
// [ClusterAPI.WhoDrains] decides that. Cluster API drains a Node only after its Machine is deleted, so nothing can cancel such a
// drain, and its progress and its losses must be inferred from the Machine's status.
//
// To limit such a drain, a ScheduledMachine writes the timeouts to its Machine. A pool skips the overdue wait, because a
// MachineSet would revert the timeouts. The controllers have these writes in files that are named handover.go.
package handover

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// readTimeout limits the read of a provider's object, so that a hanging conversion webhook does not block a worker.
const readTimeout = 3 * time.Second

// ClusterAPI reads from the management cluster whether Cluster API drains a Node.
type ClusterAPI struct {
	// Client reads through the manager's cache, and APIReader without it.
	Client    client.Client
	APIReader client.Reader
}

// Removal holds the facts about the removal of one Machine, or about the scale-down of a whole pool.
type Removal struct {
	Cluster  *clusterv1.Cluster
	Machines []clusterv1.Machine
	// OfMachinePool is true if a provider chooses the hosts, and InRollout if Cluster API chooses among several MachineSets.
	OfMachinePool, InRollout bool
	// HasPreDrainHook is true if another controller must act between the deletion and the drain.
	HasPreDrainHook bool
	// IsCutOff is true if the manager has no access to the Cluster, although Cluster API reaches it.
	IsCutOff bool
}

// Turn specifies who drains the Nodes of a [Removal].
type Turn int

const (
	// ByManager means that the manager drains the Nodes, and removes the Machines afterwards. That can be cancelled.
	ByManager Turn = iota
	// ByClusterAPI means that the Machines are removed now.
	ByClusterAPI
	// AfterNodeLookup is like ByClusterAPI, once Cluster API has found the Nodes. Until then, it would skip their drain.
	AfterNodeLookup
)

// WhoDrains leaves a drain to Cluster API only if the manager cannot perform it. If Cluster API may skip that drain, the
// manager still tries, except in a MachinePool.
func (c ClusterAPI) WhoDrains(ctx context.Context, r Removal) Turn {
	needsClusterAPI := r.OfMachinePool || r.InRollout || r.HasPreDrainHook || r.IsCutOff
	isUnknown := func(m clusterv1.Machine) bool { return m.DeletionTimestamp.IsZero() && capi.IsNodeUnknown(&m) }
	switch {
	case !needsClusterAPI, !r.OfMachinePool && !c.IsKnownToDrain(ctx, r.Cluster):
		return ByManager
	case slices.ContainsFunc(r.Machines, isUnknown) && !capi.HasNoControlPlane(r.Cluster):
		return AfterNodeLookup
	default:
		return ByClusterAPI
	}
}

// IsKnownToDrain is like [ClusterAPI.Drains], but logs an error and returns false for it.
func (c ClusterAPI) IsKnownToDrain(ctx context.Context, cluster *clusterv1.Cluster) bool {
	drains, err := c.Drains(ctx, cluster)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Assuming that Cluster API neither drains nor deletes the Nodes of this Cluster", "error", err.Error())
	}
	return drains
}

// Drains reports whether Cluster API drains and deletes the Nodes of a Cluster that stays. It mirrors isDeleteNodeAllowed
// in Cluster API's Machine controller.
func (c ClusterAPI) Drains(ctx context.Context, cluster *clusterv1.Cluster) (bool, error) {
	machines := &clusterv1.MachineList{}
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}
	err := c.Client.List(ctx, machines, client.InNamespace(cluster.Namespace), ofCluster, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	hasMachine := slices.ContainsFunc(machines.Items, func(m clusterv1.Machine) bool { return m.DeletionTimestamp.IsZero() })
	ref := cluster.Spec.ControlPlaneRef
	if err != nil || hasMachine || !ref.IsDefined() {
		return hasMachine, err
	}

	controlPlane, err := c.Read(ctx, cluster.Namespace, ref)
	return err == nil && util.IsExternalManagedControlPlane(controlPlane), err
}

// Read returns a provider's object without the cache, which would keep all objects of its kind.
func (c ClusterAPI) Read(ctx context.Context, namespace string, ref clusterv1.ContractVersionedObjectReference) (*unstructured.Unstructured, error) {
	mapping, err := c.Client.RESTMapper().RESTMapping(ref.GroupKind())
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(mapping.GroupVersionKind)
	if err := c.APIReader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, obj); err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	return obj, nil
}

// hasPreDrainHook ignores the hook of a Machine whose Node Cluster API has not linked, because it never runs that hook.
func hasPreDrainHook(machine *clusterv1.Machine) bool {
	return annotations.HasWithPrefix(clusterv1.PreDrainDeleteHookAnnotationPrefix, machine.Annotations) && !capi.HasNoNode(machine)
}

// RemovalOf returns the removal of one Machine.
func RemovalOf(cluster *clusterv1.Cluster, machine *clusterv1.Machine) Removal {
	return Removal{Cluster: cluster, Machines: []clusterv1.Machine{*machine}, HasPreDrainHook: hasPreDrainHook(machine)}
}
