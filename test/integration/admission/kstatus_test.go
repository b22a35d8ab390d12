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

package admission

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("Tools that use kstatus", func() {
	for kind, table := range tables {
		if kind == "ScheduleOverride" {
			continue // A ScheduleOverride has no status.
		}
		It("wait for a new "+kind+" until its controller has written its status", func(ctx context.Context) {
			const tool = client.FieldOwner("kustomize-controller")
			manifest := parse(table.valid)
			manifest.SetName("production") // An AetherInstallation must have the name of its Cluster.
			apply := func() string {
				GinkgoHelper()
				object := manifest.DeepCopy()
				Expect(admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), tool, client.ForceOwnership)).To(Succeed())
				return object.GetResourceVersion()
			}
			object := manifest.DeepCopy()
			expectSeen := func(want status.Status) {
				GinkgoHelper()
				Expect(admin.Get(ctx, client.ObjectKeyFromObject(object), object)).To(Succeed())
				result, err := status.Compute(object)
				Expect(err).NotTo(HaveOccurred())
				Expect(result.Status).To(Equal(want), result.Message)
			}
			apply()
			DeferCleanup(func(ctx context.Context) { Expect(admin.Delete(ctx, manifest.DeepCopy())).To(Succeed()) })
			expectSeen(status.InProgressStatus)
			again := apply() // This write stores the defaults.
			Expect(apply()).To(Equal(again), "a repeated apply changes nothing")
			expectSeen(status.InProgressStatus)
			Expect(admin.Status().Patch(ctx, object, client.RawPatch(types.MergePatchType, []byte(`{"status":{"observedGeneration":1}}`)))).To(Succeed())
			expectSeen(status.CurrentStatus)
		})
	}
})
