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

package crash_test

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
)

var _ = It("A hibernated pool returns to its size after a manager is killed at any write", expectations.Thorough, func() {
	const awake, hibernated = "3 in 1-5", "0 in 0-0"
	// Pool n sees each crash after its nth write. The templates are missing, so the pools get no Machines.
	var deployments []*clusterv1.MachineDeployment
	last := map[string]func([]string) bool{}
	for n := 1; n <= 6; n++ {
		md := environment.MachineDeployment(clusterName, fmt.Sprint("hibernating-", n), "missing", 3)
		md.Annotations = expectations.AutoscalerBounds(1, 5)
		deployments = append(deployments, expectations.Create(ctx, env.Client, md))
		last[md.Name] = func(made []string) bool { return len(made) == n }
	}
	sp := environment.ScheduledPool(clusterName, "hibernation", func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.MachineDeployment, sp.Spec.Selector, sp.Spec.Inside = "", &metav1.LabelSelector{}, nil
		sp.Spec.Schedule, sp.Spec.GracefulShutdownTimeout = environment.NeverOpen(), "2s"
	})
	setSchedule := func(schedule v1alpha1.Schedule) func() {
		return func() {
			expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule, sp.Spec.GracefulShutdownTimeout = schedule, "0s" })
		}
	}

	manager := ofThisTree()
	for _, step := range []struct {
		name            string
		begin           func()
		size, condition string
	}{
		{"hibernating with a grace period", func() { expectations.Create(ctx, env.Client, sp) }, hibernated, "True/OutOfWindow"},
		{"waking", setSchedule(environment.AlwaysOpen()), awake, "True/InWindow"},
		{"hibernating at once", setSchedule(environment.NeverOpen()), hibernated, "True/OutOfWindow"},
		{"deleting the ScheduledPool", func() { expectations.Delete(ctx, env.Client, sp) }, awake, ""},
	} {
		By(step.name)
		isDone := func(g Gomega, md *clusterv1.MachineDeployment) bool {
			return expectations.PoolSize(ctx, env.Client, md)(g) == step.size && environment.Condition(md, pool.ReplicasScheduledCondition) == step.condition &&
				conditions.Has(md, pool.ReplicasScheduledCondition) == (step.condition != "")
		}
		writes := setGate(last)
		step.begin()
		for _, md := range deployments {
			Eventually(func(g Gomega) bool { return writes.stopped(md) || isDone(g, md) }).Should(BeTrue(), md.Name)
		}
		writes.kill(manager)
		Expect(writes.stopped(deployments[0])).To(BeTrue())
		Expect(writes.stopped(deployments[len(deployments)-1])).To(BeFalse(), "there are more writes than pools")
		writes.lift()

		manager = ofThisTree()
		for _, md := range deployments {
			Eventually(isDone).WithArguments(md).Should(BeTrue(), "%s after %s", md.Name, writes.made(md))
		}
	}
})
