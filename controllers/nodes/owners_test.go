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
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fakeindex"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

const (
	testNotice = v1alpha1.NoticeTaintPrefix + "2h"
	adminTaint = "example.com/admin"
)

// owned is a Machine with a Ready Node, whose owner declares the taint team.
type owned struct {
	t *testing.T
	g Gomega
	*Reconciler
	remote  client.Client
	clock   *clocktesting.FakePassiveClock
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	// sm is nil for the Machine of a pool.
	sm *v1alpha1.ScheduledMachine
	// declare replaces the keys of the declared taints.
	declare func(keys ...string)
}

// owners builds each kind of owner. They differ only in how they declare what they want.
var owners = map[string]func(*owned){
	"ScheduledMachine": func(o *owned) {
		o.sm = onSundays()
		o.sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-17"}}
		o.sm.Spec.GracefulShutdownTimeout, o.sm.Spec.ShutdownNotice = "1h", []string{"2h"}
		o.create(o.sm)
		o.machine.OwnerReferences = machineOf(o.sm, "").OwnerReferences
		o.declare = func(keys ...string) { o.edit(o.sm, func() { o.sm.Spec.NodeTaints = noSchedule(keys) }) }
	},
	"ScheduledPool": func(o *owned) {
		md := o.createPool()
		sp := &v1alpha1.ScheduledPool{ObjectMeta: md.ObjectMeta, Spec: v1alpha1.ScheduledPoolSpec{ClusterName: o.cluster.Name, MachineDeployment: md.Name}}
		sp.ResourceVersion = ""
		o.create(sp)
		o.declare = func(keys ...string) {
			o.edit(sp, func() { sp.Spec.NodeTaints = noSchedule(keys) })
			o.edit(md, func() {
				md.Annotations = map[string]string{}
				(&pool.Taints{List: noSchedule(keys)}).SetOn(md.Annotations)
			})
		}
	},
	"variable": func(o *owned) {
		o.createPool()
		o.machine.Labels[clusterv1.ClusterTopologyOwnedLabel] = ""
		o.machine.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel] = "workers"
		o.declare = func(keys ...string) {
			o.edit(o.cluster, func() {
				o.cluster.Spec.Topology.ClassRef.Name = "class"
				o.cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
				o.cluster.Spec.Topology.Variables = taintsVariable(codec.Encode(noSchedule(keys)))
			})
		}
	},
}

func noSchedule(keys []string) []v1alpha1.NodeTaint {
	list := []v1alpha1.NodeTaint{}
	for _, key := range keys {
		list = append(list, v1alpha1.NodeTaint{Key: key, Effect: "NoSchedule"})
	}
	return list
}

func newOwned(t *testing.T, owner func(*owned), workloadObjects ...client.Object) *owned {
	scheme := runtime.NewScheme()
	o := &owned{t: t, g: NewWithT(t), clock: clocktesting.NewFakePassiveClock(atHour(12))}
	o.g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	o.cluster = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}}
	o.machine = &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	o.machine.Spec.ClusterName, o.machine.Spec.ProviderID = o.cluster.Name, "host://1"

	node := fixtures.ReadyNode()
	fixtures.AddTaint(node, adminTaint, "")
	o.remote = workloadtest.WithPods(append(workloadObjects, node)...)
	management := fakeindex.NewClientBuilder(scheme).WithStatusSubresource(o.machine, &v1alpha1.ScheduledMachine{}).WithObjects(o.cluster).Build()
	keeper := &Keeper{PendingGates: workloadtest.NoPendingGates, APIReader: management, Recorder: &record.FakeRecorder{}}
	workloadtest.Connect(&keeper.Nodes, client.ObjectKeyFromObject(o.cluster), o.remote)
	o.Reconciler = &Reconciler{Client: management, Nodes: keeper, Clock: o.clock}

	owner(o)
	o.create(o.machine)
	o.machine.Status.NodeRef.Name = node.Name
	o.g.Expect(management.Status().Update(t.Context(), o.machine)).To(Succeed())
	o.declare("team")
	o.settle()
	return o
}

func atHour(hour int) time.Time { return time.Date(2026, 12, 1, hour, 0, 0, 0, time.UTC) }

func (o *owned) create(object client.Object) {
	o.g.Expect(o.Client.Create(o.t.Context(), object)).To(Succeed())
}

func (o *owned) createPool() *clusterv1.MachineDeployment {
	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers"}}
	md.Spec.ClusterName = o.cluster.Name
	o.create(md)
	o.machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}
	return md
}

func (o *owned) edit(object client.Object, change func()) {
	o.g.Expect(o.Client.Get(o.t.Context(), client.ObjectKeyFromObject(object), object)).To(Succeed())
	change()
	o.g.Expect(o.Client.Update(o.t.Context(), object)).To(Succeed())
}

func (o *owned) editNode(change func(*corev1.Node)) {
	node := storedNode(o.t, o.remote)
	change(node)
	o.g.Expect(o.remote.Update(o.t.Context(), node.DeepCopy())).To(Succeed())
	node.ResourceVersion = storedNode(o.t, o.remote).ResourceVersion
	o.g.Expect(o.remote.Status().Update(o.t.Context(), node)).To(Succeed())
}

// settle reconciles until the Node is stable, and returns it.
func (o *owned) settle() *corev1.Node {
	for range 3 {
		o.g.Expect(o.Reconcile(o.t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.machine)})).Error().NotTo(HaveOccurred())
	}
	o.g.Expect(o.Client.Get(o.t.Context(), client.ObjectKeyFromObject(o.machine), o.machine)).To(Succeed())
	return storedNode(o.t, o.remote)
}

// enter does what the controller that times the shutdown would do for a stage, and settles.
func (o *owned) enter(stage shutdown.Stage) {
	hour := map[shutdown.Stage]int{shutdown.Reopening: 12, shutdown.Notified: 17, shutdown.WaitingForIdle: 18, shutdown.Draining: 19}[stage]
	o.clock.SetTime(atHour(hour))
	if o.sm != nil && stage == shutdown.WaitingForIdle {
		o.edit(o.sm, func() { o.sm.Spec.ShutdownWhenIdle = true })
	}

	o.edit(o.machine, func() {
		meta := &o.machine.ObjectMeta
		switch {
		case o.sm == nil && stage == shutdown.Reopening:
			shutdown.PoolRecord{Stage: stage}.SetOn(meta)
		case o.sm == nil:
			shutdown.PoolRecord{Stage: stage, Notices: []string{testNotice}}.SetOn(meta)
		case hour >= 18:
			shutdown.Start{Time: atHour(18)}.SetOn(meta)
		default:
			shutdown.Start{}.SetOn(meta)
			shutdown.Drain{}.SetOn(meta)
		}
		if stage == shutdown.Draining {
			shutdown.Drain{Started: atHour(19)}.SetOn(meta)
		}
	})
	o.settle()
}

func (o *owned) pauseMachine(isPaused bool) {
	o.edit(o.machine, func() {
		pause.Clear(o.machine)
		if isPaused {
			metav1.SetMetaDataAnnotation(&o.machine.ObjectMeta, clusterv1.PausedAnnotation, "")
		}
	})
}

func (o *owned) pauseCluster() { o.edit(o.cluster, func() { o.cluster.Spec.Paused = new(true) }) }

// pauseOwner pauses the ScheduledMachine or the pool.
func (o *owned) pauseOwner() {
	var owner client.Object = &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers"}}
	if o.sm != nil {
		owner = o.sm
	}
	o.edit(owner, func() { annotations.AddAnnotations(owner, map[string]string{clusterv1.PausedAnnotation: ""}) })
}

func TestEachOwnerGetsTheSameNode(t *testing.T) {
	const team, closing = "team", "closing"
	stages := func(all ...shutdown.Stage) func(*owned) {
		return func(o *owned) {
			for _, stage := range all {
				o.enter(stage)
			}
		}
	}
	notify, closeNode, drain, cancel := stages(shutdown.Notified), stages(shutdown.WaitingForIdle), stages(shutdown.Draining), stages(shutdown.Reopening)
	declareOther := func(o *owned) { o.declare("other") }
	onNode := func(change func(*corev1.Node)) func(*owned) { return func(o *owned) { o.editNode(change) } }
	cordon := onNode(func(n *corev1.Node) { n.Spec.Unschedulable = true })
	notReady := onNode(func(n *corev1.Node) { n.Status.Conditions[0].Status = corev1.ConditionFalse })
	pauseMachine, unpauseMachine := func(o *owned) { o.pauseMachine(true) }, func(o *owned) { o.pauseMachine(false) }
	hook := func(o *owned) {
		o.create(&clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "control-plane", Labels: map[string]string{
			clusterv1.ClusterNameLabel: o.cluster.Name, clusterv1.MachineControlPlaneLabel: "",
		}}})
		o.edit(o.machine, func() {
			metav1.SetMetaDataAnnotation(&o.machine.ObjectMeta, clusterv1.PreDrainDeleteHookAnnotationPrefix+"/backup", "")
		})
	}

	type steps = []func(*owned)
	for name, row := range map[string]struct {
		steps      steps
		taints     []string
		isCordoned bool
	}{
		"a taint is declared":               {nil, []string{team}, false},
		"a taint is replaced":               {steps{declareOther}, []string{"other"}, false},
		"no taint is declared any more":     {steps{func(o *owned) { o.declare() }}, nil, false},
		"a user removes the taint":          {steps{onNode(func(n *corev1.Node) { fixtures.RemoveTaint(n, team) })}, []string{team}, false},
		"a notice":                          {steps{notify}, []string{team, testNotice}, false},
		"a notice is cancelled":             {steps{notify, cancel}, []string{team}, false},
		"a notice waits for a Ready Node":   {steps{notReady, notify}, []string{team}, false},
		"a notice leaves an unready Node":   {steps{notify, notReady, cancel}, []string{team}, false},
		"a closing":                         {steps{closeNode}, []string{team, testNotice, closing}, false},
		"a closing of an unready Node":      {steps{notReady, closeNode}, []string{team, closing}, false},
		"a closing is cancelled":            {steps{closeNode, cancel}, []string{team}, false},
		"a left Node has a Machine again":   {steps{onNode(taints.CloseLeftBehind)}, []string{team}, false},
		"so has one that is not Ready":      {steps{notReady, onNode(taints.CloseLeftBehind)}, []string{team}, false},
		"a drain":                           {steps{drain}, []string{team, testNotice}, true},
		"a drain after a closing":           {steps{closeNode, drain}, []string{team, testNotice, closing}, true},
		"a drain is cancelled":              {steps{closeNode, drain, cancel}, []string{team}, false},
		"a user uncordons during a drain":   {steps{drain, onNode(func(n *corev1.Node) { n.Spec.Unschedulable = false })}, []string{team, testNotice}, true},
		"a user's cordon outlasts a drain":  {steps{cordon, drain, cancel}, []string{team}, true},
		"a pre-drain hook comes first":      {steps{hook, drain}, []string{team, testNotice}, false},
		"a paused Cluster keeps its taints": {steps{(*owned).pauseCluster, declareOther}, []string{team}, false},
		"a paused Cluster keeps its cordon": {steps{drain, (*owned).pauseCluster, cancel}, []string{team, testNotice}, true},
		"a paused owner asks for no cordon": {steps{drain, (*owned).pauseOwner, onNode(func(n *corev1.Node) { n.Spec.Unschedulable = false })}, []string{team, testNotice}, false},
		"a paused Machine keeps its taints": {steps{pauseMachine, declareOther}, []string{team}, false},
		"a paused Machine is not shut down": {steps{pauseMachine, closeNode, drain}, []string{team}, false},
		"a cancellation outlasts the pause": {steps{closeNode, drain, pauseMachine, cancel, unpauseMachine}, []string{team}, false},
	} {
		for kind, owner := range owners {
			t.Run(name+"/"+kind, func(t *testing.T) {
				o := newOwned(t, owner)
				for _, step := range row.steps {
					step(o)
				}

				node := o.settle()
				keys := fixtures.TaintKeys(node)
				if i := slices.IndexFunc(keys, func(key string) bool { return strings.HasSuffix(key, closing) }); i >= 0 {
					keys[i] = closing
				}
				o.g.Expect(keys).To(ConsistOf(append(row.taints, adminTaint)))
				o.g.Expect(node.Spec.Unschedulable).To(Equal(row.isCordoned))
			})
		}
	}
}

// work returns the count of Pods that the owner's controller would read.
func (o *owned) work() (pods *int32, example, problem string) {
	o.settle()
	if o.sm == nil {
		state := shutdown.PoolRecordOf(o.machine)
		return state.Pods, state.Example, state.Problem
	}

	o.g.Expect(o.Client.Get(o.t.Context(), client.ObjectKeyFromObject(o.sm), o.sm)).To(Succeed())
	work := ptr.Deref(o.sm.Status.NodeWork, v1alpha1.NodeWork{})
	return work.Pods, work.Example, conditions.GetMessage(o.sm, v1alpha1.IdleCheckFailedCondition)
}

func podOn(node, name string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: name}, Spec: corev1.PodSpec{NodeName: node}}
}

func TestEachOwnerLearnsOfTheWorkOnlyAfterTheClosingTaintHasTakenEffect(t *testing.T) {
	for kind, owner := range owners {
		t.Run(kind, func(t *testing.T) {
			o := newOwned(t, owner, podOn("a", "b"), podOn("a", "a"), podOn("other", "c"))
			o.enter(shutdown.WaitingForIdle)
			o.clock.SetTime(atHour(18).Add(idlePollInterval - time.Second))
			pods, _, _ := o.work()
			o.g.Expect(pods).To(BeNil(), "the scheduler may be binding a Pod")

			o.clock.SetTime(atHour(18).Add(idlePollInterval))
			pods, example, _ := o.work()
			o.g.Expect(pods).To(HaveValue(BeEquivalentTo(2)))
			o.g.Expect(example).To(Equal("jobs/a"))

			o.g.Expect(o.remote.Delete(t.Context(), storedNode(t, o.remote))).To(Succeed())
			o.g.Expect(o.remote.Create(t.Context(), fixtures.ReadyNode())).To(Succeed())
			pods, _, _ = o.work()
			o.g.Expect(pods).To(BeNil(), "a Node that has registered again is closed first")
		})
	}
}

func TestEachOwnerReportsARefusedCordonUntilItSucceeds(t *testing.T) {
	for kind, owner := range owners {
		t.Run(kind, func(t *testing.T) {
			o := newOwned(t, owner)
			o.enter(shutdown.Draining)
			o.editNode(func(n *corev1.Node) { n.Spec.Unschedulable = false })

			cluster := client.ObjectKeyFromObject(o.cluster)
			workloadtest.Connect(&o.Nodes.Nodes, cluster, interceptor.NewClient(o.remote.(client.WithWatch), interceptor.Funcs{
				Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
					return apierrors.NewForbidden(corev1.Resource("nodes"), "a", errors.New("denied by policy"))
				},
			}))
			o.g.Expect(o.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.machine)})).Error().To(HaveOccurred())

			o.Nodes.Clusters.Connections = workloadtest.Connections{}
			o.cluster.Status.Initialization.InfrastructureProvisioned = new(true)
			o.g.Expect(o.Client.Update(t.Context(), o.cluster)).To(Succeed())
			_, _, problem := o.work()
			o.g.Expect(problem).To(ContainSubstring("denied by policy"), "the manager is still connecting")

			workloadtest.Connect(&o.Nodes.Nodes, cluster, o.remote)
			_, _, problem = o.work()
			o.g.Expect(problem).To(BeEmpty())
		})
	}
}

func TestEachOwnerGetsItsCordonAlthoughAPolicyRefusesTheTaints(t *testing.T) {
	refusal := apierrors.NewForbidden(corev1.Resource("nodes"), "a", errors.New("denied by policy"))
	for kind, owner := range owners {
		t.Run(kind, func(t *testing.T) {
			o := newOwned(t, owner)
			o.pauseMachine(true)
			o.enter(shutdown.Draining)
			o.pauseMachine(false)
			workloadtest.Connect(&o.Nodes.Nodes, client.ObjectKeyFromObject(o.cluster), interceptor.NewClient(o.remote.(client.WithWatch), interceptor.Funcs{
				Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
					return refusal
				},
				Patch: func(ctx context.Context, c client.WithWatch, node client.Object, patch client.Patch, options ...client.PatchOption) error {
					if slices.Contains(fixtures.TaintKeys(node.(*corev1.Node)), testNotice) {
						return refusal
					}
					return c.Patch(ctx, node, patch, options...)
				},
			}))

			o.g.Expect(o.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.machine)})).Error().To(MatchError(refusal))
			o.g.Expect(storedNode(t, o.remote).Spec.Unschedulable).To(BeTrue())
		})
	}
}
