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

// Package scheduledmachine_test tests on real API servers how a ScheduledMachine reacts to its schedule, spec changes,
// its Cluster and conflicting objects. Unit tests in controllers/scheduledmachine cover the decision logic.
package scheduledmachine_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// cluster is the Cluster that most ScheduledMachines here belong to.
const cluster = "life"

var (
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}
	ctx      context.Context
	// restart stops the manager, runs the given functions while it is down, and starts a new manager.
	restart func(meanwhile ...func())
)

func TestScheduledMachine(t *testing.T) { expectations.Run(t, "ScheduledMachine lifecycle") }

var _ = BeforeSuite(func() {
	// Deleting a Cluster needs the garbage collector, which runs in the controller manager. Specs other than the main
	// paths change CRDs, which would pause the garbage collector of a shared cluster.
	ctx, env = expectations.Start(environment.Options{Shared: expectations.OnlyMainPaths(), ControllerManager: true, CoreUnlimited: true})
	var err error
	workload, err = env.AddWorkload(ctx, cluster, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	expectations.Quota(ctx, env.Client, environment.Namespace, "ample", expectations.LargeQuotaLimits())
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
})

type change = func(*v1alpha1.ScheduledMachine)

func schedule(s v1alpha1.Schedule) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = s }
}

func grace(d string) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = d }
}

func inCluster(name string) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.ClusterName = name }
}

func killed(yes bool) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = yes }
}

func enabled(yes bool) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.Enabled = ptr.To(yes) }
}

// paused sets or removes Cluster API's paused annotation.
func paused(yes bool) change {
	return func(sm *v1alpha1.ScheduledMachine) {
		delete(sm.Annotations, clusterv1.PausedAnnotation)
		if yes {
			metav1.SetMetaDataAnnotation(&sm.ObjectMeta, clusterv1.PausedAnnotation, "")
		}
	}
}

// hook is a pre-drain hook. It blocks the deletion of a Machine that has a Node until release removes it.
const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test"

func withPreDrainHook(sm *v1alpha1.ScheduledMachine) {
	sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{hook: "test"}}
}

func release(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	err := environment.Edit(ctx, env.Client, named[clusterv1.Machine](sm), func(m *clusterv1.Machine) { delete(m.Annotations, hook) })
	Expect(client.IgnoreNotFound(err)).To(Succeed())
}

func create(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := environment.ScheduledMachine(cluster, name, changes...)
	DeferCleanup(func() { release(sm) })
	return expectations.Create(ctx, env.Client, sm)
}

// createReady creates a ScheduledMachine and waits until its Ready condition is True with the reason Ready.
func createReady(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := create(name, changes...)
	Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	return sm
}

func edit(sm *v1alpha1.ScheduledMachine, changes ...change) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, sm, changes...)
}

func waitForPhase(sm *v1alpha1.ScheduledMachine, phase v1alpha1.Phase) {
	GinkgoHelper()
	expectations.WaitForPhase(ctx, env.Client, sm, phase)
}

func condition(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, sm, conditionType)
}

func message(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Message(ctx, env.Client, sm, conditionType)
}

func events(sm *v1alpha1.ScheduledMachine, reason string) func(Gomega) []string {
	return expectations.Events(ctx, env.Client, sm, reason)
}

func existingKinds(sm *v1alpha1.ScheduledMachine) func(Gomega) []string {
	return expectations.ChildKinds(ctx, env.Client, sm)
}

// expectNoMoreWrites waits until a reconcile no longer changes the ScheduledMachine.
func expectNoMoreWrites(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	Eventually(expectations.UnchangedByReconcile(ctx, env.Client, sm)).Should(BeTrue())
}

// object constrains a type parameter to a *T that implements client.Object.
type object[T any] interface {
	*T
	client.Object
}

// named returns an empty T with the namespace and name of the ScheduledMachine. Its Machine and its bootstrap and
// infrastructure objects all have that name.
func named[T any, O object[T]](sm *v1alpha1.ScheduledMachine) O {
	o := O(new(T))
	o.SetNamespace(sm.Namespace)
	o.SetName(sm.Name)
	return o
}

func machine(sm *v1alpha1.ScheduledMachine) func(Gomega) *clusterv1.Machine {
	return expectations.Get(ctx, env.Client, named[clusterv1.Machine](sm))
}

func host(sm *v1alpha1.ScheduledMachine) func(Gomega) *infrav1.HostMachine {
	return expectations.Get(ctx, env.Client, named[infrav1.HostMachine](sm))
}

func config(sm *v1alpha1.ScheduledMachine) func(Gomega) *hostbootstrapv1.HostConfig {
	return expectations.Get(ctx, env.Client, named[hostbootstrapv1.HostConfig](sm))
}

// owners formats the owner references as "Kind/name", with a trailing "*" for the controller.
func owners(o client.Object) []string {
	texts := []string{}
	for _, r := range o.GetOwnerReferences() {
		text := r.Kind + "/" + r.Name
		if ptr.Deref(r.Controller, false) {
			text += "*"
		}
		texts = append(texts, text)
	}
	return texts
}

// writes returns the audit events for the manager's writes to the object of a resource that has the ScheduledMachine's
// name. If a verb is given, it returns only the writes with that verb.
func writes(sm *v1alpha1.ScheduledMachine, resource string, verbs ...string) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool {
		return expectations.ByManager(e) && (len(verbs) == 0 || verbs[0] == e.Verb)
	}, resource, client.ObjectKeyFromObject(sm))
}
