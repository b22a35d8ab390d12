//go:build e2e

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

package e2e_test

import (
	"fmt"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

const batch = "workload=batch:NoSchedule"

var _ = Describe("A window that opens", expectations.Periodic, func() {
	It("adds a Node that only ever runs tolerating Pods if it registers with its taints", func() {
		edge := now.TransitionTime()
		sm := create("opens", schedule(environment.Window(edge, edge.Add(10*time.Minute))), environment.Taints(batch), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints":[{"key":"workload","value":"batch","effect":"NoSchedule"}]}`)
		})
		tolerant := createPod("tolerant", onNode("opens"), tolerates(batch))
		var others []*corev1.Pod
		for i := range 10 {
			others = append(others, createPod(fmt.Sprintf("other-%d", i), onNode("opens")))
		}
		readyUntainted := watchUntainted("opens")
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
		now.Jump(edge)
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseActive)

		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(expectations.TaintsOf(nodeOf(sm))).To(Equal([]string{batch}))
		Eventually(state(tolerant)).Should(Equal("ready on opens"))
		Eventually(func() string { state(others[0])(); return reasonUnscheduled(others[0]) }).Should(ContainSubstring("untolerated taint"))
		Expect(readyUntainted()).To(BeFalse())
		Consistently(func(g Gomega) {
			for _, pod := range others {
				g.Expect(state(pod)()).To(Equal("unscheduled"))
			}
		}).Should(Succeed())
	})
})

// watchUntainted watches a Node. The returned function reports whether the Node has been Ready without any taint, not
// counting those of Kubernetes and Cluster API.
func watchUntainted(name string) func() bool {
	GinkgoHelper()
	var was atomic.Bool
	stop, err := versions.Watch(ctx, workload.Client, &corev1.NodeList{}, "", func(event watch.Event) {
		if n, ok := event.Object.(*corev1.Node); ok && util.IsNodeReady(n) && len(expectations.TaintsOf(n)) == 0 {
			was.Store(true)
		}
	}, client.MatchingFields{"metadata.name": name})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	return was.Load
}

func reasonUnscheduled(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return c.Message
		}
	}
	return ""
}
