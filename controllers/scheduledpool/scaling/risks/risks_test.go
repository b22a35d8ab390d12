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

package risks

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestRiskConditionWarnsUntilTheRemedyIsApplied(t *testing.T) {
	for reason, row := range map[string]struct {
		cause   func(*Fixture)
		message string
		remedy  func(*Fixture)
	}{
		pool.ClientSideApplyReason: {
			func(f *Fixture) {
				f.MD.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{"replicas":0}}`
			},
			"remove spec.replicas from the manifest",
			func(f *Fixture) { f.MD.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{}}` },
		},
		pool.PoolVersionSkewReason: {
			func(f *Fixture) {
				f.Cluster.Spec.Topology.Version, f.MD.Spec.Template.Spec.Version = "v1.36.4", "v1.36.3"
				f.InTopology(AlwaysFive).Metadata.Annotations = map[string]string{clusterv1.ClusterTopologyDeferUpgradeAnnotation: ""}
			},
			"skip-preflight-checks: ControlPlaneVersionSkew",
			func(f *Fixture) {
				f.MD.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation] = "KubeadmVersionSkew, ControlPlaneVersionSkew"
			},
		},
		pool.AutoscalerConflictReason: {
			func(f *Fixture) { f.WithBounds("0", "4") },
			"a ScheduledPool that sets min and max",
			func(f *Fixture) {
				f.Sources = []sizing.Source{Closed(ptr.To(Bounds(1, 4)), sizing.Exactly(0))}
			},
		},
		pool.NoDrainTimeoutReason: {
			func(f *Fixture) { f.MD.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = nil },
			"set spec.topology.workers.machineDeployments[workers].deletion.nodeDrainTimeoutSeconds in Cluster office",
			func(f *Fixture) {
				f.MD.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](60)
			},
		},
		pool.HibernationSupersededReason: {
			func(f *Fixture) {
				f.Cluster.Spec.Topology.Variables, f.Sources = nil, []sizing.Source{Closed(nil, sizing.Exactly(0)), Closed(ptr.To(sizing.Exactly(6)), sizing.Exactly(0))}
				f.Sources[1].Name = "month-end"
			},
			"remove spec.outside from ScheduledPool month-end",
			func(f *Fixture) { f.Sources[1].OnlyRaises = true },
		},
		pool.NoSizeToRestoreReason: {
			func(f *Fixture) {
				f.Cluster.Spec.Topology.Variables, f.Sources = nil, []sizing.Source{Closed(nil, sizing.Exactly(0))}
				f.Settle()
				delete(f.MD.Annotations, sizing.SavedReplicasAnnotation)
			},
			"no size to return to",
			func(f *Fixture) { *f.MD.Spec.Replicas = 2 },
		},
		pool.PoolTemplateMissingReason: {
			func(f *Fixture) {
				conditions.Set(f.MD, metav1.Condition{Type: clusterv1.ScalingUpCondition, Message: "Scaling up would be blocked because HostMachineTemplate does not exist"})
			},
			"create the template",
			func(f *Fixture) { f.MD.Status.Conditions = nil },
		},
		pool.ScaleFromZeroReason: {
			func(f *Fixture) {
				f.Cluster.Spec.Topology.Variables, f.Sources = nil, []sizing.Source{Closed(ptr.To(Bounds(0, 4)), sizing.Exactly(0))}
			},
			"must not run on this pool",
			func(f *Fixture) {
				f.MD.Annotations[capacityPrefix+"cpu"], f.MD.Annotations[capacityPrefix+"memory"] = "4", "8Gi"
			},
		},
	} {
		t.Run(reason, func(t *testing.T) {
			g, f := NewWithT(t), NewFixture(1)
			f.InTopology(AlwaysFive)
			f.MD.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](600)
			template := clusterv1.ContractVersionedObjectReference{APIGroup: templateKind.Group, Kind: templateKind.Kind, Name: "large"}
			f.MD.Spec.Template.Spec.InfrastructureRef = template
			l := lookupsOf(objectOf(template))
			row.cause(f)
			g.Expect(Condition(t.Context(), f.Observe(), l, "")).To(And(HaveField("Reason", reason), HaveField("Message", ContainSubstring(row.message))))
			row.remedy(f)
			g.Expect(Condition(t.Context(), f.Observe(), l, "")).To(BeNil())
		})
	}
}

var templateKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1", Kind: "HostMachineTemplate"}

// emptyLookups finds no objects.
func emptyLookups() *Lookups {
	c := NewClientBuilder().Build()
	return &Lookups{ClusterAPI: handover.ClusterAPI{Client: c, APIReader: c}}
}

func lookupsOf(o client.Object) *Lookups {
	kind := o.GetObjectKind().GroupVersionKind()
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{kind.GroupVersion()})
	mapper.Add(kind, meta.RESTScopeNamespace)
	live := fake.NewClientBuilder().WithObjects(o).Build()
	return &Lookups{ClusterAPI: handover.ClusterAPI{Client: NewClientBuilder().WithRESTMapper(mapper).Build(), APIReader: live}}
}

func TestRiskConditionWarnsAboutAnEmptyHibernatingPoolUnlessItsTemplateReportsCapacity(t *testing.T) {
	g, f := NewWithT(t), NewFixture(0, Closed(nil, sizing.Exactly(0))).WithBounds("0", "5")
	f.MD.Spec.Template.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: templateKind.Group, Kind: templateKind.Kind, Name: "large"}
	template := &unstructured.Unstructured{}
	template.SetGroupVersionKind(templateKind)
	template.SetName("large")
	f.Settle()
	g.Expect(Condition(t.Context(), f.Observe(), lookupsOf(template), "")).To(HaveField("Reason", pool.ScaleFromZeroReason))
	g.Expect(Condition(t.Context(), f.Observe(), lookupsOf(&corev1.Pod{}), "")).To(HaveField("Reason", pool.CapacityUnknownReason), "the template cannot be read")
	template.Object["status"] = map[string]any{"capacity": map[string]any{"cpu": "4", "memory": "8Gi"}}
	g.Expect(Condition(t.Context(), f.Observe(), lookupsOf(template), "")).To(BeNil())
}

func TestRiskConditionWarnsBeforeTheManagerRemovesItsOwnNode(t *testing.T) {
	t.Setenv("POD_NAMESPACE", "system")
	t.Setenv("POD_NAME", "manager")
	g, f := NewWithT(t), NewFixture(1, Closed(nil, sizing.Exactly(0))).WithMachines("a")
	l := lookupsOf(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "manager"}, Spec: corev1.PodSpec{NodeName: "b"}})
	f.Transition(schedule.On)
	g.Expect(Condition(t.Context(), f.Observe(), l, "")).To(BeNil())
	g.Expect(Condition(t.Context(), f.WithMachines("b").Observe(), l, "")).To(HaveField("Reason", pool.ManagerOnPoolReason))
}

func TestRiskConditionPutsARiskThatPreventsTheStartBeforeLesserOnes(t *testing.T) {
	t.Setenv("POD_NAMESPACE", "system")
	t.Setenv("POD_NAME", "manager")
	l := lookupsOf(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "manager"}, Spec: corev1.PodSpec{NodeName: "a"}})
	for reason, cause := range map[string]func(*Fixture){
		pool.PoolVersionSkewReason: func(f *Fixture) { f.MD.Spec.Template.Spec.Version = "v1.35.0" },
		pool.NoSizeToRestoreReason: func(f *Fixture) { f.MD.Annotations[sizing.SavedReplicasAnnotation] = "many" },
		pool.PoolTemplateMissingReason: func(f *Fixture) {
			conditions.Set(f.MD, metav1.Condition{Type: clusterv1.ScalingUpCondition, Message: "Scaling up would be blocked because HostMachineTemplate does not exist"})
		},
	} {
		t.Run(reason, func(t *testing.T) {
			f := newVersionFixture(kubeadmTemplate, "v1.36.3").WithMachines("a")
			f.MD.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{"replicas":2}}`
			cause(f)
			NewWithT(t).Expect(Condition(t.Context(), f.Observe(), l, "")).To(And(
				HaveField("Reason", reason), HaveField("Message", MatchRegexp(`\. The manager runs on Node a .*\. The next apply`))))
		})
	}
}
