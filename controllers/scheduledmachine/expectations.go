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
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// unseen remembers what was asked of the API server and the cache does not show yet: the
// UIDs of ScheduledMachines whose Machine is being made, and of Machines that are being
// deleted. Any other event would else have it done a second time. The Machine's own events
// end it, so it is noted before the request goes out: its event may be here before its answer.
type expectations struct{ toolscache.Store }

// unseenFor bounds what no event ends, as that of a Machine that came and went while the
// watch was broken. Where the cache lags for longer, it is done a second time, which does no harm.
const expectationTTL = 2 * time.Second

func newExpectations() expectations {
	key := func(uid any) (string, error) { return string(uid.(types.UID)), nil }
	return expectations{toolscache.NewTTLStore(key, expectationTTL)}
}

func (e expectations) expect(uid types.UID) { _ = e.Add(uid) } // The key function never fails.

func (e expectations) forget(uid types.UID) { _ = e.Delete(uid) }

func (e expectations) isPending(uid types.UID) bool {
	_, exists, _ := e.GetByKey(string(uid))
	return exists
}

// ended is a predicate that lets every event of a Machine pass, and forgets what it ends. Of
// a Machine that is going a reconcile may have read before its event: that is remembered
// until it is gone.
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
