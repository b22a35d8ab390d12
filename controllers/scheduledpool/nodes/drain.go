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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// maxAttemptBytes limits the message that an attempt stores on its Machine.
const maxAttemptBytes = 2048

// drain makes one attempt to drain the Node, and sets its progress and result in desired. The start is stored before the
// first attempt, so that a Machine without it has no cordon to remove. Only an attempt ends the drain, so Pods are evicted
// even if the manager was down until the timeout.
func (r *Reconciler) drain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, desired *metav1.ObjectMeta) workload.Result {
	if conditions.IsTrue(machine, clusterv1.PausedCondition) { // The drain starts again when Cluster API has noticed the end of the pause.
		return workload.Result{Outcome: workload.Done}
	}

	now := time.Now() // Not r.Clock, because drains are timed in real time, as in Cluster API.
	now = instants.Latest(now, shutdown.ResumedAt(machine, now))
	state := scaledown.ShutdownOf(machine)
	progress := scaledown.CurrentDrain(machine)
	if progress.Started.IsZero() {
		shutdown.Drain{Started: now}.SetOn(desired)
		state.Attempt = scaledown.Attempt{}
		state.SetOn(desired)
		return workload.Result{Outcome: workload.Done}
	}

	report := drain.Report{Done: true}
	if mayHaveNode(machine) {
		report = r.drainer.Drain(ctx, cluster, machine, drain.Skips{
			Pods:    metav1.HasAnnotation(machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation),
			Volumes: metav1.HasAnnotation(machine.ObjectMeta, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation),
		})
	}
	if report.Postponed {
		return workload.Result{Outcome: workload.Done, RetryAfter: report.RetryAfter}
	}

	state.Attempt, progress = judge(machine, ptr.Deref(state.DrainLimit, scaledown.DrainLimit{}), report, now)
	state.SetOn(desired)
	progress.SetOn(desired)
	return workload.Result{Outcome: workload.Done, RetryAfter: drain.PollInterval} // A Pod that tolerates the cordon can still arrive.
}

// judge applies the timeouts to the report of an attempt.
func judge(machine *clusterv1.Machine, limit scaledown.DrainLimit, report drain.Report, now time.Time) (scaledown.Attempt, shutdown.Drain) {
	progress := scaledown.CurrentDrain(machine)
	if report.Done {
		return scaledown.Attempt{IsOver: true}, progress
	}

	timeouts := drain.Timeouts{Pods: limit.TimeoutOf(machine), Volumes: limit.Policy().VolumeTimeout(machine)}
	progress = timeouts.Progress(progress, report, now)
	if !shutdown.HasPassed(timeouts.Deadline(progress, &report), now) {
		return scaledown.Attempt{Message: status.Shorten(report.Obstacle, maxAttemptBytes)}, progress
	}

	lost := shutdown.LossOf(limit.Policy(), machine, report.Remains(now), report.Running.Names).Failure
	if lost == nil {
		return scaledown.Attempt{IsOver: true}, progress
	}
	return scaledown.Attempt{IsOver: true, LossReason: lost.Reason, Message: status.Shorten(lost.Message, maxAttemptBytes)}, progress
}

// uncordon removes the cordon of a cancelled drain, and then its progress from desired.
func (r *Reconciler) uncordon(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, desired *metav1.ObjectMeta) workload.Result {
	report := drain.Report{Done: true}
	if mayHaveNode(machine) {
		report = r.drainer.Uncordon(ctx, cluster, machine)
	}
	if report.Done {
		shutdown.Drain{}.SetOn(desired)
	}
	if !report.Postponed {
		state := scaledown.ShutdownOf(machine)
		state.Problem = report.Obstacle
		state.SetOn(desired)
	}
	return workload.Result{Outcome: workload.Done, RetryAfter: report.RetryAfter}
}

// mayHaveNode reports whether the drainer could find a Node. Other Machines need no connection to their Cluster.
func mayHaveNode(machine *clusterv1.Machine) bool {
	return machine.Status.NodeRef.IsDefined() || machine.Spec.ProviderID != ""
}
