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

package sequences

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

func TestPauseByCommandReopensTheNodesAndTheGracePeriodStartsAgain(t *testing.T) {
	s := settled(3, Size{}, hibernation.withGracePeriod())
	s.waitUntil("18:05:00")
	s.pauseByCommand(0)
	s.wait(time.Hour)
	s.togglePause(0)
	expectSizes(t, s, "19:35:00 0")
}

func TestPauseByCommandLetsTheAutoscalerAddNodesUntilTheGracePeriodStartsAgain(t *testing.T) {
	for name, row := range map[string]struct {
		schedule spec
		day      []string
		paused   string
		morning  string
	}{
		"hibernation": {hibernation, nil, "3 in 3-5", "3 in 1-5"},
		"two sizes":   {spec{hours: byDay, inside: between(2, 8), outside: exactly(0)}, []string{"12:00:00 3 in 2-8"}, "3 in 3-8", "2 in 2-8"},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, between(1, 5), row.schedule.withGracePeriod())
			s.waitUntil("18:05:00")
			s.pauseByCommand(0)
			s.wait(time.Hour)
			s.togglePause(0)
			s.waitUntil("09:00:00")
			evening := []string{"18:00:00 3 in 3-3", "18:05:00 " + row.paused, "19:05:00 3 in 3-3", "19:35:00 0 in 0-0"}
			expectSizes(t, s, slices.Concat(row.day, evening, []string{"08:00:00 " + row.morning})...)
		})
	}
}

func TestPauseByCommandEndsTheNoticeAndItsHoldOnTheAutoscaler(t *testing.T) {
	s := settled(3, between(1, 5), spec{hours: byDay, outside: exactly(0), notice: time.Hour})
	s.waitUntil("17:30:00")
	s.pauseByCommand(0)
	s.waitUntil("09:00:00")
	s.togglePause(0)
	expectSizes(t, s, "17:00:00 3 in 3-3", "17:30:00 3 in 1-5")
}

func TestPauseByCommandAddsDeclaredTaintsAndRemovesNone(t *testing.T) {
	p := pool.Of(&clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: modelName, Annotations: map[string]string{}}})
	sp := &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{MachineDeployment: modelName}}
	pause.Set(sp, pause.Record{By: "anna"})
	for i, key := range []string{"gpu", "team"} {
		sp.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: key, Effect: "NoSchedule"}}
		d := p.DecideTaints([]*v1alpha1.ScheduledPool{sp}, Start, 0)
		d.SetOn(p.GetAnnotations())
		NewWithT(t).Expect(d.All()).To(HaveLen(i + 1))
	}
}
