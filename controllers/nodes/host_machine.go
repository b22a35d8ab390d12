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
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Store the time that a shutdown notice announces, so that the notice outlasts a missing or invalid schedule.
// Record the taints that are declared before a Machine's Node joins.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=patch

const (
	// machineFieldOwner differs from the field manager of the scheduledmachine controller, which removes those of its
	// annotations that the spec does not declare.
	machineFieldOwner = client.FieldOwner("5spot-notice")
	// machineWriteTimeout keeps a hanging webhook for Machines from delaying the taints of other Nodes for long.
	machineWriteTimeout = 3 * time.Second
)

// RecordInitialTaints records on a Machine, in memory, which taints its Node must get before it accepts Pods. The
// scheduledmachine controller calls it before it creates the Machine, so the record costs no request.
func (r *Reconciler) RecordInitialTaints(ctx context.Context, sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine) {
	in := r.newInput(ctx, inputs.Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine}, decide.AllTaints)
	wanted := initial.Declaration{
		Taints:         slices.Concat(taints.WithoutStartupKeys(in.Taints), in.Copied), // The hold also waits for the taints that Cluster API copies.
		HasNotice:      len(sm.Spec.ShutdownNotice) > 0,
		IsInvalid:      len(in.Invalid) > 0,
		IsControlPlane: pool.MarksControlPlane(decide.MachineLabels(sm, machine)),
	}

	if machine.Annotations == nil {
		machine.Annotations = map[string]string{}
	}
	wanted.RecordIn(machine.Annotations, time.Now()) // The time is compared with that of the Node, so it does not come from the Clock.
}

// annotateMachine stores the time of a running notice on the Machine. Until the Node has joined, it also updates the
// record of the initial taints.
func (r *Reconciler) annotateMachine(ctx context.Context, objects inputs.Objects, n notice) error {
	machine := objects.Machine
	if machine == nil || !machine.DeletionTimestamp.IsZero() {
		return nil
	}

	updated := machine.DeepCopy()
	n.recordOn(updated)
	if !machine.Status.NodeRef.IsDefined() {
		r.RecordInitialTaints(ctx, objects.ScheduledMachine, objects.Cluster, updated)
	}
	if maps.Equal(updated.Annotations, machine.Annotations) {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, machineWriteTimeout)
	defer cancel()
	err := r.Client.Patch(ctx, updated, client.MergeFromWithOptions(machine, client.MergeFromWithOptimisticLock{}), machineFieldOwner)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("updating the annotations of Machine %s: %w", machine.Name, err)
	}
	return nil
}
