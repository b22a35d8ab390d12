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

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	// hangingAfter is how long requests may go without success before they count as hanging.
	hangingAfter = time.Second
	// reportHangingAfter is how long requests must hang before the status of postponed ScheduledMachines
	// reports it. If the API server is only busy, these status writes would slow it down further. It is also the
	// longest delay between attempts, before jitter.
	reportHangingAfter = 5 * time.Second
)

// writeClass identifies requests that pass through the same admission webhooks, and so tend to hang together.
type writeClass struct {
	action                    action
	infrastructure, bootstrap schema.GroupKind
	// retry is true for the one class of all requests whose previous attempt hung. Retries then cannot displace
	// ScheduledMachines of the same kinds that the webhook does not match.
	retry bool
}

// writeLimiter keeps hanging requests from occupying all workers. A class of requests may use 75% of the
// workers that other classes leave free, and retries may use 25%.
//
// While the requests of a class succeed, further reconciles wait for their turn, which preserves the order of
// the work queue. If the requests hang, further reconciles are postponed and release their workers.
//
// The zero value allows one request of each class at a time.
type writeLimiter struct {
	workers int

	mu       sync.Mutex
	classes  map[writeClass]*classState
	inFlight int
	// released is closed and cleared when a request ends.
	released chan struct{}
	// hung holds the last request of each ScheduledMachine, if that request hung and then failed.
	hung map[client.ObjectKey]hungRequest
}

type classState struct {
	inFlight int
	// lastProgress is when a request last ended without hanging, or else when the first request started.
	lastProgress time.Time
}

type hungRequest struct {
	class writeClass
	err   error
}

// postponement explains why a request was not sent.
type postponement struct {
	// hangingFor is how long similar requests have made no progress.
	hangingFor time.Duration
	// lastErr is the error of the ScheduledMachine's previous attempt, if that attempt hung.
	lastErr error
}

// run calls write for a ScheduledMachine, unless the request has to be postponed.
func (l *writeLimiter) run(key client.ObjectKey, class writeClass, write func() error) (_ *postponement, err error) {
	admitted, postponed := l.acquire(key, class)
	if postponed != nil {
		return postponed, nil
	}
	started := time.Now()
	defer func() { // Also release the worker's share after a panic, from which controller-runtime recovers.
		l.mu.Lock()
		defer l.mu.Unlock()
		if err != nil && time.Since(started) >= hangingAfter {
			l.hung[key] = hungRequest{class, err}
		} else {
			delete(l.hung, key)
			l.classes[admitted].lastProgress = time.Now()
		}
		l.releaseLocked(admitted)
	}()
	return nil, write()
}

// acquire waits until a request may be sent, and returns the class that it is counted in.
func (l *writeLimiter) acquire(key client.ObjectKey, class writeClass) (writeClass, *postponement) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.classes == nil {
		l.classes, l.hung = map[writeClass]*classState{}, map[client.ObjectKey]hungRequest{}
	}
	percent := 75
	var lastErr error
	if last, found := l.hung[key]; found && last.class == class {
		class, percent, lastErr = writeClass{retry: true}, 25, last.err
	}
	for {
		if l.classes[class] == nil {
			l.classes[class] = &classState{lastProgress: time.Now()}
		}
		state := l.classes[class]
		if available := l.workers - l.inFlight + state.inFlight; state.inFlight < max(available*percent/100, 1) {
			state.inFlight++
			l.inFlight++
			return class, nil
		}
		stalled := time.Since(state.lastProgress)
		if stalled >= hangingAfter {
			return class, &postponement{stalled, lastErr}
		}
		l.waitLocked(hangingAfter - stalled)
	}
}

// waitLocked unlocks the mutex until a request ends or the timeout expires.
func (l *writeLimiter) waitLocked(timeout time.Duration) {
	if l.released == nil {
		l.released = make(chan struct{})
	}
	released := l.released
	l.mu.Unlock()
	defer l.mu.Lock()
	select {
	case <-released:
	case <-time.After(timeout):
	}
}

func (l *writeLimiter) releaseLocked(class writeClass) {
	l.inFlight--
	if l.classes[class].inFlight--; l.classes[class].inFlight == 0 {
		delete(l.classes, class)
	}
	if l.released != nil {
		close(l.released)
		l.released = nil
	}
}

// forget drops the state of a ScheduledMachine that this controller no longer reconciles.
func (l *writeLimiter) forget(key client.ObjectKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.hung, key)
}

// runLimitedStep calls runStep, unless similar requests of other ScheduledMachines are hanging.
func (r *Reconciler) runLimitedStep(ctx context.Context, o observed, next step) (after observed, postponed *postponement, err error) {
	class := writeClass{action: next.action}
	if next.action == actionCreate || next.action == actionDeleteChildren {
		class.infrastructure, class.bootstrap = o.sources.infrastructure.kind, o.sources.bootstrap.kind
	}
	postponed, err = r.writes.run(client.ObjectKeyFromObject(o.sm), class, func() (err error) {
		after, err = r.runStep(ctx, o, next)
		return err
	})
	return after, postponed, err
}

// postpone returns the step that replaces a postponed one.
func (p *postponement) postpone(o observed, next step) step {
	switch {
	case p.lastErr != nil:
		next.problem = asProblem(failureReason(o, next), p.lastErr)
	case next.action != actionUpdateMachine: // A pending update does not change the state of the Machine.
		next = waitFor(v1alpha1.RequestsBlockedReason, "Waiting because similar requests for other ScheduledMachines are hanging. "+
			"Check the admission webhooks of Cluster API and of the providers of %s and %s", o.sources.infrastructure.kind.Kind, o.sources.bootstrap.kind.Kind)
	}
	next.postponed = p
	next.requeueAt = earliest(next.requeueAt, o.now.Add(wait.Jitter(min(p.hangingFor, reportHangingAfter), 1)))
	return next
}

// isBrief reports whether a step was postponed, but not for long enough to report it in status.
func (p *postponement) isBrief() bool {
	return p != nil && p.lastErr == nil && p.hangingFor < reportHangingAfter
}
