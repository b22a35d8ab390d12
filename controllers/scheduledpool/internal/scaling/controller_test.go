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
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// alwaysFive is a schedule variable that is always active.
const alwaysFive = `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":5,"outside":0}}`

// reconcileWithBrokenWebhook reconciles a pool that should be scaled, while every attempt to scale it fails.
func reconcileWithBrokenWebhook(t *testing.T, r Reconciler) (*clusterv1.MachineDeployment, error) {
	g, f := NewWithT(t), newFixture(1)
	f.inTopology(alwaysFive)
	r.Clock, r.Client = clock.RealClock{}, clientWithBrokenWebhook(g, f)
	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.md)})
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(f.md), f.md)).To(Succeed())
	return f.md, err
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
	g, f, events := NewWithT(t), newFixture(6).withMachines("a", "b", "c", "d", "e", "f"), record.NewFakeRecorder(10)
	f.inTopology(alwaysFive)
	scaledown.Shutdown{Stage: scaledown.Notified, Notices: []string{v1alpha1.NoticeTaintPrefix + "2h"}}.SetOn(&f.machines[0].ObjectMeta)
	objects := newClientBuilder(g).WithObjects(f.md, f.cluster).WithStatusSubresource(f.md)
	for i := range f.machines {
		f.machines[i].Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.md.Name}
		objects.WithObjects(&f.machines[i])
	}
	r := Reconciler{Recorder: events, Clock: clock.RealClock{}, Client: objects.WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return errors.New("denied by a policy")
		},
	}).Build()}

	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.md)})

	g.Expect(err).To(HaveOccurred())
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(f.md), f.md)).To(Succeed())
	g.Expect(f.md.Spec.Replicas).To(HaveValue(BeEquivalentTo(6)))
	g.Expect(conditions.Get(f.md, pool.ReplicasScheduledCondition)).To(And(
		HaveField("Reason", sizing.ScaleFailedReason), HaveField("Message", MatchRegexp("Machine a: .*denied by a policy"))))
	g.Expect(events.Events).To(Receive(ContainSubstring(sizing.ScaleFailedReason)))
}

func TestReconcileHonorsTheWatchFilterAndTheFeatureGate(t *testing.T) {
	for _, r := range []Reconciler{{WatchFilterValue: "other"}, {IgnoreVariable: true}} {
		NewWithT(t).Expect(reconcileWithBrokenWebhook(t, r)).To(HaveField("Status.Conditions", BeEmpty()))
	}
}

func TestReconcileRequeuesAtTheTransitionAfterAFailedWrite(t *testing.T) {
	g, f := NewWithT(t), newFixture(1)
	f.inTopology(`{` + officeHours + `,"replicas":{"inside":5,"outside":0}}`)
	r := Reconciler{Client: clientWithBrokenWebhook(g, f), Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(noon)}
	result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.md)})
	g.Expect(err).To(HaveOccurred())
	g.Expect(result.RequeueAfter).To(Equal(6 * time.Hour))
}

func clientWithBrokenWebhook(g Gomega, f *fixture) client.Client {
	return newClientBuilder(g).WithObjects(f.md, f.cluster).WithStatusSubresource(f.md).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return errors.New("the webhook is down")
		},
	}).Build()
}

func newClientBuilder(g Gomega) *fake.ClientBuilder {
	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	return fake.NewClientBuilder().WithScheme(scheme)
}
