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

package aether

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestDetectRegistryFollowsTheManagerImage(t *testing.T) {
	for image, source := range map[string]string{
		"ghcr.io/5spot/cluster-api-addon-provider-5spot:v0.1.0":                                                                                "ghcr.io/5spot",
		"mirror.example.org/capi/cluster-api-addon-provider-5spot:v0.1.0":                                                                      "mirror.example.org/capi",
		"mirror.example.org:5000/a/b/cluster-api-addon-provider-5spot@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef": "mirror.example.org:5000/a/b",
		"mirror.example.org/capi/caap5spot:v0.1.0":                                                                                             "ghcr.io/5spot",
		"controller:latest": "ghcr.io/5spot",
	} {
		t.Run(image, func(t *testing.T) {
			g := NewWithT(t)
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "caap5spot-system", Name: "manager"}, Spec: corev1.PodSpec{
				Containers: []corev1.Container{{Name: "mesh", Image: "mesh.example.org/proxy:v1"}, {Name: "manager", Image: image}},
			}}
			g.Expect(DetectRegistry(t.Context(), fake.NewClientBuilder().WithObjects(pod).Build(), client.ObjectKeyFromObject(pod), "cluster-api-addon-provider-5spot", manifests.Source)).To(Equal(source))
			g.Expect(manifests.Source).To(Equal(manifests.Registry))

			objects, err := NewRenderer(manifests.Files, manifests.ReleaseFor, source, manifests.Version, nil).Install(v1alpha1.AetherSpec{Images: v1alpha1.AetherImages{Guard: "example.com/guard:own"}})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(find[appsv1.DaemonSet](g, objects, "DaemonSet").Spec.Template.Spec.Containers[0].Image).To(Equal(source + "/aether-agent:" + manifests.Version))
			g.Expect(find[appsv1.Deployment](g, objects, "Deployment").Spec.Template.Spec.Containers[0].Image).To(Equal("example.com/guard:own"))
		})
	}
}
