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

package nodegate

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatesequence"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

type fataler interface{ Fatal(...any) }

var errPodsDenied = errors.New("the request for Pods was denied")

// simulation runs a gatedCluster in one goroutine. It replaces the API server, the watches and the work queue.
type simulation struct {
	*clocktesting.FakePassiveClock
	t       fataler
	cluster *clusterv1.Cluster
	// manager is nil while the manager is down.
	manager *gatedCluster
	// due holds the time at which each queued Node is reconciled.
	due map[string]time.Time

	gates                 []selection
	nodes                 map[string]*corev1.Node
	nodeWatch, daemonSets *workload.Informer
	pods                  map[types.UID]*workload.Informer
	aetherPods            map[string][]corev1.Pod
	// The live fields hold the objects in the API server. If podWatchIsMute is true, the watches miss all changes to
	// Pods.
	livePods        map[string]corev1.Pod
	liveCSINodes    []storagev1.CSINode
	liveDaemonSets  []appsv1.DaemonSet
	podWatchIsMute  bool
	podsAreDenied   bool
	unscheduled     []corev1.Pod
	version, writes int
	failNext        bool
	events          record.FakeRecorder
}

func newSimulation(t fataler) *simulation {
	s := &simulation{
		FakePassiveClock: clocktesting.NewFakePassiveClock(gatetest.Now), t: t, cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "test"}},
		nodes: map[string]*corev1.Node{}, nodeWatch: syncedInformer(nil), daemonSets: syncedInformer(nil),
		pods: map[types.UID]*workload.Informer{}, aetherPods: map[string][]corev1.Pod{}, livePods: map[string]corev1.Pod{},
	}
	s.RestartManager(func() {})
	return s
}

func syncedInformer(indexers toolscache.Indexers) *workload.Informer {
	return &workload.Informer{Store: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, indexers), Stop: func() {}, Synced: true}
}

func (s *simulation) must(err error) {
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *simulation) RestartManager(whileDown func()) {
	s.manager, s.due = nil, map[string]time.Time{}
	whileDown()
	events := &s.events
	s.manager = newGatedCluster(logr.NewContext(context.Background(), logr.Discard()), client.ObjectKeyFromObject(s.cluster), s, events,
		func(_ context.Context, do func(client.Client) error) error { return do(simulatedAPI{s: s}) })
	s.manager.queue.ShutDown()
	s.manager.queue = simulatedQueue{s: s}
	s.manager.conn = &connection{nodes: s.nodeWatch, daemonSets: s.daemonSets, nodeEvents: events}
	for _, node := range s.nodes {
		s.manager.observeNode(trimNode(node.DeepCopy()))
	}
	s.syncGates()
}

func (s *simulation) syncGates() {
	s.manager.conn.pods = maps.Clone(s.pods)
	s.manager.setGates(s.cluster, s.gates)
}

// settle reconciles the Nodes that are due. It removes each Node's pending taint first, so that a gate that adds its
// taint too late leaves the Node schedulable.
func (s *simulation) settle() {
	for range 100 {
		idle := true
		for _, name := range slices.Sorted(maps.Keys(s.nodes)) {
			s.endHold(s.nodes[name])
			if at, queued := s.due[name]; !queued || at.After(s.Now()) {
				continue
			}
			idle = false
			delete(s.due, name)
			delay, err := s.manager.reconcileNode(s.manager.lifetime, name)
			if _, queued := s.due[name]; errors.Is(err, errOutdated) || errors.Is(err, errPodsDenied) {
				s.due[name] = s.Now().Add(time.Second)
			} else if err != nil {
				s.due[name] = s.Now()
			} else if !queued && delay > 0 {
				s.due[name] = s.Now().Add(delay)
			}
		}
		if idle {
			return
		}
	}
	s.t.Fatal("the manager reconciles in an endless loop")
}

// endHold makes the decisions that nodes.Reconcile makes for a held Node.
func (s *simulation) endHold(node *corev1.Node) {
	if !taints.IsHeld(node) || !util.IsNodeReady(node) || len(s.manager.pendingGates(s.gates, s.cluster, node)) > 0 {
		return
	}
	s.EditNode(node.Name, func(n *corev1.Node) {
		n.Spec.Taints = taints.For(n, []v1alpha1.NodeTaint{gatesequence.DeclaredTaint}).Taints
		if ds, found, _ := s.daemonSets.Store.GetByKey(gate.AetherDaemonSet.String()); found && gate.NeedsAetherTaint(ds.(*appsv1.DaemonSet), s.aetherPods[n.Name], n) {
			gate.Aether.AddTaint(s.Now())(n)
		}
	})
}

func (s *simulation) Advance(d time.Duration) {
	s.settle()
	s.SetTime(s.Now().Add(d))
	s.settle()
}

func (s *simulation) Verify(_ bool, check func() error) error {
	s.settle()
	return check()
}

func (s *simulation) CreateDaemonSet(ds *appsv1.DaemonSet) {
	ds.UID, ds.CreationTimestamp = types.UID(ds.Name), metav1.NewTime(s.Now())
	s.liveDaemonSets = append(s.liveDaemonSets, *ds)
	s.must(s.daemonSets.Store.Add(trimDaemonSet(ds)))
	s.pods[ds.UID] = syncedInformer(podIndexers)
	s.syncGates()
}

func (s *simulation) indexOf(g *v1alpha1.NodeGate) int {
	return slices.IndexFunc(s.gates, func(other selection) bool { return other.Name == g.Name })
}

func (s *simulation) ApplyGate(g *v1alpha1.NodeGate) {
	if s.indexOf(g) < 0 {
		g.UID = types.UID(g.Name)
		setClusterList(g, clusterList{s.cluster.Name: s.Now()})
		s.gates = append(s.gates, selection{NodeGate: g})
	}
	s.gates[s.indexOf(g)] = newSelection(g.DeepCopy())
	s.syncGates()
}

func (s *simulation) RestoreGate(g *v1alpha1.NodeGate) {
	g.UID += "-restored"
	g.CreationTimestamp = metav1.NewTime(s.Now())
	s.gates[s.indexOf(g)] = newSelection(g.DeepCopy())
}

func (s *simulation) DeleteGate(g *v1alpha1.NodeGate) {
	i := s.indexOf(g)
	s.gates, s.failNext = slices.Delete(s.gates, i, i+1), false
	s.syncGates()
	s.must(s.manager.cleanUp(s.manager.lifetime, newSelection(g)))
}

func (s *simulation) Status(g *v1alpha1.NodeGate) v1alpha1.NodeGateStatus {
	updated := *g
	setStatus(&updated, s.reports(g))
	return updated.Status
}

func (s *simulation) reports(g *v1alpha1.NodeGate) []*clusterReport {
	report := &clusterReport{cluster: s.cluster.Name}
	_, err := s.manager.report(s.gates[s.indexOf(g)], report)
	s.must(err)
	return []*clusterReport{report}
}

func (s *simulation) CreateNode(node *corev1.Node) {
	node.UID, node.CreationTimestamp = types.UID(node.Name), metav1.NewTime(s.Now())
	s.nodes[node.Name] = node
	s.must(s.nodeWatch.Store.Add(node))
	s.EditNode(node.Name, func(*corev1.Node) {})
}

func (s *simulation) EditNode(name string, change func(*corev1.Node)) {
	node := s.nodes[name]
	change(node)
	s.version++
	node.ResourceVersion = fmt.Sprint(s.version)
	if s.manager != nil {
		s.manager.observeNode(trimNode(node.DeepCopy()))
	}
}

func (s *simulation) DeleteNode(name string) {
	s.manager.forgetNode(s.nodes[name])
	delete(s.nodes, name)
}

func (s *simulation) Node(name string) *corev1.Node { return s.nodes[name] }

func (s *simulation) SetPod(ds *appsv1.DaemonSet, node string, ready corev1.ConditionStatus) {
	pod := gatetest.AgentPod(gatetest.OwnedBy(ds.UID), gatetest.CreatedAt(s.nodes[node].CreationTimestamp.Time), gatetest.WithReadiness(ready, s.Now()))
	pod.Name, pod.Spec.NodeName = ds.Name+"-"+node, node
	s.livePods[pod.Name] = pod
	if s.podWatchIsMute {
		return
	}
	s.must(s.pods[ds.UID].Store.Add(trimPod(&pod)))
	if ds.Name == gate.AetherDaemonSet.Name {
		s.aetherPods[node] = []corev1.Pod{pod}
	} else {
		s.due[node] = s.Now()
	}
}

func (s *simulation) FailNextWrite() { s.failNext = true }

func (s *simulation) Writes() int { return s.writes }

type simulatedQueue struct {
	workqueue.TypedRateLimitingInterface[reconcile.Request]
	s *simulation
}

func (q simulatedQueue) Add(req reconcile.Request) { q.s.due[req.Name] = q.s.Now() }

// simulatedAPI implements the requests that gates send. The fake client would be too slow for thousands of sequences.
type simulatedAPI struct {
	client.Client
	s *simulation
}

func (a simulatedAPI) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.PodList:
		if a.s.podsAreDenied {
			return errPodsDenied
		}
		name, isNamed := (&client.ListOptions{}).ApplyOptions(options).FieldSelector.RequiresExactMatch(metav1.ObjectNameField)
		if !isNamed {
			list.Items = slices.Clone(a.s.unscheduled)
		}
		if pod, exists := a.s.livePods[name]; exists {
			list.Items = []corev1.Pod{pod}
		}
	case *appsv1.DaemonSetList:
		list.Items = slices.Clone(a.s.liveDaemonSets)
	case *storagev1.CSINodeList:
		list.Items = slices.Clone(a.s.liveCSINodes)
	case *corev1.NodeList:
		for _, node := range a.s.nodes {
			list.Items = append(list.Items, *node.DeepCopy())
		}
	}
	return nil
}

func (a simulatedAPI) Patch(_ context.Context, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
	if a.s.failNext {
		a.s.failNext = false
		return errors.New("injected failure")
	}
	a.s.writes++
	patched := o.(*corev1.Node)
	a.s.EditNode(patched.Name, func(n *corev1.Node) { n.Spec.Taints, n.Annotations = patched.Spec.Taints, patched.Annotations })
	a.s.nodes[patched.Name].DeepCopyInto(patched)
	return nil
}
