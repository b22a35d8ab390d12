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

// Package leftnodes closes, reopens and deletes the Nodes that have outlived their Machines. Package leftbehind finds and
// judges them.
package leftnodes

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Closer adds the closing taint to Nodes that are left behind, and removes it when they have a Machine again. It deletes
// those that stopped with their Machines.
type Closer struct {
	Nodes *workload.Nodes
	// APIReader reads Machines from the API server, because a cache may lack the newest one.
	APIReader client.Reader
	Recorder  record.EventRecorder
	// Deletions is optional. Without it, [Closer.Update] deletes no Node.
	Deletions *leftbehind.MachineDeletions
}

// Update closes, reopens or deletes the found Nodes. owner is the object that is being reconciled, and receives the Events.
// Update returns the Nodes that are left behind, without those about which the caches were wrong. If the outcome is neither Done nor Refused, the
// remaining Nodes are unconfirmed.
func (c Closer) Update(ctx context.Context, owner client.Object, cluster *clusterv1.Cluster, found []leftbehind.Node) ([]leftbehind.Node, workload.Result) {
	key := client.ObjectKeyFromObject(cluster)
	found = slices.Clone(found)
	for i := range found {
		found[i].MachineEnd = c.Deletions.EndOf(key, found[i].Machine)
	}

	hasMachine := func(n leftbehind.Node) bool { return !n.IsLeftBehind() }
	if !slices.ContainsFunc(found, leftbehind.Node.NeedsWrite) && !slices.ContainsFunc(found, leftbehind.Node.NeedsDeletion) {
		return slices.DeleteFunc(found, hasMachine), workload.Result{Outcome: workload.Done}
	}

	machines := &leftbehind.Machines{Reader: c.APIReader, Cluster: key}
	result := c.Nodes.DoLive(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(owner)}, cluster, func(ctx context.Context, live client.Client) (err error) {
		for i, node := range found {
			if !node.NeedsWrite() {
				continue
			}
			found[i], err = c.update(ctx, live, owner, machines, node)
			if err != nil {
				return err
			}
		}
		return c.deleteDead(ctx, live, owner, machines, found)
	})
	if result.Failed() {
		for i, node := range found {
			if node.NeedsDeletion() {
				found[i].DeletionFailure = result.Message
			}
		}
	}
	return slices.DeleteFunc(found, hasMachine), result
}

// Release removes the closing taint from the Nodes of a terminating ScheduledMachine, because nothing would report it afterwards.
func (c Closer) Release(ctx context.Context, sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster) workload.Result {
	linked, known := c.Nodes.Lookup(client.ObjectKeyFromObject(cluster), []string{sm.Name, sm.Status.LastNodeName, sm.Status.LastProviderID})
	if !known && conditions.Has(sm, v1alpha1.NodeLeftBehindCondition) {
		return workload.Result{Outcome: workload.Unreachable, Message: capi.DescribeOutage(cluster.Name)}
	}

	_, result := c.Update(ctx, sm, cluster, leftbehind.Released(sm, linked))
	return result
}

// update adds or removes the closing taint of one Node.
func (c Closer) update(ctx context.Context, live client.Client, owner client.Object, machines *leftbehind.Machines, cached leftbehind.Node) (leftbehind.Node, error) {
	current, node, err := machines.Confirm(ctx, live, cached)
	if err != nil {
		return current, err
	}

	plan := taints.Plan{Taints: node.Spec.Taints}
	switch {
	case current.NeedsClosing():
		plan.Include(taints.CloseLeftBehind)
	case current.NeedsReopening():
		plan.Include(taints.Reopen)
	}

	if plan.Empty() {
		return current, nil
	}

	_, err = taints.Write(ctx, live, node, v1alpha1.NodeFieldManager, func(node *corev1.Node) { node.Spec.Taints = plan.Taints })
	switch {
	case errors.Is(err, taints.ErrNodeGone):
		return leftbehind.Gone, nil
	case err != nil:
		return current, err
	}

	workload.ReportTaints(ctx, c.Recorder, owner, node, plan)
	return current, nil
}
