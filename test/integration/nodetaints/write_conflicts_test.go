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
	"net/http"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// onPatch returns a proxy hook for the manager's patches of a Node. It takes a name instead of the
// ScheduledMachine, because the test updates that object concurrently.
func onPatch(name string, do func() fault.Action) func(*http.Request) fault.Action {
	return func(r *http.Request) fault.Action {
		d := fault.Describe(r)
		if d.Resource != "nodes" || d.Verb != "patch" || d.Name != name || r.URL.Query().Get("fieldManager") != v1alpha1.NodeFieldManager {
			return fault.Pass
		}
		return do()
	}
}

// recreateNode deletes the Node and makes its host register again.
func recreateNode(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	Expect(env.Backend.RecreateNode(ctx, client.ObjectKeyFromObject(workload.Cluster), sm.Name)).To(Succeed())
}

var _ = Describe("While a Node patch is in flight", func() {
	var (
		sm      *v1alpha1.ScheduledMachine
		release func()
		first   types.UID
	)
	BeforeEach(func() {
		sm = create(readyOnRequest, environment.Taints("w=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		held, until := make(chan struct{}), make(chan struct{})
		hold := sync.OnceFunc(func() { close(held) })
		remove := proxy.OnRequest(onPatch(sm.Name, func() fault.Action {
			hold()
			return fault.Hold(until)
		}))
		release = sync.OnceFunc(func() { remove(); close(until) })
		DeferCleanup(func() { release() })
		setReady(sm, true)
		Eventually(held).Should(BeClosed())
		first = node(sm)(Default).UID
	})

	It("a deleted Node is not recreated", expectations.Periodic, func() {
		n := node(sm)(Default)
		Expect(workload.Client.Delete(ctx, n)).To(Succeed())
		release()
		Eventually(func() int { return len(rejectedWrites(sm)) }).Should(BeNumerically(">=", 1))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("Unknown/NoNodeYet"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(expectations.Gone(ctx, workload.Client, n)(Default)).To(BeTrue())
		Expect(writes(sm)).To(BeEmpty())

		By("tainting a new Node of the same name")
		recreateNode(sm)
		setReady(sm, true)
		Eventually(ownedTaints(sm)).Should(Equal([]string{"w=1:NoSchedule"}))
		Expect(node(sm)(Default).UID).NotTo(Equal(first))
	})

	It("a taint that an administrator adds is kept", func() {
		editTaints(sm, setTaint("admin=1:NoSchedule"))
		release()
		Eventually(nodeTaints(sm)).Should(Equal([]string{"admin=1:NoSchedule", "w=1:NoSchedule"}))
		Expect(rejectedWrites(sm)).NotTo(BeEmpty())
		Expect(writes(sm)).To(HaveLen(1))
		Eventually(events(sm, v1alpha1.NodeTaintsAppliedEvent)).Should(HaveLen(1))
	})

	It("a Node that turns not Ready is not tainted", expectations.Periodic, func() {
		setReady(sm, false)
		release()
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(nodeTaints(sm)(Default)).To(BeEmpty())
		Expect(writes(sm)).To(BeEmpty())
	})
})

var _ = Describe("A Node patch whose response is lost", func() {
	It("is not repeated, and is reported as Applied", expectations.Periodic, func() {
		sm := create(readyOnRequest, environment.Taints("w=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		var dropped sync.Once
		drop := onPatch(sm.Name, func() (action fault.Action) {
			dropped.Do(func() { action = fault.Drop })
			return action
		})
		DeferCleanup(proxy.OnResponse(func(r *http.Request, code int) fault.Action {
			if code != http.StatusOK {
				return fault.Pass
			}
			return drop(r)
		}))
		setReady(sm, true)
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		Eventually(ownedTaints(sm)).Should(Equal([]string{"w=1:NoSchedule"}))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(writes(sm)).To(HaveLen(1))
	})
})
