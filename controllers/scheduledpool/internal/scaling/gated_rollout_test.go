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
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

const gateMessage = "NodeGate cni keeps new Pods off the Node"

// rolloutFixture is a pool that has only the schedule variable. At noon, its rollout from v1 to v2 stopped at a gated Node.
type rolloutFixture struct {
	*fixture
	t       *testing.T
	listErr error
}

func newRolloutFixture(t *testing.T) *rolloutFixture {
	f := &rolloutFixture{fixture: newFixture(5), t: t}
	f.inTopology(alwaysFive)
	f.md.Spec.Template.Spec = templateSpec("v2")
	f.md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(600))
	f.settle()
	conditions.Set(f.md, metav1.Condition{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue})
	f.addMachine("v1", gatedSinceNoon(metav1.ConditionFalse))
	f.addMachine("v2", gatedSinceNoon(metav1.ConditionTrue))
	return f
}

func templateSpec(name string) clusterv1.MachineSpec {
	return clusterv1.MachineSpec{Version: "v1.36.3", InfrastructureRef: clusterv1.ContractVersionedObjectReference{Kind: "HostMachineTemplate", Name: name}}
}

func gatedSinceNoon(status metav1.ConditionStatus) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.NodeGatedCondition, Status: status, Message: gateMessage, LastTransitionTime: metav1.NewTime(noon)}
}

func trueSince(conditionType string, since time.Time) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(since)}
}

func (f *rolloutFixture) addMachine(template string, all ...metav1.Condition) {
	f.withMachines(template)
	m := &f.machines[len(f.machines)-1]
	m.OwnerReferences = []metav1.OwnerReference{{UID: types.UID(template), Controller: new(true)}}
	m.Status.Conditions = all
}

// check computes and stores the ScheduleAtRisk condition with a new reconciler, at a time after noon.
func (f *rolloutFixture) check(after time.Duration) gatedRollout {
	g := NewWithT(f.t)
	objects := newClientBuilder(g)
	for _, name := range []string{"v1", "v2"} {
		set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name), Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: f.md.Name}}}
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
	o := f.observe()
	rollout, err := (&Reconciler{Client: objects.Build()}).checkRollout(f.t.Context(), o, noon.Add(after))
	g.Expect(errors.Is(err, f.listErr)).To(BeTrue(), "unexpected error: %v", err)
	risk := o.riskCondition(f.t.Context(), nil, rollout.warning)
	conditions.Delete(f.md, pool.ScheduleAtRiskCondition)
	if risk != nil {
		conditions.Set(f.md, *risk)
	}
	return rollout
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
			timedOut.LastTransitionTime.Time = noon.Add(5 * time.Minute)
			f.machines[1].Status.Conditions = []metav1.Condition{timedOut, trueSince(clusterv1.MachineNodeReadyCondition, noon)}
		}, limit},
		"the schedule allows more time for a start": {func(f *rolloutFixture) {
			sp := dayShift("hours")
			sp.Spec.StartEarly = "30m"
			f.sources = []pool.Source{evaluate(sp, f.now)}
		}, 30 * time.Minute},
		"rollout.after replaces the Machines of the same template": {func(f *rolloutFixture) {
			f.addMachine("v2", gatedSinceNoon(metav1.ConditionFalse),
				metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNotUpToDateReason})
		}, limit},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRolloutFixture(t)
			row.change(f)
			g.Expect(f.check(row.after - time.Second)).To(Equal(gatedRollout{recheckAt: noon.Add(row.after)}))
			f.check(row.after)
			g.Expect(pool.Of(f.md).Risk()).To(Equal(health.Problem.Because(pool.RolloutGatedReason,
				"In the rollout to HostMachineTemplate v2, version v1.36.3, a new Node stayed gated and none has passed ("+gateMessage+"). "+
					"A scale-down can delete the working Machines, and all new Machines use this template: revert or fix the template, or fix the agent that the gate waits for")))
		})
	}
}

func TestCheckRolloutIgnoresGatedNodesThatSayNothingAboutTheTemplate(t *testing.T) {
	for name, change := range map[string]func(*rolloutFixture){
		"no rollout is running":       func(f *rolloutFixture) { f.md.Status.Conditions = nil },
		"another new Node has passed": func(f *rolloutFixture) { f.addMachine("v2", gatedSinceNoon(metav1.ConditionFalse)) },
		"the template changed again":  func(f *rolloutFixture) { f.md.Spec.Template.Spec.InfrastructureRef.Name = "v3" },
		"the pool has no schedule":    func(f *rolloutFixture) { f.cluster.Spec.Topology.Variables, f.md.Annotations = nil, nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := newRolloutFixture(t)
			change(f)
			NewWithT(t).Expect(f.check(time.Hour)).To(BeZero())
		})
	}
}

func TestCheckRolloutKeepsTheWarningUntilTheTemplateChangesOrOneOfItsNodesPasses(t *testing.T) {
	const morning = 20 * time.Hour
	readyFor := func(d time.Duration) func(*rolloutFixture) {
		return func(f *rolloutFixture) {
			f.addMachine("v2", trueSince(clusterv1.MachineReadyCondition, noon.Add(morning-d)))
		}
	}
	for name, row := range map[string]struct {
		change func(*rolloutFixture)
		stays  bool
	}{
		"the pool is empty":               {func(*rolloutFixture) {}, true},
		"an old Machine remains":          {func(f *rolloutFixture) { f.addMachine("v1", gatedSinceNoon(metav1.ConditionFalse)) }, true},
		"a new Node is not judged yet":    {readyFor(time.Second), true},
		"the schedule is invalid":         {func(f *rolloutFixture) { f.inTopology(`{"timezone":"Nowhere"}`) }, true},
		"the MachineSets are unreadable":  {func(f *rolloutFixture) { f.listErr = errors.New("forbidden") }, true},
		"a label of the template changes": {func(f *rolloutFixture) { f.md.Spec.Template.Labels = map[string]string{"team": "a"} }, true},
		"another risk sets the reason": {func(f *rolloutFixture) {
			conditions.Set(f.md, metav1.Condition{Type: clusterv1.ScalingUpCondition, Message: "Scaling up would be blocked because HostMachineTemplate does not exist"})
		}, true},
		"a new Node passes":                   {func(f *rolloutFixture) { f.addMachine("v2", gatedSinceNoon(metav1.ConditionFalse)) }, false},
		"a new Node works without any gate":   {readyFor(time.Minute), false},
		"the infrastructure template changes": {func(f *rolloutFixture) { f.md.Spec.Template.Spec.InfrastructureRef.Name = "v1" }, false},
		"the version changes":                 {func(f *rolloutFixture) { f.md.Spec.Template.Spec.Version = "v1.36.31" }, false},
		"the bootstrap template changes":      {func(f *rolloutFixture) { f.md.Spec.Template.Spec.Bootstrap.ConfigRef.Name = "fixed" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRolloutFixture(t)
			warning := f.check(time.Hour).warning
			g.Expect(warning).NotTo(BeEmpty())
			f.machines = nil
			conditions.Delete(f.md, clusterv1.RollingOutCondition)
			row.change(f)
			if !row.stays {
				warning = ""
			}
			f.check(morning)
			g.Expect(f.check(morning).warning).To(Equal(warning))
		})
	}
}

func TestGateChangedAcceptsOnlyAChangeOfTheGate(t *testing.T) {
	g := NewWithT(t)
	with := func(all ...metav1.Condition) *clusterv1.Machine {
		return &clusterv1.Machine{Status: clusterv1.MachineStatus{Conditions: all}}
	}
	gated := with(gatedSinceNoon(metav1.ConditionTrue))
	g.Expect(gateChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: gated})).To(BeTrue())
	g.Expect(gateChanged().Update(event.UpdateEvent{ObjectOld: gated, ObjectNew: with(gatedSinceNoon(metav1.ConditionFalse))})).To(BeTrue())
	g.Expect(gateChanged().Update(event.UpdateEvent{ObjectOld: with(), ObjectNew: with(trueSince(clusterv1.MachineReadyCondition, noon))})).To(BeFalse())
	g.Expect(gateChanged().Create(event.CreateEvent{Object: with()})).To(BeFalse())
}
