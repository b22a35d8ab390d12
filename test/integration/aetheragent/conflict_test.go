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

package aetheragent_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("The agent", func() {
	It("names the controller that keeps adding the startup taint, and recovers when it stops", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, startupTaint)
		newHost(ctx, node).start()
		other := client.WithFieldOwner(admin, "machine-controller")
		warnings := expectations.Events(ctx, admin, node, agent.TaintConflictEvent)
		for range 5 {
			Eventually(gated(ctx, node)).Should(BeFalse())
			expectations.SetTaints(ctx, other, node, startupTaint)
		}
		Eventually(warnings).Should(ConsistOf(And(ContainSubstring(`"machine-controller"`), ContainSubstring("OnInitialization"))))
		Eventually(gated(ctx, node)).Should(BeFalse())
		Expect(writes(node)).To(HaveLen(6))
	})
})
