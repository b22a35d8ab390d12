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
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

const contestedKey = "node.cilium.io/agent-not-ready"

// contestedNode is a Node with the declared taints workload and contestedKey.
type contestedNode struct {
	*WithT
	t      *testing.T
	remote client.Client
	node   *corev1.Node
	keeper *Keeper
	d      *Declaration
}

// withContestedNode runs a test on a fake clock, after contestedKey was removed and restored three times.
func withContestedNode(t *testing.T, test func(*contestedNode)) {
	synctest.Test(t, func(t *testing.T) {
		c := &contestedNode{WithT: NewWithT(t), t: t, node: readyNode("a", "host://1"), d: newDeclaration()}
		c.d.Taints = append(c.d.Taints, v1alpha1.NodeTaint{Key: contestedKey, Effect: "NoExecute"})
		c.remote = fake.NewClientBuilder().WithObjects(c.node).Build()
		c.keeper = newKeeper(c.remote, c.d)
		c.keeper.Recorder = &record.FakeRecorder{}
		c.keep()
		for range 3 {
			c.Expect(c.conflict()).To(BeEmpty())
			c.remove(contestedKey)
			c.keep()
			c.Expect(c.node.Spec.Taints).To(HaveLen(2), "the first removals are repaired at once")
		}
		c.Expect(c.conflict()).To(MatchRegexp("keeps removing the taint " + contestedKey + ":NoExecute.* NodeGate"))
		test(c)
	})
}

func (c *contestedNode) keep() (requeueAfter time.Duration) {
	result, err := c.keeper.Keep(c.t.Context(), reconcile.Request{}, c.d)
	c.Expect(err).NotTo(HaveOccurred())
	c.Expect(c.remote.Get(c.t.Context(), client.ObjectKeyFromObject(c.node), c.node)).To(Succeed())
	return result.RequeueAfter
}

func (c *contestedNode) remove(key string) {
	c.node.Spec.Taints = slices.DeleteFunc(c.node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
	c.Expect(c.remote.Update(c.t.Context(), c.node)).To(Succeed())
}

func (c *contestedNode) conflict() string {
	message := conditions.GetMessage(c.d.Object, v1alpha1.TaintOwnershipConflictCondition)
	c.Expect(conditions.IsTrue(c.d.Object, v1alpha1.NodeTaintedCondition)).To(Equal(message == ""))
	return message
}

func TestKeepRestoresAContestedTaintWithBackoffAndReportsItUntilTheRemovalsEnd(t *testing.T) {
	withContestedNode(t, func(c *contestedNode) {
		message := c.conflict()
		for _, seconds := range []int{4, 8, 16, 32, 64, 128, 256, 300, 300} {
			c.remove(contestedKey)
			delay := c.keep()
			c.Expect(delay).To(Equal(time.Duration(seconds) * time.Second))
			c.Expect(c.node.Spec.Taints).To(HaveLen(1))
			c.Expect(c.conflict()).To(Equal(message))
			<-time.After(delay)
			c.keep()
			c.Expect(c.node.Spec.Taints).To(HaveLen(2))
			c.Expect(c.conflict()).To(Equal(message))
		}
		lastRestore := time.Now()
		for delay := c.keep(); delay > 0; delay = c.keep() {
			<-time.After(delay)
		}
		c.Expect(time.Since(lastRestore)).To(Equal(gate.ConflictMemory))
		c.Expect(c.conflict()).To(BeEmpty())
	})
}

func TestKeepRestoresOtherTaintsAtOnceDuringABackoff(t *testing.T) {
	withContestedNode(t, func(c *contestedNode) {
		c.remove(contestedKey)
		c.remove("workload")
		c.keep()
		c.Expect(c.node.Spec.Taints).To(ContainElement(HaveField("Key", "workload")))
	})
}

func TestKeepEndsTheConflictIfAContestedTaintIsNoLongerDeclared(t *testing.T) {
	withContestedNode(t, func(c *contestedNode) {
		c.d.Taints = c.d.Taints[:1]
		c.Expect(c.keep()).To(BeZero())
		c.Expect(c.conflict()).To(BeEmpty())
		c.Expect(c.node.Spec.Taints).To(HaveLen(1))
	})
}

func TestKeepReportsAConflictWithoutAWatchEventIfAWebhookStripsATaint(t *testing.T) {
	expectConflictIfStripped(t, "spec.taints")
}

func TestKeepReportsAConflictIfAWebhookAlsoStripsTheOwnershipAnnotation(t *testing.T) {
	expectConflictIfStripped(t, "spec.taints", "metadata.annotations")
}

func expectConflictIfStripped(t *testing.T, fields ...string) {
	webhook := interceptor.Funcs{Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
		for _, field := range fields {
			unstructured.RemoveNestedField(o.(runtime.Unstructured).UnstructuredContent(), strings.Split(field, ".")...)
		}
		return c.Apply(ctx, o, options...)
	}}

	synctest.Test(t, func(t *testing.T) {
		c := &contestedNode{WithT: NewWithT(t), t: t, node: readyNode("a", "host://1"), d: newDeclaration()}
		c.remote = fake.NewClientBuilder().WithObjects(c.node).WithInterceptorFuncs(webhook).Build()
		c.keeper = newKeeper(c.remote, c.d)
		c.keeper.Recorder = &record.FakeRecorder{}

		for range gate.ConflictThreshold {
			delay := c.keep()
			c.Expect(delay).To(Equal(time.Second))
			<-time.After(delay)
		}
		c.Expect(c.conflict()).To(ContainSubstring("keeps removing the taint workload:NoSchedule"))
		c.Expect(c.keep()).To(Equal(3*time.Second), "the rest of the backoff")
	})
}
