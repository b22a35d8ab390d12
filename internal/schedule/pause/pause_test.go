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

package pause_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

func pausedWith(value string) *metav1.ObjectMeta {
	return &metav1.ObjectMeta{Annotations: map[string]string{clusterv1.PausedAnnotation: value}}
}

const storedRecord = `{"origin":"kubectl 5spot pause","by":"anna","reason":"suspected bug","since":"2026-12-21T12:00:00Z"}`

func TestOfReadsTheStoredFormat(t *testing.T) {
	record := pause.Of(pausedWith(storedRecord))
	NewWithT(t).Expect(record.Describe(time.UTC)).To(Equal("by anna since Mon 2026-12-21 12:00 UTC (suspected bug)"))
}

func TestOfIgnoresThePausesOfOtherTools(t *testing.T) {
	for _, value := range []string{"", "true", "null", `{"by":"anna"}`, `{"origin":"velero"}`} {
		NewWithT(t).Expect(pause.Of(pausedWith(value))).To(BeNil(), value)
	}
}

func TestEveryPauseWithoutARecordForbidsUpkeep(t *testing.T) {
	g := NewWithT(t)
	moving := &clusterv1.Cluster{Spec: clusterv1.ClusterSpec{Paused: new(true)}}
	g.Expect(pause.Forbids(pause.Upkeep, nil, &metav1.ObjectMeta{})).To(BeFalse())
	g.Expect(pause.Forbids(pause.Upkeep, &clusterv1.Cluster{}, pausedWith(storedRecord))).To(BeFalse())
	g.Expect(pause.Forbids(pause.Upkeep, nil, pausedWith(""))).To(BeTrue())
	g.Expect(pause.Forbids(pause.Upkeep, moving, pausedWith(storedRecord))).To(BeTrue())
}

func TestCauseNamesEachPause(t *testing.T) {
	g := NewWithT(t)
	moving := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "dev"}, Spec: clusterv1.ClusterSpec{Paused: new(true)}}
	byHand := pausedWith("")
	byHand.Name = "office"
	g.Expect(pause.Cause(nil, "ScheduledPool", &metav1.ObjectMeta{})).To(BeEmpty())
	g.Expect(pause.Cause(nil, "ScheduledPool", byHand)).To(Equal("ScheduledPool office is paused by the annotation cluster.x-k8s.io/paused"))
	g.Expect(pause.Cause(moving, "ScheduledPool", pausedWith(storedRecord))).To(
		Equal("Cluster dev is paused. Paused by anna since 2026-12-21T12:00:00Z (suspected bug)"))
}

func TestOfRemovesControlCharactersAndLineBreaks(t *testing.T) {
	o := &metav1.ObjectMeta{}
	pause.Set(o, pause.Record{By: "anna\a", Reason: "größer\r\nb\x1b[2J\u2028c\u202ed\u009b"})
	NewWithT(t).Expect(pause.Of(o)).To(Equal(&pause.Record{By: "anna", Reason: "größer b [2J c d"}))
}

func TestRecordShortensALongReason(t *testing.T) {
	record := pause.Record{Reason: strings.Repeat("ä", 2000)}
	NewWithT(t).Expect(record.String()).To(MatchRegexp(`\(ä{200} …\)$`))
}
