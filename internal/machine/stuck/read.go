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

package stuck

import (
	"context"
	"maps"
	"regexp"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	ctrl "sigs.k8s.io/controller-runtime"
)

const (
	// interval is how often an infrastructure object is read. These objects are polled, because a watch would cache all
	// of them for the few that are stuck.
	interval = 30 * time.Second
	// readsPerInterval limits the requests. If more Machines are stuck, they take turns.
	readsPerInterval = 600
	// retention is how long the result for a Machine is kept after the last question about it.
	retention = 4 * interval
	// failureBackoff is how long a kind is not read after a failure, such as a missing permission.
	failureBackoff = interval
	// readTimeout keeps a hanging conversion webhook from blocking a worker.
	readTimeout = 3 * time.Second
)

// requestID matches the part of a cloud's error that differs between attempts.
var requestID = regexp.MustCompile(`[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}`)

// reading is what is known about an infrastructure object.
type reading struct {
	quote       string
	isError     bool
	finalizers  []string
	deleted     *metav1.Time
	isGone      bool
	isForbidden bool
}

// read returns the state of a Machine's infrastructure object. It sends a request only if that is due and within the limit.
func (e *Explainer) read(ctx context.Context, machine *clusterv1.Machine, now time.Time) reading {
	ref := machine.Spec.InfrastructureRef
	last, isDue := e.memory.recall(machine.UID, ref.GroupKind(), now)
	if !isDue {
		return last
	}

	limited, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	obj, err := external.GetObjectFromContractVersionedRef(limited, e.reader, ref, machine.Namespace)
	var current reading
	switch {
	case apierrors.IsNotFound(err):
		current.isGone = true
	case err != nil:
		ctrl.LoggerFrom(ctx).Info("Could not read an infrastructure object, so status may lack the provider's error", "kind", ref.Kind, "error", err.Error())
		last.isForbidden = apierrors.IsForbidden(err)
		e.memory.storeFailure(ref.GroupKind(), failure{at: now, isForbidden: last.isForbidden})
		return last
	default:
		current.quote, current.isError = quote(obj)
		current.finalizers = obj.GetFinalizers()
		current.deleted = obj.GetDeletionTimestamp()
	}

	if requestID.ReplaceAllString(current.quote, "") == requestID.ReplaceAllString(last.quote, "") {
		current.quote = last.quote // Another attempt with the same error must not cause a status write.
	}

	e.memory.store(machine.UID, current)
	return current
}

// memory holds the last readings, and decides which Machine gets the next request. The zero value is ready to use.
type memory struct {
	mu       sync.Mutex
	machines map[types.UID]*entry
	failures map[schema.GroupKind]failure
	// reads counts the requests since intervalStart.
	reads         int
	intervalStart time.Time
}

type entry struct {
	reading
	readAt, askedAt time.Time
}

type failure struct {
	at          time.Time
	isForbidden bool
}

// recall returns the last reading for a Machine, and whether the caller should read the object again.
func (m *memory) recall(machine types.UID, kind schema.GroupKind, now time.Time) (last reading, isDue bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.machines == nil {
		m.machines = map[types.UID]*entry{}
		m.failures = map[schema.GroupKind]failure{}
	}
	if now.Sub(m.intervalStart) >= interval {
		m.intervalStart = now
		m.reads = 0
		maps.DeleteFunc(m.machines, func(_ types.UID, e *entry) bool { return now.Sub(e.askedAt) > retention })
	}
	if m.machines[machine] == nil {
		m.machines[machine] = &entry{}
	}

	known := m.machines[machine]
	known.askedAt = now
	last = known.reading

	failed := m.failures[kind]
	if now.Sub(failed.at) < failureBackoff {
		last.isForbidden = failed.isForbidden
		return last, false
	}

	turns := (len(m.machines) + readsPerInterval - 1) / readsPerInterval
	if now.Sub(known.readAt) < time.Duration(turns)*interval || m.reads >= readsPerInterval {
		return last, false
	}

	m.reads++
	known.readAt = now
	return last, true
}

// untilNextRead returns the rest of the interval that began with the last read, so that a reconcile in between does not
// postpone the next read.
func (m *memory) untilNextRead(machine types.UID, now time.Time) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := m.machines[machine]
	if known == nil || now.Sub(known.readAt) >= interval {
		return interval
	}
	return known.readAt.Add(interval).Sub(now)
}

func (m *memory) store(machine types.UID, current reading) {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := m.machines[machine]
	if known != nil {
		known.reading = current
	}
}

func (m *memory) storeFailure(kind schema.GroupKind, failed failure) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.failures[kind] = failed
}
