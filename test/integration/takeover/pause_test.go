//go:build extended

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

package takeover_test

import (
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// logInToPause returns a user who has only the permissions that the reference lists for pause and unpause.
func logInToPause(name string) terminal.User {
	GinkgoHelper()
	const patched = "scheduledmachines,scheduledpools,machinedeployments,machinepools"
	for verbs, resources := range map[string]string{"get,patch": patched, "list": patched + ",clusters,sharedschedules,bookings,scheduleoverrides"} {
		role := name + ":" + verbs
		kubectl("create", "clusterrole", role, "--verb="+verbs, "--resource="+resources)
		kubectl("create", "clusterrolebinding", role, "--clusterrole="+role, "--group="+name)
	}
	user := terminal.LogIn(ctx, env.Management, terminal.NewDirectory(ctx), "anna", name)
	for _, request := range []string{"patch scheduledpools", "list bookings"} {
		Eventually(user.Tries).WithArguments("kubectl auth can-i " + request).Should(Equal("yes\n"))
	}
	return user
}

// expectPauseToOutlast checks that the pause of a ScheduledPool survives further calls of sync and the end of its window.
func expectPauseToOutlast(name string, sync func(manifest string)) {
	GinkgoHelper()
	morning := now.TransitionTime()
	evening := morning.Add(10 * time.Hour)
	now.Jump(morning)
	md := environment.MachineDeployment(cluster, name, cluster, 1)
	md.Spec.Template.Annotations = withoutDrain()
	expectations.Create(ctx, env.Client, md)
	machines := expectations.WaitForMachines(ctx, env.Client, md, 1)

	declared := environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(morning, evening)
		sp.Spec.Inside = nil
	})
	declared.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("ScheduledPool"))
	sp := declared.DeepCopy()
	syncRevision := func(revision int) {
		declared.Labels = map[string]string{revisionLabel: fmt.Sprint(revision)}
		sync(writeManifest(declared))
	}
	syncRevision(1)
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sp) })
	Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))

	user := logInToPause(name)
	Expect(user.Runs("kubectl 5spot pause --all -A --reason 'suspected bug'")).To(ContainSubstring("sp/" + name + ": paused"))
	syncRevision(2)
	now.Jump(evening)
	syncRevision(3)
	Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Verdict", And(
		HaveField("Severity", v1alpha1.SeverityProblem), HaveField("Reason", v1alpha1.PoolSchedulePausedReason))))
	Consistently(expectations.PoolSize(ctx, env.Client, md)).Should(Equal("1"))
	Expect(expectations.WaitForMachines(ctx, env.Client, md, 1)).To(Equal(machines))
	Expect(user.Runs("kubectl 5spot status")).To(MatchRegexp(`Paused by anna since .* \(suspected bug\)`))

	user.Runs("kubectl 5spot unpause --all -A")
	expectations.WaitForMachines(ctx, env.Client, md, 0)
}

var _ = Describe("A paused pool keeps its Machines through closing time and a sync", func() {
	It("by Flux", func() {
		expectPauseToOutlast("paused-flux", func(manifest string) { run(gitOpsTool(binaries.Flux), manifest) })
	})
	It("by Argo CD", expectations.Periodic, func() {
		expectPauseToOutlast("paused-argocd", func(manifest string) { run(gitOpsTool(binaries.ArgoCD), manifest) })
	})
	for _, version := range binaries.HelmVersions {
		It("by Helm "+version, expectations.Periodic, func() {
			name := helm(version).name("paused")
			expectPauseToOutlast(name, func(manifest string) { helm(version).upgradeTo(name, manifest) })
		})
	}
})

var _ = It("Flux undoes an annotation by kubectl, unless it has the field manager of the manual", func() {
	s := &source{name: "annotated", schedule: "annotated"}
	withFlux(s)
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, s.manifest()) })
	annotate := func(flags ...string) map[string]string {
		kubectl(append([]string{"annotate", "-f", s.file(), clusterv1.PausedAnnotation + "="}, flags...)...)
		withFlux(s)
		return s.live(Default).GetAnnotations()
	}
	Expect(annotate()).NotTo(HaveKey(clusterv1.PausedAnnotation))
	Expect(annotate("--field-manager=flux-client-side-apply")).To(HaveKey(clusterv1.PausedAnnotation))
	kubectl("annotate", "-f", s.file(), clusterv1.PausedAnnotation+"-")
})
