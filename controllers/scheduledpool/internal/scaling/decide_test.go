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

package scaling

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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

const officeHours = `"windows":[{"days":["mon-fri"],"start":"08:00","end":"18:00"}]`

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
		{name: "no variable: the annotation and condition are removed", before: since, now: noon, replicas: 3},
		{
			name: "inside", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":1}}`, now: noon,
			record: since, replicas: 5, reason: v1alpha1.InWindowReason, message: "Scheduled replicas: 5. Active until Thu 2026-12-17 18:00 UTC", next: evening,
		},
		{
			name: "outside, exactly at the transition", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, before: since, now: evening,
			record: "0 since 2026-12-17T18:00:00Z", reason: v1alpha1.OutOfWindowReason, message: "Scheduled replicas: 0. Inactive until Fri", next: evening.Add(14 * time.Hour),
		},
		{
			name: "a schedule without transitions", variable: `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":2,"outside":0}}`, now: noon,
			record: "2", replicas: 2, reason: v1alpha1.InWindowReason, message: "Active indefinitely",
		},
		{
			name: "zero replicas inside and outside", variable: `{` + officeHours + `,"replicas":{"inside":0,"outside":0}}`, before: since, now: noon,
			record: "0 since 2026-12-17T08:00:00Z", reason: v1alpha1.InWindowReason, message: "Scheduled replicas: 0. Active until", next: evening,
		},
		{
			name: "disabled and invalid: the annotation is cleared", variable: `{"enabled":false,` + officeHours + `}`, before: since, now: noon,
			replicas: 3, reason: v1alpha1.DisabledReason, message: "enabled is false",
		},
		{
			name: "pinned, and Cluster API has written the replicas", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](3), before: since, now: noon,
			record: "3 pinned", replicas: 3, reason: sizing.ReplicasPinnedReason, message: "remove spec.topology.workers.machineDeployments[workers].replicas from Cluster office", next: evening,
		},
		{
			name: "pinned, and Cluster API has yet to write the replicas", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](4), before: since, now: noon,
			record: since, replicas: 3, reason: sizing.ReplicasPinnedReason, message: "remove spec.topology", next: evening,
		},
		{
			name: "disabled with whenDisabled Stop", variable: `{"enabled":false,"whenDisabled":"Stop",` + officeHours + `,"replicas":{"inside":5,"outside":1}}`, before: since, now: noon,
			record: "1", replicas: 1, reason: v1alpha1.StoppedWhileDisabledReason, message: "Scheduled replicas: 1",
		},
		{
			name: "not a schedule", variable: `"always"`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers",
		},
		{
			name: "unknown time zone", variable: `{"timezone":"Mars/Base",` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.timezone",
		},
		{
			name: "a reference to a SharedSchedule", variable: `{"ref":{"name":"office-hours"},"replicas":{"inside":5,"outside":0}}`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "a pool's schedule cannot refer to SharedSchedules",
		},
		{
			name: "no replicas at all", variable: `{` + officeHours + `}`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "a misspelt size is an error, not zero", variable: `{` + officeHours + `,"replicas":{"insde":5,"outside":0}}`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "negative replicas", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":-1}}`, before: since, now: noon,
			record: since, replicas: 3, reason: sizing.InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.replicas.outside",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(3)
			f.inTopology(row.variable).Replicas = row.pinned
			f.md.Annotations[sizing.RecordAnnotation], f.now = row.before, row.now

			d := Next(f.observe(), f.now)

			g.Expect(d.Annotations()[sizing.RecordAnnotation]).To(Equal(row.record))
			g.Expect(d.Replicas).To(Equal(row.replicas))
			g.Expect(f.observe().Target.Until).To(BeTemporally("==", row.next))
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
			f := newFixture(row.replicas)
			if entry := f.inTopology(variable); row.pinned {
				entry.Replicas = &row.replicas
			}
			f.md.Annotations[sizing.RecordAnnotation], f.cluster.Generation = "5", row.seen
			conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionFalse})
			f.cluster.Generation = 2
			if !row.unknown {
				f.own(ownership.TopologyManager, otherField)
			}
			if row.appliedLast {
				f.own(ownership.FieldManager, otherField).Time.Time = noon.Add(time.Hour)
			}
			for _, owner := range row.owners {
				f.own(owner, replicasField)
			}

			d := Next(f.observe(), f.now)

			g.Expect(d.Replicas).To(Equal(cmp.Or(row.scaledTo, row.replicas)))
			g.Expect(d.Annotations()[sizing.RecordAnnotation]).To(Equal(row.record))
			g.Expect(d.Condition.Message).To(ContainSubstring(row.message))
			g.Expect(d.Claim).To(Equal(row.claim))
		})
	}
}

func TestDecideWritesAndRestoresBounds(t *testing.T) {
	for name, row := range map[string]struct {
		f                *fixture
		outside          sizing.Size
		scaled, released string
	}{
		"replicas":                       {newFixture(3), sizing.Exactly(1), "1", "1"},
		"replicas of an autoscaled pool": {newFixture(3).withBounds("2", "9"), sizing.Exactly(0), "0 in 0-0", "2 in 2-9"},
		"bounds that fit":                {newFixture(3), bounds(0, 4), "3 in 0-4", "3"},
		"a lower maximum":                {newFixture(4).withBounds("1", "9"), bounds(0, 2), "2 in 0-2", "2 in 1-9"},
		"a higher minimum":               {newFixture(0), bounds(3, 4), "3 in 3-4", "3"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), row.f
			f.sources = []sizing.Source{closed(ptr.To(sizing.Exactly(9)), row.outside)}
			g.Expect(f.settle()).To(Equal(row.scaled))
			f.sources = nil
			g.Expect(f.settle()).To(Equal(row.released))
			g.Expect(f.md.Annotations).NotTo(HaveKey(HavePrefix("5spot")))
		})
	}
}

func TestDecideKeepsTheSavedSizeUntilThePoolWakes(t *testing.T) {
	g, f := NewWithT(t), newFixture(3, closed(nil, sizing.Exactly(0))).withBounds("1", "5")
	g.Expect(f.settle()).To(Equal("0 in 0-0"))
	f.transition(schedule.Off)
	g.Expect(f.settle()).To(Equal("0 in 0-0"), "after a missed window")

	f.transition(schedule.On)
	f.sources[0].Problem = "no such SharedSchedule"
	g.Expect(f.step().Condition.Reason).To(Equal(sizing.InvalidScheduleReason))
	f.sources[0].Problem, f.sources[0].Paused = "", true
	g.Expect(f.step().Condition.Reason).To(Equal(sizing.SchedulePausedReason))
	g.Expect(f.String()).To(Equal("0 in 0-0"))
	f.sources[0].Paused = false
	g.Expect(f.settle()).To(Equal("3 in 1-5"))

	*f.withBounds("2", "8").md.Spec.Replicas = 7
	f.transition(schedule.Off)
	f.settle()
	f.sources[0].State.Reason = v1alpha1.DisabledReason
	g.Expect(f.settle()).To(Equal("7 in 2-8"), "the size of the last window returns")
}

func TestDecideForgetsTheSavedSizeOnceTheScheduleHasAnInsideSize(t *testing.T) {
	f := newFixture(3, closed(nil, sizing.Exactly(0)))
	f.settle()
	f.sources[0].Inside = ptr.To(sizing.Exactly(10))
	f.transition(schedule.On)
	f.settle()
	f.sources = nil
	NewWithT(t).Expect(f.settle()).To(Equal("10"))
}

func TestDecideReportsAnInvalidSavedSize(t *testing.T) {
	for _, key := range []string{sizing.SavedReplicasAnnotation, sizing.SavedBoundsAnnotation} {
		g, f := NewWithT(t), newFixture(0)
		f.md.Annotations[key] = "many"
		g.Expect(f.step().Condition.Message).To(ContainSubstring(key + ` has the invalid value "many": set it to`))
		g.Expect(f.md.Annotations).To(HaveKey(key))
	}
}

func TestDecideNamesTheOwnerOfTheSize(t *testing.T) {
	for name, row := range map[string]struct {
		setUp   func(*fixture)
		message string // Empty if the pool is not pinned.
	}{
		"kubectl":            {func(f *fixture) { f.own("kubectl", boundsFields) }, ""},
		"an apply to /scale": {func(f *fixture) { f.own("scaler", replicasField).Subresource = "scale" }, ""},
		"replicas in Git":    {func(f *fixture) { f.own("flux", replicasField) }, "remove spec.replicas, and add the annotation 5spot.finos.org/replicas: scheduled"},
		"bounds in Git":      {func(f *fixture) { f.own("flux", boundsFields) }, "field manager flux applies the size of the pool: set takeOver: true in the ScheduledPool. Alternatively, in the manifest of MachineDeployment workers, remove the annotations"},
		"handed over in Git": {func(f *fixture) {
			f.own("flux", replicasField)
			f.md.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		}, ""},
		"bounds in the ClusterClass": {func(f *fixture) {
			f.inTopology("")
			f.own(ownership.TopologyManager, boundsFields)
		}, "from spec.workers.machineDeployments[worker].metadata of ClusterClass standard"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture(3, closed(nil, sizing.Exactly(0))).withBounds("1", "5")
			row.setUp(f)
			d := f.step()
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

func TestDecideNamesAToolThatRevertsTheSizeAfterTheHandover(t *testing.T) {
	for fields, lines := range map[string]string{replicasField: "spec.replicas", boundsFields: "the annotations"} {
		g, f := NewWithT(t), newFixture(3, closed(nil, sizing.Exactly(0))).withBounds("1", "5")
		f.md.Annotations[v1alpha1.ReplicasOwnerAnnotation] = v1alpha1.ReplicasOwnerSchedule
		f.own("flux", fields)
		g.Expect(f.settle()).To(Equal("0 in 0-0"))
		g.Expect(f.step().Condition.Status).To(Equal(metav1.ConditionTrue))

		*f.withBounds("1", "5").md.Spec.Replicas = 3
		g.Expect(f.settle()).To(Equal("3 in 1-5"), "the size is not written again")
		g.Expect(f.step().Condition).To(And(HaveField("Reason", sizing.ReplicasPinnedReason), HaveField("Message", MatchRegexp("flux overwrote .* remove "+lines))))
		g.Expect(wouldHideRevert(f.observe(), f.step())).To(BeTrue())

		f.own("kubectl", fields)
		g.Expect(f.step().Condition.Status).To(Equal(metav1.ConditionTrue), "the tool only repeats what a user set")
	}
}

func TestDecideDoesNotRestoreASizeThatAnotherOwnerHasSet(t *testing.T) {
	f := newFixture(3, closed(nil, sizing.Exactly(0))).withBounds("1", "5")
	f.settle()
	*f.withBounds("6", "8").md.Spec.Replicas = 7
	f.own("flux", replicasField)
	f.own("flux", boundsFields)
	f.sources = nil
	NewWithT(t).Expect(f.settle()).To(Equal("7 in 6-8"))
}

func TestDecideNeverWritesAnExternallyManagedMachinePool(t *testing.T) {
	g, mp := NewWithT(t), &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: ptr.To[int32](2)}}
	mp.Annotations = map[string]string{clusterv1.ReplicasManagedByAnnotation: "external-autoscaler"}
	o := Observe(&clusterv1.Cluster{}, pool.Of(mp), nil, pool.Of(mp).Input([]sizing.Source{closed(nil, sizing.Exactly(0))}, noon))
	d := Next(o, noon)
	g.Expect(d.State).To(Equal(o.Current))
	g.Expect(d.Claim).To(BeFalse())
	g.Expect(d.Condition.Message).To(ContainSubstring(clusterv1.ReplicasManagedByAnnotation))
}

func TestDecideSavesTheSizeThatAnotherOwnerLeaves(t *testing.T) {
	f := newFixture(3, closed(nil, sizing.Exactly(0))).withBounds("1", "4")
	f.settle()
	*f.withBounds("2", "20").md.Spec.Replicas = 7
	f.own("flux", replicasField)
	f.own("flux", boundsFields)
	f.settle()
	f.md.ManagedFields = nil
	NewWithT(t).Expect(f.settle()).To(Equal("0 in 0-0"))
	f.transition(schedule.On)
	NewWithT(t).Expect(f.settle()).To(Equal("7 in 2-20"))
}
