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

package decide

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// Losses returns the Machines that have lost Pods or volumes since the window failed. failure is the result of [Observed.Failure].
func (o *Observed) Losses(d Step, failure *metav1.Condition, realNow time.Time) pool.Losses {
	if failure == nil || failure.Reason == v1alpha1.NodeMissingReason {
		return pool.Losses{}
	}

	var losses pool.Losses
	if conditions.Has(o.Pool, pool.WindowFailedCondition) {
		losses = o.Pool.Losses()
	}
	if d.IsFrozen() {
		return losses
	}

	losses.IsIncomplete = !o.namesAllLosses()
	if failure.Status == metav1.ConditionTrue {
		losses = losses.With(o.machinesWithLosses(d, realNow)...)
	}
	if o.SkipsInterruptedDrains {
		for _, m := range o.InterruptedDrains() {
			losses = losses.With(m.Machine.Name)
		}
	}
	for _, m := range o.membersThatGaveUpPods() {
		losses = losses.With(m.Machine.Name)
	}
	return losses
}

// namesAllLosses is false if the pool has a failure whose Machine was not stored, as by a release up to v0.1.17.
func (o *Observed) namesAllLosses() bool {
	stored := o.Pool.Losses()
	hasFailed := conditions.IsTrue(o.Pool, pool.WindowFailedCondition)
	return !hasFailed || len(stored.Machines) > 0 && !stored.IsIncomplete
}

// machinesWithLosses returns the sorted names of the Machines that are being removed with Pods or attached volumes.
func (o *Observed) machinesWithLosses(d Step, realNow time.Time) (names []string) {
	for _, m := range o.membersWithLosses(d) {
		names = append(names, m.Machine.Name)
	}

	for _, m := range o.Current.ScaledAway(o.Machines) {
		limit := o.DrainLimit(d, m)
		failed := windowFailed(handover.Judge(limit.Policy(), m, handover.RemainsInPool(limit, m, realNow)).Failure)
		if failed != nil && !o.hasEnded(failed) {
			names = append(names, m.Name)
		}
	}

	slices.Sort(names)
	return names
}
