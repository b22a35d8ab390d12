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
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

var hostedControlPlane = schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "HostControlPlane"}

// closedPool is a pool of the Machines a, b and c, whose window closed at noon. Its Cluster has a control plane without Machines.
type closedPool struct {
	t *testing.T
	g Gomega
	*Reconciler
	pool pool.Pool
}

func newClosedPool(t *testing.T, p client.Object, change func(*clusterv1.Machine)) *closedPool {
	f := NewFixture(3).WithMachines("a", "b", "c")
	f.Cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{APIGroup: hostedControlPlane.Group, Kind: hostedControlPlane.Kind, Name: "office"}
	sp := DayShift("hours")
	sp.Spec.Schedule.Windows[0].End = "12:00"
	sp.Spec.Outside.Replicas = new(int32(1))
	if pool.Of(p).IsMachinePool() {
		sp.Spec.MachineDeployment, sp.Spec.MachinePool = "", p.GetName()
	}

	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{hostedControlPlane.GroupVersion()})
	mapper.Add(hostedControlPlane, meta.RESTScopeNamespace)
	objects := NewClientBuilder().WithRESTMapper(mapper).WithObjects(p, f.Cluster, sp, controlPlaneOf(f.Cluster.Name)).WithStatusSubresource(p)
	label, value := pool.Of(p).MemberLabel()
	for i := range f.Machines {
		m := &f.Machines[i]
		m.Labels = map[string]string{label: value}
		m.Finalizers = []string{clusterv1.MachineFinalizer}
		change(m)
		objects.WithObjects(m)
	}

	r := Reconciler{Client: objects.Build(), Recorder: record.NewFakeRecorder(100), Clock: clocktesting.NewFakePassiveClock(Noon)}
	return &closedPool{t: t, g: NewWithT(t), Reconciler: withReaders(r), pool: pool.Of(p)}
}

func unchanged(*clusterv1.Machine) {}

func controlPlaneOf(cluster string) *unstructured.Unstructured {
	controlPlane := &unstructured.Unstructured{}
	controlPlane.SetGroupVersionKind(hostedControlPlane)
	controlPlane.SetName(cluster)
	return controlPlane
}

// setExternal decides whether Cluster API drains the Nodes.
func (p *closedPool) setExternal(isExternal bool) {
	patch := fmt.Appendf(nil, `{"status":{"externalManagedControlPlane":%t}}`, isExternal)
	p.g.Expect(p.Client.Patch(p.t.Context(), controlPlaneOf("office"), client.RawPatch(types.MergePatchType, patch))).To(Succeed())
}

func (p *closedPool) edit(name string, change func(*clusterv1.Machine)) *clusterv1.Machine {
	m := &clusterv1.Machine{}
	p.g.Expect(p.Client.Get(p.t.Context(), client.ObjectKey{Name: name}, m)).To(Succeed())
	change(m)
	p.g.Expect(p.Client.Update(p.t.Context(), m)).To(Succeed())
	return m
}

// settle reconciles the pool until it is stable, and returns its replicas and the stages of its Machines.
func (p *closedPool) settle() string {
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(p.pool)}
	for range 5 {
		reconcile := p.Reconcile
		if p.pool.IsMachinePool() {
			reconcile = p.reconcileMachinePool
		}
		p.g.Expect(reconcile(p.t.Context(), request)).Error().NotTo(HaveOccurred())
		p.g.Expect(FinishCounts(p.t.Context(), p.Client)).To(Succeed())
	}

	p.g.Expect(p.Client.Get(p.t.Context(), request.NamespacedName, p.pool.Object)).To(Succeed())
	machines, err := p.pool.Machines(p.t.Context(), p.Client)
	p.g.Expect(err).NotTo(HaveOccurred())
	text := fmt.Sprint(p.pool.Replicas())
	for i := range machines {
		if stage := shutdown.PoolRecordOf(&machines[i]).Stage; stage != "" {
			text += fmt.Sprintf(" %s:%s", machines[i].Name, stage)
		}
	}
	return text
}

func TestReconcileDrainsFirstAlthoughClusterAPIWouldDrain(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	p.setExternal(true)
	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining"))
	p.g.Expect(FinishDrains(t.Context(), p.Client)).To(Succeed())
	p.g.Expect(p.settle()).To(Equal("1 a:Removing b:Removing"))
}

func TestEventNamesTheEditThatStartsADrain(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	p.Clock = clocktesting.NewFakePassiveClock(Noon.Add(-time.Hour))
	p.settle()
	events := record.NewFakeRecorder(10)
	p.Recorder = events

	sp := &v1alpha1.ScheduledPool{}
	p.g.Expect(p.Client.Get(t.Context(), client.ObjectKey{Name: "hours"}, sp)).To(Succeed())
	sp.Generation++
	*sp.Spec.Inside.Replicas = 2
	p.g.Expect(p.Client.Update(t.Context(), sp)).To(Succeed())
	p.g.Expect(p.settle()).To(Equal("3 a:Draining"))
	p.g.Expect(events.Events).To(Receive(MatchRegexp("Scaling from 3 to 2 after a drain: .*Last edit: ScheduledPool hours changed")))
}

func TestReconcileLeavesARolloutToClusterAPIOnlyIfTheControlPlaneNowAllowsItsDrain(t *testing.T) {
	for isExternal, want := range map[bool]string{true: "1", false: "3"} {
		p := newClosedPool(t, NewFixture(3).MD, Outdate)
		p.setExternal(!isExternal)
		p.Clock = clocktesting.NewFakePassiveClock(Noon.Add(-time.Second))
		p.g.Expect(p.settle()).To(Equal("3"))

		p.setExternal(isExternal)
		p.Clock = clocktesting.NewFakePassiveClock(Noon)
		p.g.Expect(p.settle()).To(Equal(want))
	}
}

func TestReconcileKeepsTheDrainOfAPoolThatGoesToZeroDuringARollout(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, Outdate)
	p.setExternal(true)
	sp := &v1alpha1.ScheduledPool{}
	p.g.Expect(p.Client.Get(t.Context(), client.ObjectKey{Name: "hours"}, sp)).To(Succeed())
	*sp.Spec.Outside.Replicas = 0
	p.g.Expect(p.Client.Update(t.Context(), sp)).To(Succeed())

	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining c:Draining"))
	p.g.Expect(FinishDrains(t.Context(), p.Client)).To(Succeed())
	p.g.Expect(p.settle()).To(HavePrefix("0"))
}

func TestReconcileReportsTheLossOfInterruptedDrainsUnlessClusterAPIContinuesThem(t *testing.T) {
	for isExternal, want := range map[bool]string{true: "^$", false: "^Machine a was deleted during its drain.* team/a.* Machine b was .* team/b"} {
		p := newClosedPool(t, NewFixture(3).MD, unchanged)
		p.setExternal(isExternal)
		p.settle()
		for _, name := range []string{"a", "b"} {
			blocked := p.edit(name, func(m *clusterv1.Machine) {
				state := shutdown.PoolRecordOf(m)
				state.Attempt.Message = "Pod team/" + name + ": cannot evict pod"
				state.SetOn(&m.ObjectMeta)
			})
			p.g.Expect(p.Client.Delete(t.Context(), blocked)).To(Succeed())
		}

		p.settle()
		p.g.Expect(conditions.GetMessage(p.pool, pool.WindowFailedCondition)).To(MatchRegexp(want))
	}
}

func TestReconcileReportsAnInterruptedDrainByItsMachineIfTheControlPlaneIsUnreadable(t *testing.T) {
	for step, want := range map[string]string{
		clusterv1.MachineDeletingDrainingNodeReason:                     "^$",
		clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason: "^Machine a was deleted during its drain",
	} {
		p := newClosedPool(t, NewFixture(3).MD, unchanged)
		p.g.Expect(p.Client.Delete(t.Context(), controlPlaneOf("office"))).To(Succeed())
		p.settle()
		p.g.Expect(p.Client.Delete(t.Context(), p.edit("a", func(m *clusterv1.Machine) {
			state := shutdown.PoolRecordOf(m)
			state.Attempt.Message = "Pod team/db: cannot evict pod"
			state.SetOn(&m.ObjectMeta)
			conditions.Set(m, metav1.Condition{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: step})
		}))).To(Succeed())

		p.settle()
		p.g.Expect(conditions.GetMessage(p.pool, pool.WindowFailedCondition)).To(MatchRegexp(want))
	}
}

func TestReconcileStartsADrainOnlyIfTheLiveSchedulesAgree(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	live := newClosedPool(t, NewFixture(3).MD, unchanged).Client
	booking := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: "lunch"}, Spec: v1alpha1.BookingSpec{ClusterName: "office", Until: metav1.NewTime(Noon.Add(time.Hour))}}
	p.g.Expect(live.Create(t.Context(), booking)).To(Succeed())
	p.APIReader = live
	p.g.Expect(p.settle()).To(Equal("3 a:Counting b:Counting c:Counting"))

	p.g.Expect(live.Delete(t.Context(), booking)).To(Succeed())
	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining"))
}

func TestConfirmDrainDecidesAgainInsteadOfReadingTheStage(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining"))
	machine := p.edit("a", unchanged)
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, true)).NotTo(BeNil())
	p.g.Expect(p.ConfirmDrain(t.Context(), p.edit("c", unchanged), false)).To(BeNil())

	live := newClosedPool(t, NewFixture(3).MD, unchanged).Client
	booking := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: "lunch"}, Spec: v1alpha1.BookingSpec{ClusterName: "office", Until: metav1.NewTime(Noon.Add(time.Hour))}}
	p.g.Expect(live.Create(t.Context(), booking)).To(Succeed())
	p.APIReader = live
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, false)).NotTo(BeNil())
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, true)).To(BeNil(), "the cache has missed the Booking")

	p.Clock = clocktesting.NewFakePassiveClock(Noon.Add(21 * time.Hour))
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, false)).To(BeNil(), "the next window is open")
}

func TestConfirmDrainReturnsAnEditedTimeoutBeforeItIsStored(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	setTimeout := func(timeout string) {
		sp := &v1alpha1.ScheduledPool{}
		p.g.Expect(p.Client.Get(t.Context(), client.ObjectKey{Name: "hours"}, sp)).To(Succeed())
		sp.Generation++
		sp.Spec.NodeDrainTimeout = timeout
		p.g.Expect(p.Client.Update(t.Context(), sp)).To(Succeed())
	}
	setTimeout("1m")
	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining"))

	p.SettlingTime = time.Minute
	setTimeout("10h")
	p.g.Expect(p.ConfirmDrain(t.Context(), p.edit("a", unchanged), true)).To(HaveField("Timeout.Duration", 10*time.Hour))
}

func TestConfirmDrainRefusesTheTimeoutOfAnOverrideThatIsOnlyInTheCache(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	p.g.Expect(p.settle()).To(Equal("3 a:Draining b:Draining"))
	p.APIReader = newClosedPool(t, NewFixture(3).MD, unchanged).Client
	p.g.Expect(p.Client.Create(t.Context(), &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Name: "hours" + v1alpha1.ScheduledPoolOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(Noon.Add(time.Hour)), NodeDrainTimeout: "2m"},
	})).To(Succeed())

	machine := p.edit("a", unchanged)
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, false)).To(HaveField("Timeout.Duration", 2*time.Minute))
	p.g.Expect(p.ConfirmDrain(t.Context(), machine, true)).To(BeNil())
}

func TestReconcileGivesARunningDrainTheTimeoutOfAnOverride(t *testing.T) {
	p := newClosedPool(t, NewFixture(3).MD, unchanged)
	timeout := func() time.Duration {
		p.settle()
		return shutdown.PoolRecordOf(p.edit("a", unchanged)).DrainLimit.Timeout.Duration
	}
	p.g.Expect(timeout()).To(BeZero())

	stop := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Name: "hours" + v1alpha1.ScheduledPoolOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(Noon.Add(time.Hour)), NodeDrainTimeout: "2m"},
	}
	p.g.Expect(p.Client.Create(t.Context(), stop)).To(Succeed())
	p.g.Expect(timeout()).To(Equal(2 * time.Minute))

	p.Clock = clocktesting.NewFakePassiveClock(stop.Spec.Until.Time)
	p.g.Expect(timeout()).To(BeZero(), "the override has expired")
}

func TestReconcileMachinePoolWaitsWithoutALimitUntilClusterAPIHasFoundTheNodes(t *testing.T) {
	mp := &clusterv1.MachinePool{ObjectMeta: metav1.ObjectMeta{Name: "workers"}, Spec: clusterv1.MachinePoolSpec{ClusterName: "office", Replicas: new(int32(3))}}
	p := newClosedPool(t, mp, func(m *clusterv1.Machine) {
		m.Spec.ProviderID = "host://" + m.Name
		m.Status.NodeRef.Name = ""
	})
	p.g.Expect(p.settle()).To(Equal("3"))
	p.Clock = clocktesting.NewFakePassiveClock(Noon.Add(12 * time.Hour))
	p.g.Expect(p.settle()).To(Equal("3"))
	p.g.Expect(conditions.GetMessage(p.pool, pool.ReplicasScheduledCondition)).To(ContainSubstring("Cluster API has not found all Nodes yet"))

	for _, name := range []string{"a", "b", "c"} {
		p.edit(name, func(m *clusterv1.Machine) { m.Status.NodeRef.Name = name })
	}
	p.g.Expect(p.settle()).To(Equal("1"))
}
