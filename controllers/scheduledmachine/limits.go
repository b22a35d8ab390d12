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

package scheduledmachine

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// waitForDeletionSlot returns the step for a Machine whose deletion is throttled because its cluster is
// unreachable.
func waitForDeletionSlot(o observed, slot time.Time) step {
	next := waitFor(v1alpha1.MachineDeletingReason, "Machine %s will be deleted when Cluster %s becomes reachable or at %s, whichever comes first. Deletions in an unreachable cluster are throttled "+
		"so that they do not delay other clusters. Set spec.killSwitch to delete this Machine immediately", o.machine.Name, o.machine.Spec.ClusterName,
		timezone.Format(slot.UTC()))
	next.requeueAt = o.now.Add(min(time.Until(slot), throttle.ProbeTTL))
	return next
}

// deletionSlot returns the time at which a Machine can be deleted without delaying the Machines of other
// clusters. The zero time means immediately. Deletion is not throttled for killSwitch, or for a Machine
// without a Node, whose deletion does not involve the workload cluster.
func (r *Reconciler) deletionSlot(ctx context.Context, o observed) time.Time {
	if r.Answers == nil || o.sm.Spec.KillSwitch || !o.machine.Status.NodeRef.IsDefined() {
		return time.Time{}
	}
	cluster := client.ObjectKey{Namespace: o.machine.Namespace, Name: o.machine.Spec.ClusterName}
	return r.deletions.Reserve(cluster, o.machine.UID, func() (bool, time.Time) { return r.Answers(ctx, cluster) })
}

// writeClass identifies requests that pass through the same admission webhooks, and so tend to hang together.
type writeClass struct {
	action action
	kinds  providers.Pair[schema.GroupKind]
}

// runLimitedStep calls runStep, unless similar requests of other ScheduledMachines are hanging.
func (r *Reconciler) runLimitedStep(ctx context.Context, o observed, next step) (after observed, postponed *throttle.Postponement, err error) {
	class := writeClass{action: next.action}
	switch next.action {
	case actionDrain, actionUncordon: // The limit of the workload cluster applies instead.
		after, err = r.runStep(ctx, o, next)
		return after, nil, err
	case actionRecordShutdown, actionStartDrain, actionStoreDrain:
		class.action = actionUpdateMachine
	case actionCreate, actionDeleteChildren:
		class.kinds.Infrastructure, class.kinds.Bootstrap = o.sources.Infrastructure.Kind, o.sources.Bootstrap.Kind
	}
	postponed, err = r.writes.Run(client.ObjectKeyFromObject(o.sm), class, func() (err error) {
		after, err = r.runStep(ctx, o, next)
		return err
	})
	return after, postponed, err
}

// postpone returns the step that replaces a postponed one.
func postpone(o observed, next step, p *throttle.Postponement) step {
	switch {
	case p.LastErr != nil:
		next.problem = status.AsProblem(failureReason(o, next), p.LastErr)
	case next.action == actionRecordShutdown:
		next.problem = status.NewProblem(failureReason(o, next), fmt.Sprintf(
			"The annotation %s cannot be updated, because updates of other Machines are hanging; check the admission webhooks for Machines", v1alpha1.ShutdownSinceAnnotation))
	case next.action != actionUpdateMachine, next.deletionCause != "": // An update alone does not change the state of the Machine.
		next = waitFor(v1alpha1.RequestsBlockedReason, "Waiting because similar requests for other ScheduledMachines are hanging. "+
			"Check the admission webhooks of Cluster API and of the providers of %s and %s", o.sources.Infrastructure.Kind.Kind, o.sources.Bootstrap.Kind.Kind)
	}
	next.postponed = p
	next.requeueAt = requeue.Earliest(next.requeueAt, o.now.Add(p.RetryAfter()))
	return next
}
