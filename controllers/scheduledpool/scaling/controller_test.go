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

package scaling

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// withReaders completes a Reconciler with an API server that equals its cache, and with Nodes that cannot be read.
func withReaders(r Reconciler) *Reconciler {
	r.APIReader = r.Client
	r.Nodes = workloadtest.UnknownNodes{}
	return r.Init()
}

// reconcileWithBrokenWebhook reconciles a pool that should be scaled, while every attempt to scale it fails.
func reconcileWithBrokenWebhook(t *testing.T, r Reconciler) (*clusterv1.MachineDeployment, error) {
	g, f := NewWithT(t), NewFixture(1)
	f.InTopology(AlwaysFive)
	r.Clock, r.Client = clock.RealClock{}, clientWithBrokenWebhook(f)
	_, err := withReaders(r).Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.MD)})
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(f.MD), f.MD)).To(Succeed())
	return f.MD, err
}

func TestReconcileReportsAndReturnsAFailedWrite(t *testing.T) {
	g, events := NewWithT(t), record.NewFakeRecorder(10)

	md, err := reconcileWithBrokenWebhook(t, Reconciler{Recorder: events})

	g.Expect(err).To(MatchError(ContainSubstring("the webhook is down")))
	condition := conditions.Get(md, pool.ReplicasScheduledCondition)
	g.Expect(condition).To(HaveField("Reason", sizing.ScaleFailedReason))
	g.Expect(condition.Message).To(Equal("scaling the MachineDeployment to 5 replicas: the webhook is down"))
	g.Expect(events.Events).To(Receive(ContainSubstring(sizing.ScaleFailedReason)))
}

func TestReconcileReportsAScaleDownThatWaitsForARejectedMark(t *testing.T) {
	g, f, events := NewWithT(t), NewFixture(6).WithMachines("a", "b", "c", "d", "e", "f"), record.NewFakeRecorder(10)
	f.InTopology(AlwaysFive)
	shutdown.PoolRecord{Stage: shutdown.Notified, Notices: []string{v1alpha1.NoticeTaintPrefix + "2h"}}.SetOn(&f.Machines[0].ObjectMeta)
	objects := NewClientBuilder().WithObjects(f.MD, f.Cluster).WithStatusSubresource(f.MD)
	for i := range f.Machines {
		f.Machines[i].Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.MD.Name}
		objects.WithObjects(&f.Machines[i])
	}
	r := Reconciler{Recorder: events, Clock: clock.RealClock{}, Client: objects.WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return errors.New("denied by a policy")
		},
	}).Build()}

	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.MD)}
	g.Expect(withReaders(r).Reconcile(t.Context(), request)).Error().NotTo(HaveOccurred(), "the first reconcile only stores the scale-down")
	for len(events.Events) > 0 {
		<-events.Events
	}

	_, err := withReaders(r).Reconcile(t.Context(), request)

	g.Expect(err).To(HaveOccurred())
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(f.MD), f.MD)).To(Succeed())
	g.Expect(f.MD.Spec.Replicas).To(HaveValue(BeEquivalentTo(6)))
	g.Expect(conditions.Get(f.MD, pool.ReplicasScheduledCondition)).To(And(
		HaveField("Reason", sizing.ScaleFailedReason), HaveField("Message", MatchRegexp("Machine a: .*denied by a policy"))))
	g.Expect(events.Events).To(Receive(ContainSubstring(sizing.ScaleFailedReason)))
}

func TestReconcileReportsABlockedScaleUpOfAPoolWithOnlyTheVariable(t *testing.T) {
	g, f, events := NewWithT(t), NewFixture(5), record.NewFakeRecorder(10)
	f.InTopology(AlwaysFive)
	conditions.Set(f.MD, metav1.Condition{
		Type: clusterv1.ScalingUpCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ScalingUpReason,
		Message: "Scaling up from 0 to 5 replicas:\n* Blocked because HostMachineTemplate does not exist",
	})
	r := Reconciler{Recorder: events, Clock: clock.RealClock{}, Client: NewClientBuilder().WithObjects(f.MD, f.Cluster).WithStatusSubresource(f.MD).Build()}

	for range 2 { // The first reconcile only stores the scheduled size.
		g.Expect(withReaders(r).Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.MD)})).Error().NotTo(HaveOccurred())
	}

	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(f.MD), f.MD)).To(Succeed())
	g.Expect(conditions.Get(f.MD, pool.ReplicasScheduledCondition)).To(And(
		HaveField("Reason", sizing.ScalingBlockedReason), HaveField("Message", ContainSubstring("HostMachineTemplate does not exist. Create the template"))))
	g.Eventually(events.Events).Should(Receive(HavePrefix("Warning " + sizing.ScalingBlockedReason)))
}

func TestReconcileHonorsTheWatchFilterAndTheFeatureGate(t *testing.T) {
	for _, r := range []Reconciler{{WatchFilterValue: "other"}, {IgnoreVariable: true}} {
		NewWithT(t).Expect(reconcileWithBrokenWebhook(t, r)).To(HaveField("Status.Conditions", BeEmpty()))
	}
}

func TestReconcileRequeuesAtTheTransitionAfterAFailedWrite(t *testing.T) {
	g, f := NewWithT(t), NewFixture(1)
	f.InTopology(`{` + OfficeHours + `,"replicas":{"inside":5,"outside":0}}`)
	r := Reconciler{Client: clientWithBrokenWebhook(f), Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(Noon)}
	result, err := withReaders(r).Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.MD)})
	g.Expect(err).To(HaveOccurred())
	g.Expect(result.RequeueAfter).To(Equal(6 * time.Hour))
}

func clientWithBrokenWebhook(f *Fixture) client.Client {
	return NewClientBuilder().WithObjects(f.MD, f.Cluster).WithStatusSubresource(f.MD).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return errors.New("the webhook is down")
		},
	}).Build()
}
