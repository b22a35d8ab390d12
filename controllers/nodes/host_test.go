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
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// During a shutdown, the Node is read from the cache to find out whether it was ever tainted, or has a cordon to remove.
func TestReconcileWritesNode(t *testing.T) {
	tuesday := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	markDeleted := func(o client.Object) {
		o.SetDeletionTimestamp(ptr.To(metav1.NewTime(tuesday)))
		o.SetFinalizers([]string{"example.com/wait"})
	}
	scheme := runtime.NewScheme()
	NewWithT(t).Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	NewWithT(t).Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	for what, row := range map[string]struct {
		setup         func(*v1alpha1.ScheduledMachine, *clusterv1.Machine)
		read, written bool
	}{
		"its window is open": {func(*v1alpha1.ScheduledMachine, *clusterv1.Machine) {}, true, true},
		"its window closed before the Node was tainted": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Spec.Schedule = onSundays().Spec.Schedule
		}, true, true},
		"its window closed after the Node was tainted": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Spec.Schedule = onSundays().Spec.Schedule
			sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "node", UID: "2"}
			sm.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason}}
		}, true, false},
		"its schedule is disabled": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Spec.Schedule = onSundays().Spec.Schedule
			sm.Spec.Schedule.Enabled = ptr.To(false)
		}, true, true},
		"killSwitch": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.Spec.KillSwitch = true }, true, false},
		"it is paused": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		}, false, false},
		"its Machine is paused": {func(_ *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) {
			machine.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		}, false, false},
		"it is being deleted":              {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { markDeleted(sm) }, true, false},
		"another user deleted its Machine": {func(_ *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) { markDeleted(machine) }, false, false},
	} {
		t.Run(what, func(t *testing.T) {
			g, sm := NewWithT(t), onSundays()
			sm.Spec.Schedule.DaysOfWeek = []string{"tue"}
			sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "workload", Effect: "NoSchedule"}}
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
			machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
			machine.Spec.ClusterName, machine.Status.NodeRef.Name = sm.Spec.ClusterName, "node"
			row.setup(sm, machine)
			cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}}
			management := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).Build()

			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", UID: "2"}}
			node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
			var read, written bool
			remote := fake.NewClientBuilder().WithObjects(node).WithInterceptorFuncs(interceptor.Funcs{
				Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
					read = true
					return c.Get(ctx, key, o, options...)
				},
				Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
					written = true
					return nil
				},
			}).Build()
			r := &Reconciler{Client: management, Clock: clocktesting.NewFakePassiveClock(tuesday), Nodes: &Keeper{
				PendingGates: workloadtest.NoPendingGates, APIReader: management, Recorder: record.NewFakeRecorder(10),
			}}
			workloadtest.Connect(&r.Nodes.Nodes, client.ObjectKeyFromObject(cluster), remote)
			g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(sm)})).Error().NotTo(HaveOccurred())
			g.Expect(written).To(Equal(row.written))
			g.Expect(read).To(Equal(row.read))
		})
	}
}

func TestReconcileKeepsNoExecuteTaintsOffAControlPlaneHost(t *testing.T) {
	role := map[string]string{"rke.cattle.io/control-plane-role": "true"}
	for name, row := range map[string]struct{ declared, actual map[string]string }{
		"the Machine has the label":             {actual: role},
		"the Machine is about to get the label": {declared: role},
	} {
		t.Run(name, func(t *testing.T) {
			g, sm := NewWithT(t), onSundays()
			sm.Spec.Schedule.DaysOfWeek = []string{"tue"}
			sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "evicts", Effect: "NoExecute"}, {Key: "repels", Effect: "NoSchedule"}}
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: row.declared}
			machine := machineOf(sm, "node")
			machine.Labels = row.actual
			s := newSite(t, sm, machine)
			node := s.register("node", corev1.ConditionTrue)
			s.reconcile()

			g.Expect(s.remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
			g.Expect(node.Spec.Taints).To(ConsistOf(HaveField("Key", "repels")))
			g.Expect(conditions.IsTrue(sm, v1alpha1.NodeTaintedCondition)).To(BeTrue())
			g.Expect(conditions.GetMessage(sm, v1alpha1.NodeTaintedCondition)).To(HaveSuffix("Skipped: evicts:NoExecute"))
		})
	}
}

func TestReconcileReportsANodeThatTheCloudHasNotInitialized(t *testing.T) {
	g, sm := NewWithT(t), onSundays()
	sm.Spec.Schedule.DaysOfWeek = []string{"tue"}
	s := newSite(t, sm, machineOf(sm, "node"))
	node := s.register("node", corev1.ConditionTrue)
	node.Spec.Taints = []corev1.Taint{{Key: taints.CloudTaint, Value: "true", Effect: corev1.TaintEffectNoSchedule}}
	g.Expect(s.remote.Update(t.Context(), node)).To(Succeed())

	s.reconcile()
	g.Expect(conditions.GetMessage(sm, v1alpha1.NodeGatedCondition)).To(HaveSuffix("check the cloud controller manager"))

	why, _ := s.reconciler.Nodes.WhyUnschedulable(client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}, node.Name)
	g.Expect(why).To(HaveSuffix("/uninitialized"), "a pool does not count the Node either")
}
