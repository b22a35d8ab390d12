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

// Package heldnodes warns about Nodes that keep the pending taint because no controller works on
// them. The NodeHeld condition cannot report such a Node, because only the controller that removes the taint sets
// it. This package never writes a Node.
package heldnodes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// controllerName is the name of the controller in logs and metrics.
const controllerName = "heldnodes"

// Reconciler checks the cached Nodes of each Cluster that uses the pending taint, or is connected anyway, every five minutes.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client   client.Reader
	Clusters workload.Connections
	Recorder record.EventRecorder
	// TopologyTaints is the state of the feature gate of that name.
	TopologyTaints bool
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	connected := r.Clusters.Source(workload.SameName)
	return ctrl.NewControllerManagedBy(mgr).Named(controllerName).WithOptions(options).WatchesRawSource(connected).
		For(&clusterv1.Cluster{}, builder.WithPredicates(predicate.LabelChangedPredicate{})).Complete(r)
}

// Reconcile emits a Warning for a Cluster that has abandoned held Nodes.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	cluster := &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, req.NamespacedName, cluster); err != nil || !index.Ours(cluster, r.WatchFilterValue) || !cluster.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	machines, err := index.ListMachines(ctx, r.Client, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("listing Machines: %w", err)
	}

	owners, usesHold, err := r.readOwners(ctx, cluster, machines)
	if err != nil {
		return ctrl.Result{}, err
	}

	if usesHold {
		r.warn(cluster, owners, r.listNodes(ctx, req.NamespacedName))
	} else { // A user can add the taint to any template, but that is no reason to open a connection.
		r.warn(cluster, owners, r.peekNodes(req.NamespacedName, machines))
	}
	return ctrl.Result{RequeueAfter: report.HoldWarningAfter}, nil
}

// readOwners returns the ScheduledMachine or Machine that reports on each providerID, and whether any of them uses
// the pending taint. The objects are shared with the cache.
func (r *Reconciler) readOwners(ctx context.Context, cluster *clusterv1.Cluster, machines []clusterv1.Machine) (owners map[string]status.Object, usesHold bool, err error) {
	owners = map[string]status.Object{}
	for i := range machines {
		machine := &machines[i]
		owners[machine.Spec.ProviderID] = machine
		usesHold = usesHold || conditions.GetReason(machine, v1alpha1.NodeTaintedCondition) == v1alpha1.NoNodeYetReason // Its template may have the taint.
		usesHold = usesHold || registration.IsInMachineTaints(machine.Spec.Taints)
		if pool, found := variables.PoolOf(machine); found {
			usesHold = usesHold || variables.HoldsUntilTainted(cluster, pool)
		} else if index.OfScheduledMachine(machine) {
			sm := &v1alpha1.ScheduledMachine{}
			if err := r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
				return nil, false, fmt.Errorf("reading ScheduledMachine %s: %w", machine.Name, err)
			}
			if usesHold = usesHold || sm.Spec.HoldUntilTainted; !annotations.HasPaused(machine) {
				owners[machine.Spec.ProviderID] = sm
			}
		}
	}
	return owners, usesHold, nil
}

// listNodes returns the cached Nodes of a Cluster. An error is only logged, because Cluster API reports an
// unreachable Cluster.
func (r *Reconciler) listNodes(ctx context.Context, cluster client.ObjectKey) []corev1.Node {
	nodes, err := r.Clusters.ListNodes(cluster)
	if err != nil {
		ctrl.LoggerFrom(ctx).V(1).Info("Skipped the check for held Nodes", "error", err.Error())
	}
	return nodes
}

// peekNodes returns the Nodes of the Machines if their Cluster is connected.
func (r *Reconciler) peekNodes(cluster client.ObjectKey, machines []clusterv1.Machine) (found []corev1.Node) {
	for i := range machines {
		node := r.Clusters.Peek(cluster, machines[i].Status.NodeRef.Name)
		if node != nil {
			found = append(found, *node)
		}
	}
	return found
}

// warn emits one Warning, because the Event recorder limits the rate of Events for each object.
func (r *Reconciler) warn(cluster *clusterv1.Cluster, owners map[string]status.Object, all []corev1.Node) {
	byRemedy := map[string][]string{}
	for i := range all {
		if node := &all[i]; taints.IsHeldOnRequest(node) && time.Since(node.CreationTimestamp.Time) >= report.HoldWarningAfter {
			if remedy := r.remedy(cluster, node, owners[node.Spec.ProviderID]); remedy != "" {
				byRemedy[remedy] = append(byRemedy[remedy], node.Name)
			}
		}
	}

	var parts []string
	for remedy, names := range byRemedy {
		slices.Sort(names)
		parts = append(parts, status.JoinTruncated(names)+": "+remedy)
	}
	if slices.Sort(parts); len(parts) > 0 {
		r.Recorder.Eventf(cluster, corev1.EventTypeWarning, v1alpha1.NodeHeldTooLongReason, "The taint %s has kept Pods off Nodes for more than %.0f minutes. %s",
			v1alpha1.PendingTaint, report.HoldWarningAfter.Minutes(), strings.Join(parts, ". "))
	}
}

// remedy explains why a Node is held and how to release it. It returns "" if the owner, which may be nil, reports that.
func (r *Reconciler) remedy(cluster *clusterv1.Cluster, node *corev1.Node, owner status.Object) string {
	_, isMachine := owner.(*clusterv1.Machine)
	ignoresVariables := isMachine && !r.TopologyTaints && cluster.Spec.Topology.IsDefined()

	switch {
	case node.Spec.ProviderID == "":
		return "the Node has no providerID. Check that the cloud controller manager tolerates the taint"
	case owner != nil && pause.Forbids(pause.Upkeep, cluster, owner):
		return "the Cluster, the ScheduledMachine or the Machine is paused. End the pause, or remove the taint with kubectl taint"
	case ignoresVariables && !conditions.IsTrue(owner, v1alpha1.NodeHeldCondition):
		return "the feature gate TopologyTaints is off. Turn it on, or set the variable holdUntilTainted to false and remove the taint from the pool's taints"
	case owner != nil && conditions.IsTrue(owner, v1alpha1.NodeHeldCondition) && index.Ours(owner, r.WatchFilterValue):
		return ""
	default:
		return "no ScheduledMachine, ScheduledPool or ClusterClass variable that this manager watches covers the Node. " +
			"Remove the taint from the Node, and from its pool's taints or its bootstrap configuration"
	}
}
