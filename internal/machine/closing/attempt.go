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
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// attempt is one pass through the steps of a drain.
type attempt struct {
	DrainRequest
	drainer *Drainer
	// memory is what the earlier attempts of this drain have left.
	memory *round
	// log is needed because the logger in the context of a step is quiet.
	log logr.Logger

	// visit has the Node and the clients. It is set before the first step.
	visit visit
	found findings
}

// step acts on the Node, and adds what it has learned to the findings. An error ends the attempt, and the next attempt starts
// again with the first step. To make the drain wait, return an [obstacle]. The timeouts still run, but no later step does: if they
// expire meanwhile, the host goes without a signal to its Pods. A step about Pods must do nothing if Skips.Pods is set.
type step func(context.Context) error

// obstacle is an error whose own text is reported in the status.
type obstacle struct{ error }

// findings are what an attempt has found on the Node.
type findings struct {
	DrainReport
	// podsAreGone and volumesAreDetached are false if the attempt could not find that out.
	podsAreGone, volumesAreDetached bool
	running                         Running
	hasVolumes                      bool
	// volumesErr fails the attempt only after its last step, so that it does not keep the timeout from stopping Pods.
	volumesErr error
	// unevictable holds the Pods that are next in the drain order, and whose eviction is refused or keeps failing. awaited
	// holds those that are next, and that the drain never evicts.
	unevictable, awaited []*corev1.Pod
	// podReport is the part of Obstacle that is about Pods.
	podReport string
	deletions deletions
	// nodeCreated is zero if the Node is missing or could not be read.
	nodeCreated       time.Time
	isNodeUnreachable bool
	// isFollowed is true if a watch will trigger the next attempt.
	isFollowed bool
}

func (d *Drainer) newAttempt(ctx context.Context, r DrainRequest) *attempt {
	return &attempt{
		DrainRequest: r, drainer: d, memory: d.roundOf(r.Machine), log: ctrl.LoggerFrom(ctx),
		found: findings{podsAreGone: r.Skips.Pods, volumesAreDetached: r.Skips.Volumes},
	}
}

// runOnNode reads the Node from the workload cluster, and runs the steps in order. A Machine without a Node needs none of them.
func (a *attempt) runOnNode(ctx context.Context, steps ...step) workload.Result {
	result := a.drainer.visitNode(ctx, a.drainer.Nodes.DoUnhurried, a.Cluster, a.Machine, func(ctx context.Context, v visit) error {
		a.visit = v
		a.found.nodeCreated = v.node.CreationTimestamp.Time
		a.found.isNodeUnreachable = noderefutil.IsNodeUnreachable(v.node)

		for _, run := range steps {
			if err := run(ctx); err != nil {
				return err
			}
		}
		return a.found.volumesErr
	})

	a.found.DrainReport = a.found.after(result)
	return result
}

// postpone returns the report of an attempt that has sent no request.
func (a *attempt) postpone() DrainReport {
	return a.judge(findings{DrainReport: DrainReport{Postponed: true, RetryAfter: time.Second}})
}

// retryAfter returns the delay after a successful attempt that has not ended the drain.
func (a *attempt) retryAfter(progress shutdown.Drain) time.Duration {
	delay := a.memory.nextDelay(len(a.found.running.Names), a.Now)
	switch {
	case len(a.found.deletions.givenUp) > 0 || a.found.deletions.accepted > 0:
		return time.Second
	case a.found.isFollowed:
		delay = PollInterval
	}

	next := a.Timeouts.Deadline(progress)
	if lastCall := progress.Stop.Deadline.Add(-lastCallLead); lastCall.After(a.Now) {
		next = lastCall
	}
	if next.IsZero() {
		return delay
	}
	return min(delay, max(next.Sub(a.Now), time.Second))
}

var errNoLongerDue = errors.New("the drain is no longer due")

// confirm returns an error unless the owner confirms that the drain is still due.
func (r DrainRequest) confirm(withoutCache bool) error {
	isDue, err := r.Confirm(withoutCache)
	if !isDue {
		return fmt.Errorf("%w: %w", workload.ErrManagementCluster, cmp.Or(err, errNoLongerDue))
	}
	return nil
}
