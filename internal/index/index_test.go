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

package index

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestPoolFollowersReturnsOnlyTheScheduledMachinesOfItsClusterWithTemplatesFrom(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	machine := func(name, cluster string, from *v1alpha1.PoolReference) client.Object {
		return &v1alpha1.ScheduledMachine{
			ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name},
			Spec:       v1alpha1.ScheduledMachineSpec{ClusterName: cluster, TemplatesFrom: from},
		}
	}
	gpu := &v1alpha1.PoolReference{MachineDeployment: "gpu"}
	clusterName := func(o client.Object) []string { return []string{o.(*v1alpha1.ScheduledMachine).Spec.ClusterName} }
	c := fake.NewClientBuilder().WithScheme(scheme).WithIndex(&v1alpha1.ScheduledMachine{}, clusterNameIndex, clusterName).
		WithObjects(machine("follower", "dev", gpu), machine("standalone", "dev", nil), machine("elsewhere", "prod", gpu)).Build()

	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "gpu"}, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev"}}
	g.Expect(PoolFollowers(c)(t.Context(), md)).To(ConsistOf(HaveField("Name", "follower")))
}
