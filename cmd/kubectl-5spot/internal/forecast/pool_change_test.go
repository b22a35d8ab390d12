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

package forecast

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestPreviewOfHibernationSavesNothingOnAPoolBelowTheOutsideSize(t *testing.T) {
	g := NewWithT(t)
	f := fleetfixture.Fleet{Now: time.Date(2026, 12, 6, 12, 0, 0, 0, time.UTC)} // A Sunday.
	md := f.Deployment("dev", "workers", 1)
	sp := f.Schedule(md, "office", fleetfixture.Weekdays("08:00", "18:00"), 0)
	sp.Spec.Inside = nil
	sp.Spec.Outside.Replicas = new(int32(2))
	decision, err := (&schedules.Evaluator{Reader: f.Client(), Now: f.Now}).Decide(t.Context(), pool.Of(md))
	g.Expect(err).NotTo(HaveOccurred())
	p, err := Pool(inputs.PoolObjects{ScheduledPool: sp}, nil, f.Now, "", 1)
	g.Expect(err).NotTo(HaveOccurred())

	p.SeePools([]PoolChange{NewPoolChange(pool.Of(md), nil, decision)}, nil, nil)

	g.Expect(p.Pools).To(HaveExactElements(HaveField("Message", "stays at 1")))
	g.Expect(p.Pool.Lines()).To(ContainElements(
		"Off: 2 Machines, or its own size if that is smaller",
		"Machine-hours: 168, compared with 168 if always on",
	))
}

func TestPreviewOfANewScheduledPoolNamesAnotherOwnerOfTheSize(t *testing.T) {
	const order = ".*only after you have applied the schedule"
	flux := []metav1.ManagedFieldsEntry{{
		Manager: "kustomize-controller", Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	}}
	for name, row := range map[string]struct {
		metadata metav1.ObjectMeta
		takeOver bool
		want     string
		saved    float64
	}{
		"no owner": {metav1.ObjectMeta{}, false, "changes from 1 to 0", 118},
		"Flux":     {metav1.ObjectMeta{ManagedFields: flux}, false, "stays at 1: .*kustomize-controller.*takeOver.*remove spec.replicas" + order, 0},
		"Flux with takeOver": {
			metav1.ObjectMeta{ManagedFields: flux, Annotations: map[string]string{sizing.RecordAnnotation: "1 pinned"}}, true, "changes from 1 to 0", 118,
		},
		"Flux when takeOver ends": {
			metav1.ObjectMeta{ManagedFields: flux, Annotations: map[string]string{
				sizing.RecordAnnotation: "1", sizing.SavedReplicasAnnotation: "3", sizing.TakeOverAnnotation: sizing.HoldsSize,
			}},
			false, "returns from 1 to its own size of 3: .*kustomize-controller", 0,
		},
		"Flux after the handover": {
			metav1.ObjectMeta{ManagedFields: flux, Annotations: map[string]string{v1alpha1.ReplicasOwnerAnnotation: v1alpha1.ReplicasOwnerSchedule}},
			false, "changes from 1 to 0", 118,
		},
		"the topology": {
			metav1.ObjectMeta{Labels: map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}},
			false, "stays at 1: .*the topology sets replicas" + order, 0,
		},
		"kubectl apply": {
			metav1.ObjectMeta{Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: `{"spec":{"replicas":1}}`}},
			false, "(?s)The next apply by kubectl will reset.*set-last-applied" + order + ".*changes from 1 to 0", 118,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := fleetfixture.Fleet{Now: time.Date(2026, 12, 6, 12, 0, 0, 0, time.UTC)} // A Sunday.
			cluster := f.Cluster("dev")
			cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers", Replicas: new(int32(1))}}
			md := f.Deployment("dev", "workers", 1)
			sp := f.Schedule(md, "office", fleetfixture.Weekdays("08:00", "18:00"), 0)
			sp.Spec.Inside = nil
			sp.Spec.TakeOver = row.takeOver
			evaluator := schedules.Evaluator{Reader: f.Client(), Now: f.Now}
			md.Labels = row.metadata.Labels
			md.Annotations = row.metadata.Annotations
			md.ManagedFields = row.metadata.ManagedFields
			decision, err := evaluator.Decide(t.Context(), pool.Of(md))
			g.Expect(err).NotTo(HaveOccurred())

			p, err := Pool(inputs.PoolObjects{ScheduledPool: sp}, nil, f.Now, "", 1)
			g.Expect(err).NotTo(HaveOccurred())
			p.SeePools([]PoolChange{NewPoolChange(pool.Of(md), cluster, decision)}, nil, nil)
			var out strings.Builder
			p.Text(&out, false)
			g.Expect(out.String()).To(MatchRegexp(row.want))
			g.Expect(p.Pool.SavedMachineHours).To(Equal(&HourRange{Min: row.saved, Max: row.saved}))
		})
	}
}
