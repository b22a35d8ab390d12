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

package status

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// progressDelay is how long a status that only reports progress waits for further changes.
const progressDelay = 500 * time.Millisecond

// progressReasons are the reasons of Ready that are normal, and that another status is about to replace.
var progressReasons = []string{v1alpha1.MachineStartingReason, v1alpha1.TaintsNotObservedReason}

// Combiner combines status writes that only report progress. A status write costs the API server as much as
// creating a Machine, and a starting Machine changes many times. Results and problems are never delayed. The zero
// value is ready to use.
type Combiner struct {
	due sync.Map // due maps an object's key to the time at which its pending status must be written.
}

// Delay returns zero if a status should be written now. Otherwise the caller should discard the status, and
// compute it again after the delay, with a low priority.
func (c *Combiner) Delay(before, updated Object, now time.Time) time.Duration {
	key := client.ObjectKeyFromObject(updated)
	if slices.Contains(progressReasons, conditions.GetReason(updated, v1alpha1.ReadyCondition)) && !equality.Semantic.DeepEqual(before, updated) {
		due, _ := c.due.LoadOrStore(key, now.Add(progressDelay))
		if delay := due.(time.Time).Sub(now); delay > 0 {
			return delay
		}
	}
	c.Forget(key)
	return 0
}

// Forget drops the state of an object that is no longer reconciled.
func (c *Combiner) Forget(key client.ObjectKey) { c.due.Delete(key) }
