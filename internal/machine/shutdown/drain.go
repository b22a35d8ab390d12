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

package shutdown

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// These annotations store a [Drain] on a Machine. Their prefix is reserved, so a machineTemplate cannot set them.
const (
	DrainStartAnnotation = v1alpha1.ShutdownSinceAnnotation + ".drain-start"
	DrainEndAnnotation   = v1alpha1.ShutdownSinceAnnotation + ".drain-end"
	DrainStopAnnotation  = v1alpha1.ShutdownSinceAnnotation + ".drain-stop"
)

// TimeToStop is how long a host waits for the Pods that have outlasted the timeout of its drain.
const TimeToStop = time.Minute

// Drain is the progress of the drain that precedes the deletion of a Machine. The times come from the real clock, like
// those of Cluster API's drain.
type Drain struct {
	// Started is zero if there is no such drain.
	Started time.Time
	// Ended is set if a volume may be attached when the Pods are gone or the drain has timed out. It is the start of
	// nodeVolumeDetachTimeout. Evictions continue afterwards.
	Ended time.Time
	// Stop is zero until the drain has timed out.
	Stop Stop
}

// Stop is the progress of stopping the Pods that have outlasted the timeout of a drain.
type Stop struct {
	// Deadline is the time at which the host is deleted at the latest. It is zero while a volume keeps the host.
	Deadline time.Time `json:"deadline,omitzero"`
	// GivenUp holds the sorted names of the Pods that the manager deletes instead of evicting them, as NAMESPACE/NAME.
	// A name is stored before the deletion, which destroys the evidence of the loss.
	GivenUp []string `json:"givenUp,omitempty"`
	// GivenUpAt and Report are the time and the report of the attempt that gave up the first Pod.
	GivenUpAt time.Time `json:"givenUpAt,omitzero"`
	Report    string    `json:"report,omitempty"`
}

// storedStop names its drain, because a rollback to v0.1.17 may have left the annotation of a cancelled drain behind.
type storedStop struct {
	DrainStart time.Time `json:"drainStart"`
	Stop
}

// DrainOf returns the drain that is stored on a Machine. An invalid value counts as missing.
func DrainOf(machine *clusterv1.Machine) Drain {
	var d Drain
	d.Started, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainStartAnnotation])
	d.Ended, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainEndAnnotation])

	text, hasStop := machine.Annotations[DrainStopAnnotation]
	if !hasStop {
		return d
	}
	if stored := codec.DecodeOrZero[storedStop](text); stored.DrainStart.Equal(d.Started) {
		d.Stop = stored.Stop
	}
	return d
}

// Equal reports whether two drains have the same progress.
func (d Drain) Equal(other Drain) bool {
	return d.Started.Equal(other.Started) && d.Ended.Equal(other.Ended) && d.Stop.equal(other.Stop)
}

func (s Stop) equal(other Stop) bool {
	return s.Deadline.Equal(other.Deadline) && slices.Equal(s.GivenUp, other.GivenUp)
}

// SetOn writes the annotations, and removes those whose value is zero.
func (d Drain) SetOn(machine *metav1.ObjectMeta) {
	setTime(machine, DrainStartAnnotation, d.Started)
	setTime(machine, DrainEndAnnotation, d.Ended)
	if d.Stop.equal(Stop{}) {
		delete(machine.Annotations, DrainStopAnnotation)
		return
	}

	stored := storedStop{DrainStart: d.Started.UTC(), Stop: d.Stop}
	stored.Deadline, stored.GivenUpAt = stored.Deadline.UTC(), stored.GivenUpAt.UTC()
	metav1.SetMetaDataAnnotation(machine, DrainStopAnnotation, codec.Encode(stored))
}

// LossOfGivenUpPods returns the loss that is already certain before the host is deleted. It is usually zero.
func (d Drain) LossOfGivenUpPods(m *clusterv1.Machine) Loss {
	return d.Loss(Timeouts{}, m, Remains{}, nil)
}

// Loss is like [LossOf], and adds the Pods that the drain has given up.
func (d Drain) Loss(t Timeouts, m *clusterv1.Machine, r Remains, running []string) Loss {
	if len(d.Stop.GivenUp) == 0 {
		return LossOf(t, m, r, running)
	}

	r.Pods, r.arePodsGivenUp = true, true
	r.WaitsEndedAt = d.Stop.GivenUpAt // Each report of this drain has the same time, so that it counts as one failure.
	if !strings.Contains(r.Report, d.Stop.Report) {
		r.Report = strings.TrimSpace(r.Report + "\n" + d.Stop.Report)
	}
	return LossOf(t, m, r, sets.List(sets.New(d.Stop.GivenUp...).Insert(running...)))
}
