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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// These annotations store a [Drain] on a Machine. Their prefix is reserved, so a machineTemplate cannot set them.
const (
	DrainStartAnnotation = v1alpha1.ShutdownSinceAnnotation + ".drain-start"
	DrainEndAnnotation   = v1alpha1.ShutdownSinceAnnotation + ".drain-end"
)

// Drain is the progress of the drain that precedes the deletion of a Machine. The times come from the real clock, like
// those of Cluster API's drain.
type Drain struct {
	// Started is zero if there is no such drain.
	Started time.Time
	// Ended is set when the Pods are gone or the drain has timed out. It is the start of nodeVolumeDetachTimeout.
	// Evictions continue afterwards.
	Ended time.Time
}

// DrainOf returns the drain that is stored on a Machine. An invalid time counts as missing.
func DrainOf(machine *clusterv1.Machine) Drain {
	var d Drain
	d.Started, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainStartAnnotation])
	d.Ended, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainEndAnnotation])
	return d
}

// Equal reports whether two drains have the same times.
func (d Drain) Equal(other Drain) bool {
	return d.Started.Equal(other.Started) && d.Ended.Equal(other.Ended)
}

// SetOn writes the annotations, and removes those whose time is zero.
func (d Drain) SetOn(machine *metav1.ObjectMeta) {
	setTime(machine, DrainStartAnnotation, d.Started)
	setTime(machine, DrainEndAnnotation, d.Ended)
}

// Timeouts limit a drain. In the manager's, any Pod keeps the Machine until Pods expires. Afterwards, volumes, stopping
// Pods and a Node that cannot be checked keep it until Volumes expires. Zero means no limit.
type Timeouts struct {
	Pods, Volumes time.Duration
}

// Deadline returns the end of the timeout that a drain has reached, or zero if it has no limit.
func (t Timeouts) Deadline(progress Drain) time.Time {
	if !progress.Ended.IsZero() {
		return Deadline(progress.Ended, t.Volumes)
	}
	return Deadline(progress.Started, t.Pods)
}
