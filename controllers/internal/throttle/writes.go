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

// Package throttle keeps a hanging webhook or an unreachable cluster from delaying unrelated Machines.
//
// The rate limiters of client-go count requests per second. They cannot keep requests that hang from taking all workers.
package throttle

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// hangingAfter is how long requests may go without success before they count as hanging.
	hangingAfter = time.Second
	// reportHangingAfter is how long requests must hang before the status of postponed ScheduledMachines
	// reports it. If the API server is only busy, these status writes would slow it down further. It is also the
	// longest delay between attempts, before jitter.
	reportHangingAfter = 5 * time.Second
)

// Class is a comparable value that identifies requests that tend to hang together.
type Class any

// retries is the class of all requests whose previous attempt hung. Retries then cannot displace similar
// requests that the webhook does not match.
type retries struct{}

// Writes keeps hanging requests from occupying all workers. A class of requests may use 75% of the
// workers that other classes leave free, and retries may use 25%.
//
// While the requests of a class succeed, further reconciles wait for their turn, which preserves the order of
// the work queue. If the requests hang, further reconciles are postponed and release their workers.
//
// The zero value allows one request of each class at a time.
type Writes struct {
	// Workers is the number of workers of the controller.
	Workers int

	mu       sync.Mutex
	classes  map[Class]*classState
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
	class Class
	err   error
}

// Postponement explains why a request was not sent.
type Postponement struct {
	// HangingFor is how long similar requests have made no progress.
	HangingFor time.Duration
	// LastErr is the error of the ScheduledMachine's previous attempt, if that attempt hung.
	LastErr error
}

// Run calls write for a ScheduledMachine, unless the request has to be postponed.
func (l *Writes) Run(key client.ObjectKey, class Class, write func() error) (_ *Postponement, err error) {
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
func (l *Writes) acquire(key client.ObjectKey, class Class) (Class, *Postponement) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.classes == nil {
		l.classes = map[Class]*classState{}
		l.hung = map[client.ObjectKey]hungRequest{}
	}

	percent := 75
	var lastErr error
	if last, found := l.hung[key]; found && last.class == class {
		class, percent, lastErr = retries{}, 25, last.err
	}
	for {
		if l.classes[class] == nil {
			l.classes[class] = &classState{lastProgress: time.Now()}
		}
		state := l.classes[class]
		if available := l.Workers - l.inFlight + state.inFlight; state.inFlight < max(available*percent/100, 1) {
			state.inFlight++
			l.inFlight++
			return class, nil
		}
		stalled := time.Since(state.lastProgress)
		if stalled >= hangingAfter {
			return class, &Postponement{stalled, lastErr}
		}
		l.waitLocked(hangingAfter - stalled)
	}
}

// waitLocked unlocks the mutex until a request ends or the timeout expires.
func (l *Writes) waitLocked(timeout time.Duration) {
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

func (l *Writes) releaseLocked(class Class) {
	l.inFlight--
	if l.classes[class].inFlight--; l.classes[class].inFlight == 0 {
		delete(l.classes, class)
	}
	if l.released != nil {
		close(l.released)
		l.released = nil
	}
}

// Forget drops the state of a ScheduledMachine that this controller no longer reconciles.
func (l *Writes) Forget(key client.ObjectKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.hung, key)
}

// IsBrief reports whether a step was postponed, but not for long enough to report it in status.
func (p *Postponement) IsBrief() bool {
	return p != nil && p.LastErr == nil && p.HangingFor < reportHangingAfter
}

// RetryAfter returns the delay before the next attempt, with jitter.
func (p *Postponement) RetryAfter() time.Duration {
	return wait.Jitter(min(p.HangingFor, reportHangingAfter), 1)
}
