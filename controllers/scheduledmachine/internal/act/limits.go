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

package act

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// deletionSlot returns the time at which a Machine can be deleted without delaying the Machines of other
// clusters. The zero time means immediately. Deletion is not throttled for killSwitch, or for a Machine
// without a Node, whose deletion does not involve the workload cluster.
func (a *Actor) deletionSlot(ctx context.Context, s state.Snapshot) time.Time {
	if s.ScheduledMachine.Spec.KillSwitch || !s.Machine.Status.NodeRef.IsDefined() {
		return time.Time{}
	}

	cluster := client.ObjectKey{Namespace: s.Machine.Namespace, Name: s.Machine.Spec.ClusterName}
	return a.deletions.Reserve(cluster, s.Machine.UID, func() (bool, time.Time) { return a.Answers(ctx, cluster) })
}

// waitForDeletionSlot returns the step for a Machine whose deletion is throttled because its cluster is
// unreachable.
func waitForDeletionSlot(s state.Snapshot, slot time.Time) decide.Step {
	next := decide.WaitFor(v1alpha1.MachineDeletingReason, "Machine %s will be deleted when Cluster %s becomes reachable or at %s, whichever comes first. Deletions in an unreachable cluster are throttled "+
		"so that they do not delay other clusters. Set spec.killSwitch to delete this Machine immediately", s.Machine.Name, s.Machine.Spec.ClusterName, timezone.Format(slot.UTC()))
	return next.Until(s.Now.Add(min(time.Until(slot), throttle.ProbeTTL)))
}

// writeClass identifies requests that pass through the same admission webhooks, and so tend to hang together.
type writeClass struct {
	action                    decide.Action
	infrastructure, bootstrap schema.GroupKind
}

func writeClassOf(s state.Snapshot, action decide.Action) writeClass {
	switch action {
	case decide.RecordShutdown, decide.StartDrain, decide.StoreDrain:
		return writeClass{action: decide.UpdateMachine}
	case decide.Create, decide.DeleteChildren:
		return writeClass{action: action, infrastructure: s.Sources.Infrastructure.Kind, bootstrap: s.Sources.Bootstrap.Kind}
	}
	return writeClass{action: action}
}

// postpone returns the step that replaces one whose request was not sent, because similar requests are hanging.
func postpone(s state.Snapshot, next decide.Step, p *throttle.Postponement) decide.Step {
	switch {
	case p.LastErr != nil:
		next.Problem = status.AsProblem(next.FailureReason(s.Want), p.LastErr)
	case next.Action == decide.RecordShutdown:
		next.Problem = status.NewProblem(next.FailureReason(s.Want), fmt.Sprintf(
			"The annotation %s cannot be updated, because updates of other Machines are hanging; check the admission webhooks for Machines", v1alpha1.ShutdownSinceAnnotation))
	case next.Action != decide.UpdateMachine || next.DeletionCause != "": // An update alone does not change the state of the Machine.
		next = decide.WaitFor(v1alpha1.RequestsBlockedReason, "Waiting because similar requests for other ScheduledMachines are hanging. "+
			"Check the admission webhooks of Cluster API and of the providers of %s and %s", s.Sources.Infrastructure.Kind.Kind, s.Sources.Bootstrap.Kind.Kind)
	}

	next.Postponed = p
	return next.Until(instants.Earliest(next.RequeueAt, s.Now.Add(p.RetryAfter())))
}
