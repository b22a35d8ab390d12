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

package guide_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const lendHosts = "docs/how-to/emergency-reclaim.md"

// saveLendingFiles saves the manifests of the page for the host provider, with a night that begins at the given time.
// In the list of hosts, the settings of each simulated host take the place of its address.
func saveLendingFiles(opens, closes time.Time, faults map[string]string) {
	GinkgoHelper()
	page, err := doctest.Read(lendHosts)
	Expect(err).NotTo(HaveOccurred())
	adapt := strings.NewReplacer(
		"Europe/Berlin", "UTC", "19:00", opens.Format("15:04"), "07:00", closes.Format("15:04"),
		"K0sWorkerConfigTemplate", "HostConfigTemplate", "RemoteMachine", "HostMachine",
		"{address: host-address, user: root, sshKeyRef: {name: lent-hosts-ssh}}", "{simulated: {host-address}}")
	for name, text := range page.Manifests {
		page.Manifests[name] = adapt.Replace(text)
	}
	Expect(page.Save(directory)).To(Succeed())

	var list strings.Builder
	for i := range 20 {
		name := fmt.Sprintf("pc-%03d", i+1)
		fmt.Fprintf(&list, "%s nodeName: %s, %s\n", name, name, faults[name])
	}
	Expect(os.WriteFile(filepath.Join(directory, "hosts.txt"), []byte(list.String()), 0o600)).To(Succeed())
}

var _ = It("The guide to lending hosts ends with a status that names only the failed hosts, and their causes", func() {
	now := &environment.Clock{}
	stop := expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	admin.Runs("kubectl delete scheduledpools,sharedschedules --all") // status would also list those of other specs.
	// The plugin uses the real time, which stays outside this window.
	opens := time.Now().UTC().Truncate(time.Hour).Add(2 * time.Hour)
	closes := opens.Add(12 * time.Hour)
	saveLendingFiles(opens, closes, map[string]string{"pc-004": "startError: no route to host", "pc-011": "joinAfter: 100h", "pc-017": "readyAfter: 100h"})
	admin.Follows(lendHosts, "Create the ScheduledMachines")
	host := func(name string) *v1alpha1.ScheduledMachine {
		return &v1alpha1.ScheduledMachine{ObjectMeta: named(name)}
	}
	hostsWith := func(readyReason string) func(Gomega) int {
		return func(g Gomega) (count int) {
			all := &v1alpha1.ScheduledMachineList{}
			g.Expect(env.Client.List(ctx, all)).To(Succeed())
			for i := range all.Items {
				if conditions.GetReason(&all.Items[i], v1alpha1.ReadyCondition) == readyReason {
					count++
				}
			}
			return count
		}
	}

	By("opening the window")
	now.Jump(opens)
	Eventually(hostsWith(v1alpha1.MachineReadyReason)).Should(Equal(17))
	Eventually(expectations.Message(ctx, env.Client, host("pc-004"), v1alpha1.ReadyCondition)).Should(ContainSubstring("no route to host"))
	Eventually(expectations.Get(ctx, env.Client, host("pc-011"))).Should(HaveField("Status.ProviderID", Not(BeEmpty())))
	Eventually(expectations.Condition(ctx, env.Client, host("pc-017"), v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))

	By("closing the window, and restarting the manager")
	now.Jump(closes)
	Eventually(hostsWith(v1alpha1.OutOfWindowReason)).Should(Equal(20))
	Expect(stop()).To(Succeed())
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	DeferCleanup(func() { admin.Runs("kubectl delete -f hosts.yaml -f shared.yaml") })
	// The edit shows when the new manager has written each status.
	admin.Runs(`sed 's/value: "true"/value: "yes"/' hosts.yaml | kubectl apply -f -`)
	admin.Runs("kubectl wait -f hosts.yaml --for=jsonpath={.status.observedGeneration}=2 --timeout=2m")

	admin.Follows(lendHosts, "Check in the morning")
	attention := regexp.MustCompile(`(?m)^  Cluster .*, sm/\S+: `)
	Expect(attention.FindAllString(admin.Runs("kubectl 5spot status"), -1)).To(HaveLen(3))
	Expect(admin.Runs("kubectl 5spot explain pc-004")).To(MatchRegexp("The last window failed.*no route to host"))

	By("testing a repair")
	admin.Runs(`kubectl patch sm pc-011 --type merge -p 'spec: {infrastructureSpec: {spec: {simulated: {joinAfter: 0s}}}}'`)
	now.Reset()
	admin.Follows(lendHosts, "Test a repair")
	Eventually(func() []string { return attention.FindAllString(admin.Runs("kubectl 5spot status"), -1) }).Should(ConsistOf(ContainSubstring("pc-017")))

	By("losing a night to a reclaim")
	expectations.Create(ctx, env.Client, environment.Override(expectations.Get(ctx, env.Client, host("pc-002"))(Default), v1alpha1.OverrideReclaimed, time.Time{}))
	verdict := func(g Gomega) string {
		return expectations.Get(ctx, env.Client, host("pc-002"))(g).Status.Verdict.Reason
	}
	Eventually(verdict).Should(Equal(v1alpha1.ReclaimedReason))
	now.Jump(closes)
	Eventually(verdict).Should(Equal(v1alpha1.LastWindowFailedReason))
	reclaim, err := doctest.ReadSection(lendHosts, "Reclaim a host")
	Expect(err).NotTo(HaveOccurred())
	admin.Runs(strings.Replace(reclaim.Commands[0].Line, "NAME", "pc-002", 1))
	Eventually(verdict).Should(Equal(v1alpha1.OutOfWindowReason))
})
