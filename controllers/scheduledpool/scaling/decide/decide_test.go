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

package decide_test

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDecideFollowsTheVariable(t *testing.T) {
	const since = "5 since 2026-12-17T08:00:00Z"
	evening := time.Date(2026, 12, 17, 18, 0, 0, 0, time.UTC)
	for _, row := range []struct {
		name     string
		variable string // Empty if the pool has no schedule variable.
		pinned   *int32
		before   string
		now      time.Time

		record   string
		replicas int32
		reason   string // Empty if no condition is expected.
		message  string
		next     time.Time
	}{
		{name: "no variable: the annotation and condition are removed", before: since, now: Noon, replicas: 3},
		{
			name: "inside", variable: `{` + OfficeHours + `,"replicas":{"inside":5,"outside":1}}`, now: Noon,
			record: since, replicas: 5, reason: v1alpha1.InWindowReason, message: "Scheduled replicas: 5. Active until Thu 2026-12-17 18:00 UTC", next: evening,
		},
		{
			name: "outside, exactly at the transition", variable: `{` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`, before: since, now: evening,
			record: "0 since 2026-12-17T18:00:00Z", reason: v1alpha1.OutOfWindowReason, message: "Scheduled replicas: 0. Inactive until Fri", next: evening.Add(14 * time.Hour),
		},
		{
			name: "a schedule without transitions", variable: `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":2,"outside":0}}`, now: Noon,
			record: "2", replicas: 2, reason: v1alpha1.InWindowReason, message: "Active indefinitely",
		},
		{
			name: "zero replicas inside and outside", variable: `{` + OfficeHours + `,"replicas":{"inside":0,"outside":0}}`, before: since, now: Noon,
			record: "0 since 2026-12-17T08:00:00Z", reason: v1alpha1.InWindowReason, message: "Scheduled replicas: 0. Active until", next: evening,
		},
		{
			name: "disabled and invalid: the annotation is cleared", variable: `{"enabled":false,` + OfficeHours + `}`, before: since, now: Noon,
			replicas: 3, reason: v1alpha1.DisabledReason, message: "enabled is false: the variable does not scale the pool",
		},
		{
			name: "pinned, and Cluster API has written the replicas", variable: `{` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](3), before: since, now: Noon,
			record: "3 pinned", replicas: 3, reason: sizing.ReplicasPinnedReason, message: "remove spec.topology.workers.machineDeployments[workers].replicas from Cluster office", next: evening,
		},
		{
			name: "pinned, and Cluster API has yet to write the replicas", variable: `{` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](4), before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.ReplicasPinnedReason, message: "remove spec.topology", next: evening,
		},
		{
			name: "disabled with whenDisabled Stop", variable: `{"enabled":false,"whenDisabled":"Stop",` + OfficeHours + `,"replicas":{"inside":5,"outside":1}}`, before: since, now: Noon,
			record: "1", replicas: 1, reason: v1alpha1.StoppedWhileDisabledReason, message: "Scheduled replicas: 1",
		},
		{
			name: "not a schedule", variable: `"always"`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers",
		},
		{
			name: "unknown time zone", variable: `{"timezone":"Mars/Base",` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.timezone",
		},
		{
			name: "a reference to a SharedSchedule", variable: `{"ref":{"name":"office-hours"},"replicas":{"inside":5,"outside":0}}`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "a pool's schedule cannot refer to SharedSchedules",
		},
		{
			name: "no replicas at all", variable: `{` + OfficeHours + `}`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "a misspelt size is an error, not zero", variable: `{` + OfficeHours + `,"replicas":{"insde":5,"outside":0}}`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "negative replicas", variable: `{` + OfficeHours + `,"replicas":{"inside":5,"outside":-1}}`, before: since, now: Noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.replicas.outside",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := NewFixture(3)
			f.InTopology(row.variable).Replicas = row.pinned
			f.MD.Annotations[sizing.RecordAnnotation], f.Now = row.before, row.now

			d := decide.Next(f.Observe(), f.Now)

			g.Expect(d.Annotations()[sizing.RecordAnnotation]).To(Equal(row.record))
			g.Expect(d.Replicas).To(Equal(row.replicas))
			g.Expect(f.Observe().Target.Until).To(BeTemporally("==", row.next))
			if row.reason == "" {
				g.Expect(d.Condition).To(BeNil())
				return
			}
			g.Expect(d.Condition.Reason).To(Equal(row.reason))
			g.Expect(d.Condition.Message).To(ContainSubstring(row.message))
		})
	}
}

func TestDecideDependsOnTheOwnersOfReplicas(t *testing.T) {
	const variable = `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":5,"outside":0}}`
	const gone = "until Cluster API has observed that spec.topology.workers.machineDeployments[workers].replicas was removed from Cluster office"
	for _, row := range []struct {
		name        string
		owners      []string
		unknown     bool
		appliedLast bool // This controller wrote the pool after the topology controller.
		replicas    int32
		pinned      bool
		seen        int64 // The generation that Cluster API has observed. The Cluster is at generation 2.

		record, message string
		scaledTo        int32 // Zero if the replicas stay unchanged.
		claim           bool
	}{
		{name: "a user who scaled the pool", owners: []string{"kubectl"}, replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "no owner, defaulted value", replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5", claim: true, scaledTo: 5},
		{name: "no owner, scaled to 0 and then to 1", appliedLast: true, replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5", claim: true},
		{name: "unknown owner: the API server dropped managedFields", unknown: true, replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "no owner, value other than the default", claim: true, replicas: 3, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "shared with Cluster API, which has not observed the Cluster's edit", owners: []string{ownership.TopologyManager, ownership.FieldManager}, replicas: 3, seen: 1, record: "3 pinned", message: gone},
		{name: "shared with Cluster API, which skips a pool that waits for an upgrade", owners: []string{ownership.TopologyManager, ownership.FieldManager}, replicas: 3, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "Cluster API alone, which has not released the field yet", owners: []string{ownership.TopologyManager}, replicas: 3, seen: 2, record: "3 pinned", message: gone, claim: true},
		{name: "the topology", owners: []string{ownership.TopologyManager, ownership.FieldManager}, replicas: 3, pinned: true, seen: 2, record: "3 pinned", message: "remove spec.topology"},
		{name: "only the topology owns replicas after an external change", owners: []string{ownership.TopologyManager}, replicas: 3, pinned: true, seen: 2, record: "3 pinned", message: "remove spec.topology", claim: true},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := NewFixture(row.replicas)
			if entry := f.InTopology(variable); row.pinned {
				entry.Replicas = &row.replicas
			}
			f.MD.Annotations[sizing.RecordAnnotation], f.Cluster.Generation = "5", row.seen
			conditions.Set(f.Cluster, metav1.Condition{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionFalse})
			f.Cluster.Generation = 2
			if !row.unknown {
				f.Own(ownership.TopologyManager, OtherField)
			}
			if row.appliedLast {
				f.Own(ownership.FieldManager, OtherField).Time.Time = Noon.Add(time.Hour)
			}
			for _, owner := range row.owners {
				f.Own(owner, ReplicasField)
			}

			d := decide.Next(f.Observe(), f.Now)

			g.Expect(d.Replicas).To(Equal(cmp.Or(row.scaledTo, row.replicas)))
			g.Expect(d.Annotations()[sizing.RecordAnnotation]).To(Equal(row.record))
			g.Expect(d.Condition.Message).To(ContainSubstring(row.message))
			g.Expect(d.Claim).To(Equal(row.claim))
		})
	}
}

func TestDecideWakesAPoolEvenIfItsRemovedScheduleHadNoNextWindow(t *testing.T) {
	g, f := NewWithT(t), NewFixture(3, Closed(new(sizing.Exactly(3)), sizing.Exactly(0)))
	f.Sources[0].State.Until = time.Time{}
	g.Expect(f.Settle()).To(Equal("0"))
	f.Sources = nil
	g.Expect(f.Settle()).To(Equal("3"))
}

func TestDecideLeavesAPoolEmptyIfAUserSetsItsSavedSizeToZero(t *testing.T) {
	g, f := NewWithT(t), NewFixture(3, Closed(new(sizing.Exactly(3)), sizing.Exactly(0)))
	g.Expect(f.Settle()).To(Equal("0"))
	f.MD.Annotations[sizing.SavedReplicasAnnotation] = "0"
	g.Expect(f.Settle()).To(Equal("0"))
	f.Sources = nil
	g.Expect(f.Settle()).To(Equal("0"))
}

func TestDecideWritesAndRestoresBounds(t *testing.T) {
	for name, row := range map[string]struct {
		f                *Fixture
		outside          sizing.Size
		scaled, released string
	}{
		"replicas":                       {NewFixture(3), sizing.Exactly(1), "1", "3"},
		"replicas of an autoscaled pool": {NewFixture(3).WithBounds("2", "9"), sizing.Exactly(0), "0 in 0-0", "3 in 2-9"},
		"bounds that fit":                {NewFixture(3), Bounds(0, 4), "3 in 0-4", "3"},
		"a lower maximum":                {NewFixture(4).WithBounds("1", "5"), Bounds(0, 2), "2 in 0-2", "4 in 1-5"},
		"a higher minimum":               {NewFixture(0), Bounds(3, 4), "3 in 3-4", "3"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), row.f
			f.Sources = []sizing.Source{Closed(ptr.To(sizing.Exactly(9)), row.outside)}
			g.Expect(f.Settle()).To(Equal(row.scaled))
			f.Sources = nil
			g.Expect(f.Settle()).To(Equal(row.released))
			g.Expect(f.MD.Annotations).NotTo(HaveKey(HavePrefix("5spot")))
		})
	}
}

func TestDecideKeepsTheSavedSizeUntilThePoolWakes(t *testing.T) {
	g, f := NewWithT(t), NewFixture(3, Closed(nil, sizing.Exactly(0))).WithBounds("1", "5")
	g.Expect(f.Settle()).To(Equal("0 in 0-0"))
	f.Transition(schedule.Off)
	g.Expect(f.Settle()).To(Equal("0 in 0-0"), "after a missed window")

	f.Transition(schedule.On)
	f.Sources[0].Problem = "no such SharedSchedule"
	g.Expect(f.Step().Condition.Reason).To(Equal(sizing.InvalidScheduleReason))
	f.Sources[0].Problem, f.Sources[0].Paused = "", true
	g.Expect(f.Step().Condition.Reason).To(Equal(sizing.SchedulePausedReason))
	g.Expect(f.String()).To(Equal("0 in 0-0"))
	f.Sources[0].Paused = false
	g.Expect(f.Settle()).To(Equal("3 in 1-5"))

	*f.WithBounds("2", "8").MD.Spec.Replicas = 7
	f.Transition(schedule.Off)
	f.Settle()
	f.Sources[0].State.Reason = v1alpha1.DisabledReason
	g.Expect(f.Settle()).To(Equal("7 in 2-8"), "the size of the last window returns")
}

func TestDecideForgetsTheSavedSizeOnceTheScheduleHasAnInsideSize(t *testing.T) {
	f := NewFixture(3, Closed(nil, sizing.Exactly(0)))
	f.Settle()
	f.Sources[0].Inside = ptr.To(sizing.Exactly(10))
	f.Transition(schedule.On)
	f.Settle()
	f.Sources = nil
	NewWithT(t).Expect(f.Settle()).To(Equal("10"))
}

func TestDecideReportsAnInvalidSavedSize(t *testing.T) {
	for _, key := range []string{sizing.SavedReplicasAnnotation, sizing.SavedBoundsAnnotation} {
		g, f := NewWithT(t), NewFixture(0)
		f.MD.Annotations[key] = "many"
		g.Expect(f.Step().Condition.Message).To(ContainSubstring(key + ` has the invalid value "many": set it to`))
		g.Expect(f.MD.Annotations).To(HaveKey(key))
	}
}

func TestDecideNamesTheOwnerOfTheSize(t *testing.T) {
	for name, row := range map[string]struct {
		setUp   func(*Fixture)
		message string // Empty if the pool is not pinned.
	}{
		"kubectl":            {func(f *Fixture) { f.Own("kubectl", BoundsFields) }, ""},
		"an apply to /scale": {func(f *Fixture) { f.Own("scaler", ReplicasField).Subresource = "scale" }, ""},
		"replicas in Git":    {func(f *Fixture) { f.Own("flux", ReplicasField) }, "remove spec.replicas, and add the annotation 5spot.finos.org/replicas: scheduled"},
		"bounds in Git":      {func(f *Fixture) { f.Own("flux", BoundsFields) }, "field manager flux applies the size of the pool: set takeOver: true in the ScheduledPool. Alternatively, in the manifest of MachineDeployment workers, remove the annotations"},
		"handed over in Git": {func(f *Fixture) {
			f.Own("flux", ReplicasField)
			f.MD.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		}, ""},
		"bounds in the ClusterClass": {func(f *Fixture) {
			f.InTopology("")
			f.Own(ownership.TopologyManager, BoundsFields)
		}, "from spec.workers.machineDeployments[worker].metadata of ClusterClass standard"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), NewFixture(3, Closed(nil, sizing.Exactly(0))).WithBounds("1", "5")
			row.setUp(f)
			d := f.Step()
			if row.message == "" {
				g.Expect(f.String()).To(Equal("0 in 0-0"))
				return
			}
			g.Expect(f.String()).To(Equal("3 in 1-5"))
			g.Expect(d.Condition).To(And(HaveField("Reason", sizing.ReplicasPinnedReason), HaveField("Message", ContainSubstring(row.message))))
			g.Expect(d.Claim).To(BeTrue())
		})
	}
}

func TestDecideDoesNotRestoreASizeThatAnotherOwnerHasSet(t *testing.T) {
	f := NewFixture(3, Closed(nil, sizing.Exactly(0))).WithBounds("1", "5")
	f.Settle()
	*f.WithBounds("6", "8").MD.Spec.Replicas = 7
	f.Own("flux", ReplicasField)
	f.Own("flux", BoundsFields)
	f.Sources = nil
	NewWithT(t).Expect(f.Settle()).To(Equal("7 in 6-8"))
}

func TestDecideNeverWritesAnExternallyManagedMachinePool(t *testing.T) {
	g, mp := NewWithT(t), &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: ptr.To[int32](2)}}
	mp.Annotations = map[string]string{clusterv1.ReplicasManagedByAnnotation: "external-autoscaler"}
	o := decide.Observe(&clusterv1.Cluster{}, pool.Of(mp), nil, pool.Of(mp).Input([]sizing.Source{Closed(nil, sizing.Exactly(0))}, Noon))
	d := decide.Next(o, Noon)
	g.Expect(d.State).To(Equal(o.Current))
	g.Expect(d.Claim).To(BeFalse())
	g.Expect(d.Condition.Message).To(ContainSubstring(clusterv1.ReplicasManagedByAnnotation))
}

func TestDecideSavesTheSizeThatAnotherOwnerLeaves(t *testing.T) {
	f := NewFixture(3, Closed(nil, sizing.Exactly(0))).WithBounds("1", "4")
	f.Settle()
	*f.WithBounds("2", "20").MD.Spec.Replicas = 7
	f.Own("flux", ReplicasField)
	f.Own("flux", BoundsFields)
	f.Settle()
	f.MD.ManagedFields = nil
	NewWithT(t).Expect(f.Settle()).To(Equal("0 in 0-0"))
	f.Transition(schedule.On)
	NewWithT(t).Expect(f.Settle()).To(Equal("7 in 2-20"))
}
