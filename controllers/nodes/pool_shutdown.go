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
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Record on the surplus Machines of a pool how many Pods keep their Nodes from being idle.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=patch

// hasShutdownStep reports whether the scaler has asked for a step in the Machine's annotation, or something must be undone
// that no owner wants: the shutdown of an orphaned Machine, or the closing taint of a Node that has a Machine again.
func (r *Reconciler) hasShutdownStep(machine *clusterv1.Machine) bool {
	state := shutdown.PoolRecordOf(machine)
	if !machine.DeletionTimestamp.IsZero() { // The Pods that have outlasted a drain can finish while a volume keeps their host.
		step := conditions.GetReason(machine, clusterv1.MachineDeletingCondition)
		return state.TimedOut != "" && !state.OutlivedItsPods() && step == clusterv1.MachineDeletingWaitingForVolumeDetachReason
	}
	if index.OfScheduledMachine(machine) {
		return false
	}

	node := r.peek(machine)
	isOfShutdown := func(t corev1.Taint) bool { return t.Key == v1alpha1.ClosingTaint || taints.IsNotice(t.Key) }
	hasLeftover := node != nil && (slices.ContainsFunc(node.Spec.Taints, isOfShutdown) || shutdown.HasOwnCordon(node))
	return state.Stage != shutdown.Running || isDrainCancelled(machine) || hasLeftover
}

func isDrainCancelled(machine *clusterv1.Machine) bool {
	stage := shutdown.PoolRecordOf(machine).Stage
	return !shutdown.DrainOf(machine).Started.IsZero() && !stage.HasBegunToDrain()
}

// addPoolShutdown declares what the stage in the Machine's annotation asks for.
func (r *Reconciler) addPoolShutdown(ctx context.Context, sources declared.Sources, in *decide.Input) {
	state := shutdown.PoolRecordOf(in.Machine)
	in.ScheduleTime = r.Clock.Now()
	in.ClosingTaint = v1alpha1.PoolClosingTaint
	in.Notices = state.Notices
	if !in.Machine.DeletionTimestamp.IsZero() {
		in.Scope, in.CountsWork = decide.NoTaints, true
		return
	}

	isCancelled := isDrainCancelled(in.Machine)
	in.Cordon = r.cordonOf(ctx, in.Cluster, in.Machine, !isCancelled)
	isPaused := func(sp *v1alpha1.ScheduledPool) bool { return pause.Forbids(pause.Lifecycle, nil, sp) }
	pausesDrain := sources.Pool.Object != nil && (pause.Forbids(pause.Lifecycle, nil, sources.Pool) || slices.ContainsFunc(sources.Schedules, isPaused))
	// A lost cordon shows that the answer of a drain no longer counts, so it is restored only after that has been withdrawn.
	if in.WantsCordon() && (pausesDrain || state.Attempt.CordonedNode != "") {
		in.Cordon = nil
	}

	in.NeedsFreshNode = isCancelled || state.Stage == shutdown.Reopening
	switch state.Stage {
	case shutdown.WaitingForIdle:
		in.Closing, in.CountsWork = decide.Add, true
	case shutdown.Counting:
		in.Closing, in.CountsWork, in.JudgesWork = decide.Keep, true, true
	case shutdown.Draining, shutdown.Removing:
		in.Closing = decide.Keep
	case shutdown.Running, shutdown.Notified, shutdown.GracePeriod, shutdown.Reopening:
	}
}

// storeShutdown reports the result to the scaler. It removes the annotations of a cancelled shutdown once the Node is open.
func (r *Reconciler) storeShutdown(ctx context.Context, in decide.Input, result report.Shutdown) error {
	machine := in.Machine
	if in.NeedsFreshNode && !in.CountsWork && !r.Nodes.MayHaveNode(machine) {
		result.Result = workload.Result{Outcome: workload.Done}
	}

	// Waiting must not clear the problem, because that write would trigger a retry without backoff.
	if result.Outcome != workload.Done && !isShutdownProblem(in, result.Result) {
		return nil
	}

	state := shutdown.PoolRecordOf(machine)
	state.Pods = result.Pods
	state.Example = result.Example
	state.Effect = result.Effects.Worst()
	state.Effects = result.Effects
	state.Problem = result.Message
	state.IsUnreachable = result.Outcome == workload.Unreachable && state.Stage == shutdown.Counting
	state.Protected = result.Protected && state.Stage == shutdown.Counting

	desired := &metav1.ObjectMeta{Annotations: maps.Clone(machine.Annotations)}
	if result.Outcome == workload.Done && isDrainCancelled(machine) {
		shutdown.Drain{}.SetOn(desired)
	}
	if result.Outcome == workload.Done && state.Stage == shutdown.Reopening && !capi.IsNodeUnknown(machine) {
		state.Stage = shutdown.Running
	}

	state.SetOn(desired)
	if maps.Equal(desired.Annotations, machine.Annotations) {
		return nil
	}
	_, err := status.Metadata(ctx, r.Client, machine, func(m *clusterv1.Machine) { m.Annotations = desired.Annotations })
	return err
}
