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

package runtimeextension_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// The unit tests of exp/extension cover the timing of the registration and its Events.
var _ = Describe("The ExtensionConfig", expectations.Periodic, func() {
	BeforeEach(func() {
		DeferCleanup(func() {
			discovered(0)
			reconcileClass(class)
		})
	})

	It("is deleted by a manager whose feature gate is off", func() {
		DeferCleanup(func() {
			setFeatureGate("true")
			restart()
		})
		setFeatureGate("false")
		restart()
		Eventually(expectations.Gone(ctx, env.Client, registered())).Should(BeTrue())
	})

	It("is deleted with the ValidatingWebhookConfiguration, although the admission policies stay", func() {
		owner := &admissionregistrationv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: config.Namespace + "-extension-owner"}}
		restart(func() {
			Expect(env.Client.Delete(ctx, owner)).To(Succeed())
			Eventually(expectations.Gone(ctx, env.Client, registered())).Should(BeTrue())
			Expect(env.Client.Create(ctx, owner)).To(Succeed())
		})
	})
})
