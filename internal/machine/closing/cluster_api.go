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

package closing

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// readTimeout limits the read of a provider's object, so that a hanging conversion webhook does not block a worker.
	readTimeout = 3 * time.Second
	// outageLag is how long the manager must fail to reach a Cluster that Cluster API reports as reachable. Cluster API
	// reports an outage only after about a minute, and can be the first to reconnect.
	outageLag = 2 * time.Minute
)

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
	// IsCutOff is true if the manager cannot reach the Cluster, although Cluster API can.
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

// isShutOut reports whether an attempt has failed because the manager has no connection, or is forbidden. A slow or
// overloaded API server does not count, because a drain that Cluster API has taken over cannot be cancelled.
func (d *Drainer) isShutOut(cluster *clusterv1.Cluster, result workload.Result) bool {
	hasNoConnection := d.Nodes.Clusters.Health(client.ObjectKeyFromObject(cluster)).IsDown
	return result.Failed() && (hasNoConnection || apierrors.IsForbidden(result.Err))
}

// isCutOff reports whether Cluster API has reached a Cluster for long enough while the manager was shut out. With
// endsWithoutDrain, it needs no such proof: the Machine is deleted anyway, so Cluster API's attempt can only save Pods.
func isCutOff(cluster *clusterv1.Cluster, shutOutSince, now time.Time, endsWithoutDrain bool) bool {
	switch {
	case !conditions.IsTrue(cluster, clusterv1.ClusterRemoteConnectionProbeCondition):
		return false
	case endsWithoutDrain:
		return true
	case shutOutSince.IsZero():
		return false
	}

	reachableSince := conditions.GetLastTransitionTime(cluster, clusterv1.ClusterRemoteConnectionProbeCondition).Time
	return min(now.Sub(shutOutSince), now.Sub(reachableSince)) >= outageLag
}

func describeHandover(machine *clusterv1.Machine, cause string) string {
	return "The manager cannot drain the Node of Machine " + machine.Name + ", so Cluster API drains it. That drain continues even if a window opens. " + cause
}
