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

package remover

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestReconcilerBacksOffWhileTheTaintKeepsReturning(t *testing.T) {
	g := NewWithT(t)
	node, pod := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}, servingPod()
	c := fake.NewClientBuilder().WithObjects(node, pod).Build()
	clock, recorder := clocktesting.NewFakeClock(time.Now()), record.NewFakeRecorder(100)
	r := &Reconciler{Client: c, APIReader: c, Node: node.Name, Pod: pod.Name, Clock: clock, Recorder: recorder}
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(node)}
	reconcileNode := func() time.Duration {
		result, err := r.Reconcile(t.Context(), request)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), request.NamespacedName, node)).To(Succeed())
		g.Expect(gate.Tainted(node)).To(Equal(result.RequeueAfter > 0))
		return result.RequeueAfter
	}
	// delays adds the taint n times and returns how many seconds each removal was delayed.
	delays := func(n int, addTaint func(*corev1.Node)) (seconds []float64) {
		for range n {
			addTaint(node)
			g.Expect(c.Update(t.Context(), node)).To(Succeed())
			delay := reconcileNode()
			g.Expect(reconcileNode()).To(Equal(delay), "an unrelated Node update must not change the delay")
			clock.Step(delay)
			g.Expect(reconcileNode()).To(BeZero())
			seconds = append(seconds, delay.Seconds())
		}
		return seconds
	}
	byOther := func(n *corev1.Node) { n.Spec.Taints = []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}} }

	g.Expect(delays(11, byOther)).To(Equal([]float64{0, 0, 0, 0, 0, 5, 10, 20, 40, 60, 60}))
	for range conflictThreshold {
		g.Expect(recorder.Events).To(Receive(HavePrefix("Normal AgentReady")))
	}
	g.Expect(recorder.Events).To(Receive(HavePrefix("Warning TaintConflict")))
	g.Expect(recorder.Events).To(BeEmpty())

	g.Expect(delays(30, byOther)).To(HaveEach(60.0))
	g.Expect(recorder.Events).To(Receive(HavePrefix("Warning TaintConflict")), "the Warning is repeated before it expires")
	g.Expect(recorder.Events).To(BeEmpty())

	clock.Step(conflictWindow + time.Second)
	g.Expect(delays(conflictThreshold, byOther)).To(HaveEach(0.0), "a lasting removal resets the backoff")
	g.Expect(delays(2*conflictThreshold, gate.Aether.AddTaint(clock.Now()))).To(HaveEach(0.0), "the guard's taint is not a conflict")
}
