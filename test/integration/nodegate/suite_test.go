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

// Package nodegate_test tests NodeGates on real API servers. The specs write the Nodes and Pods themselves. The
// rules for a single Node are tested in internal/gate, and real kubelets in test/e2e/nodegate.
package nodegate_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var (
	ctx            context.Context
	env            *environment.Environment
	workload       *environment.Workload
	proxy          *fault.Proxy
	now            = &environment.Clock{}
	restartManager func(whileStopped ...func())

	// Each spec gets its own DaemonSet and NodeGate, and a Node on which the DaemonSet is ready.
	serial    int
	daemonSet *appsv1.DaemonSet
	nodeGate  *v1alpha1.NodeGate
	healthy   *corev1.Node
)

// gracePeriod is so long that it ends only when a spec advances the clock.
const gracePeriod = time.Hour

func TestNodeGate(t *testing.T) { expectations.Run(t, "NodeGate") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
	workload, proxy = expectations.AddProxiedWorkload(ctx, env, "gated", controlplane.Options{
		Audit: true, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"},
	})
	restartManager = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
	advance(time.Hour) // Nodes that exist before their gate do not count as new.
})

var _ = BeforeEach(func() {
	serial++
	daemonSet = expectations.Create(ctx, workload.Client, environment.DaemonSet(fmt.Sprint("agent-", serial)))
	healthy = join()
	setPod(healthy, corev1.ConditionTrue)
	nodeGate = createGate(environment.NodeGate(daemonSet))
	Eventually(func(g Gomega) {
		g.Expect(ready(nodeGate)(g)).To(Equal("True/Active"))
		g.Expect(*nodeGate.Status.Nodes).To(BeNumerically(">", 0), "a gate is also Ready while its Cluster is being provisioned")
	}).Should(Succeed())
})

func createGate(g *v1alpha1.NodeGate) *v1alpha1.NodeGate {
	GinkgoHelper()
	g.Spec.GracePeriod = &metav1.Duration{Duration: gracePeriod}
	Expect(env.Client.Create(ctx, g)).To(Succeed())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, g) })
	return g
}

// editGate changes the NodeGate's spec and waits for the given state of its Ready condition.
func editGate(want string, change func(*v1alpha1.NodeGateSpec)) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, nodeGate, func(g *v1alpha1.NodeGate) { change(&g.Spec) })
	Eventually(ready(nodeGate)).Should(Equal(want))
}

func advance(d time.Duration) { now.Jump(now.Now().Add(d)) }

// advancing returns a function that advances the clock each time before it calls read.
func advancing[T any](step time.Duration, read func(Gomega) T) func(Gomega) T {
	return func(g Gomega) T {
		advance(step)
		return read(g)
	}
}

// statusStep is how far a spec advances the clock in each poll while it waits for a status update.
const statusStep = 5 * time.Second

func ready(g *v1alpha1.NodeGate) func(Gomega) string {
	return advancing(statusStep, expectations.Condition(ctx, env.Client, g, v1alpha1.ReadyCondition))
}

func readyMessage() string { return conditions.GetMessage(nodeGate, v1alpha1.ReadyCondition) }

func problems(g Gomega) []v1alpha1.NodeGateProblem {
	return advancing(statusStep, expectations.Get(ctx, env.Client, nodeGate))(g).Status.Problems
}

func haveProblem(node, reason string) OmegaMatcher {
	return ContainElement(And(HaveField("Node", node), HaveField("Reason", reason)))
}

// register creates a Node that is not Ready.
func register(changes ...func(*corev1.Node)) *corev1.Node {
	GinkgoHelper()
	serial++
	return expectations.Create(ctx, workload.Client, expectations.NewNode(fmt.Sprint("node-", serial)), changes...)
}

// join creates a Ready Node.
func join(changes ...func(*corev1.Node)) *corev1.Node {
	GinkgoHelper()
	node := register(append(changes, func(n *corev1.Node) {
		n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	})...)
	expectations.Edit(ctx, workload.Client, node, gate.Key(corev1.TaintNodeNotReady).RemoveTaint)
	return node
}

// joinGated creates a Node and waits until the gate has tainted it.
func joinGated() *corev1.Node {
	GinkgoHelper()
	node := join()
	Eventually(gated(node)).Should(BeTrue())
	return node
}

// startPod makes the DaemonSet ready on a Node and waits until the taint is removed.
func startPod(node *corev1.Node) *corev1.Node {
	GinkgoHelper()
	setPod(node, corev1.ConditionTrue)
	Eventually(gated(node)).Should(BeFalse())
	return node
}

// setPod sets the Ready condition of the DaemonSet's Pod on a Node, and creates the Pod if needed.
func setPod(node *corev1.Node, value corev1.ConditionStatus) {
	GinkgoHelper()
	pod := environment.DaemonPod(daemonSet, node.Name)
	Expect(client.IgnoreAlreadyExists(workload.Client.Create(ctx, pod))).To(Succeed())
	advance(time.Second) // Transition times have a resolution of one second.
	expectations.ReportReady(ctx, workload.Client, pod, value, now.Now())
}

func reboot(node *corev1.Node) {
	GinkgoHelper()
	before := client.MergeFrom(node.DeepCopy())
	node.Status.NodeInfo.BootID += "+"
	Expect(workload.Client.Status().Patch(ctx, node, before)).To(Succeed())
}

func taintKey() gate.Key { return gate.Key(nodeGate.Spec.Taint.Key) }

// addTaint adds the gate's taint as a kubelet or another controller does, without timeAdded.
func addTaint(node *corev1.Node) { node.Spec.Taints = append(node.Spec.Taints, taintKey().Taint()) }

func gated(node *corev1.Node) func(Gomega) bool {
	return func(g Gomega) bool { return taintKey().Tainted(expectations.Get(ctx, workload.Client, node)(g)) }
}

func gatedNodes(g Gomega) []corev1.Node {
	list := &corev1.NodeList{}
	g.Expect(workload.Client.List(ctx, list)).To(Succeed())
	return slices.DeleteFunc(list.Items, func(n corev1.Node) bool { return !taintKey().Tainted(&n) })
}

func writes(node *corev1.Node) func() []controlplane.AuditEvent {
	return func() []controlplane.AuditEvent {
		return expectations.Writes(workload.ControlPlane, expectations.ByManager, "nodes", client.ObjectKeyFromObject(node))
	}
}

// rejectWrites rejects the gates' writes to the named Node until the spec ends or allow is called.
func rejectWrites(node string) (allow func()) {
	allow = sync.OnceFunc(proxy.OnRequest(func(r *http.Request) fault.Action {
		if r.URL.Query().Get("fieldManager") == "5spot-nodegate" && fault.Describe(r).Name == node {
			return fault.Fail(http.StatusForbidden)
		}
		return fault.Pass
	}))
	DeferCleanup(allow)
	return allow
}
