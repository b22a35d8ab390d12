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

// Package aetherinstallation_test tests on real API servers that an AetherInstallation installs Aether, corrects drift
// and uninstalls it completely, even after failures.
package aetherinstallation_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// managerAgent is a part of the user agent that only this provider's managers send.
const managerAgent = "5spot"

var (
	env *environment.Environment
	// one is the workload cluster that the specs share. It is not reset between specs.
	one *environment.Workload
	// c is the Cluster that most specs use. Its kubeconfig points to that workload cluster.
	c       *cluster
	restart func(meanwhile ...func())
	ctx     context.Context
)

func TestAetherInstallation(t *testing.T) { expectations.Run(t, "AetherInstallation") }

var _ = BeforeSuite(func() {
	// The garbage collector deletes the objects of a deleted Cluster.
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true, CoreUnlimited: true})
	one = startServer("one")
	c = register(one, "life")
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{})
})

// startServer starts a workload cluster with one Node and simulated Pods.
func startServer(name string) *environment.Workload {
	GinkgoHelper()
	w, err := env.AddWorkload(ctx, name, controlplane.Options{
		// The Nodes send no heartbeats.
		ControllerManager: true, ControllerManagerArgs: []string{"--controllers=*,-node-lifecycle-controller"},
	})
	Expect(err).NotTo(HaveOccurred())
	addNode(w, "a", "linux")
	expectations.SimulatePods(ctx, w.Client, "a", func(pod *corev1.Pod) bool {
		return pod.Spec.Containers[0].Image != broken && pod.Spec.NodeName != down && (pod.Spec.HostNetwork || withoutNetwork.Load() != pod.Labels[agent.NameLabel])
	})
	return w
}

// addNode creates a Node that registers with the startup taint. Nothing runs on it.
func addNode(w *environment.Workload, name, os string, taints ...corev1.Taint) *corev1.Node {
	GinkgoHelper()
	DeferCleanup(func(ctx context.Context) {
		// Kubernetes takes up to a minute to delete the Pods of a deleted Node, and updates no DaemonSet until then.
		Expect(w.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": name})).To(Succeed())
	})
	return expectations.Create(ctx, w.Client, &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelOSStable: os, corev1.LabelArchStable: "amd64"}},
		Spec:       corev1.NodeSpec{Taints: append(taints, corev1.Taint{Key: gate.TaintKey, Effect: gate.TaintEffect})},
	})
}

const (
	// broken is an image that cannot be pulled.
	broken = "broken"
	// down is a node on which no Pod starts.
	down = "down"
)

// withoutNetwork holds the name label of the Aether Pods that get no network, and so do not start.
var withoutNetwork atomic.Value

// cluster is a Cluster whose kubeconfig reaches a workload cluster through a proxy.
type cluster struct {
	*environment.Workload
	object *clusterv1.Cluster
	proxy  *fault.Proxy

	mu       sync.Mutex
	requests []string
}

// register creates a Cluster, and deletes it when the current spec or suite ends.
func register(w *environment.Workload, name string) *cluster {
	GinkgoHelper()
	c := &cluster{Workload: w, proxy: expectations.Proxy(w.Config())}
	c.proxy.OnRequest(c.recordRequest)
	var err error
	c.object, err = env.Register(ctx, name, c.proxy.Config())
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(client.IgnoreNotFound(env.Client.Delete(ctx, c.object))).To(Succeed()) })
	return c
}

// recordRequest records the manager's requests, except for watches and discovery. It also leaves out the guard's history,
// which the manager saves whenever the simulated guards happen to be unready.
func (c *cluster) recordRequest(r *http.Request) fault.Action {
	d := fault.Describe(r)
	savesHistory := d.Resource == "configmaps" && d.Name == agent.GuardName && d.Verb != "delete"
	if d.Resource != "" && d.Verb != "watch" && !savesHistory && strings.Contains(r.UserAgent(), managerAgent) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.requests = append(c.requests, strings.TrimSuffix(d.Verb+" "+d.Resource+"/"+d.Name, "/"))
	}
	return fault.Pass
}

// takeRequests returns the requests since the last call.
func (c *cluster) takeRequests() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	asked := c.requests
	c.requests = nil
	return asked
}

// takeWrites is like takeRequests, but returns only writes.
func (c *cluster) takeWrites() []string { return writes(c.takeRequests()) }

func writes(requests []string) []string {
	return slices.DeleteFunc(requests, func(request string) bool {
		return strings.HasPrefix(request, "get ") || strings.HasPrefix(request, "list ")
	})
}
