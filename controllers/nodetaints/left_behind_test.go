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

package nodetaints

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/workloadtest"
)

func TestReconcileFollowsALeftNodeInEveryStageOfTheNextMachine(t *testing.T) {
	tuesday := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	for stage, setup := range map[string]func(*v1alpha1.ScheduledMachine){
		"running":      func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.DaysOfWeek = []string{"tue"} },
		"grace period": func(*v1alpha1.ScheduledMachine) {},
		"terminating":  func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true },
	} {
		t.Run(stage, func(t *testing.T) {
			g, sm, scheme := NewWithT(t), onSundays(), runtime.NewScheme()
			g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
			g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
			setup(sm)
			sm.Status.LastScheduledTime = new(metav1.NewTime(tuesday))
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
			machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
			machine.Spec.ClusterName = sm.Spec.ClusterName
			machine.Status.NodeRef.Name = "next-host"
			cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}}
			management := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).Build()
			left := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name, UID: "2"}}
			left.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
			remote := fake.NewClientBuilder().WithObjects(left).Build()
			r := &Reconciler{Client: management, Clock: clocktesting.NewFakePassiveClock(tuesday), Nodes: &nodes.Keeper{APIReader: management, Recorder: &record.FakeRecorder{}}}
			workloadtest.Connect(&r.Nodes.Nodes, client.ObjectKeyFromObject(cluster), remote)
			isReported := func() bool {
				key := client.ObjectKeyFromObject(sm)
				g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
				current := &v1alpha1.ScheduledMachine{}
				g.Expect(management.Get(t.Context(), key, current)).To(Succeed())
				return conditions.IsTrue(current, v1alpha1.NodeLeftBehindCondition)
			}

			g.Expect(isReported()).To(BeTrue())
			g.Expect(remote.Delete(t.Context(), left)).To(Succeed())
			g.Expect(isReported()).To(BeFalse())
		})
	}
}
