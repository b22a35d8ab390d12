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

package schedules

import (
	"cmp"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

func readerOf(g Gomega, objects ...client.Object) client.Reader {
	scheme := runtime.NewScheme()
	g.Expect(errors.Join(v1alpha1.AddToScheme(scheme), clusterv1.AddToScheme(scheme))).To(Succeed())
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
}

func TestEvaluatorAddsABookingOnlyToTheSchedulesThatItSelects(t *testing.T) {
	g := NewWithT(t)
	now := time.Date(2027, time.January, 5, 20, 0, 0, 0, time.UTC)
	size := func(replicas int32) v1alpha1.PoolSize { return v1alpha1.PoolSize{Replicas: &replicas} }
	var objects []client.Object
	for name, spec := range map[string]v1alpha1.ScheduledPoolSpec{
		"base":        {Inside: new(size(3)), Outside: size(1)},
		"hibernation": {Outside: size(0)},
		"peak":        {Inside: new(size(9))},
		"inverted":    {Inside: new(size(0)), Outside: size(2)},
	} {
		spec.ClusterName = "dev-1"
		spec.MachineDeployment = "workers"
		spec.Schedule.OnDemand = true
		objects = append(objects, &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: spec})
	}
	cluster := &clusterv1.Cluster{}
	cluster.Spec.Topology.ClassRef.Name = "class"
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	cluster.Spec.Topology.Workers.MachineDeployments[0].Variables.Overrides = []clusterv1.ClusterVariable{{
		Name:  variables.Schedule,
		Value: apiextensionsv1.JSON{Raw: []byte(`{"daysOfWeek": ["mon"], "hoursOfDay": ["9"], "replicas": {"inside": 2, "outside": 0}}`)},
	}}
	md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev-1"}}
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}

	for spec, want := range map[v1alpha1.BookingSpec][]string{
		{ClusterName: "dev-1"}:                                              {"base", "hibernation", "variable"},
		{ClusterName: "dev-1", ScheduledPool: "peak"}:                       {"peak"},
		{ClusterName: "dev-1", ScheduledPool: "inverted"}:                   nil,
		{ClusterName: "dev-1", ScheduledMachine: "base"}:                    nil,
		{ClusterName: "dev-2", ScheduledPool: "base"}:                       nil,
		{ClusterName: "dev-1", From: metav1.NewTime(now.AddDate(0, -2, 0))}: nil,
	} {
		spec.Until = metav1.NewTime(now.Add(time.Hour))
		b := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: "late"}, Spec: spec}
		evaluator := Evaluator{Reader: readerOf(g, append(objects, b)...), Now: now}
		sources, err := evaluator.Sources(t.Context(), pool.Of(md))
		g.Expect(err).NotTo(HaveOccurred())
		var active []string
		for _, s := range evaluator.WithVariable(sources, cluster, pool.Of(md)) {
			g.Expect(s.Problem).To(BeEmpty())
			if s.IsActive() {
				active = append(active, cmp.Or(s.Name, "variable"))
			}
		}
		g.Expect(active).To(Equal(want), "%+v", spec)
	}
}

func TestSourcesReportsAnInvalidSelectorOnlyForScheduledPools(t *testing.T) {
	g, scheme, p := NewWithT(t), runtime.NewScheme(), officePool()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nights"}, Spec: v1alpha1.ScheduledPoolSpec{Selector: tier("not valid")}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp).Build()
	g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(BeEmpty())
	p.GetAnnotations()[sizing.RecordAnnotation] = "0"
	g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(HaveExactElements(HaveField("Problem", ContainSubstring("spec.selector"))))
}
