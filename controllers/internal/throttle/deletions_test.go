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

package throttle

import (
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestReserveThrottlesUnreachableCluster(t *testing.T) {
	for name, row := range map[string]struct {
		answers bool
		silent  time.Duration
		// sixth is the delay of the sixth deletion, the first that can be throttled. last is the delay of the twentieth.
		sixth, last time.Duration
	}{
		"the cluster is reachable":                       {true, 0, 0, 0},
		"the cluster has recovered since the last probe": {true, time.Minute, 0, 0},
		"the cluster has just become unreachable":        {false, 10 * time.Second, 80 * time.Second, 80*time.Second + 14*deletionInterval},
		"Cluster API has disconnected":                   {false, 2 * time.Minute, 0, 14 * deletionInterval},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, deletions := NewWithT(t), &Deletions{}
				for i, night := range []string{"first", "second", "third"} { // Each night is a new outage. The throttle never sees the recovery in between.
					asked, began := 0, time.Now()
					probe := func() (bool, time.Time) {
						asked++
						return row.answers, began.Add(-row.silent)
					}
					turn := func(machine int) time.Duration {
						return deletions.Reserve(client.ObjectKey{}, types.UID(night+strconv.Itoa(machine)), probe).Sub(began)
					}
					var turns []time.Duration
					for machine := range 20 {
						turns = append(turns, turn(machine))
					}
					g.Expect(turns[maxUnreachableDeletions-1]).To(BeZero(), night)
					g.Expect(turns[maxUnreachableDeletions]).To(Equal(row.sixth), night)
					g.Expect(turns[19]).To(Equal(row.last), night)
					g.Expect(turn(19)).To(Equal(row.last), "a repeated request keeps its turn")
					g.Expect(asked).To(Equal(1), "one probe serves all deletions")
					time.Sleep(throttleIdleTTL/2 + time.Duration(i)*24*time.Hour) // Only the first sleep is shorter than throttleIdleTTL.
				}
			})
		})
	}
}

func TestDeletionThrottleDropsIdleClusters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, throttle := NewWithT(t), &Deletions{}
		idle, busy := client.ObjectKey{Name: "idle"}, client.ObjectKey{Name: "busy"}
		throttle.forCluster(idle)
		slots := throttle.forCluster(busy)
		for range 3 {
			time.Sleep(throttleIdleTTL / 2)
			g.Expect(throttle.forCluster(busy)).To(BeIdenticalTo(slots))
		}
		g.Expect(throttle.clusters).NotTo(HaveKey(idle))
	})
}
