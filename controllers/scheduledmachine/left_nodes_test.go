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

package scheduledmachine

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/workloadtest"
)

func TestRemoveFinalizerFirstRemovesTheTaintOfItsLeftNode(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Gone, deleted)
	own, other := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: o.sm.Name}}, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "other"}}
	own.Spec.Taints = []corev1.Taint{{Key: "admin", Effect: corev1.TaintEffectNoSchedule}}
	taints.CloseLeftBehind(own)
	taints.CloseLeftBehind(other)
	remote := fake.NewClientBuilder().WithObjects(own, other).Build()
	management := fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(o.sm).Build()
	r := &Reconciler{Client: management, APIReader: management, Recorder: &record.FakeRecorder{}}
	r.Nodes = workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(o.cluster), remote)

	g.Expect(r.removeFinalizer(t.Context(), o)).Error().NotTo(HaveOccurred())
	for node, key := range map[*corev1.Node]string{own: "admin", other: v1alpha1.ClosingTaint} {
		g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		g.Expect(node.Spec.Taints).To(ConsistOf(HaveField("Key", key)))
	}
}

func TestReleaseLeftNodesWaitsForAnUnreachableClusterUntilTheDrainTimeout(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Gone, deleted, shortDrainTimeout)
	remote := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
			return errors.New("no answer")
		},
	}).Build()
	recorder := record.NewFakeRecorder(1)
	r := &Reconciler{Recorder: recorder, Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(o.cluster), remote)}
	g.Expect(r.releaseLeftNodes(t.Context(), o)).To(Succeed(), "no Node was left behind")

	conditions.Set(o.sm, newCondition(v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, v1alpha1.NodeWithoutMachineReason, ""))
	g.Expect(r.releaseLeftNodes(t.Context(), o)).To(MatchError(ContainSubstring("unreachable")))

	o.realNow = noon.Add(time.Second)
	g.Expect(r.releaseLeftNodes(t.Context(), o)).To(Succeed())
	g.Expect(recorder.Events).To(Receive(ContainSubstring("kubectl taint node")))
}
