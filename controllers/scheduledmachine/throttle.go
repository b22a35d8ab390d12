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
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

const (
	// abreast is how many Machines may go while nobody knows whether their cluster comes back. Each of
	// them holds one of Cluster API's workers, for as long as it takes a request to time out, again and again.
	maxUnreachableDeletions = 5
	// givenUp is after how long without an answer Cluster API has let go of the connection, after five
	// probes. From then on a Machine that goes holds none of its workers.
	disconnectAfter = 90 * time.Second
	// apart is how long one that goes then is ahead of the next. Each is some forty writes, most of them
	// Cluster API's, and the API server has others to serve.
	deletionInterval = 500 * time.Millisecond
	// current is for how long an answer is taken for that of all Machines of a cluster.
	probeTTL = 5 * time.Second
)

// inLine is the wait where many Machines of a cluster that does not answer are to go.
func waitForDeletionSlot(o observed, slot time.Time) step {
	next := waitFor(v1alpha1.MachineDeletingReason, "Machine %s is deleted once Cluster %s answers, or at %s at the latest. Others of its Machines go first, "+
		"so that those of other clusters need not wait for this one; spec.killSwitch has this one go at once", o.machine.Name, o.machine.Spec.ClusterName,
		timezone.Format(slot.UTC()))
	next.requeueAt = o.now.Add(min(time.Until(slot), probeTTL))
	return next
}

// line is what is known of one workload cluster. Machines of one that does not answer wait for each other: a
// hundred that went at once would take all workers of Cluster API's, and other clusters' Machines would wait for
// a minute.
type clusterSlots struct {
	sync.Mutex
	asked   time.Time
	answers bool
	// turns are when each Machine may go that wanted to since it went silent, and next is when one more may.
	turns map[types.UID]time.Time
	next  time.Time
}

// turn says when a Machine may be deleted without holding up those of other clusters; zero: now. A
// killSwitch waits for nobody, and one without a Node has nothing to ask its cluster.
func (r *Reconciler) deletionSlot(ctx context.Context, o observed) time.Time {
	if r.Answers == nil || o.sm.Spec.KillSwitch || !o.machine.Status.NodeRef.IsDefined() {
		return time.Time{}
	}
	cluster := client.ObjectKey{Namespace: o.machine.Namespace, Name: o.machine.Spec.ClusterName}
	known, _ := r.lines.LoadOrStore(cluster, &clusterSlots{turns: map[types.UID]time.Time{}})
	l := known.(*clusterSlots)
	l.Lock()
	defer l.Unlock()
	now := time.Now()
	if now.Sub(l.asked) > probeTTL {
		var last time.Time
		l.answers, last = r.Answers(ctx, cluster)
		l.asked = now
		if l.answers || last.After(l.next) { // It may have answered when nobody asked, and be silent anew.
			clear(l.turns)
		}
		if len(l.turns) == 0 {
			l.next = last.Add(disconnectAfter)
		}
	}
	turn, waits := l.turns[o.machine.UID]
	switch {
	case l.answers:
		return now
	case waits:
		return turn
	case len(l.turns) < maxUnreachableDeletions:
		turn = now
	default:
		turn = l.next
		if turn.Before(now) {
			turn = now
		}
		l.next = turn.Add(deletionInterval)
	}
	l.turns[o.machine.UID] = turn
	return turn
}
