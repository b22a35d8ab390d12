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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var _ = It("The autoscaler's taints annotation follows nodeTaints without a rollout, unless the user sets it", func() {
	const name, key = "tainted-from-zero", "capacity.cluster-autoscaler.kubernetes.io/taints"
	withTaints := func(texts ...string) poolChange { return expectations.Override(variables.NodeTaints, declare(texts)) }
	opening, closing := window()
	md := addPool(name, scheduled(opening, closing, 0, 0), withTaints("gpu=yes:NoExecute"))
	annotations := func(g Gomega) map[string]string { return expectations.Get(ctx, env.Client, md)(g).Annotations }
	Eventually(annotations).Should(HaveKeyWithValue(key, "gpu=yes:NoExecute"))
	becomes(md, outOfWindow)
	generation := expectations.Get(ctx, env.Client, md)(Default).Generation

	By("editing the variable")
	edited := []string{"gpu=yes:NoSchedule", "spot:NoSchedule"}
	editPool(name, withTaints(edited...))
	Eventually(annotations).Should(HaveKeyWithValue(key, strings.Join(edited, ",")))
	Expect(expectations.Get(ctx, env.Client, md)(Default).Generation).To(Equal(generation), "the spec is unchanged")

	By("having the topology controller and the schedule write the pool")
	applyAgain(name, md)
	now.Jump(opening)
	becomes(md, inWindow)

	By("setting the annotation in the topology, and removing it again")
	editPool(name, func(pool *clusterv1.MachineDeploymentTopology) {
		pool.Metadata.Annotations = map[string]string{key: "user:NoSchedule"}
	})
	Eventually(annotations).Should(HaveKeyWithValue(key, "user:NoSchedule"))
	editPool(name, withTaints("last:NoSchedule"))
	Eventually(annotations).Should(HaveKeyWithValue(v1alpha1.InitialTaintsAnnotation, ContainSubstring("last")))
	editPool(name, func(pool *clusterv1.MachineDeploymentTopology) { pool.Metadata.Annotations = nil })
	Eventually(annotations).Should(HaveKeyWithValue(key, "last:NoSchedule"))

	By("removing the variable")
	editPool(name, withTaints())
	Eventually(annotations).ShouldNot(HaveKey(HaveSuffix("taints")))
	Expect(expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.FieldManager == v1alpha1.FieldManager },
		"machinedeployments", client.ObjectKeyFromObject(md))).To(HaveLen(5), "add, edit, edit of the initial taints alone, restore and remove; no other controller reverted a write")
})
