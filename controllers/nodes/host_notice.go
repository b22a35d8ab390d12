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

package nodes

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// announcedDrainAnnotation holds the time of the drain while the Node of a Machine has a notice.
const announcedDrainAnnotation = "5spot.finos.org/announced-drain"

// notice is the state of shutdownNotice for one Node.
type notice struct {
	// keys are the taints that the Node should have.
	keys []string
	// drain is the time that these taints announce.
	drain time.Time
	// changesAt is the next time at which keys changes, or zero.
	changesAt time.Time
}

// noticeOf returns the notice that the Node should have. If the schedule becomes missing or invalid, a notice stays
// until its time, because the schedule may be repaired before then.
func (r *Reconciler) noticeOf(objects inputs.Objects) notice {
	sm := objects.ScheduledMachine
	hasNothingToAnnounce := len(sm.Spec.ShutdownNotice) == 0 || objects.Machine == nil
	if hasNothingToAnnounce || annotations.HasPaused(sm) {
		return notice{}
	}

	now := r.Clock.Now()
	plan, _ := objects.Plan()
	notices := closing.ParseNotices(sm.Spec.ShutdownNotice)
	announced, _ := time.Parse(time.RFC3339, objects.Machine.Annotations[announcedDrainAnnotation])
	drain := closing.NextDrain(shutdown.ForMachine(sm.Spec), plan, shutdown.StartOf(sm, objects.Machine).Time, now)

	isNoLongerPlanned := drain.IsZero() && announced.After(now)
	if isNoLongerPlanned && isUnknown(plan.At(announced)) {
		keys, next := notices.At(announced, now)
		return notice{keys: keys, drain: announced, changesAt: instants.Earliest(next, announced)}
	}

	keys, next := notices.At(drain, now)
	return notice{keys: keys, drain: drain, changesAt: next}
}

// isUnknown reports whether a Machine is kept only because an input of its schedule is missing or invalid.
func isUnknown(state schedule.State) bool {
	return state.Wants == schedule.Keep && state.Reason != v1alpha1.DisabledReason
}

// recordOn stores the time of a running notice on the Machine, or removes it after the notice.
func (n notice) recordOn(machine *clusterv1.Machine) {
	delete(machine.Annotations, announcedDrainAnnotation)
	if len(n.keys) > 0 {
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, announcedDrainAnnotation, n.drain.UTC().Format(time.RFC3339))
	}
}
