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

package scheduledpool_test

import (
	"slices"
	"strings"

	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const (
	autoscalerManager = "cluster-autoscaler"
	capacityPrefix    = "capacity.cluster-autoscaler.kubernetes.io/"
)

// fakeAutoscaler stands in for the cluster-autoscaler, whose releases are not Go modules, and for the scheduler.
// It serves one pool, with Pods that each need a whole Node. It has these traits of cluster-autoscaler 1.36.1:
//
//   - It scales through the scale subresource, and only while the replicas are within the bounds.
//   - It needs capacity annotations to scale up from zero.
//   - It assumes that new Nodes have the taints of the last Node that it saw, except for status taints. It uses the
//     taints in the pool's annotation only if it has seen no Node.
//   - It adds a Node for a pending Pod even if a Node with a status taint is empty.
//   - It removes a Node without Pods, also while Pods are pending that cannot use that Node.
type fakeAutoscaler struct {
	pool client.Object
	// pods is the number of Pods that should run.
	pods int
	// skipDrain excludes the Pods from drains, because Cluster API waits 20 seconds after an eviction.
	skipDrain bool
	// tolerations holds the keys of the taints that the Pods tolerate.
	tolerations []string

	lastNode *corev1.Node
}

// run performs one iteration, and returns the number of Nodes that the pool had. Specs call it while they wait.
func (a *fakeAutoscaler) run(g Gomega) int {
	nodes := poolNodes(a.pool)(g)
	pending, empty := a.schedule(g, nodes)
	p := pool.Of(a.pool)
	size, replicas := p.Size(), p.Replicas()
	starting := replicas - int32(len(nodes))
	switch {
	case !size.Bounds || size.Clamp(replicas) != replicas || starting < 0:
	case pending > starting && replicas < size.Max && a.expectsUsableNode(len(nodes)):
		a.scale(g, size.Clamp(replicas+pending-starting))
	case starting == 0 && len(empty) > 0 && replicas > size.Min:
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: p.GetNamespace(), Name: empty[0].Name}}
		metav1.SetMetaDataAnnotation(&expectations.Get(ctx, env.Client, machine)(g).ObjectMeta, clusterv1.DeleteMachineAnnotation, autoscalerManager)
		g.Expect(env.Client.Update(ctx, machine)).To(Succeed())
		a.scale(g, replicas-1)
	}
	return len(nodes)
}

// schedule starts pending Pods on empty Nodes. It returns how many are still pending, and the Nodes that stay
// empty.
func (a *fakeAutoscaler) schedule(g Gomega, names []string) (pending int32, empty []*corev1.Node) {
	pending = int32(a.pods)
	var unused []*corev1.Node
	for _, name := range names {
		node := expectations.Get(ctx, workload.Client, expectations.NewNode(name))(g)
		a.lastNode = node
		if expectations.Gone(ctx, workload.Client, podOn(name))(g) {
			unused = append(unused, node)
		} else {
			pending--
		}
	}
	for _, node := range unused {
		if pending > 0 && !node.Spec.Unschedulable && a.tolerates(blockingTaints(node)) {
			pod := podOn(node.Name)
			if a.skipDrain {
				pod.Labels[clusterv1.PodDrainLabel] = "skip"
			}
			g.Expect(workload.Client.Create(ctx, pod)).To(Succeed())
			pending--
		} else {
			empty = append(empty, node)
		}
	}
	return pending, empty
}

// expectsUsableNode reports whether the autoscaler expects that a new Node can run a pending Pod.
func (a *fakeAutoscaler) expectsUsableNode(nodes int) bool {
	annotations := a.pool.GetAnnotations()
	if nodes == 0 && annotations[capacityPrefix+"cpu"] == "" {
		return false
	}
	var keys []string
	for _, taint := range strings.FieldsFunc(annotations[capacityPrefix+"taints"], func(r rune) bool { return r == ',' }) {
		keys = append(keys, taint[:strings.IndexAny(taint, "=:")])
	}
	if a.lastNode != nil {
		keys = blockingTaints(a.lastNode)
	}
	return a.tolerates(slices.DeleteFunc(keys, func(key string) bool { return strings.HasPrefix(key, "status-taint.cluster-autoscaler.kubernetes.io/") }))
}

func (a *fakeAutoscaler) tolerates(keys []string) bool {
	return !slices.ContainsFunc(keys, func(key string) bool { return !slices.Contains(a.tolerations, key) })
}

func (a *fakeAutoscaler) scale(g Gomega, replicas int32) {
	if replicas != pool.Of(a.pool).Replicas() {
		body := &autoscalingv1.Scale{ObjectMeta: metav1.ObjectMeta{ResourceVersion: a.pool.GetResourceVersion()}, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
		g.Expect(env.Client.SubResource("scale").Update(ctx, a.pool, client.WithSubResourceBody(body), client.FieldOwner(autoscalerManager))).To(Succeed())
	}
}

// blockingTaints returns the keys of a Node's taints, except those that Kubernetes and Cluster API add.
func blockingTaints(node *corev1.Node) (keys []string) {
	for _, taint := range node.Spec.Taints {
		if !strings.HasPrefix(taint.Key, "node.") {
			keys = append(keys, taint.Key)
		}
	}
	return keys
}
