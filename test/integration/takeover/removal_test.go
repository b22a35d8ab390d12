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
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// switchedHost is a ScheduledMachine in Git whose commits differ only in the field killSwitch.
type switchedHost struct{ *v1alpha1.ScheduledMachine }

func newSwitchedHost(name string) switchedHost {
	sm := environment.ScheduledMachine(cluster, name)
	sm.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("ScheduledMachine"))
	sm.Spec.Schedule = environment.NeverOpen()
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })
	return switchedHost{sm}
}

func (h switchedHost) withKillSwitch() string {
	sm := h.DeepCopy()
	sm.Spec.KillSwitch = true
	return writeManifest(sm)
}

func (h switchedHost) withoutKillSwitch() string { return writeManifest(h.ScheduledMachine) }

func (h switchedHost) isKilled() bool {
	return expectations.Get(ctx, env.Client, h.DeepCopy())(Default).Spec.KillSwitch
}

var _ = Describe("A commit that only removes a field", expectations.Periodic, func() {
	expectApplied := func(name string, sync func(manifest string)) {
		GinkgoHelper()
		host := newSwitchedHost(name)
		sync(host.withKillSwitch())
		Expect(host.isKilled()).To(BeTrue())
		sync(host.withoutKillSwitch())
		Expect(host.isKilled()).To(BeFalse())
	}

	It("is applied by Argo CD with the settings of the guide", func() {
		expectApplied("argocd-removal", func(manifest string) { documentedApplication().autoSync(manifest) })
	})

	It("is applied by Flux", func() {
		expectApplied("flux-removal", func(manifest string) { run(gitOpsTool(binaries.Flux), manifest) })
	})

	for _, version := range binaries.HelmVersions {
		It("is applied by Helm "+version, func() {
			h := helm(version)
			release := h.name("removal")
			expectApplied(release, func(manifest string) { h.upgradeTo(release, manifest) })
		})
	}

	It("is ignored by Argo CD with only the guide's annotation, until the Application is switched and synced by hand", func() {
		host := newSwitchedHost("argocd-hidden-removal")
		documented := documentedApplication()
		clientSide := documented.withoutSyncOptions()
		clientSide.autoSync(host.withKillSwitch())
		Expect(clientSide.autoSync(host.withoutKillSwitch())).To(Equal("Synced"))
		Expect(documented.autoSync(host.withoutKillSwitch())).To(Equal("Synced"))
		Expect(host.isKilled()).To(BeTrue())

		documented.syncByHand(host.withoutKillSwitch())
		Expect(host.isKilled()).To(BeFalse())
	})
})
