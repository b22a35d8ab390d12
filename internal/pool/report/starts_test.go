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
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

const never = 1000 * time.Hour

// bootingFleet is a ScheduledPool with startEarly set to auto, and MachinePools whose Nodes need a given time to boot.
type bootingFleet struct {
	*fixture
	t     *testing.T
	timer StartTimer
	pools []*bootingPool
}

type bootingPool struct {
	*clusterv1.MachinePool
	boot time.Duration
	// scaledUp holds the time of day of each scale-up, and readyAt the end of the last boot.
	scaledUp []string
	readyAt  time.Time
}

func newBootingFleet(t *testing.T, boots ...time.Duration) *bootingFleet {
	f := &bootingFleet{fixture: newFixture(t), t: t}
	f.now = morning.Add(-2 * time.Hour)
	f.sp.Spec.StartEarly = v1alpha1.StartEarlyAuto
	f.sp.Spec.MachineDeployment = ""
	f.sp.Spec.Selector = metav1.SetAsLabelSelector(map[string]string{"env": "dev"})
	for i, boot := range boots {
		mp := &clusterv1.MachinePool{ObjectMeta: named(strconv.Itoa(i)), Spec: clusterv1.MachinePoolSpec{ClusterName: "fleet", Replicas: new(int32)}}
		mp.Labels = f.sp.Spec.Selector.MatchLabels
		f.others = append(f.others, mp)
		f.pools = append(f.pools, &bootingPool{MachinePool: mp, boot: boot})
	}
	return f
}

// runUntil simulates the controllers until end, jumping from one change to the next.
func (f *bootingFleet) runUntil(end time.Time) {
	for f.now.Before(end) {
		times := []time.Time{end}
		for _, p := range f.pools {
			times = append(times, f.scale(p), p.readyAt)
		}
		f.update()
		seen, err := f.newObserver().Observe(f.t.Context(), f.client(), f.sp, f.now)
		f.g.Expect(err).NotTo(HaveOccurred())
		for _, start := range f.timer.Update(seen, f.now) {
			i, _ := strconv.Atoi(start.Pool.GetName())
			f.pools[i].Annotations[pool.LastStartsAnnotation] = start.LastStarts
			f.timer.Forget(start.Pool)
		}
		f.update()
		for _, p := range f.pools {
			times = append(times, f.scale(p))
		}
		f.now = instants.Next(f.now, append(times, f.now.Add(f.requeueAfter))...)
	}
}

// scale applies the decision to a pool, boots its Nodes, and returns the time of the next decision.
func (f *bootingFleet) scale(p *bootingPool) time.Time {
	evaluator := schedules.Evaluator{Reader: f.client(), Now: f.now}
	d, err := evaluator.Decide(f.t.Context(), pool.Of(p.MachinePool))
	f.g.Expect(err).NotTo(HaveOccurred())
	if d.Replicas > *p.Spec.Replicas {
		p.scaledUp = append(p.scaledUp, f.now.Format("15:04"))
		p.readyAt = f.now.Add(p.boot)
	}
	history := p.Annotations[pool.LastStartsAnnotation]
	p.Annotations = d.Annotations()
	p.Annotations[pool.LastStartsAnnotation] = history
	p.Spec.Replicas = ptr.To(d.Replicas)
	ready := d.Replicas
	if f.now.Before(p.readyAt) {
		ready = 0
	}
	p.Status.ReadyReplicas = &ready
	p.Status.NodeRefs = make([]corev1.ObjectReference, ready)
	return d.Until()
}

func (f *bootingFleet) scaleUps() (all [][]string) {
	for _, p := range f.pools {
		all = append(all, p.scaledUp)
	}
	return all
}

func TestStartTimerGivesEachPoolItsOwnLeadTime(t *testing.T) {
	f := newBootingFleet(t, 69*time.Second, 223*time.Second, 25*time.Minute, never)
	f.runUntil(evening.Add(25 * time.Hour))
	f.g.Expect(f.scaleUps()).To(Equal([][]string{{"07:50", "07:58"}, {"07:50", "07:56"}, {"07:50", "07:35"}, {"07:50", "07:35"}}))
	f.g.Expect(f.sp.Status.NextActivation.Time).To(BeTemporally("==", morning.Add(48*time.Hour-25*time.Minute)), "the first pool starts then")
}

func TestStartTimerContinuesTheHistoryOfTheScheduledPool(t *testing.T) {
	f := newBootingFleet(t, time.Minute)
	for day := range 2 {
		created := morning.AddDate(0, 0, day-2)
		f.sp.Status.LastStarts = append(f.sp.Status.LastStarts, v1alpha1.MachineStart{Created: metav1.NewTime(created), Ready: metav1.NewTime(created.Add(20 * time.Minute))})
	}
	f.runUntil(evening.Add(24 * time.Hour))
	f.g.Expect(f.scaleUps()).To(Equal([][]string{{"07:40", "07:40"}}))
	f.g.Expect(pool.Of(f.pools[0].MachinePool).LastStarts()).To(HaveLen(4))
}

func TestStartTimerKeepsManualScalingWhenTheLeadTimeChanges(t *testing.T) {
	f := newBootingFleet(t, time.Minute)
	f.runUntil(morning.Add(-time.Minute))
	f.pools[0].Spec.Replicas = new(int32(5))
	f.runUntil(morning.Add(time.Hour))
	f.g.Expect(pool.Of(f.pools[0].MachinePool).LastStarts()).To(HaveLen(1))
	f.g.Expect(f.pools[0].Spec.Replicas).To(HaveValue(BeEquivalentTo(5)))
}

func TestStartTimerIgnoresAScaleUpThatAPauseDelays(t *testing.T) {
	f := newBootingFleet(t, 30*time.Minute)
	f.runUntil(morning.Add(-time.Minute))
	f.cluster.Spec.Paused = new(true)
	f.runUntil(morning.Add(time.Minute))
	f.cluster.Spec.Paused = nil
	f.runUntil(morning.Add(time.Hour))
	f.g.Expect(pool.Of(f.pools[0].MachinePool).LastStarts()).To(BeEmpty())
}

func TestComputeStatusIgnoresAnInvalidHistoryOfAPool(t *testing.T) {
	for _, text := range []string{"soon", "[{}]", `[{"created": "2026-12-20T08:00:00Z"}]`} {
		f := newBootingFleet(t, time.Minute)
		f.pools[0].Annotations = map[string]string{pool.LastStartsAnnotation: text}
		f.runUntil(morning.Add(-time.Minute))
		f.g.Expect(f.scaleUps()).To(Equal([][]string{{"07:50"}}), text)
		f.g.Expect(f.sp.Status.LastStarts).To(BeEmpty(), text)
	}
}
