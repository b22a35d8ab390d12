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

package nodetaints_test

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/rival"
)

var _ = It("Concurrent taint edits neither lose nor restore the taints of another writer", expectations.Periodic, func() {
	rounds := *rival.Rounds
	sm := createTainted([]string{"always=start:NoSchedule"})
	start := node(sm)(Default)
	history := make(chan *corev1.Node, 100*rounds)
	var latest atomic.Pointer[corev1.Node]
	latest.Store(start)
	unwatch, err := rival.Watch(ctx, workload.Client, start.DeepCopy(), func(n *corev1.Node) { history <- n; latest.Store(n) })
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(unwatch)

	stop := make(chan struct{})
	var left map[string]string
	var their sync.WaitGroup
	their.Go(func() {
		defer GinkgoRecover()
		var err error
		left, err = rival.Write(ctx, workload.Client, start.Name, 5*time.Millisecond, stop)
		Expect(err).NotTo(HaveOccurred())
	})
	func() {
		defer their.Wait()
		defer close(stop)
		random := rand.New(rand.NewPCG(1, 2))
		for round, burst := 0, 0; round < rounds; round++ {
			before := sm.DeepCopy()
			sm.Spec.NodeTaints = declaredIn(round)
			Expect(env.Client.Patch(ctx, sm, client.MergeFrom(before))).To(Succeed())
			// Make up to three edits at once, and then let the controller catch up.
			if burst--; burst < 0 || round == rounds-1 {
				Eventually(func() string { return latest.Load().Annotations[v1alpha1.AppliedTaintsAnnotation] }).
					WithPolling(time.Millisecond).Should(Equal(taints.EncodeRecord(sm.Spec.NodeTaints)), "round %d", round)
				burst = random.IntN(3)
			}
		}
	}()

	Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	Eventually(ownedTaints(sm)).Should(HaveLen(len(declaredIn(rounds - 1))))
	Expect(events(sm, v1alpha1.TaintConflictEvent)(Default)).To(BeEmpty())
	final := node(sm)(Default)
	var declared []v1alpha1.NodeTaint
	for _, t := range rival.OtherTaints(final) {
		declared = append(declared, v1alpha1.NodeTaint{Key: t.Key, Value: t.Value, Effect: v1alpha1.TaintEffect(t.Effect)})
	}
	Expect(declared).To(ConsistOf(declaredIn(rounds - 1)))
	Expect(rival.Taints(final)).To(Equal(left), "the Node must have the other writer's latest taints")

	By("checking every version of the Node")
	previous, ourVersions, theirVersions := start, 0, 0
	for previous.ResourceVersion != final.ResourceVersion {
		var version *corev1.Node
		Eventually(history).Should(Receive(&version))
		theirs, err := rival.Compare(previous, version)
		Expect(err).NotTo(HaveOccurred())
		switch {
		case theirs:
			theirVersions++
		case previous.Annotations[v1alpha1.AppliedTaintsAnnotation] != version.Annotations[v1alpha1.AppliedTaintsAnnotation]:
			ourVersions++
		}
		previous = version
	}
	AddReportEntry("concurrent writes", fmt.Sprintf("%d writes by the controller, %d rejected as stale, %d writes by the other writer", ourVersions, len(rejectedWrites(sm)), theirVersions))
	Expect(writes(sm)).To(HaveLen(ourVersions+1), "the controller made a write that changed nothing")
	Expect(ourVersions).To(BeNumerically(">", rounds/4), "the controller wrote too rarely for a meaningful test")
	Expect(theirVersions).To(BeNumerically(">", rounds/4), "the other writer wrote too rarely for a meaningful test")
	Expect(rejectedWrites(sm)).NotTo(BeEmpty(), "no write of the controller conflicted, so the test missed the race")
})

// declaredIn returns the taints for a round. Each round adds, removes or changes one.
func declaredIn(round int) []v1alpha1.NodeTaint {
	list := environment.ParseTaints(fmt.Sprintf("always=%d:NoSchedule", round))
	if round%2 == 0 {
		list = append(list, environment.ParseTaints("even=x:NoExecute")...)
	}
	if round%3 == 0 {
		list = append(list, environment.ParseTaints("third:PreferNoSchedule")...)
	}
	return list
}
