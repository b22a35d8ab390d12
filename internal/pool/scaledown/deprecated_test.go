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

package scaledown

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestReleasedMembersReportTheEndOfADrain(t *testing.T) {
	g := NewWithT(t)
	start := metav1.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	end := start.Add(time.Minute)
	now := start.Add(time.Hour)
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &start}}
	m.Status.Deletion = &clusterv1.MachineDeletionStatus{NodeDrainStartTime: start, WaitForNodeVolumeDetachStartTime: metav1.NewTime(end)}

	for timeout, want := range map[int32]time.Time{1: {}, 60: end, 61: {}} {
		m.Spec.Deletion.NodeDrainTimeoutSeconds = &timeout
		g.Expect(DrainLimit{}.TimedOutAt(m, now)).To(Equal(want), "%d seconds", timeout)
	}
	g.Expect(DrainLimit{}.RemainsOf(m, now)).To(HaveField("ReleasedAt", end))
}
