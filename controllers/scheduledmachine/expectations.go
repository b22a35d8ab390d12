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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// expectations tracks Machine creations and deletions that the informer cache does not reflect yet, so
// that another reconcile does not repeat the request. A creation is keyed by the UID of the
// ScheduledMachine, and a deletion by the UID of the Machine.
//
// Watch events for the Machine clear the entry. An entry must be added before the request is sent, because
// the event can arrive before the response.
type expectations struct{ *cache.Expiring }

// expectationTTL expires expectations whose watch event never arrives, for example because the Machine was
// created and deleted while the watch was down. If the cache lags for longer, the request is repeated,
// which is harmless.
const expectationTTL = 2 * time.Second

func newExpectations() expectations { return expectations{cache.NewExpiring()} }

func (e expectations) expect(uid types.UID) { e.Set(uid, nil, expectationTTL) }

// expectDeletion can last longer, because a deleted Machine never returns. The cache lags most while many windows close.
func (e expectations) expectDeletion(uid types.UID) { e.Set(uid, nil, time.Minute) }

func (e expectations) forget(uid types.UID) { e.Delete(uid) }

func (e expectations) isPending(uid types.UID) bool {
	_, exists := e.Get(uid)
	return exists
}

// conditionKey identifies a condition of a Machine, and writtenCondition is its last write.
type (
	conditionKey struct {
		machine       types.UID
		conditionType string
	}
	writtenCondition struct {
		metav1.Condition
		resourceVersion string
	}
)

// expectCondition takes the Machine that the API server returned for the write of a condition.
func (e expectations) expectCondition(written client.Object, c metav1.Condition) {
	e.Set(conditionKey{written.GetUID(), c.Type}, writtenCondition{c, written.GetResourceVersion()}, time.Minute)
}

// hasWrittenCondition reports whether a cached Machine lacks a condition only because it is older than the write.
func (e expectations) hasWrittenCondition(cached client.Object, c metav1.Condition) bool {
	stored, _ := e.Get(conditionKey{cached.GetUID(), c.Type})
	last, found := stored.(writtenCondition)
	if !found || last.Status != c.Status || last.Message != c.Message {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(cached.GetResourceVersion(), last.resourceVersion)
	return err == nil && order < 0
}

// clearOnMachineEvents returns a predicate that accepts every Machine event and clears the expectations that
// the event fulfills. An expected deletion is cleared only when the Machine is gone, not when it gets a
// deletion timestamp. Otherwise, a reconcile that had already read the Machine could delete it a second
// time.
func (e expectations) clearOnMachineEvents() predicate.Funcs {
	clearCreation := func(machine client.Object) bool {
		if owner := metav1.GetControllerOfNoCopy(machine); owner != nil {
			e.forget(owner.UID)
		}
		return true
	}
	return predicate.Funcs{
		CreateFunc: func(ev event.CreateEvent) bool { return clearCreation(ev.Object) },
		UpdateFunc: func(ev event.UpdateEvent) bool { return clearCreation(ev.ObjectNew) },
		DeleteFunc: func(ev event.DeleteEvent) bool {
			e.forget(ev.Object.GetUID())
			return clearCreation(ev.Object)
		},
	}
}
