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

package report

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// addPeak adds a schedule without an outside size.
func (f *fixture) addPeak(hours string, replicas int32) *v1alpha1.ScheduledPool {
	peak := f.sp.DeepCopy()
	peak.Name = "peak"
	peak.Spec.Schedule.HoursOfDay = []string{hours}
	peak.Spec.Inside.Replicas = &replicas
	peak.Spec.Outside = v1alpha1.PoolSize{}
	f.others = append(f.others, peak)
	return peak
}

// In each row, some window still needs more Nodes than the pool has, or the pool is empty.
func TestLoweringKeepsAShortageUnlessThePoolHasTheNodesOfEveryWindow(t *testing.T) {
	for name, run := range map[string]func(*fixture){
		"the inside size is lowered beside a larger peak": func(f *fixture) {
			f.addPeak("20-21", 5)
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 1, 1)
		},
		"the inside size is lowered while another schedule is paused": func(f *fixture) {
			peak := f.addPeak("20-21", 5)
			f.missFirstWindow()
			pause.Set(peak, pause.Record{By: "anna"})
			f.observeAt(90*time.Minute, 2, 1)
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 2, 1)
		},
		"the inside size is lowered, and the window ends earlier": func(f *fixture) {
			f.addPeak("20-21", 5)
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.sp.Spec.Schedule.HoursOfDay = []string{"8-15"}
			f.observeAt(2*time.Hour, 1, 1)
		},
		"the inside size is lowered to zero": func(f *fixture) {
			f.observeAt(0, 2, 0)
			f.observeAt(time.Hour, 2, 0)
			*f.sp.Spec.Inside.Replicas = 0
			f.observeAt(2*time.Hour, 0, 0)
		},
		"the outside size is lowered at night": func(f *fixture) {
			*f.sp.Spec.Inside.Replicas = 5
			*f.sp.Spec.Outside.Replicas = 2
			f.observeAt(11*time.Hour, 2, 1)
			f.g.Expect(f.observeAt(12*time.Hour, 2, 1)).To(Equal("Problem/NodeMissing"))
			*f.sp.Spec.Outside.Replicas = 1
			f.observeAt(13*time.Hour, 1, 1)
		},
		"the smaller of two peaks is lowered": func(f *fixture) {
			f.sp.Spec.Outside = v1alpha1.PoolSize{}
			f.addPeak("20-21", 5)
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 1, 1)
		},
		"a user empties a pool that has its own size": func(f *fixture) {
			f.sp.Spec.Inside = nil
			f.missFirstWindow()
			f.observeAt(2*time.Hour, 0, 0)
		},
		"the window is moved to begin at its old end": func(f *fixture) {
			f.missFirstWindow()
			f.sp.Spec.Schedule.HoursOfDay = []string{"18-21"}
			f.observeAt(2*time.Hour, 0, 0)
		},
		"the window is moved, and lowered to a size that the pool still lacks": func(f *fixture) {
			*f.sp.Spec.Inside.Replicas = 3
			*f.sp.Spec.Outside.Replicas = 1
			f.observeAt(0, 3, 1)
			f.observeAt(time.Hour, 3, 1)
			*f.sp.Spec.Inside.Replicas = 2
			f.sp.Spec.Schedule.HoursOfDay = []string{"18-21"}
			f.observeAt(2*time.Hour, 1, 1)
		},
		"an edit opens a window that is smaller than the outside size": func(f *fixture) {
			*f.sp.Spec.Inside.Replicas = 1
			*f.sp.Spec.Outside.Replicas = 2
			f.sp.Spec.Schedule.HoursOfDay = []string{"18-21"}
			f.missFirstWindow()
			f.sp.Spec.Schedule.HoursOfDay = []string{"8-17"}
			f.observeAt(2*time.Hour, 1, 1)
		},
		"a peak is moved out of a window with the same end": func(f *fixture) {
			*f.sp.Spec.Inside.Replicas = 1
			peak := f.addPeak("8-17", 2)
			f.missFirstWindow()
			peak.Spec.Schedule.HoursOfDay = []string{"20-21"}
			f.observeAt(2*time.Hour, 1, 1)
		},
		"the window ends while its schedule is invalid": func(f *fixture) {
			*f.sp.Spec.Outside.Replicas = 1
			f.missFirstWindow()
			f.sp.Spec.Schedule.Timezone = "Nowhere"
			f.observeAt(2*time.Hour, 2, 1)
			f.sp.Spec.Schedule.Timezone = ""
			f.observeAt(11*time.Hour, 2, 1) // The pool keeps its replicas until the edit has settled.
		},
		"the window is moved while the manager is down": func(f *fixture) {
			f.missFirstWindow()
			f.keptObserver = f.newObserver()
			f.sp.Spec.Schedule.HoursOfDay = []string{"18-21"}
			f.observeAt(2*time.Hour, 0, 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.keptObserver = f.newObserver()
			run(f)
			f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow).NotTo(BeNil())
		})
	}
}

func TestLoweringKeepsTheFailureOfAnotherWindowThatStillNeedsMoreNodes(t *testing.T) {
	for name, hours := range map[string]string{"the window ends": "8-9", "the window is moved": "20-21"} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.keptObserver = f.newObserver()
			*f.sp.Spec.Inside.Replicas = 1
			peak := f.addPeak("8-9", 2)
			f.missFirstWindow()
			peak.Spec.Schedule.HoursOfDay = []string{hours}
			f.g.Expect(f.observeAt(2*time.Hour, 1, 1)).To(Equal("Warning/LastWindowFailed"))

			*f.sp.Spec.Inside.Replicas = 2
			f.observeAt(3*time.Hour, 2, 1)
			*f.sp.Spec.Inside.Replicas = 1
			f.g.Expect(f.observeAt(4*time.Hour, 1, 1)).To(Equal("Warning/LastWindowFailed"))
			f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow.Time.Time).To(BeTemporally("==", morning))
		})
	}
}
