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

package pool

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
)

func TestSchedulesIncludesAScheduleOfThePoolWhoseSelectorBecameInvalid(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	objects := fake.NewClientBuilder().WithScheme(scheme)
	for name, selected := range map[string]map[string]string{"base": {}, "peak": {"a b": "c"}, "unrelated": {"a b": "c"}} {
		objects.WithObjects(&v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{Selector: &metav1.LabelSelector{MatchLabels: selected}}})
	}
	md := &clusterv1.MachineDeployment{}
	md.Annotations = map[string]string{SchedulesAnnotation: `{"schedules":[{"name":"base"},{"name":"peak"}]}`}
	g.Expect(Schedules(t.Context(), objects.Build(), Of(md))).To(ConsistOf(HaveField("Name", "base"), HaveField("Name", "peak")))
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
