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

package observe

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// Expectations tracks Machine creations and deletions that the informer cache does not reflect yet, so
// that another reconcile does not repeat the request. A creation is keyed by the UID of the
// ScheduledMachine, and a deletion by the UID of the Machine. Watch events for the Machine clear the entry.
type Expectations struct {
	pending memo.Expiring[types.UID, struct{}]
}

// expectationTTL ends the wait for a watch event that never arrives, for example because the Machine was created and
// deleted while the watch was down. It covers a slow request and the lag of the cache while many windows open or close.
const expectationTTL = time.Minute

// Create sends the request that creates the Machine of a ScheduledMachine, and expects that Machine unless it fails.
func (e *Expectations) Create(sm *v1alpha1.ScheduledMachine, request func() error) error {
	return e.expect(sm.UID, request)
}

// Delete is like [Expectations.Create] for the deletion of a Machine.
func (e *Expectations) Delete(machine *clusterv1.Machine, request func() error) error {
	return e.expect(machine.UID, request)
}

func (e *Expectations) expect(uid types.UID, request func() error) error {
	e.pending.Set(uid, struct{}{}, expectationTTL) // The watch event can arrive before the response.
	err := request()
	if err != nil {
		e.pending.Delete(uid)
	}
	return err
}

func (e *Expectations) isPending(uid types.UID) bool {
	_, exists := e.pending.Get(uid)
	return exists
}

// ClearOnMachineEvents returns a predicate that accepts every Machine event and clears the expectations that
// the event fulfills. An expected deletion is cleared only when the Machine is gone, not when it gets a
// deletion timestamp. Otherwise, a reconcile that had already read the Machine could delete it a second
// time.
func (e *Expectations) ClearOnMachineEvents() predicate.Funcs {
	clearCreation := func(machine client.Object) bool {
		owner := metav1.GetControllerOfNoCopy(machine)
		if owner != nil {
			e.pending.Delete(owner.UID)
		}
		return true
	}
	return predicate.Funcs{
		CreateFunc: func(ev event.CreateEvent) bool { return clearCreation(ev.Object) },
		UpdateFunc: func(ev event.UpdateEvent) bool { return clearCreation(ev.ObjectNew) },
		DeleteFunc: func(ev event.DeleteEvent) bool {
			e.pending.Delete(ev.Object.GetUID())
			return clearCreation(ev.Object)
		},
	}
}
