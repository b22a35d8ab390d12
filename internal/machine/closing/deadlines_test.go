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

package closing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func judgeAtNoon(stored shutdown.Drain, timeouts shutdown.Timeouts, found findings) DrainReport {
	r := DrainRequest{Machine: &clusterv1.Machine{}, Timeouts: timeouts, Now: noon}
	stored.SetOn(&r.Machine.ObjectMeta)
	return r.judge(found)
}

func TestJudgeEndsADrainOnlyAfterItsTimeouts(t *testing.T) {
	started := shutdown.Drain{Started: noon}
	overdue := shutdown.Drain{Started: noon.Add(-time.Hour)}
	ended := shutdown.Drain{Started: noon.Add(-time.Hour), Ended: noon.Add(-29 * time.Minute)}
	expired := shutdown.Drain{Started: noon.Add(-time.Hour), Ended: noon.Add(-30 * time.Minute)}
	limited, unlimited := shutdown.Timeouts{Pods: 5 * time.Minute, Volumes: 30 * time.Minute}, shutdown.Timeouts{}
	unreachable := findings{}
	stopping := shutdown.Drain{Started: overdue.Started, Stop: shutdown.Stop{Deadline: noon.Add(time.Second)}}
	stopped := shutdown.Drain{Started: overdue.Started, Stop: shutdown.Stop{Deadline: noon}}
	blocked := findings{volumesAreDetached: true, running: Running{Names: []string{"jobs/db"}}}

	for name, row := range map[string]struct {
		stored   shutdown.Drain
		timeouts shutdown.Timeouts
		found    findings
		isOver   bool
	}{
		"waits for the connection after both timeouts":           {expired, limited, findings{DrainReport: DrainReport{Postponed: true}}, false},
		"waits for a blocked Pod":                                {started, limited, blocked, false},
		"gives a Pod time to stop after the drain timeout":       {overdue, limited, blocked, false},
		"gives a Pod time to stop after both timeouts":           {expired, limited, blocked, false},
		"waits for an unreachable cluster":                       {ended, limited, unreachable, false},
		"gives up on an unreachable cluster after both timeouts": {expired, limited, unreachable, true},
		"waits for a stopping Pod":                               {stopping, limited, blocked, false},
		"gives up on a stopping Pod at its deadline":             {stopped, limited, blocked, true},
		"keeps that deadline if the cluster becomes unreachable": {stopped, limited, unreachable, true},
		"waits for a volume that has been attached since":        {stopped, limited, findings{hasVolumes: true}, false},
		"waits for a stopping Pod once the timeout is removed":   {stopped, unlimited, blocked, false},
		"waits for a blocked Pod without a timeout":              {overdue, unlimited, blocked, false},
		"waits for an unreachable cluster without a timeout":     {overdue, unlimited, unreachable, false},
		"waits for volumes without a timeout":                    {expired, unlimited, findings{podsAreGone: true}, false},
	} {
		t.Run(name, func(t *testing.T) {
			report := judgeAtNoon(row.stored, row.timeouts, row.found)
			g := NewWithT(t)
			g.Expect(report.IsOver).To(Equal(row.isOver))
			g.Expect(report.Loss.Failure != nil).To(Equal(row.isOver))
		})
	}
}

// The drain's end time must not be stored too early, because the timeout for volumes counts from it.
func TestJudgeSetsAnEndOnlyIfThePodsAreGoneOrOutOfTime(t *testing.T) {
	recent := noon.Add(-time.Minute)
	old := noon.Add(-time.Hour)
	for name, row := range map[string]struct {
		stored shutdown.Drain
		found  findings
		want   shutdown.Drain
	}{
		"a Pod is stopping":         {shutdown.Drain{Started: recent}, findings{}, shutdown.Drain{Started: recent}},
		"only volumes remain":       {shutdown.Drain{Started: recent}, findings{podsAreGone: true}, shutdown.Drain{Started: recent, Ended: noon}},
		"a Pod has appeared":        {shutdown.Drain{Started: recent, Ended: recent}, findings{}, shutdown.Drain{Started: recent}},
		"the timeout has expired":   {shutdown.Drain{Started: old}, findings{}, shutdown.Drain{Started: old, Ended: noon}},
		"a Node has joined":         {shutdown.Drain{Started: old, Ended: old}, findings{nodeCreated: recent}, shutdown.Drain{Started: noon}},
		"the Node's clock is ahead": {shutdown.Drain{Started: recent}, findings{nodeCreated: noon.Add(time.Hour)}, shutdown.Drain{Started: recent}},
	} {
		t.Run(name, func(t *testing.T) {
			report := judgeAtNoon(row.stored, shutdown.Timeouts{Pods: 5 * time.Minute}, row.found)
			NewWithT(t).Expect(report.Progress).To(Equal(row.want))
		})
	}
}

func TestJudgeReportsALossOnlyIfPodsOrVolumesRemain(t *testing.T) {
	const pods, volumes = v1alpha1.DrainTimedOutReason, v1alpha1.VolumeDetachTimedOutReason
	for name, row := range map[string]struct {
		found findings
		want  []string
	}{
		"a Pod remains":               {findings{volumesAreDetached: true}, []string{pods}},
		"the cluster is unreachable":  {findings{}, []string{pods}},
		"a volume remains":            {findings{podsAreGone: true, hasVolumes: true}, []string{volumes}},
		"a Pod and its volume remain": {findings{hasVolumes: true}, []string{volumes, pods}},
		"nothing remains":             {findings{DrainReport: DrainReport{IsOver: true}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			expired := shutdown.Drain{Started: noon.Add(-2 * time.Hour), Ended: noon.Add(-time.Hour)}
			report := judgeAtNoon(expired, shutdown.Timeouts{Pods: time.Minute, Volumes: time.Minute}, row.found)
			NewWithT(t).Expect(report).To(And(HaveField("IsOver", true), HaveField("Loss.Reasons", Equal(row.want))))
		})
	}
}

func TestJudgeWaitsForNoPodWithATimeoutOfOneSecond(t *testing.T) {
	stopping := findings{volumesAreDetached: true, running: Running{Names: []string{"jobs/db"}}}
	report := judgeAtNoon(shutdown.Drain{Started: noon.Add(-time.Second)}, shutdown.Timeouts{Pods: time.Second, Volumes: time.Hour}, stopping)
	NewWithT(t).Expect(report).To(And(HaveField("IsOver", true), HaveField("Loss", BeZero())))
}
