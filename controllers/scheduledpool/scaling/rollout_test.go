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
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/risks"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

const gateMessage = "NodeGate cni keeps new Pods off the Node"

var available = trueSince(clusterv1.MachineAvailableCondition, Noon)

// rolloutFixture is a pool that has only the schedule variable. At noon, its rollout from v1 to v2 stopped at a gated Node.
type rolloutFixture struct {
	*Fixture
	t       *testing.T
	listErr error
}

func newRolloutFixture(t *testing.T) *rolloutFixture {
	f := &rolloutFixture{Fixture: NewFixture(5), t: t}
	f.InTopology(AlwaysFive)
	f.MD.Spec.Template.Spec = templateSpec("v2")
	f.MD.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(600))
	f.Settle()
	f.addMachine("v1", available)
	f.addMachine("v2", gatedSinceNoon(metav1.ConditionTrue))
	return f
}

func templateSpec(name string) clusterv1.MachineSpec {
	return clusterv1.MachineSpec{Version: "v1.36.3", InfrastructureRef: clusterv1.ContractVersionedObjectReference{Kind: "HostMachineTemplate", Name: name}}
}

func gatedSinceNoon(status metav1.ConditionStatus) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.NodeGatedCondition, Status: status, Message: gateMessage, LastTransitionTime: metav1.NewTime(Noon)}
}

func trueSince(conditionType string, since time.Time) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(since)}
}

func (f *rolloutFixture) addMachine(template string, all ...metav1.Condition) {
	f.WithMachines(template)
	m := &f.Machines[len(f.Machines)-1]
	m.OwnerReferences = []metav1.OwnerReference{{UID: types.UID(template), Controller: new(true)}}
	m.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.MD.Name}
	m.Status.Conditions = all
}

// newClient returns a client with the pool and the MachineSets of both templates.
func (f *rolloutFixture) newClient() client.WithWatch {
	objects := NewClientBuilder().WithObjects(f.MD, f.Cluster).WithStatusSubresource(f.MD)
	for _, name := range []string{"v1", "v2"} {
		set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name), Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: f.MD.Name}}}
		set.Spec.Template.Spec = templateSpec(name)
		objects.WithObjects(set)
	}
	if f.listErr != nil {
		objects.WithInterceptorFuncs(interceptor.Funcs{
			List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
				return f.listErr
			},
		})
	}
	return objects.Build()
}

// check computes and stores the conditions with a new reconciler, at a time after noon.
func (f *rolloutFixture) check(after time.Duration) rollout {
	o := f.Observe()
	found, err := withReaders(Reconciler{Client: f.newClient()}).checkRollout(f.t.Context(), o, Noon.Add(after))
	NewWithT(f.t).Expect(errors.Is(err, f.listErr)).To(BeTrue(), "unexpected error: %v", err)
	risk := risks.Condition(f.t.Context(), o, withReaders(Reconciler{Client: f.newClient()}).lookups, found.gateRisk(o.Pool))
	conditions.Delete(f.MD, pool.ScheduleAtRiskCondition)
	conditions.Delete(f.MD, pool.RolloutInterruptedCondition)
	for _, c := range []*metav1.Condition{risk, found.condition} {
		if c != nil {
			conditions.Set(f.MD, *c)
		}
	}
	return found
}

// sleep lets the schedule scale the pool to 0. The Machines are gone before the manager reconciles the pool again.
func (f *rolloutFixture) sleep() {
	g := NewWithT(f.t)
	f.InTopology(strings.Replace(AlwaysFive, `"inside":5`, `"inside":0`, 1))
	c := f.newClient()
	for i := range f.Machines {
		f.Machines[i].Name = fmt.Sprint("m", i)
		g.Expect(c.Create(f.t.Context(), &f.Machines[i])).To(Succeed())
	}
	f.Machines = nil
	r := Reconciler{Client: c, APIReader: c, Nodes: workloadtest.UnknownNodes{}, Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(f.Now)}
	r.Init()
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.MD)}
	for i := 0; i < 5 && *f.MD.Spec.Replicas > 0; i++ {
		g.Expect(r.Reconcile(f.t.Context(), request)).Error().NotTo(HaveOccurred())
		g.Expect(errors.Join(FinishDrains(f.t.Context(), c), c.Get(f.t.Context(), request.NamespacedName, f.MD))).To(Succeed())
	}
	g.Expect(f.MD.Spec.Replicas).To(HaveValue(BeZero()))
	f.check(0)
}

func (f *rolloutFixture) failure() *v1alpha1.FailedWindow {
	return pool.Of(f.MD).FailureIn(pool.RolloutInterruptedCondition)
}

func TestCheckRolloutWarnsOnceANewNodeHasBeenGatedForLongerThanAStart(t *testing.T) {
	const limit = 10 * time.Minute
	for name, row := range map[string]struct {
		change func(*rolloutFixture)
		after  time.Duration
	}{
		"the Node is gated": {func(*rolloutFixture) {}, limit},
		"the gate has timed out": {func(f *rolloutFixture) {
			timedOut := gatedSinceNoon(metav1.ConditionUnknown)
			timedOut.LastTransitionTime.Time = Noon.Add(5 * time.Minute)
			f.Machines[1].Status.Conditions = []metav1.Condition{timedOut, trueSince(clusterv1.MachineNodeReadyCondition, Noon)}
		}, limit},
		"the schedule allows more time for a start": {func(f *rolloutFixture) {
			sp := DayShift("hours")
			sp.Spec.StartEarly = "30m"
			f.Sources = []sizing.Source{Evaluate(sp, f.Now)}
		}, 30 * time.Minute},
		"rollout.after replaces the Machines of the same template": {func(f *rolloutFixture) {
			f.addMachine("v2", gatedSinceNoon(metav1.ConditionFalse),
				metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNotUpToDateReason})
		}, limit},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRolloutFixture(t)
			row.change(f)
			g.Expect(f.check(row.after - time.Second)).To(WithTransform(func(r rollout) time.Time { return r.recheckAt }, Equal(Noon.Add(row.after))))
			g.Expect(conditions.Has(f.MD, pool.ScheduleAtRiskCondition)).To(BeFalse())
			f.check(row.after)
			g.Expect(pool.Of(f.MD).Risk()).To(Equal(health.Problem.Because(pool.RolloutGatedReason,
				"In the rollout to HostMachineTemplate v2, version v1.36.3, a new Node is still gated and none has passed ("+gateMessage+"). "+
					"A scale-down can delete the working Machines, and all new Machines use this template: revert or fix the template, or fix the agent that the gate waits for")))
		})
	}
}

func TestCheckRolloutIgnoresGatedNodesThatAreUnrelatedToANewTemplate(t *testing.T) {
	for name, change := range map[string]func(*rolloutFixture){
		"no rollout is running": func(f *rolloutFixture) {
			f.MD.Status.Conditions = nil
			f.Machines = f.Machines[1:]
		},
		"another new Node has passed": func(f *rolloutFixture) { f.addMachine("v2", gatedSinceNoon(metav1.ConditionFalse)) },
		"the template changed again":  func(f *rolloutFixture) { f.MD.Spec.Template.Spec.InfrastructureRef.Name = "v3" },
		"the pool has no schedule":    func(f *rolloutFixture) { f.Cluster.Spec.Topology.Variables, f.MD.Annotations = nil, nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := newRolloutFixture(t)
			change(f)
			NewWithT(t).Expect(f.check(time.Hour).gate).To(BeEmpty())
		})
	}
}

func TestReconcileRecordsAFailureIfThePoolSleepsBeforeANewMachineIsAvailable(t *testing.T) {
	const interrupted = "RolloutInterrupted: .*No Machine of HostMachineTemplate v2, version v1.36.3 has become available"
	for name, row := range map[string]struct {
		change func(*rolloutFixture)
		want   string
	}{
		"the host cannot start": {func(f *rolloutFixture) {
			f.Machines[1].CreationTimestamp.Time = time.Now().Add(-time.Hour)
			f.Machines[1].Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionFalse, Message: "no such image"}}
		}, interrupted + ": Machine m1: no such image"},
		"the template has only just changed": {func(f *rolloutFixture) {
			f.MD.Status.Conditions = nil
			f.Machines = f.Machines[:1]
		}, ""},
		"the new Machine has only just been created": {func(f *rolloutFixture) {
			f.Machines[1].CreationTimestamp = metav1.Now()
			f.Machines[1].Status.Conditions = nil
			f.check(0)
		}, ""},
		"no new Machine was created in time": {func(f *rolloutFixture) {
			running := runningRollout("")
			running.LastTransitionTime.Time = time.Now().Add(-time.Hour)
			conditions.Set(f.MD, *running)
			f.Machines = f.Machines[:1]
		}, interrupted},
		"the old Machine was deleted first": {func(f *rolloutFixture) {
			f.Machines[1].CreationTimestamp.Time = time.Now().Add(-time.Hour)
			f.Machines[1].Status.Conditions = nil
			f.check(0)
			f.Machines = f.Machines[1:]
		}, interrupted},
		"the new Node is available but gated": {func(f *rolloutFixture) {
			gated := gatedSinceNoon(metav1.ConditionTrue)
			gated.LastTransitionTime.Time = time.Now().Add(-time.Hour)
			f.Machines[1].CreationTimestamp = gated.LastTransitionTime
			f.Machines[1].Status.Conditions = []metav1.Condition{available, gated}
		}, "RolloutGated: .*" + gateMessage},
		"a new Machine has just become available": {func(f *rolloutFixture) {
			f.check(0)
			f.addMachine("v2", available)
		}, ""},
		"the pool is starting without a rollout": {func(f *rolloutFixture) {
			f.MD.Status.Conditions = nil
			f.Machines = f.Machines[1:]
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRolloutFixture(t)
			row.change(f)
			g.Expect(f.failure()).To(BeNil())
			f.sleep()
			if row.want == "" {
				g.Expect(conditions.Has(f.MD, pool.RolloutInterruptedCondition)).To(BeFalse())
				return
			}
			g.Expect(f.failure()).To(HaveField("Time.Time", BeTemporally("==", Noon)))
			g.Expect(f.failure().Reason + ": " + f.failure().Message).To(MatchRegexp("^" + row.want + "$"))
		})
	}
}

func TestCheckRolloutKeepsAFailureUntilANewMachineIsAvailable(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*rolloutFixture)
		stays  bool
	}{
		"the pool is empty":       {func(*rolloutFixture) {}, true},
		"an old Machine remains":  {func(f *rolloutFixture) { f.addMachine("v1", available) }, true},
		"a new Machine starts":    {func(f *rolloutFixture) { f.addMachine("v2") }, true},
		"the schedule is invalid": {func(f *rolloutFixture) { f.InTopology(`{"timezone":"Nowhere"}`) }, true},
		"the template changes":    {func(f *rolloutFixture) { f.MD.Spec.Template.Spec.InfrastructureRef.Name = "v1" }, true},
		"the MachineSets are unreadable": {func(f *rolloutFixture) {
			f.addMachine("v2", available)
			f.listErr = errors.New("forbidden")
		}, true},
		"a new Machine is available": {func(f *rolloutFixture) { f.addMachine("v2", available) }, false},
		"the reverted template works": {func(f *rolloutFixture) {
			f.MD.Spec.Template.Spec.InfrastructureRef.Name = "v1"
			f.addMachine("v1", available)
		}, false},
		"the pool has no schedule": {func(f *rolloutFixture) {
			f.Cluster.Spec.Topology.Variables = nil
			f.MD.Annotations = nil
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRolloutFixture(t)
			f.Machines[1].CreationTimestamp.Time = time.Now().Add(-time.Hour)
			f.sleep()
			want := f.failure()
			g.Expect(want).NotTo(BeNil())
			f.MD.Spec.Replicas = new(int32(5))
			row.change(f)
			if !row.stays {
				want = nil
			}
			f.check(20 * time.Hour)
			g.Expect(f.failure()).To(Equal(want))
		})
	}
}

func TestCheckRolloutConvertsTheWarningThatAnEarlierReleaseStored(t *testing.T) {
	const warning = "In the rollout to HostMachineTemplate v2, version v1.36.3, a new Node stayed gated and none has passed (" + gateMessage + "). " +
		"A scale-down can delete the working Machines, and all new Machines use this template: revert or fix the template, or fix the agent that the gate waits for"
	g, f := NewWithT(t), newRolloutFixture(t)
	f.MD.Spec.Replicas = new(int32(0))
	f.Machines = nil
	risk := trueSince(pool.ScheduleAtRiskCondition, Noon)
	risk.Reason = pool.PoolVersionSkewReason
	risk.Message = "The version is too old. " + warning + ". The pool has no drain timeout"
	f.MD.Status.Conditions = []metav1.Condition{risk}
	for range 2 {
		f.check(8 * time.Hour)
		g.Expect(f.failure()).To(Equal(&v1alpha1.FailedWindow{Time: metav1.NewTime(Noon), Reason: pool.RolloutGatedReason, Message: warning}))
	}
}

func TestRolloutChangedAcceptsOnlyGatedAvailableOrOutdatedMachines(t *testing.T) {
	g := NewWithT(t)
	with := func(all ...metav1.Condition) *clusterv1.Machine {
		return &clusterv1.Machine{Status: clusterv1.MachineStatus{Conditions: all}}
	}
	gated := with(gatedSinceNoon(metav1.ConditionTrue))
	g.Expect(rolloutChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: gated})).To(BeTrue())
	g.Expect(rolloutChanged().Update(event.UpdateEvent{ObjectOld: gated, ObjectNew: with(gatedSinceNoon(metav1.ConditionFalse))})).To(BeTrue())
	g.Expect(rolloutChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: with(available)})).To(BeTrue())
	g.Expect(rolloutChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: with(trueSince(clusterv1.MachineReadyCondition, Noon))})).To(BeFalse())
	g.Expect(rolloutChanged().Create(event.CreateEvent{Object: with()})).To(BeFalse())
	outdated := with()
	Outdate(outdated)
	g.Expect(rolloutChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: outdated})).To(BeTrue())
	g.Expect(rolloutChanged().Delete(event.DeleteEvent{Object: outdated})).To(BeTrue(), "the rollout ends with its last outdated Machine")
}
