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

package nodes

import (
	"cmp"
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// keepUnreportedName keeps the name of the Node or the host of a Machine that is deleted before the status refers to its Node.
// It does not replace the name of a Node that is reported as left behind.
func keepUnreportedName(sm *v1alpha1.ScheduledMachine, in decide.Input) {
	if sm.Status.NodeRef != nil || conditions.Has(sm, v1alpha1.NodeLeftBehindCondition) {
		return
	}
	hostNames := slices.DeleteFunc(capi.LikelyNodeNames(in.Machine), func(name string) bool { return name == sm.Name })
	sm.Status.LastNodeName = cmp.Or(in.Machine.Status.NodeRef.Name, cmp.Or(hostNames...), sm.Status.LastNodeName)
}

// reconcileLeftNodes closes or deletes the Nodes that have outlived a Machine of the ScheduledMachine, and updates the NodeLeftBehind
// condition. It keeps the condition while the Nodes cannot be read.
func (r *Reconciler) reconcileLeftNodes(ctx context.Context, sm *v1alpha1.ScheduledMachine, in decide.Input) (ctrl.Result, error) {
	hasNode := in.Machine != nil && in.Machine.Status.NodeRef.IsDefined()
	switch {
	case waitsForOldObjects(sm):
		return ctrl.Result{}, nil // The scheduledmachine controller reports these hosts, and may adopt them.
	case in.Cluster == nil:
		conditions.Delete(sm, v1alpha1.NodeLeftBehindCondition)
		return ctrl.Result{}, nil
	case in.Machine == nil && sm.Status.NodeRef != nil:
		return ctrl.Result{}, nil // The Node of the previous Machine is about to be deleted.
	}

	cluster := client.ObjectKeyFromObject(in.Cluster)
	hostNames := capi.LikelyNodeNames(cmp.Or(in.Machine, &clusterv1.Machine{ObjectMeta: sm.ObjectMeta}))
	linked, known := r.Nodes.Lookup(cluster, append([]string{sm.Status.LastProviderID, sm.Status.LastNodeName}, hostNames...))
	if !known {
		return ctrl.Result{RequeueAfter: leftbehind.RecheckInterval}, nil
	}

	suspects := leftbehind.OfScheduledMachine(sm, hostNames, linked)
	if hasNode { // decide.For reopens the Machine's own Node.
		suspects = slices.DeleteFunc(suspects, func(s leftbehind.Suspect) bool { return s.Name == in.Machine.Status.NodeRef.Name })
	}

	found, err := leftbehind.Find(ctx, r.Client, cluster, suspects)
	if err != nil {
		return ctrl.Result{}, err
	}

	confirmed, written := r.Nodes.Closer().Update(ctx, sm, in.Cluster, found)
	if written.Outcome == workload.Done || written.Failed() {
		reportLeftNodes(sm, confirmed)
	}

	recheck := ctrl.Result{RequeueAfter: leftbehind.RecheckAfter(found)}
	return util.LowestNonZeroResult(recheck, ctrl.Result{RequeueAfter: written.RetryAfter}), written.Err
}

// waitsForOldObjects reports whether objects of an earlier Machine still exist, for example during or after a restore.
func waitsForOldObjects(sm *v1alpha1.ScheduledMachine) bool {
	reason := conditions.GetReason(sm, v1alpha1.MachineReadyCondition)
	keepsRestoredHost := reason == v1alpha1.NodeWithoutMachineReason
	waitsForOldHost := reason == v1alpha1.WaitingForPreviousReason && sm.Status.InfrastructureRef != nil
	return keepsRestoredHost || waitsForOldHost
}

func reportLeftNodes(sm *v1alpha1.ScheduledMachine, found []leftbehind.Node) {
	left := metav1.Condition{Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue}
	running := leftbehind.Running(found)
	stopped := leftbehind.DescribeStopped(sm.Spec.ClusterName, found)
	switch {
	case len(running) > 0:
		left.Reason = v1alpha1.NodeWithoutMachineReason
		left.Message = leftbehind.Describe(sm.Spec.ClusterName, running)
	case stopped != "":
		left.Reason = v1alpha1.NodeWithoutProviderIDReason
		left.Message = stopped
	default:
		conditions.Delete(sm, v1alpha1.NodeLeftBehindCondition)
		return
	}
	status.Set(sm, left)
}
