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

package doctest_test

import (
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

func TestArgoCDHealthCheck(t *testing.T) {
	g := NewWithT(t)
	page, err := doctest.Read("examples/gitops/argocd-cm.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var patch corev1.ConfigMap
	g.Expect(yaml.UnmarshalStrict([]byte(page.Manifests["argocd-cm.yaml"]), &patch)).To(Succeed())
	for _, kind := range []string{"ScheduledMachine", "ScheduledPool", "Booking", "AetherAddon", "AetherInstallation"} {
		script := patch.Data["resource.customizations.health."+v1alpha1.GroupVersion.Group+"_"+kind]
		g.Expect(script).NotTo(BeEmpty(), kind)
		for _, row := range []struct{ conditions, health string }{
			{"", "Progressing: Waiting for the manager"},
			{condition(v1alpha1.ReadyCondition, "True", v1alpha1.OutOfWindowReason, 1), "Progressing: Waiting for the manager"}, // The condition is from the previous generation.
			{condition(v1alpha1.ReadyCondition, "True", v1alpha1.OutOfWindowReason, 2), "Healthy: why"},
			{condition(v1alpha1.ReadyCondition, "False", v1alpha1.BookingUpcomingReason, 2), "Healthy: why"},
			{condition(v1alpha1.ReadyCondition, "False", v1alpha1.BookingEndedReason, 2), "Healthy: why"},
			{condition(v1alpha1.ReadyCondition, "False", v1alpha1.MachineNotReadyReason, 2), "Progressing: why"},
			{condition(v1alpha1.ReadyCondition, "False", v1alpha1.ClusterNotFoundReason, 2), "Progressing: why"}, // The same sync may still create the Cluster.
			{condition(v1alpha1.ReadyCondition, "Unknown", v1alpha1.ClusterUnreachableReason, 2), "Progressing: why"},
			{condition(v1alpha1.ReadyCondition, "True", v1alpha1.RolledOutReason, 2) + condition(v1alpha1.PausedCondition, "False", "NotPaused", 2), "Healthy: why"},
			{condition(v1alpha1.ReadyCondition, "True", v1alpha1.RolledOutReason, 2) + condition(v1alpha1.ClustersReadyCondition, "False", v1alpha1.ClustersNotReadyReason, 2), "Healthy: why"},
			{condition(v1alpha1.ReadyCondition, "True", v1alpha1.RolledOutReason, 2) + condition(v1alpha1.PausedCondition, "True", "Paused", 2), "Suspended: why"},
		} {
			g.Expect(health(g, script, fmt.Sprintf("{metadata = {generation = 2}, status = {conditions = {%s}}}", row.conditions))).To(Equal(row.health), row.conditions)
		}
		g.Expect(health(g, script, "{metadata = {generation = 1}}")).To(Equal("Progressing: Waiting for the manager"))
		for _, reason := range fleetmodel.UserActionReasons() {
			object := "{metadata = {generation = 2}, status = {conditions = {%s}}}"
			g.Expect(health(g, script, fmt.Sprintf(object, stalled(reason, 2)))).To(Equal("Degraded: why"), reason)
			g.Expect(health(g, script, fmt.Sprintf(object, stalled(reason, 1)))).To(Equal("Progressing: Waiting for the manager"), reason)
		}
	}
}

// stalled returns, as Lua, the conditions of an object that has been unready for an hour.
func stalled(reason string, generation int64) (texts string) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Generation: generation}}
	long := metav1.NewTime(time.Now().Add(-time.Hour))
	for _, t := range []string{v1alpha1.ReadyCondition, v1alpha1.StalledCondition} {
		conditions.Set(sm, metav1.Condition{Type: t, Status: metav1.ConditionFalse, Reason: reason, Message: "why", LastTransitionTime: long})
	}
	status.SetStalled(sm, ctrl.Result{})
	for _, c := range sm.Status.Conditions {
		texts += condition(c.Type, string(c.Status), c.Reason, int(c.ObservedGeneration))
	}
	return texts
}

// condition formats a condition as the Lua table that Argo CD passes to a health check.
func condition(name, status, reason string, generation int) string {
	return fmt.Sprintf("{type = %q, status = %q, reason = %q, message = 'why', observedGeneration = %d},", name, status, reason, generation)
}

// health runs a health check script with the Lua libraries that Argo CD loads:
// https://github.com/argoproj/argo-cd/blob/master/util/lua/lua.go
func health(g Gomega, script, object string) string {
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	for name, open := range map[string]lua.LGFunction{lua.BaseLibName: lua.OpenBase, lua.TabLibName: lua.OpenTable} {
		g.Expect(state.CallByParam(lua.P{Fn: state.NewFunction(open), Protect: true}, lua.LString(name))).To(Succeed())
	}
	g.Expect(state.DoString("obj = " + object + "\n" + script)).To(Succeed())
	result, is := state.Get(-1).(*lua.LTable)
	g.Expect(is).To(BeTrue())
	return fmt.Sprintf("%s: %s", result.RawGetString("status"), result.RawGetString("message"))
}

// Terraform fails if a finalizer that is not in the manifest appears after the apply.
func TestTerraformExampleIncludesManagerFinalizer(t *testing.T) {
	g := NewWithT(t)
	example, err := os.ReadFile("../../examples/gitops/scheduledmachine.tf")
	g.Expect(err).NotTo(HaveOccurred())
	found := regexp.MustCompile(`finalizers = \["(.*?)"\]`).FindSubmatch(example)
	g.Expect(found).To(HaveLen(2))
	g.Expect(string(found[1])).To(Equal(v1alpha1.ScheduledMachineFinalizer))
	g.Expect(string(example)).To(And(ContainSubstring(v1alpha1.NodeGateFinalizer), ContainSubstring(v1alpha1.AetherAddonFinalizer)))
}
