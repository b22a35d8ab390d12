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
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestSchedulesIncludesAScheduleOfThePoolWhoseSelectorBecameInvalid(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	objects := fake.NewClientBuilder().WithScheme(scheme)
	for name, selected := range map[string]map[string]string{"base": {}, "peak": {"a b": "c"}, "unrelated": {"a b": "c"}} {
		objects.WithObjects(&v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{Selector: &metav1.LabelSelector{MatchLabels: selected}}})
	}
	md := &clusterv1.MachineDeployment{}
	md.Annotations = map[string]string{sizing.SchedulesAnnotation: `{"schedules":[{"name":"base"},{"name":"peak"}]}`}
	g.Expect(Schedules(t.Context(), objects.Build(), pool.Of(md))).To(ConsistOf(HaveField("Name", "base"), HaveField("Name", "peak")))
}

func TestListSelectsPoolsByTheLabelsOfTheirCluster(t *testing.T) {
	g := NewWithT(t)
	var objects []client.Object
	for _, name := range []string{"dev", "production"} {
		objects = append(objects, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"is": name}}})
		for _, role := range []string{"system", "workers"} {
			objects = append(objects, &clusterv1.MachinePool{
				ObjectMeta: metav1.ObjectMeta{Name: name + "-" + role, Labels: map[string]string{"is": role}},
				Spec:       clusterv1.MachinePoolSpec{ClusterName: name},
			})
		}
	}
	is := func(value string) *metav1.LabelSelector {
		return &metav1.LabelSelector{MatchLabels: map[string]string{"is": value}}
	}
	for _, row := range []struct {
		clusters, pools *metav1.LabelSelector
		want            string
	}{
		{is("dev"), nil, "[MachinePool dev-system MachinePool dev-workers]"},
		{is("dev"), is("workers"), "[MachinePool dev-workers]"},
		{is("workers"), nil, "[]"},
		{is("dev"), is("not valid"), "[]"},
		{&metav1.LabelSelector{}, is("workers"), "[]"},
		{nil, is("workers"), "[]"},
	} {
		sp := &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{ClusterSelector: row.clusters, PoolSelector: row.pools}}
		pools, err := List(t.Context(), readerOf(g, objects...), sp)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(fmt.Sprint(pools)).To(Equal(row.want))
	}
}

func TestScheduledPoolDoesNotApplyToAControlPlaneThatItSelects(t *testing.T) {
	named := metav1.ObjectMeta{Name: "etcd", Labels: map[string]string{"tier": "dev"}}
	template := clusterv1.MachineTemplateSpec{ObjectMeta: clusterv1.ObjectMeta{Labels: map[string]string{"rke.cattle.io/etcd-role": "true"}}}
	md := &clusterv1.MachineDeployment{ObjectMeta: named, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "etcd", Template: template}}
	mp := &clusterv1.MachinePool{ObjectMeta: named, Spec: clusterv1.MachinePoolSpec{ClusterName: "etcd", Template: template}}
	for name, spec := range map[string]v1alpha1.ScheduledPoolSpec{
		"machineDeployment": {ClusterName: "etcd", MachineDeployment: "etcd"},
		"machinePool":       {ClusterName: "etcd", MachinePool: "etcd"},
		"selector":          {Selector: tier("dev")},
		"clusterSelector":   {ClusterSelector: tier("dev")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sp := &v1alpha1.ScheduledPool{ObjectMeta: named, Spec: spec}
			c := readerOf(g, sp, md, mp, &clusterv1.Cluster{ObjectMeta: named})

			workers, controlPlanes, err := Selected(t.Context(), c, sp)

			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(workers).To(BeEmpty())
			g.Expect(controlPlanes).NotTo(BeEmpty())
			g.Expect(OfCluster(t.Context(), c, pool.Of(md).ClusterKey())).To(BeEmpty(), "the targets of a Booking")
			for _, p := range controlPlanes {
				g.Expect(Matches(t.Context(), c, sp, p)).To(BeFalse())
				g.Expect(Schedules(t.Context(), c, p)).To(BeEmpty(), "the sources of taints")
				g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(BeEmpty())
			}
		})
	}
}

func officePool() pool.Pool {
	return pool.Of(&clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Name: "fleet-office-x7k2p", Annotations: map[string]string{}, Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "office", "tier": "dev",
		}},
		Spec: clusterv1.MachineDeploymentSpec{ClusterName: "fleet"},
	})
}

func tier(value string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"tier": value}}
}

func TestMatchesSelectsPoolsByNameOrLabelsInOneNamespace(t *testing.T) {
	for want, specs := range map[bool][]v1alpha1.ScheduledPoolSpec{
		true: {
			{ClusterName: "fleet", MachineDeployment: "fleet-office-x7k2p"},
			{ClusterName: "fleet", MachineDeployment: "office"},
			{ClusterName: "fleet", Selector: &metav1.LabelSelector{}},
			{Selector: tier("dev")},
		},
		false: {
			{ClusterName: "other", MachineDeployment: "office"},
			{ClusterName: "fleet", MachinePool: "office"},
			{ClusterName: "other", Selector: tier("dev")},
			{ClusterName: "fleet"},
			{Selector: tier("prod")},
			{Selector: tier("not valid")},
		},
	} {
		for _, spec := range specs {
			g, sp := NewWithT(t), &v1alpha1.ScheduledPool{Spec: spec}
			g.Expect(Matches(t.Context(), nil, sp, officePool())).To(Equal(want), "%+v", spec)
			sp.Namespace = "other"
			g.Expect(Matches(t.Context(), nil, sp, officePool())).To(BeFalse())
		}
	}
}
