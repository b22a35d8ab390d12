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

package newnodes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var clusterKey = client.ObjectKey{Namespace: "team", Name: "workload"}

// fixture is a Cluster with fake API servers and a fake clock. It has no NodeGates unless gateAgents is set.
type fixture struct {
	*WithT
	ctx                context.Context
	clock              *clocktesting.FakePassiveClock
	management, remote client.Client
	reconciler         *Reconciler

	gateAgents []client.ObjectKey
	// listErr answers each list of DaemonSets or Pods, and admissionErr each dry run.
	listErr, admissionErr error
	// reads counts these requests.
	reads int
	// bindings passes events to a watch of Pods, and enqueued receives the reconciles that they cause.
	bindings *watch.FakeWatcher
	enqueued chan ctrl.Request
	// watchDelay is how long the API server needs to start that watch.
	watchDelay time.Duration
}

func (f *fixture) Runs(context.Context, *clusterv1.Cluster) (bool, error) {
	return f.gateAgents != nil, nil
}

func (f *fixture) PendingGates(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error) {
	return nil, nil
}

func (f *fixture) MissingAgents(client.ObjectKey, string) []client.ObjectKey { return f.gateAgents }

func newFixture(t *testing.T) *fixture {
	f := &fixture{WithT: NewWithT(t), ctx: t.Context(), clock: clocktesting.NewFakePassiveClock(time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC))}
	f.bindings = watch.NewFake()
	f.enqueued = make(chan ctrl.Request)
	t.Cleanup(f.bindings.Stop)

	scheme := runtime.NewScheme()
	f.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	f.management = fake.NewClientBuilder().WithScheme(scheme).WithObjects(f.cluster()).Build()

	podField := func(value func(*corev1.Pod) string) client.IndexerFunc {
		return func(o client.Object) []string { return []string{value(o.(*corev1.Pod))} }
	}
	f.remote = fake.NewClientBuilder().
		WithIndex(&corev1.Pod{}, "spec.nodeName", podField(func(p *corev1.Pod) string { return p.Spec.NodeName })).
		WithIndex(&corev1.Pod{}, "spec.hostNetwork", podField(func(p *corev1.Pod) string { return fmt.Sprint(p.Spec.HostNetwork) })).
		WithIndex(&corev1.Pod{}, "status.phase", podField(func(*corev1.Pod) string { return string(corev1.PodPending) })).
		WithInterceptorFuncs(interceptor.Funcs{List: f.list, Create: f.create, Watch: f.watch}).Build()
	f.restartManager()
	return f
}

func (f *fixture) restartManager() {
	f.reconciler = &Reconciler{Client: f.management, Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, f.remote), Gates: f, Clock: f.clock}
	f.reconciler.enqueue = func(req ctrl.Request) { f.enqueued <- req }
}

func (f *fixture) watch(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
	<-time.After(f.watchDelay)
	return f.bindings, nil
}

func (f *fixture) list(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
	if _, isCached := list.(*corev1.NodeList); isCached {
		return c.List(ctx, list, options...)
	}
	f.reads++
	return errors.Join(f.listErr, c.List(ctx, list, options...))
}

func (f *fixture) create(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
	if slices.Contains(options, client.CreateOption(client.DryRunAll)) {
		f.reads++
		return f.admissionErr
	}
	return c.Create(ctx, o, options...)
}

func (f *fixture) cluster() *clusterv1.Cluster {
	return &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: clusterKey.Namespace, Name: clusterKey.Name}}
}

func (f *fixture) meta(namespace, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(name), CreationTimestamp: metav1.NewTime(f.clock.Now())}
}

func (f *fixture) add(c client.Client, o client.Object) { f.Expect(c.Create(f.ctx, o)).To(Succeed()) }

func (f *fixture) pause() {
	cluster := f.cluster()
	f.Expect(f.management.Get(f.ctx, clusterKey, cluster)).To(Succeed())
	cluster.Spec.Paused = new(true)
	f.Expect(f.management.Update(f.ctx, cluster)).To(Succeed())
}

// addMachine adds the Machine of a ScheduledMachine that declares a taint. It has no provider ID yet.
func (f *fixture) addMachine(name string, changes ...func(*clusterv1.Machine)) *clusterv1.Machine {
	machine := &clusterv1.Machine{ObjectMeta: f.meta(clusterKey.Namespace, name)}
	machine.Labels = map[string]string{clusterv1.ClusterNameLabel: clusterKey.Name}
	machine.Annotations = map[string]string{}
	machine.OwnerReferences = []metav1.OwnerReference{{Kind: "ScheduledMachine", Name: name, Controller: new(true)}}
	initial.Declaration{Taints: []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}}}.RecordIn(machine.Annotations, f.clock.Now())
	for _, change := range changes {
		change(machine)
	}
	f.add(f.management, machine)
	return machine
}

func (f *fixture) installAether() *v1alpha1.AetherInstallation {
	installation := &v1alpha1.AetherInstallation{ObjectMeta: f.meta(clusterKey.Namespace, clusterKey.Name)}
	f.add(f.management, installation)
	f.addDaemonSet(gate.AetherDaemonSet, tolerating(""))
	return installation
}

// addDaemonSet adds a DaemonSet on the host network.
func (f *fixture) addDaemonSet(key client.ObjectKey, tolerations ...corev1.Toleration) *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{ObjectMeta: f.meta(key.Namespace, key.Name)}
	ds.Spec.Selector = &metav1.LabelSelector{}
	ds.Spec.Template.Spec = corev1.PodSpec{HostNetwork: true, Tolerations: tolerations}
	f.add(f.remote, ds)
	return ds
}

func (f *fixture) bindPodOf(ds *appsv1.DaemonSet, node string, conditions ...corev1.PodCondition) {
	pod := &corev1.Pod{ObjectMeta: f.meta(ds.Namespace, ds.Name+"-"+node), Spec: corev1.PodSpec{NodeName: node}}
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(ds, appsv1.SchemeGroupVersion.WithKind("DaemonSet"))}
	pod.Status.Conditions = conditions
	f.add(f.remote, pod)
}

// addReplica adds a Pod of a Deployment. It waits for a Node if node is empty.
func (f *fixture) addReplica(name, node string, component func(*corev1.PodSpec)) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: f.meta("net", name), Spec: corev1.PodSpec{NodeName: node}}
	pod.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", UID: "replicas", Controller: new(true)}}
	component(&pod.Spec)
	f.add(f.remote, pod)
	return pod
}

func (f *fixture) editNode(name string, change func(*corev1.Node)) {
	node := f.node(name)
	change(node)
	f.Expect(f.remote.Update(f.ctx, node)).To(Succeed())
}

func tolerating(key string) corev1.Toleration {
	return corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists}
}

func withTaint(key string) func(*corev1.Node) {
	return func(node *corev1.Node) {
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
}

func withoutTaint(key string) func(*corev1.Node) {
	return func(node *corev1.Node) {
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
	}
}

func withAutomaticHold(node *corev1.Node) {
	node.Spec.Taints = append(node.Spec.Taints, taints.AutomaticHold())
}

// guarded gives a Node the taint that the guard or the standby adds.
func (f *fixture) guarded(node *corev1.Node) { gate.Aether.AddTaint(f.clock.Now())(node) }

// register adds a Node that is not Ready.
func (f *fixture) register(name string, changes ...func(*corev1.Node)) {
	node := &corev1.Node{ObjectMeta: f.meta("", name)}
	node.Status.Conditions = []corev1.NodeCondition{
		{Type: corev1.NodeReady, Status: corev1.ConditionFalse, LastTransitionTime: node.CreationTimestamp},
		{Type: corev1.NodeMemoryPressure, Status: corev1.ConditionFalse, LastTransitionTime: node.CreationTimestamp},
	}
	withTaint(corev1.TaintNodeNotReady)(node)
	for _, change := range changes {
		change(node)
	}
	f.add(f.remote, node)
}

func (f *fixture) node(name string) *corev1.Node {
	node := &corev1.Node{}
	f.Expect(f.remote.Get(f.ctx, client.ObjectKey{Name: name}, node)).To(Succeed())
	return node
}

func (f *fixture) setReady(name string) {
	f.editNode(name, withoutTaint(corev1.TaintNodeNotReady))
	node := f.node(name)
	node.Status.Conditions[0] = corev1.NodeCondition{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.clock.Now())}
	f.Expect(f.remote.Status().Update(f.ctx, node)).To(Succeed())
}

func (f *fixture) advance(d time.Duration) { f.clock.SetTime(f.clock.Now().Add(d)) }

func (f *fixture) reconcile() (ctrl.Result, error) {
	return f.reconciler.Reconcile(f.ctx, ctrl.Request{NamespacedName: clusterKey})
}

// stateAfter advances the clock and reconciles. It describes the Node a as "held", "open for NAME", "gated" by Aether or "free".
func (f *fixture) stateAfter(d time.Duration) string {
	f.advance(d)
	f.Expect(f.reconcile()).Error().NotTo(HaveOccurred())

	node := f.node("a")
	switch {
	case gate.IsOpen(node):
		f.Expect(taints.IsHeldAutomatically(node)).To(BeFalse())
		f.Expect(gate.Aether.TaintedByGate(node)).To(BeFalse())
		return "open for " + node.Annotations[v1alpha1.OpenForAnnotation]
	case taints.IsHeldAutomatically(node):
		return "held"
	case gate.Tainted(node):
		return "gated"
	default:
		return "free"
	}
}
