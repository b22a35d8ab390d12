//go:build integration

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

package aetherguard_test

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/remover"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// replica is a guard that runs in the test process.
type replica struct {
	*guard.Reconciler
	clock   *stopped
	cache   client.Reader
	elected <-chan struct{}
	stop    func()
}

// lead starts a guard and waits until it is the leader.
func lead(ctx context.Context) *replica {
	GinkgoHelper()
	r := startReplica(credentials(ctx), newClock())
	Eventually(r.elected).Should(BeClosed())
	return r
}

// keepLeaseOnExit makes a guard exit without releasing its lease.
func keepLeaseOnExit(o *ctrl.Options) { o.LeaderElectionReleaseOnCancel = false }

// leadBehind starts a leader behind a proxy. write decides how the proxy handles each Node patch.
func leadBehind(ctx context.Context, write func() fault.Action) *replica {
	GinkgoHelper()
	proxy := expectations.Proxy(credentials(ctx))
	proxy.OnRequest(func(r *http.Request) fault.Action {
		if d := fault.Describe(r); d.Verb == "patch" && d.Resource == "nodes" {
			return write()
		}
		return fault.Pass
	})
	r := startReplica(proxy.Config(), newClock())
	Eventually(r.elected).Should(BeClosed())
	return r
}

func startReplica(config *rest.Config, clock *stopped, change ...func(*ctrl.Options)) *replica {
	GinkgoHelper()
	options := ctrl.Options{
		Cache:                   guard.CacheOptions(),
		Metrics:                 metricsserver.Options{BindAddress: "0"},
		LeaderElection:          true,
		LeaderElectionID:        agent.GuardName,
		LeaderElectionNamespace: agent.Namespace,
		RetryPeriod:             ptr.To(200 * time.Millisecond),

		LeaderElectionReleaseOnCancel: true,
	}
	for _, f := range change {
		f(&options)
	}
	mgr, err := ctrl.NewManager(config, options)
	Expect(err).NotTo(HaveOccurred())
	r := &replica{
		Reconciler: &guard.Reconciler{Clock: clock}, clock: clock, cache: mgr.GetCache(), elected: mgr.Elected(),
	}
	Expect(r.SetupWithManager(context.Background(), mgr)).To(Succeed())
	r.stop = run(mgr)
	Eventually(func() error { return r.Ready(nil) }).Should(Succeed())
	return r
}

// startRemover runs the agent's taint remover with the credentials of its Pod.
func startRemover(ctx context.Context, pod *corev1.Pod) {
	GinkgoHelper()
	options := remover.ManagerOptions(pod.Spec.NodeName, pod.Name)
	options.Metrics.BindAddress = "0"
	mgr, err := ctrl.NewManager(expectations.Credentials(ctx, cluster, pod), options)
	Expect(err).NotTo(HaveOccurred())
	Expect((&remover.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Node: pod.Spec.NodeName, Pod: pod.Name,
		Recorder: mgr.GetEventRecorderFor(agent.Name), Clock: clock.RealClock{},
	}).SetupWithManager(mgr)).To(Succeed())
	run(mgr)
}

// run runs a manager until it is stopped or the spec ends.
func run(mgr ctrl.Manager) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	stop = sync.OnceFunc(func() {
		GinkgoHelper()
		cancel()
		Expect(<-ended).To(Succeed())
	})
	DeferCleanup(stop)
	return stop
}

// serial makes generated names unique.
var serial atomic.Int64

// newNodeFor creates a Node with the startup taint and a Ready agent Pod. It then replaces the startup taint with the
// given taints, and waits until the guards have seen the removal.
func newNodeFor(ctx context.Context, guards []*replica, taints ...string) (*corev1.Node, *corev1.Pod) {
	GinkgoHelper()
	shown := func(closed int, after func()) {
		GinkgoHelper()
		want := map[*replica]float64{}
		for _, r := range guards {
			want[r] = scrape(r)[gated] + float64(closed)
		}
		after()
		for _, r := range guards {
			Eventually(scrape).WithArguments(r).Should(HaveKeyWithValue(gated, want[r]))
		}
	}
	node := expectations.NewNode(fmt.Sprintf("served-%d", serial.Add(1)))
	node.Spec.Taints = []corev1.Taint{environment.ParseTaint("aether.io/agent-not-ready:NoSchedule")}
	shown(1, func() { expectations.Create(ctx, admin, node) })
	pod := expectations.AgentPod(ctx, admin, node.Name)
	expectations.ReportReady(ctx, admin, pod, corev1.ConditionTrue, guards[0].clock.Now())
	for _, r := range guards {
		r.reconcile(ctx, node.Name)
	}
	shown(-1, func() { expectations.SetTaints(ctx, admin, node, taints...) })
	return node, pod
}

// reconcile waits until the guard's cache is current, and then reconciles a Node.
func (r *replica) reconcile(ctx context.Context, node string) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		g.Expect(versions(ctx, g, r.cache, node)).To(Equal(versions(ctx, g, admin, node)))
	}).Should(Succeed())
	_, err := r.Reconcile(ctx, reconcile.Request{NamespacedName: client.ObjectKey{Name: node}})
	Expect(err).NotTo(HaveOccurred())
}

// versions returns the resourceVersions of a Node, its Pods and the agent DaemonSet.
func versions(ctx context.Context, g Gomega, from client.Reader, name string) map[string]string {
	node, pods, agents := &corev1.Node{}, &corev1.PodList{}, &appsv1.DaemonSetList{}
	g.Expect(from.Get(ctx, client.ObjectKey{Name: name}, node)).To(Succeed())
	g.Expect(from.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": name})).To(Succeed())
	g.Expect(from.List(ctx, agents, client.InNamespace(agent.Namespace))).To(Succeed())
	found := map[string]string{name: node.ResourceVersion}
	for _, pod := range pods.Items {
		found[pod.Name] = pod.ResourceVersion
	}
	for _, ds := range agents.Items {
		found[ds.Name] = ds.ResourceVersion
	}
	return found
}

// reboot changes the Node's boot ID, which is the first sign of a reboot.
func reboot(ctx context.Context, node *corev1.Node, boot string) {
	GinkgoHelper()
	before := client.MergeFrom(node.DeepCopy())
	node.Status.NodeInfo.BootID = boot
	Expect(admin.Status().Patch(ctx, node, before)).To(Succeed())
}

func taints(ctx context.Context, node *corev1.Node) func(Gomega) []string {
	return expectations.NodeTaints(ctx, admin, node.Name)
}

// writes returns the guards' writes to a Node.
func writes(node *corev1.Node) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(cluster, expectations.User(expectations.GuardUser), "nodes", client.ObjectKeyFromObject(node))
}

// credentials creates a guard Pod, and returns a config with its token.
func credentials(ctx context.Context) *rest.Config {
	GinkgoHelper()
	return expectations.Credentials(ctx, cluster, expectations.GuardPod(ctx, admin, home))
}

// scrape returns the gauges of one guard.
func scrape(r *replica) map[string]float64 {
	GinkgoHelper()
	registry := prometheus.NewPedanticRegistry()
	Expect(registry.Register(r)).To(Succeed())
	families, err := registry.Gather()
	Expect(err).NotTo(HaveOccurred())
	gauges := map[string]float64{}
	for _, family := range families {
		gauges[family.GetName()] = family.GetMetric()[0].GetGauge().GetValue()
	}
	return gauges
}
