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

package nodes

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestKeepReportsAHeldNodeWithoutAProviderID(t *testing.T) {
	g, k, named := NewWithT(t), &Keeper{}, metav1.ObjectMeta{Name: "host"}
	node := &corev1.Node{ObjectMeta: named, Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: v1alpha1.PendingTaint, Effect: "NoSchedule"}}}}
	workloadtest.Connect(&k.Nodes, client.ObjectKey{}, fake.NewClientBuilder().WithObjects(node).Build())
	machine := &clusterv1.Machine{ObjectMeta: named}
	d := &Declaration{Object: machine, Machine: machine, Cluster: &clusterv1.Cluster{}, HoldUntilTainted: true}

	g.Expect(k.Keep(t.Context(), reconcile.Request{}, d)).To(HaveField("RequeueAfter", heldNodeSearchInterval))
	g.Expect(conditions.GetMessage(machine, v1alpha1.NodeHeldCondition)).To(ContainSubstring("Node host has no providerID"))
}
