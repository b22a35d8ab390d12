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
	"encoding/json"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// fleet is a ScheduledPool with many pools, each in its own Cluster. They are MachinePools, so the fixture needs no
// Machines.
type fleet struct {
	*fixture
	pools []*clusterv1.MachinePool
}

// newFleet returns a fleet in the morning, before any pool has been scaled up.
func newFleet(t *testing.T, size int) *fleet {
	f := &fleet{fixture: newFixture(t)}
	labels := map[string]string{"env": "dev"}
	f.sp.Spec.ClusterName = ""
	f.sp.Spec.MachineDeployment = ""
	f.sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
	for i := range size {
		mp := &clusterv1.MachinePool{ObjectMeta: named(fmt.Sprintf("p%03d", i))}
		mp.Labels = labels
		mp.Spec.ClusterName = mp.Name
		f.pools = append(f.pools, mp)
		f.others = append(f.others, mp, &clusterv1.Cluster{ObjectMeta: named(mp.Name)})
		f.set(i, 0, 0)
	}
	return f
}

// set gives a pool its scheduled replicas, and a number of Ready Nodes.
func (f *fleet) set(i int, replicas, ready int32) {
	mp := f.pools[i]
	mp.Spec.Replicas = &replicas
	mp.Annotations = map[string]string{sizing.RecordAnnotation: fmt.Sprint(replicas, " since ", f.now.Format(time.RFC3339))}
	mp.Status.Replicas = &ready
	mp.Status.ReadyReplicas = &ready
	mp.Status.NodeRefs = make([]corev1.ObjectReference, ready)
}

// closeWindow moves to the evening, and empties all pools.
func (f *fleet) closeWindow() {
	f.now = evening
	for i := range f.pools {
		f.set(i, 0, 0)
	}
}

// book adds a Booking for the Cluster of a pool, and starts the pool.
func (f *fleet) book(i int, length time.Duration) {
	name := f.pools[i].Name
	f.others = append(f.others, &v1alpha1.Booking{ObjectMeta: named(name), Spec: v1alpha1.BookingSpec{
		ClusterName: name, From: metav1.NewTime(f.now), Until: metav1.NewTime(f.now.Add(length)),
	}})
	f.set(i, 2, 0)
}

// verdicts updates and stores the status, and returns the pool names grouped by their "Severity/Reason".
func (f *fleet) verdicts() map[string][]string {
	f.update()
	status.Publish(f.sp, time.Now())
	stored, err := json.Marshal(f.sp.Status)
	f.g.Expect(err).NotTo(HaveOccurred())
	f.sp.Status = v1alpha1.ScheduledPoolStatus{}
	f.g.Expect(json.Unmarshal(stored, &f.sp.Status)).To(Succeed())
	published := VerdictsOf(f.sp)
	names := map[string][]string{}
	for _, mp := range f.pools {
		found := published[pool.Of(mp).String()]
		verdict := found.Health.String() + "/" + found.Reason
		names[verdict] = append(names[verdict], mp.Name)
	}
	return names
}

func TestVerdictOnAnOmittedPoolIsProgressingIfItStartsWhileAnotherStops(t *testing.T) {
	f := newFleet(t, 120)
	f.closeWindow()
	f.book(119, time.Hour)
	f.set(119, 2, 2)
	f.g.Expect(f.verdicts()).To(HaveKeyWithValue("OK/AtDesiredSize", HaveLen(120)))

	f.now = f.now.Add(time.Hour)
	f.set(119, 0, 0)
	f.book(118, time.Hour)
	for range 2 {
		f.g.Expect(f.verdicts()).To(HaveKeyWithValue("Progressing/ScalingUp", ConsistOf("p118")))
		f.g.Expect(f.sp.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProgressing))
		f.now = f.now.Add(5 * time.Minute)
	}
}

func TestVerdictIsAProblemOnlyForTheOmittedPoolThatLostANode(t *testing.T) {
	for name, store := range map[string]func(*v1alpha1.PoolGroup){
		"with the outcomes of groups": func(*v1alpha1.PoolGroup) {},
		"with a CRD that drops them":  func(group *v1alpha1.PoolGroup) { group.Outcome = nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFleet(t, 300)
			verdictsAfter := func(elapsed time.Duration) map[string][]string {
				for i := range f.sp.Status.OmittedPoolGroups {
					store(&f.sp.Status.OmittedPoolGroups[i])
				}
				f.now = morning.Add(elapsed)
				return f.verdicts()
			}
			for i := range f.pools {
				f.set(i, 2, 0)
			}
			f.set(299, 2, 1)
			f.g.Expect(verdictsAfter(0)).To(HaveKeyWithValue("Progressing/ScalingUp", HaveLen(300)))
			f.set(299, 2, 0)
			for range 2 {
				f.g.Expect(verdictsAfter(3 * time.Minute)).To(HaveKeyWithValue("Problem/NodeMissing", ConsistOf("p299")))
			}
			f.g.Expect(verdictsAfter(20 * time.Minute)).To(HaveKeyWithValue("Problem/NodeMissing", HaveLen(300)))
		})
	}
}

func TestVerdictOnAnOmittedPoolHasItsOwnDeadline(t *testing.T) {
	f := newFleet(t, 120)
	f.closeWindow()
	for i := range 110 {
		f.book(i, 5*time.Hour)
	}
	f.verdicts()

	f.now = f.now.Add(time.Hour)
	f.book(119, time.Hour)
	f.verdicts()
	f.now = f.now.Add(19 * time.Minute)
	f.g.Expect(f.verdicts()).To(HaveKeyWithValue("Progressing/ScalingUp", ConsistOf("p119")))
	f.now = f.now.Add(time.Minute)
	f.g.Expect(f.verdicts()).To(HaveKeyWithValue("Problem/NodeMissing", HaveLen(111)))
}

func TestVerdictOnAPendingPoolDoesNotCountTheWaitOfAnother(t *testing.T) {
	f := newFleet(t, 2)
	f.keptObserver = f.newObserver()
	f.set(1, 2, 2)
	f.verdicts()
	ready := conditions.Get(f.sp, v1alpha1.ReadyCondition)
	ready.LastTransitionTime.Time = time.Now().Add(-time.Hour)
	f.sp.Status.Conditions = []metav1.Condition{*ready}

	f.set(1, 1, 2)
	for range 2 {
		f.g.Expect(f.verdicts()).To(Equal(map[string][]string{"Unknown/ScalingPending": {"p000"}, "Progressing/ScalingPending": {"p001"}}))
	}
}
