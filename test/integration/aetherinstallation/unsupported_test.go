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

package aetherinstallation_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var _ = Describe("A workload cluster without admission policies", func() {
	It("is reported as unsupported and receives no object", expectations.Periodic, func() {
		workload, err := env.AddWorkload(ctx, "old-server", controlplane.Options{ExtraArgs: controlplane.WithoutAdmissionPolicies()})
		Expect(err).NotTo(HaveOccurred())
		old := register(workload, "old")

		installation := install(old.object, "{}")
		waitForCondition(installation, "False/"+v1alpha1.UnsupportedClusterReason)
		Expect(installation.Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring("needs Kubernetes 1.30 or later"))))
		remove(installation)
		Expect(old.takeWrites()).To(BeEmpty())
	})
})
