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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var (
	agentDigest = "sha256:" + strings.Repeat("a", 64)
	guardDigest = "sha256:" + strings.Repeat("b", 64)
	bothDigests = map[string]string{"aether-agent": agentDigest, "aether-guard": guardDigest}
)

func TestReadPinsUsesOnlyTheDigestsOfTheManagersVersion(t *testing.T) {
	g := NewWithT(t)
	environment := map[string]string{}
	getenv := func(name string) string { return environment[name] }
	g.Expect(ReadPins(getenv, "v1")).To(Equal(Pins{Digests: map[string]string{}}))

	environment["RELATED_IMAGE_AETHER_AGENT"] = "ghcr.io/team/aether-agent:v1@" + agentDigest
	environment["RELATED_IMAGE_AETHER_GUARD"] = "ghcr.io/team/aether-guard:v1@" + guardDigest
	g.Expect(ReadPins(getenv, "v1")).To(Equal(Pins{Registry: "ghcr.io/team", Digests: bothDigests}))
	g.Expect(ReadPins(getenv, "v2")).To(Equal(Pins{Registry: "ghcr.io/team", Digests: map[string]string{}}))

	environment["RELATED_IMAGE_AETHER_GUARD"] = "ghcr.io/team/aether-guard:v1@sha256:short"
	g.Expect(ReadPins(getenv, "v1")).Error().To(MatchError(ContainSubstring("RELATED_IMAGE_AETHER_GUARD must have the form")))
}

func TestPinnedRendererAddsDigestsOnlyToDefaultImages(t *testing.T) {
	g := NewWithT(t)
	r := NewRenderer(manifests.Files, manifests.ReleaseFor, "mirror.example.org", "v1", bothDigests)
	for _, render := range []func(v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error){r.Install, r.Uninstall} {
		objects, err := render(v1alpha1.AetherSpec{})
		g.Expect(err).NotTo(HaveOccurred())
		pod := find[appsv1.DaemonSet](g, objects, "DaemonSet").Spec.Template.Spec
		g.Expect(append(pod.InitContainers, pod.Containers...)).To(HaveEach(HaveField("Image", "mirror.example.org/aether-agent:v1@"+agentDigest)))
	}
	for override, want := range map[string]string{
		"":                      "mirror.example.org/aether-guard:v1@" + guardDigest,
		"example.com/guard:own": "example.com/guard:own",
	} {
		objects, err := r.Install(v1alpha1.AetherSpec{Images: v1alpha1.AetherImages{Guard: override}})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(find[appsv1.Deployment](g, objects, "Deployment").Spec.Template.Spec.Containers[0].Image).To(Equal(want))
	}
}

// An AetherAddon rolls out gradually only if the release name changes, so new digests must change that name.
func TestPinnedRendererHasItsOwnRelease(t *testing.T) {
	release := func(digests map[string]string) string {
		return NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Registry, "v1", digests).Release()
	}
	g := NewWithT(t)
	g.Expect(release(nil)).To(Equal(manifests.ReleaseFor(manifests.Registry, "v1")))
	g.Expect(release(bothDigests)).NotTo(Equal(release(nil)))
	g.Expect(release(bothDigests)).NotTo(Equal(release(map[string]string{"aether-agent": agentDigest})))
}
