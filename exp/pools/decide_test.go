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

package pools

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// A Thursday; the window of officeHours opened at eight.
var noon = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)

const officeHours = `"windows":[{"days":["mon-fri"],"start":"08:00","end":"18:00"}]`

func TestDecide(t *testing.T) {
	const since = "5 since 2026-12-17T08:00:00Z"
	evening := time.Date(2026, 12, 17, 18, 0, 0, 0, time.UTC)
	for _, row := range []struct {
		name     string
		variable string // empty: there is none
		pinned   *int32
		before   string
		now      time.Time

		record   string
		replicas int32
		reason   string // empty: no condition
		message  string
		next     time.Time
	}{
		{name: "no variable: the annotation and condition are removed", before: since, now: noon},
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
			name: "always empty, for a season", variable: `{` + officeHours + `,"replicas":{"inside":0,"outside":0}}`, before: since, now: noon,
			record: "0 since 2026-12-17T08:00:00Z", reason: v1alpha1.InWindowReason, message: "Scheduled replicas: 0. Active until", next: evening,
		},
		{
			name: "disabled and invalid: the annotation is cleared", variable: `{"enabled":false,` + officeHours + `}`, before: since, now: noon,
			reason: v1alpha1.DisabledReason, message: "enabled is false",
		},
		{
			name: "pinned, and Cluster API has written the number", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](3), before: since, now: noon,
			record: "3 pinned", replicas: 3, reason: ReplicasPinnedReason, message: "remove spec.topology.workers.machineDeployments[workers].replicas from Cluster office",
		},
		{
			name: "pinned, and Cluster API has yet to write the number", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, pinned: ptr.To[int32](4), before: since, now: noon,
			record: since, reason: ReplicasPinnedReason, message: "remove spec.topology",
		},
		{
			name: "not a schedule", variable: `"always"`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "variable schedule of MachineDeployment workers",
		},
		{
			name: "unknown time zone", variable: `{"timezone":"Mars/Base",` + officeHours + `,"replicas":{"inside":5,"outside":0}}`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.timezone",
		},
		{
			name: "by a SharedSchedule", variable: `{"ref":{"name":"office-hours"},"replicas":{"inside":5,"outside":0}}`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "a pool's schedule cannot refer to SharedSchedules",
		},
		{
			name: "no replicas at all", variable: `{` + officeHours + `}`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "one number misspelt: it does not count as none", variable: `{` + officeHours + `,"replicas":{"insde":5,"outside":0}}`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "workers.replicas.inside: Required value",
		},
		{
			name: "negative replicas", variable: `{` + officeHours + `,"replicas":{"inside":5,"outside":-1}}`, before: since, now: noon,
			record: since, reason: InvalidScheduleReason, message: "variable schedule of MachineDeployment workers.replicas.outside",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "office"}}
			if row.variable != "" {
				g.Expect(json.Valid([]byte(row.variable))).To(BeTrue())
				cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: "schedule", Value: apiextensionsv1.JSON{Raw: []byte(row.variable)}}}
			}
			md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: ptr.To[int32](3)}}
			md.Annotations = map[string]string{RecordAnnotation: row.before}

			d := decide(cluster, &clusterv1.MachineDeploymentTopology{Name: "workers", Replicas: row.pinned}, md, row.now)

			g.Expect(d.record).To(Equal(row.record))
			g.Expect(d.replicas).To(Equal(row.replicas))
			g.Expect(d.next).To(BeTemporally("==", row.next))
			if row.reason == "" {
				g.Expect(d.condition).To(BeNil())
				return
			}
			g.Expect(d.condition.Reason).To(Equal(row.reason))
			g.Expect(d.condition.Message).To(ContainSubstring(row.message))
		})
	}
}

func TestDecideDependsOnTheOwnersOfReplicas(t *testing.T) {
	const variable = `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":5,"outside":0}}`
	const gone = "until Cluster API has observed that spec.topology.workers.machineDeployments[workers].replicas was removed from Cluster office"
	for _, row := range []struct {
		name     string
		owners   []string
		unknown  bool
		replicas int32
		pinned   bool
		seen     int64 // The generation that Cluster API has observed. The Cluster is at generation 2.

		record, message string
		reapply         bool
	}{
		{name: "a user who scaled the pool", owners: []string{"kubectl"}, replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "no owner, defaulted value", replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5", reapply: true},
		{name: "unknown owner: the API server dropped managedFields", unknown: true, replicas: 1, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "no owner, value other than the default", replicas: 3, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "Cluster API, which may write them once more", owners: []string{topologyManager, FieldManager}, replicas: 3, seen: 1, record: "3 pinned", message: gone},
		{name: "Cluster API, which leaves a pool alone that waits for its upgrade", owners: []string{topologyManager, FieldManager}, replicas: 3, seen: 2, record: "5", message: "Scheduled replicas: 5"},
		{name: "Cluster API alone, which has not released the field yet", owners: []string{topologyManager}, replicas: 3, seen: 2, record: "3 pinned", message: gone, reapply: true},
		{name: "the topology", owners: []string{topologyManager, FieldManager}, replicas: 3, pinned: true, seen: 2, record: "3 pinned", message: "remove spec.topology"},
		{name: "the topology alone, since somebody else scaled", owners: []string{topologyManager}, replicas: 3, pinned: true, seen: 2, record: "3 pinned", message: "remove spec.topology", reapply: true},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "office", Generation: row.seen}}
			cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: "schedule", Value: apiextensionsv1.JSON{Raw: []byte(variable)}}}
			conditions.Set(cluster, metav1.Condition{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionFalse})
			cluster.Generation = 2
			pool := &clusterv1.MachineDeploymentTopology{Name: "workers"}
			if row.pinned {
				pool.Replicas = &row.replicas
			}
			md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: &row.replicas}}
			if !row.unknown {
				md.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "kubectl", FieldsV1: &metav1.FieldsV1{Raw: []byte(`{"f:spec":{"f:paused":{}}}`)}}}
			}
			for _, owner := range row.owners {
				md.ManagedFields = append(md.ManagedFields, metav1.ManagedFieldsEntry{
					Manager: owner, FieldsV1: &metav1.FieldsV1{Raw: []byte(`{"f:spec":{"f:replicas":{}}}`)},
				})
			}

			d := decide(cluster, pool, md, noon)

			g.Expect(d.record).To(Equal(row.record))
			g.Expect(d.condition.Message).To(ContainSubstring(row.message))
			g.Expect(d.reapply).To(Equal(row.reapply))
		})
	}
}

func TestRequeueAfterWaitsForTheNextTransition(t *testing.T) {
	g := NewWithT(t)
	g.Expect((&decision{}).requeueAfter(noon)).To(BeZero(), "there is none")
	g.Expect((&decision{next: noon.Add(time.Hour)}).requeueAfter(noon)).To(Equal(time.Hour))
	g.Expect((&decision{next: noon}).requeueAfter(noon)).To(BeNumerically(">", 0), "zero would mean never")
}
