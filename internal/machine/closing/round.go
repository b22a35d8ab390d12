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
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// roundMemory is how long a round is kept after the last attempt of its drain.
const roundMemory = 10 * time.Minute

var errNotRequested = errors.New("it waits for its turn, because other evictions are slow")

// round requests the eviction of each Pod of a Node once, in as many attempts as that takes. Cluster API's package starts
// every attempt with the same Pod, so slow answers would keep it from ever reaching the last Pods.
//
// The requests stay in series. Concurrent ones conflict under one disruption budget, and can pass a webhook that would
// allow only one of them.
type round struct {
	// answers holds the result of each request of this round, and previous those of the round before.
	answers, previous map[podKey]error
	// failures holds the errors of the last attempt, and earlierFailures those of the attempt before.
	failures, earlierFailures map[podKey]error
	// isUnfinished is true if the last attempt had no time for some Pod.
	isUnfinished bool
	// shutOutSince is the time since which each attempt has had no usable kubeconfig or was denied, or zero.
	shutOutSince time.Time
	isConfirmed  bool
	// uncordonedSince is the time since which the cached Node has lacked the cordon, or zero.
	uncordonedSince time.Time
	// cordonedSince is the time since which each check has found the cordon, or zero.
	cordonedSince time.Time
	witness       witness
	losses        losses
	// fewestPods is the lowest number of Pods that an attempt has found, and progressedAt the time of the first such attempt.
	fewestPods   int
	progressedAt time.Time
}

// podKey has the UID, because a StatefulSet reuses the name.
type podKey struct {
	name client.ObjectKey
	uid  types.UID
}

func keyOf(pod client.Object) podKey {
	return podKey{name: client.ObjectKeyFromObject(pod), uid: pod.GetUID()}
}

// drainKey identifies one drain of a Machine.
type drainKey struct {
	machine client.ObjectKey
	started int64
}

// roundOf returns the memory of a Machine's drain.
func (d *Drainer) roundOf(machine *clusterv1.Machine) *round {
	key := drainKey{machine: client.ObjectKeyFromObject(machine), started: shutdown.DrainOf(machine).Started.Unix()}
	r, found := d.rounds.Get(key)
	if !found {
		r = &round{losses: losses{evicted: sets.New[podKey]()}}
	}
	d.rounds.Set(key, r, roundMemory)
	return r
}

// confirm is like [DrainRequest.confirm], and bypasses the cache until the owner has confirmed the drain.
func (r *round) confirm(request DrainRequest) error {
	err := request.confirm(!r.isConfirmed)
	r.isConfirmed = err == nil
	return err
}

// noteAccess updates shutOutSince, and returns it.
func (r *round) noteAccess(isShutOut bool, now time.Time) time.Time {
	if isShutOut {
		r.shutOutSince = cmp.Or(r.shutOutSince, now)
	} else {
		r.shutOutSince = time.Time{}
	}
	return r.shutOutSince
}

// nextDelay returns the delay before the next attempt. It starts at a second whenever a Pod has left, because most Pods
// stop within seconds, and a budget then soon allows the next eviction.
func (r *round) nextDelay(pods int, now time.Time) time.Duration {
	if r.progressedAt.IsZero() || pods < r.fewestPods {
		r.fewestPods, r.progressedAt = pods, now
	}
	return min(time.Second+now.Sub(r.progressedAt)/3, PollInterval)
}

// beginAttempt continues an unfinished round, or starts the next one.
func (r *round) beginAttempt() {
	if !r.isUnfinished {
		r.previous, r.answers = r.answers, map[podKey]error{}
	}
	r.isUnfinished = false
	r.earlierFailures, r.failures = r.failures, map[podKey]error{}
}

// unevictable returns those of the Pods whose eviction was refused in the last attempt, or has failed in the last two.
func (r *round) unevictable(pods []*corev1.Pod) (stuck []*corev1.Pod) {
	for _, pod := range pods {
		failure := r.failures[keyOf(pod)]
		hasFailedTwice := failure != nil && r.earlierFailures[keyOf(pod)] != nil
		if isRefusal(failure) || hasFailedTwice {
			stuck = append(stuck, pod)
		}
	}
	return stuck
}

// evict returns the latest answer for a Pod. It sends a request only if this round has sent none, and ctx is not done.
func (r *round) evict(ctx context.Context, sender eviction.Client, request evictionRequest) error {
	key := keyOf(request.pod)
	if answer, found := r.answers[key]; found {
		return answer
	}

	if ctx.Err() != nil {
		r.isUnfinished = true
		if answer, found := r.previous[key]; found {
			return answer
		}
		return errNotRequested
	}

	// The request has its own timeout, so that the last one of an attempt is not cut off.
	requestCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), connections.RequestTimeout)
	defer cancel()
	sent := time.Now()
	r.answers[key] = sender.Send(requestCtx, request.pod, request.body)
	if r.answers[key] == nil {
		r.witness = witness{uid: key.uid, evictedAt: sent, listedIn: request.listedIn}
		r.losses.noteEviction(request.pod)
	}
	return r.answers[key]
}
