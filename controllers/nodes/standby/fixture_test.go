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

package standby

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var clusterKey = client.ObjectKey{Namespace: "team", Name: "workload"}

// fixture is a cluster in which Aether was installed two hours ago. It has no Nodes and no Pods.
type fixture struct {
	*WithT
	ctx     context.Context
	clock   *clocktesting.FakePassiveClock
	live    client.Client
	standby *Standby
	events  *record.FakeRecorder

	applied  Applied
	isPaused bool
	// readErr answers each live read of the DaemonSet.
	readErr error
	// changes counts the calls of OnChange.
	changes int
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{WithT: NewWithT(t), ctx: t.Context(), clock: clocktesting.NewFakePassiveClock(gatetest.Now), events: record.NewFakeRecorder(100)}
	f.applied.Agents = gatetest.NewDaemonSet(gatetest.SelectingPool("a"))
	f.applied.Agents.Namespace = agent.Namespace
	f.applied.Agents.CreationTimestamp = metav1.NewTime(gatetest.Ago(2 * time.Hour))
	f.applied.Agents.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	f.applied.Guard = &appsv1.Deployment{}
	f.applied.Guard.Spec.Template.Spec = corev1.PodSpec{
		Containers: []corev1.Container{{}}, Tolerations: []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists}},
	}

	nodeNameOf := func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }
	f.live = fake.NewClientBuilder().WithObjects(f.applied.Agents.DeepCopy()).WithIndex(&corev1.Pod{}, "spec.nodeName", nodeNameOf).
		WithInterceptorFuncs(interceptor.Funcs{Get: f.get}).Build()
	f.restartManager()
	t.Cleanup(func() { f.standby.queue.ShutDown() })
	return f
}

func (f *fixture) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if key == gate.AetherDaemonSet {
		return errors.Join(f.readErr, c.Get(ctx, key, o))
	}
	return c.Get(ctx, key, o)
}

func (f *fixture) restartManager() {
	if f.standby != nil {
		f.standby.queue.ShutDown()
	}

	f.standby = newStandby(Options{
		Cluster:  clusterKey,
		Clusters: workload.Clusters{Connections: workloadtest.ConnectedTo(clusterKey, f.live)},
		Clock:    f.clock,
		Applied:  func() (Applied, bool) { return f.applied, true },
		MayWrite: func() bool { return !f.isPaused },
		OnChange: func() { f.changes++ },
	})
	f.standby.recorder = f.events
	f.standby.nodes = &workload.Informer{Store: toolscache.NewStore(toolscache.MetaNamespaceKeyFunc), Synced: true}
	f.standby.pods = &workload.Informer{Store: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, podIndexers), Synced: true}
}

// deliver brings the caches up to date, as the watches do.
func (f *fixture) deliver() {
	nodes, pods := &corev1.NodeList{}, &corev1.PodList{}
	f.Expect(errors.Join(f.live.List(f.ctx, nodes), f.live.List(f.ctx, pods))).To(Succeed())
	for i := range pods.Items {
		f.Expect(f.standby.pods.Store.Update(trimPod(&pods.Items[i]))).To(Succeed())
	}
	for i := range nodes.Items {
		f.Expect(f.standby.nodes.Store.Update(&nodes.Items[i])).To(Succeed())
		f.standby.observeNode(nil, &nodes.Items[i])
	}
}

// reconcileCached reviews the cluster and evaluates each Node, without bringing the caches up to date.
func (f *fixture) reconcileCached() (err error) {
	for _, item := range append([]string{wholeCluster}, f.standby.nodes.Store.ListKeys()...) {
		_, itemErr := f.standby.reconcile(f.ctx, item)
		err = errors.Join(err, itemErr)
	}
	return err
}

// gatedAfter lets the standby see the cluster now and after a delay, and returns the Nodes that have Aether's taint.
func (f *fixture) gatedAfter(delay time.Duration) []string {
	for _, step := range []time.Duration{0, delay} {
		f.clock.SetTime(f.clock.Now().Add(step))
		f.deliver()
		f.Expect(f.reconcileCached()).To(Succeed())
	}
	return f.gated()
}

func (f *fixture) gated() (names []string) {
	nodes := &corev1.NodeList{}
	f.Expect(f.live.List(f.ctx, nodes)).To(Succeed())
	for i := range nodes.Items {
		if gate.Tainted(&nodes.Items[i]) {
			names = append(names, nodes.Items[i].Name)
		}
	}
	return names
}

// register adds a Node that is Ready at once.
func (f *fixture) register(name string, changes ...func(*corev1.Node)) {
	node := gatetest.NewNode(gatetest.JoinedAt(f.clock.Now()), gatetest.WithUID(types.UID(name)), gatetest.WithBootID("first"))
	node.Name = name
	for _, change := range changes {
		change(node)
	}
	f.Expect(f.live.Create(f.ctx, node)).To(Succeed())
}

// addRunningNode adds a Node that joined an hour ago, and whose agent is Ready.
func (f *fixture) addRunningNode(name string, changes ...func(*corev1.Node)) {
	f.register(name, append([]func(*corev1.Node){gatetest.JoinedAt(gatetest.Ago(time.Hour))}, changes...)...)
	f.addPod(agent.Name, name, gatetest.ReadyForAnHour())
}

func (f *fixture) addPod(app, node string, changes ...func(*corev1.Pod)) {
	pod := gatetest.AgentPod(changes...)
	pod.Namespace = agent.Namespace
	pod.Name = app + "-" + node
	pod.Labels = map[string]string{agent.NameLabel: app}
	pod.Spec.NodeName = node
	if app != agent.Name {
		pod.OwnerReferences = nil
	}
	f.Expect(f.live.Create(f.ctx, &pod)).To(Succeed())
}

func (f *fixture) setReady(app, node string, ready corev1.ConditionStatus) {
	pod := &corev1.Pod{}
	f.Expect(f.live.Get(f.ctx, client.ObjectKey{Namespace: agent.Namespace, Name: app + "-" + node}, pod)).To(Succeed())
	gatetest.WithReadiness(ready, f.clock.Now())(pod)
	f.Expect(f.live.Status().Update(f.ctx, pod)).To(Succeed())
}

func (f *fixture) editNode(name string, change func(*corev1.Node)) {
	node := &corev1.Node{}
	f.Expect(f.live.Get(f.ctx, client.ObjectKey{Name: name}, node)).To(Succeed())
	change(node)
	status := node.Status
	f.Expect(f.live.Update(f.ctx, node)).To(Succeed())

	node.Status = status
	f.Expect(f.live.Status().Update(f.ctx, node)).To(Succeed())
}

func withTaint(key string) func(*corev1.Node) {
	return gatetest.WithTaints(corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
}
