//go:build periodic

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

package metrics_test

import (
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const (
	// held names a ScheduledMachine and its Node, on which a user changes a taint's value.
	held = "held"
	// gated is a Node that keeps its startup taint.
	gated = "gated"
	// gone is a Cluster whose API server is unreachable.
	gone = "gone"
)

// generateActivity produces data for every dashboard panel.
func generateActivity() {
	GinkgoHelper()
	By("waiting for a baseline scrape")
	for _, known := range []string{"caap5spot_node_taint_delay_seconds_count", "aether_agent_gated_seconds_count"} {
		Eventually(queryPrometheus).WithArguments(known).ShouldNot(BeEmpty(), known)
	}

	By("adding an unreachable Cluster, an opening window and a taint conflict")
	_, err := env.Register(ctx, gone, &rest.Config{Host: "https://127.0.0.1:1"})
	Expect(err).NotTo(HaveOccurred())
	addStartThatIsDue()
	Expect(env.Client.Create(ctx, environment.ScheduledMachine("one", held, environment.Taints("a=1:NoSchedule")))).To(Succeed())
	Eventually(taintsOf).WithArguments(held).Should(ContainElement("a=1:NoSchedule"))
	setValue(held, "other")
	Expect(env.Client.Create(ctx, environment.NodeGate(environment.DaemonSet("missing")))).To(Succeed())
	addHostsThatNeverJoin()
	addPoolThatIsLeftOn()

	By("adding a long-gated Node, and releasing another")
	addNode(gated, corev1.Taint{
		Key: gate.TaintKey, Value: gate.TaintValue, Effect: gate.TaintEffect, TimeAdded: &metav1.Time{Time: time.Now().Add(-11 * time.Minute)},
	})
	expectations.ReportReady(ctx, workload.Client, node.pod, corev1.ConditionTrue, time.Now())
	Eventually(taintsOf).WithArguments(served).ShouldNot(ContainElement(HavePrefix(gate.TaintKey)))

	exerciseCNIPlugin()
}

// addStartThatIsDue adds a ScheduledMachine whose status.nextActivation has just passed. Windows open on whole minutes, so
// startEarly moves the start to the current second.
func addStartThatIsDue() {
	GinkgoHelper()
	start := time.Now().Truncate(time.Second)
	opens := start.Truncate(time.Minute).Add(time.Minute)
	sm := environment.ScheduledMachine("one", "opens")
	sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	sm.Spec.Schedule = environment.Window(opens, opens.Add(2*time.Hour))
	sm.Spec.StartEarly = opens.Sub(start).String()
	Expect(env.Client.Create(ctx, sm)).To(Succeed())
	Eventually(expectations.Condition(ctx, env.Client, sm, clusterv1.PausedCondition)).Should(HavePrefix("True/"))
	announce := client.MergeFrom(sm.DeepCopy())
	sm.Status.NextActivation = &metav1.Time{Time: start}
	Expect(env.Client.Status().Patch(ctx, sm, announce)).To(Succeed())
	expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { delete(sm.Annotations, clusterv1.PausedAnnotation) })
}

// exerciseCNIPlugin sends the agent one CNI request that succeeds and one that fails. It then removes aether-cni from
// the node's CNI configuration, and waits until the agent has restored it.
func exerciseCNIPlugin() {
	GinkgoHelper()
	By("calling the CNI plugin, and removing its entry")
	Expect(socket.Call(ctx, node.socket, socket.Request{Command: socket.Status})).To(Succeed())
	Expect(socket.Call(ctx, node.socket, socket.Request{Command: socket.Add})).NotTo(Succeed())
	configure(unchained)
	Eventually(func() (string, error) {
		data, err := os.ReadFile(node.conflist)
		return string(data), err
	}).Should(Equal(chained))
}

// configure writes the CNI configuration of the agent's node.
func configure(text string) {
	GinkgoHelper()
	Expect(os.WriteFile(node.conflist, []byte(text), 0o644)).To(Succeed())
}

func taintsOf(g Gomega, name string) []string {
	found := &corev1.Node{}
	g.Expect(client.IgnoreNotFound(workload.Client.Get(ctx, client.ObjectKey{Name: name}, found))).To(Succeed())
	return environment.TaintTexts(found)
}

// setValue changes the value of the taint "a", as a user would.
func setValue(name, value string) {
	GinkgoHelper()
	expectations.Edit(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}, func(n *corev1.Node) {
		for i := range n.Spec.Taints {
			if n.Spec.Taints[i].Key == "a" {
				n.Spec.Taints[i].Value = value
			}
		}
	})
}
