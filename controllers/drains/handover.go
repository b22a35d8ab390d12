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

package drains

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// endFinishedDrain ends Cluster API's drain of a Node whose Pods have all finished. Before 1.15, Cluster API would keep
// waiting for those with the behavior WaitCompleted.
func (r *Reconciler) endFinishedDrain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (ctrl.Result, error) {
	if !r.Drainer.FindRunning(ctx, cluster, machine).AllHaveFinished {
		return ctrl.Result{RequeueAfter: closing.PollInterval}, nil
	}

	_, err := status.Metadata(ctx, client.WithFieldOwner(r.Client, shutdown.AfterOwnDrain), machine, func(m *clusterv1.Machine) {
		shutdown.SkipDrain(&m.ObjectMeta, shutdown.AfterOwnDrain)
	})
	return ctrl.Result{}, err
}

// isDrainedByClusterAPI reports whether Cluster API is draining a Machine that a ScheduledMachine or a scheduled pool has removed.
func isDrainedByClusterAPI(machine *clusterv1.Machine) bool {
	isDraining := conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingDrainingNodeReason
	if !isDraining || metav1.HasAnnotation(machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation) {
		return false
	}
	return !shutdown.DrainOf(machine).Started.IsZero() || shutdown.PoolRecordOf(machine).DrainLimit != nil
}
