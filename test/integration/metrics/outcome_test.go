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
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// Names of ScheduledMachines whose hosts never join. A MachineHealthCheck covers only the second.
const neverJoins, healthChecked = "never-joins", "health-checked"

func inNamespace(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
}

// addHostsThatNeverJoin creates both ScheduledMachines and the MachineHealthCheck. Only the first is overdue.
func addHostsThatNeverJoin() {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, &clusterv1.MachineHealthCheck{ObjectMeta: inNamespace(healthChecked), Spec: clusterv1.MachineHealthCheckSpec{
		ClusterName: "one",
		Selector:    metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.ScheduledMachineLabel: healthChecked}},
		Checks:      clusterv1.MachineHealthCheckChecks{NodeStartupTimeoutSeconds: ptr.To[int32](30)},
	}})).To(Succeed())
	for _, name := range []string{neverJoins, healthChecked} {
		sm := environment.ScheduledMachine("one", name)
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"100h"}}`)
		Expect(env.Client.Create(ctx, sm)).To(Succeed())
	}
	expectations.MakeOverdue(ctx, env.Client, environment.ScheduledMachine("one", neverJoins), v1alpha1.NodeMissingReason)
}

// outcomeAlerts checks that alerts name the ScheduledMachines with a missing Node or an undeleted host, and no others.
func outcomeAlerts() {
	By("starting and stopping one Machine normally, and one whose host cannot be deleted")
	normal, stuck := environment.ScheduledMachine("one", "normal"), environment.ScheduledMachine("one", "never-deleted")
	Expect(env.Client.Create(ctx, normal)).To(Succeed())
	Expect(env.Client.Create(ctx, stuck)).To(Succeed())
	stop := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule, sm.Spec.GracefulShutdownTimeout = environment.NeverOpen(), "0s"
	}
	Eventually(expectations.Condition(ctx, env.Client, normal, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Eventually(expectations.Condition(ctx, env.Client, stuck, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: inNamespace(stuck.Name)}, func(host *infrav1.HostMachine) {
		host.Finalizers = append(host.Finalizers, "example.com/stuck")
	})
	expectations.Edit(ctx, env.Client, normal, stop)
	expectations.Edit(ctx, env.Client, stuck, stop)
	expectations.WaitForPhase(ctx, env.Client, normal, v1alpha1.PhaseInactive)
	expectations.MakeOverdue(ctx, env.Client, stuck, v1alpha1.HostNotDeletedReason)

	By("waiting for the MachineHealthCheck to replace a Machine")
	replaced := &v1alpha1.ScheduledMachine{ObjectMeta: inNamespace(healthChecked)}
	Eventually(expectations.Get(ctx, env.Client, replaced)).Should(HaveField("Status.Outcome.Replacements", BeNumerically(">", 0)))
	expectations.MakeOverdue(ctx, env.Client, replaced, v1alpha1.NodeMissingReason)

	Eventually(func(g Gomega) (fired []string) {
		for _, sample := range queryPrometheus(g, fmt.Sprintf(`count_over_time(ALERTS{alertname=~"FiveSpot(NodeMissing|HostNotDeleted|MachineMissing|Stalled)", kind="ScheduledMachine", object_namespace=%q}[1h])`, environment.Namespace)) {
			fired = append(fired, string(sample.Metric["alertname"]+" "+sample.Metric["name"]))
		}
		return fired
	}).Should(ConsistOf("FiveSpotNodeMissing "+neverJoins, "FiveSpotNodeMissing "+healthChecked, "FiveSpotHostNotDeleted "+stuck.Name))
	expectations.Edit(ctx, env.Client, replaced, stop)
}
