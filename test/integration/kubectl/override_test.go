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

package kubectl_test

import (
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// logInWithOverrideRole returns the kubeconfig of a user who has only the Role in examples/roles/overrides.yaml.
func logInWithOverrideRole(user string) string {
	GinkgoHelper()
	return logInWithRole(user, expectations.ExampleRole("overrides.yaml"))
}

// revoke removes resources from the Role of logInWithOverrideRole.
func revoke(user string, resources ...string) {
	GinkgoHelper()
	role := &rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: user}}
	expectations.Edit(ctx, env.Client, role, func(role *rbacv1.Role) {
		for i, rule := range role.Rules {
			role.Rules[i].Resources = slices.DeleteFunc(rule.Resources, func(name string) bool { return slices.Contains(resources, name) })
		}
	})
}

var _ = Describe("Overrides", func() {
	onDemand := func(sm *v1alpha1.ScheduledMachine) {
		sm.Labels, sm.Spec.Schedule, sm.Spec.GracefulShutdownTimeout = map[string]string{"team": "a"}, v1alpha1.Schedule{OnDemand: true}, "0s"
	}

	It("can be tried, applied, awaited and inspected with the documented Role", expectations.MainPath, func() {
		kubeconfig := logInWithOverrideRole("ben")
		ben := func(command string) (string, error) { return kubectl(kubeconfig, strings.Fields(command)...) }
		first := create(cluster, "requested-a", v1alpha1.ScheduleActiveCondition, "False/OutOfWindow", onDemand)
		create(cluster, "requested-b", v1alpha1.ScheduleActiveCondition, "False/OutOfWindow", onDemand)

		By("changing nothing in a dry run")
		Expect(ben("5spot start -l team=a --for 2d --dry-run")).To(MatchRegexp(`^(requested-[ab]: on until .* \(dry run\)\n  A Machine is created now.\n){2}$`))
		Expect(ben("5spot start requested-a --for 2d --dry-run=server -o yaml")).To(And(ContainSubstring("kind: ScheduleOverride\n"), ContainSubstring("by: ben\n")))
		Expect(ben("get scheduleoverrides -o name")).NotTo(ContainSubstring("requested-"))

		By("continuing after an error")
		out, err := ben("5spot start requested-a missing requested-b --for 3h --wait --timeout 2m")
		Expect(err).To(HaveOccurred())
		Expect(out).To(MatchRegexp(`requested-a is Ready\n.*requested-b is Ready\nerror: nothing found for missing .*\n$`))

		By("showing the override without permission to read Machines")
		revoke("ben", "machines", "bookings") // The Role of earlier releases lacks these resources.
		Eventually(ben).WithArguments("5spot explain requested-a").Should(ContainSubstring("exists, according to"))
		Expect(ben("5spot resume requested-a --dry-run=server")).To(ContainSubstring("(server dry run)"))
		Expect(ben("5spot preview requested-a -o jsonpath={.active}")).To(Equal("true"))
		Expect(ben("5spot explain requested-a")).To(And(MatchRegexp(`^\S.*\. Machine requested-a exists, according to`), ContainSubstring("started by ben")))

		By("stopping twice")
		Expect(ben("5spot stop -l team=a -o name --wait --timeout 2m")).To(ContainSubstring("scheduleoverride.5spot.finos.org/requested-b.scheduledmachine\n"))
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(first), machineOf(first))).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
		Expect(ben("5spot stop requested-a")).To(HavePrefix("requested-a: unchanged, already off"))
	})

	It("start and stop a ScheduledPool", expectations.Periodic, func() {
		expectations.EditTopology(ctx, env.Client, workload.Cluster, environment.Workers("requested", 1, expectations.WithoutReplicas))
		pool := expectations.Create(ctx, env.Client, &v1alpha1.ScheduledPool{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "requested"},
			Spec: v1alpha1.ScheduledPoolSpec{
				ClusterName: cluster, MachineDeployment: "requested", Schedule: v1alpha1.Schedule{OnDemand: true}, NodeDrainTimeout: "1m",
				Inside: &v1alpha1.PoolSize{Replicas: new(int32(1))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
			},
		})
		DeferCleanup(func() {
			expectations.Delete(ctx, env.Client, pool)
			expectations.EditTopology(ctx, env.Client, workload.Cluster, func(t *clusterv1.Topology) { t.Workers.MachineDeployments = nil })
		})
		mustKubectl("5spot", "start", "sp/requested", "--for", "1h", "--wait", "--timeout", "2m")
		Expect(mustKubectl("get", "sp", "requested", "-o", "jsonpath={.status.readyNodes}")).To(Equal("1"))
		Expect(mustKubectl("5spot", "preview", "sp/requested", "-o", "jsonpath={.active}")).To(Equal("true"))
		Expect(mustKubectl("5spot", "explain", "sp/requested", "-o", "json")).To(ContainSubstring("started by"))
		machine := mustKubectl("5spot", "nodes", "-o", `jsonpath={.items[?(@.pool=="requested")].name}`)
		Expect(mustKubectl("5spot", "explain", machine)).To(ContainSubstring("The Machine belongs to MachineDeployment requested of Cluster my-cluster.\n  Scheduled replicas: 1"))
		mustKubectl("5spot", "stop", "sp/requested", "--wait", "--timeout", "2m")
		Expect(mustKubectl("get", "sp", "requested", "-o", "jsonpath={.status.readyNodes}")).To(Equal("0"))

		By("removing a Machine that was added by hand, also while the pool is already stopped")
		for range 2 {
			mustKubectl("scale", "machinedeployment", "-l", clusterv1.ClusterTopologyMachineDeploymentNameLabel+"=requested", "--replicas=1")
			mustKubectl("wait", "sp/requested", `--for=jsonpath={.status.conditions[?(@.type=="Ready")].reason}=`+v1alpha1.PoolAboveSizeReason, "--timeout=2m")
			Expect(mustKubectl("5spot", "explain", "sp/requested")).To(ContainSubstring("above the scheduled size of 0"))
			mustKubectl("5spot", "stop", "sp/requested", "--wait", "--timeout", "2m")
			Expect(mustKubectl("get", "sp", "requested", "-o", "jsonpath={.status.desiredReplicas}")).To(Equal("0"))
		}
	})

	It("are reported and expire if their target does not exist", func() {
		override := expectations.Create(ctx, env.Client, &v1alpha1.ScheduleOverride{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "mistyped.scheduledmachine"},
			Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(time.Now().Add(time.Hour)), By: "anna"},
		})
		Eventually(func() string { return mustKubectl("describe", "scheduleoverride", override.Name) }).Should(MatchRegexp(`TargetNotFound .* There is no ScheduledMachine mistyped `))
		expectations.Edit(ctx, env.Client, override, func(o *v1alpha1.ScheduleOverride) { o.Spec.Until = metav1.Now() })
		Eventually(func() string { return mustKubectl("get", "scheduleoverrides", "-o", "name") }).ShouldNot(ContainSubstring(override.Name))
	})
})
