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

package capi_test

import (
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// This test does not check that the manager reconciles or uses its feature gates, because every suite with Machines
// covers that.
func TestManagerLifecycleAndStartErrors(t *testing.T) {
	g := NewWithT(t)
	cp, err := controlplane.Start(t.Context(), controlplane.Options{Name: "capi"})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cp.Stop()).To(Succeed()) })
	core, err := capi.Start(t.Context(), cp, capi.Options{Lean: true})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(core.Stop()).To(Succeed()) })

	scheme := runtime.NewScheme()
	g.Expect(runtimev1.AddToScheme(scheme)).To(Succeed())
	api, err := client.New(cp.Config(), client.Options{Scheme: scheme})
	g.Expect(err).NotTo(HaveOccurred())
	extension := &runtimev1.ExtensionConfig{ObjectMeta: metav1.ObjectMeta{Name: "refused"}, Spec: runtimev1.ExtensionConfigSpec{
		ClientConfig: runtimev1.ClientConfig{URL: "https://127.0.0.1:1"},
	}}
	// The API server needs a moment to start using new webhooks.
	g.Eventually(func() error { return api.Create(t.Context(), extension.DeepCopy(), client.DryRunAll) }, timeouts.Unit, "100ms").
		Should(MatchError(ContainSubstring("RuntimeSDK")), "exp/extension recognizes the error by this word")

	g.Expect(core.Stop()).To(Succeed())
	g.Expect(syscall.Kill(core.Process().Pid(), 0)).To(MatchError(syscall.ESRCH))

	_, err = capi.Start(t.Context(), cp, capi.Options{Lean: true, ExtraArgs: []string{"--no-such-flag"}})
	g.Expect(err).To(MatchError(And(ContainSubstring("starting capi-core on capi"), ContainSubstring("unknown flag: --no-such-flag"))))
}
