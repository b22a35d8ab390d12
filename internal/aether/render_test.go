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
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// find returns the only object of a kind, converted to its Go type.
func find[T any](g Gomega, objects []*unstructured.Unstructured, kind string) *T {
	var found []*T
	for _, o := range objects {
		if o.GetKind() == kind {
			typed := new(T)
			g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, typed, true)).To(Succeed())
			found = append(found, typed)
		}
	}
	g.Expect(found).To(HaveLen(1), kind)
	return found[0]
}

const every = `
images: {agent: "registry.example.com:5000/a/agent:v2", guard: "registry.example.com/guard@sha256:0123"}
agent:
  tolerations: [{key: gpu, operator: Exists}]
  cniConfDir: /var/snap/cni/net.d
  cniBinDir: /var/snap/cni/bin
  conflistReassert: false
  healthPort: 19441
  metricsPort: 19442
  resources: {requests: {cpu: 20m}}
guard: {replicas: 3, maxClosed: 10%, resources: {limits: {memory: 1Gi}}}
patches:
- patch: |-
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: aether-agent, namespace: aether-system}
    spec: {template: {spec: {imagePullSecrets: [{name: registry}]}}}
- target: {group: apps, kind: DaemonSet|Deployment}
  patch: '[{"op": "add", "path": "/metadata/annotations", "value": {"team": "net"}}]'
- target: {kind: DaemonSet}
  patch: '[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "last-word"}]'
`

func spec(g Gomega, text string) v1alpha1.AetherSpec {
	var s v1alpha1.AetherSpec
	g.Expect(yaml.UnmarshalStrict([]byte(text), &s)).To(Succeed())
	return s
}

func TestInstallAppliesEveryField(t *testing.T) {
	g := NewWithT(t)
	objects, err := defaultRenderer().Install(spec(g, every))
	g.Expect(err).NotTo(HaveOccurred())

	ds := find[appsv1.DaemonSet](g, objects, "DaemonSet")
	pod := ds.Spec.Template.Spec
	g.Expect(pod.InitContainers[0].Image).To(Equal("registry.example.com:5000/a/agent:v2"))
	g.Expect(pod.InitContainers[0].Args).To(Equal([]string{"install"}))
	g.Expect(pod.Containers[0].Image).To(Equal("last-word"))
	g.Expect(pod.Containers[0].Args).To(Equal([]string{"--cni-conflist-reassert=false", "--metrics-bind-address=:19442"}))
	g.Expect(pod.Containers[0].Resources).To(Equal(corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("20m")},
	}))
	g.Expect(pod.Tolerations).To(Equal([]corev1.Toleration{
		{Key: "aether.io/agent-not-ready", Operator: corev1.TolerationOpExists},
		{Key: "gpu", Operator: corev1.TolerationOpExists},
	}))
	folders := map[string]string{}
	for _, volume := range pod.Volumes {
		folders[volume.Name] = volume.HostPath.Path
	}
	g.Expect(folders).To(Equal(map[string]string{
		"cni-conf": "/var/snap/cni/net.d", "cni-bin": "/var/snap/cni/bin", "run": "/run/aether", "netns": "/var/run/netns", "runtimes": "/run",
	}))
	g.Expect(pod.Containers[0].Env).To(ContainElements(
		corev1.EnvVar{Name: "CNI_CONF_DIR", Value: "/var/snap/cni/net.d"}, corev1.EnvVar{Name: "CNI_BIN_DIR", Value: "/var/snap/cni/bin"},
	))
	expectProbesOn(g, pod.Containers[0], 19441)
	g.Expect(pod.ImagePullSecrets).To(Equal([]corev1.LocalObjectReference{{Name: "registry"}}))

	guard := find[appsv1.Deployment](g, objects, "Deployment")
	g.Expect(guard.Annotations).To(HaveKeyWithValue("team", "net"))
	g.Expect(ds.Annotations).To(HaveKeyWithValue("team", "net"))
	g.Expect(guard.Spec.Replicas).To(Equal(ptr.To[int32](3)))
	g.Expect(guard.Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example.com/guard@sha256:0123"))
	g.Expect(guard.Spec.Template.Spec.Containers[0].Args).To(Equal([]string{"--max-closed=10%"}))
	g.Expect(guard.Spec.Template.Spec.Containers[0].Resources).To(Equal(corev1.ResourceRequirements{
		Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")},
	}))
}

// expectProbesOn expects the agent to listen on the port that the kubelet probes.
func expectProbesOn(g Gomega, container corev1.Container, port int32) {
	g.Expect(container.Env).To(ContainElement(corev1.EnvVar{Name: "HEALTH_PORT", Value: strconv.Itoa(int(port))}))
	for path, probe := range map[string]*corev1.Probe{"/readyz": container.ReadinessProbe, "/healthz": container.LivenessProbe} {
		g.Expect(probe.HTTPGet).To(HaveValue(Equal(corev1.HTTPGetAction{Host: "127.0.0.1", Port: intstr.FromInt32(port), Path: path})))
	}
}

func TestInstallUsesDefaultsForAnEmptySpec(t *testing.T) {
	g := NewWithT(t)
	objects, err := defaultRenderer().Install(v1alpha1.AetherSpec{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(find[appsv1.Deployment](g, objects, "Deployment").Spec.Template.Spec.Containers[0].Image).To(Equal("ghcr.io/5spot/aether-guard:" + manifests.Version))
	ds := find[appsv1.DaemonSet](g, objects, "DaemonSet").Spec.Template.Spec
	g.Expect(ds.Containers[0].Image).To(Equal("ghcr.io/5spot/aether-agent:" + manifests.Version))
	g.Expect(ds.Containers[0].Args).To(BeEmpty())
	g.Expect(ds.Containers[0].Env).To(ContainElement(corev1.EnvVar{Name: "AETHER_MANAGED", Value: "true"}))
	g.Expect(ds.Tolerations).To(ContainElement(corev1.Toleration{Operator: corev1.TolerationOpExists}))
	g.Expect(ds.Volumes[0].HostPath.Path).To(Equal("/etc/cni/net.d"))
}

func TestUninstallOverridesPatches(t *testing.T) {
	g := NewWithT(t)
	asked := spec(g, every)
	asked.Patches = append(asked.Patches, spec(g, `
patches:
- target: {kind: PodDisruptionBudget}
  patch: "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: any}, $patch: delete}"
- target: {kind: DaemonSet}
  patch: '[{"op": "replace", "path": "/spec/template/spec/initContainers/0/args", "value": ["install"]}]'
`).Patches...)
	objects, err := defaultRenderer().Uninstall(asked)
	g.Expect(err).NotTo(HaveOccurred())
	ds := find[appsv1.DaemonSet](g, objects, "DaemonSet")
	g.Expect(ds.Spec.Template.Spec.InitContainers[0].Args).To(Equal([]string{"uninstall"}))
	g.Expect(ds.Spec.Template.Spec.InitContainers[0].Image).To(Equal("registry.example.com:5000/a/agent:v2"))
	g.Expect(ds.Spec.Template.Spec.ImagePullSecrets).NotTo(BeEmpty())
	expectProbesOn(g, ds.Spec.Template.Spec.Containers[0], 19441)
	for _, o := range objects {
		g.Expect(o.GetKind()).NotTo(BeElementOf("Deployment", "PodDisruptionBudget"))
	}
}

func TestInstallDropsUIDAndResourceVersion(t *testing.T) {
	g := NewWithT(t)
	objects, err := defaultRenderer().Install(spec(g, `
patches:
- patch: |-
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: aether-agent, namespace: aether-system, uid: 0c9d, resourceVersion: "7", labels: {team: net}}
`))
	g.Expect(err).NotTo(HaveOccurred())
	ds := find[appsv1.DaemonSet](g, objects, "DaemonSet")
	g.Expect(ds.Labels).To(HaveKeyWithValue("team", "net"))
	g.Expect([]string{string(ds.UID), ds.ResourceVersion}).To(HaveEach(BeEmpty()))
}

// If the order of the patches varied, a restarted manager would apply unchanged objects again.
func TestFieldPatchesAreDeterministic(t *testing.T) {
	g := NewWithT(t)
	r, all := defaultRenderer(), spec(g, every)
	first := r.fieldPatches(all)
	for range 200 { // Repeat often, because a small map usually iterates in the same order.
		g.Expect(r.fieldPatches(all)).To(Equal(first))
	}
}

func TestInstallChangesOnlyTheHashOfChangedObjects(t *testing.T) {
	g := NewWithT(t)
	hashes := func(s v1alpha1.AetherSpec) map[string]string {
		objects, err := defaultRenderer().Install(s)
		g.Expect(err).NotTo(HaveOccurred())
		all := map[string]string{}
		for _, o := range objects {
			all[o.GetKind()+o.GetNamespace()+o.GetName()] = o.GetAnnotations()[v1alpha1.SourceHashAnnotation]
		}
		return all
	}
	before := hashes(v1alpha1.AetherSpec{})
	after := hashes(v1alpha1.AetherSpec{Guard: v1alpha1.AetherGuard{Replicas: ptr.To[int32](1)}, DeletionPolicy: v1alpha1.DeletionPolicyOrphan})
	var changed []string
	for id, hash := range after {
		if before[id] != hash {
			changed = append(changed, id)
		}
	}
	g.Expect(changed).To(Equal([]string{"Deploymentaether-systemaether-guard"}))
}

func TestRendererNamesTheInvalidPatch(t *testing.T) {
	const good = `{target: {kind: DaemonSet}, patch: '[{"op": "add", "path": "/metadata/labels/a", "value": "b"}]'}`
	for name, test := range map[string]struct{ patch, message string }{
		"not a patch":                              {`{patch: "hello"}`, "spec.patches[1].patch"},
		"patches a nonexistent object":             {`{patch: "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: other}}"}`, "spec.patches[1].patch"},
		"a nonexistent path":                       {`{target: {kind: DaemonSet}, patch: '[{"op": "remove", "path": "/spec/nothing"}]'}`, "spec.patches[1].patch"},
		"a target that matches nothing":            {`{target: {kind: Daemonset}, patch: '[{"op": "remove", "path": "/spec"}]'}`, "matches none of Aether's objects"},
		"an invalid target":                        {`{target: {name: "("}, patch: '[{"op": "remove", "path": "/spec"}]'}`, "spec.patches[1].target"},
		"deletes the DaemonSet":                    {`{patch: "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: aether-agent, namespace: aether-system}, $patch: delete}"}`, "spec.patches[1].patch: Invalid value: must not delete, rename or move DaemonSet aether-agent"},
		"renames the DaemonSet":                    {`{target: {kind: DaemonSet}, patch: '[{"op": "replace", "path": "/metadata/name", "value": "other"}]'}`, "must not delete, rename or move DaemonSet"},
		"moves the DaemonSet to another namespace": {`{target: {kind: DaemonSet}, patch: '[{"op": "replace", "path": "/metadata/namespace", "value": "other"}]'}`, "must not delete, rename or move DaemonSet"},
		"deletes the Namespace":                    {`{patch: "{apiVersion: v1, kind: Namespace, metadata: {name: aether-system}, $patch: delete}"}`, "must not delete, rename or move Namespace aether-system"},
		"aliases":                                  {`{patch: "{a: &a [x, x], b: &b [*a, *a], c: [*b, *b]}"}`, "spec.patches[1].patch: Invalid value: YAML aliases are not allowed"},
		"aliases in a second document":             {`{patch: "a: b\n---\na: &a b\nc: *a"}`, "YAML aliases are not allowed"},
		"repeated copy operations":                 {`{target: {kind: DaemonSet}, patch: '[` + strings.Repeat(`{"op": "copy", "from": "/spec", "path": "/spec/a"}, `, 30) + `{"op": "remove", "path": "/spec/a"}]'}`, "Unable to complete the copy"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := defaultRenderer().Install(spec(g, "patches: ["+good+", "+test.patch+"]"))
			g.Expect(err).To(MatchError(ContainSubstring(test.message)))
			g.Expect(err).NotTo(MatchError(ContainSubstring("hello")), "the error goes into an Event, and must not reveal the patch")
			_, err = defaultRenderer().Uninstall(spec(g, "patches: ["+good+", "+test.patch+"]"))
			g.Expect(err).To(MatchError(ContainSubstring(test.message)))
			t.Log(err)
		})
	}
}

func TestRenderersAreIndependent(t *testing.T) {
	g := NewWithT(t)
	releases := map[string]bool{}
	for _, images := range []struct{ registry, tag string }{{manifests.Registry, "v1"}, {"mirror.example.org", "v1"}, {manifests.Registry, "v2"}} {
		r := NewRenderer(manifests.Files, manifests.ReleaseFor, images.registry, images.tag, nil)
		objects, err := r.Install(v1alpha1.AetherSpec{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(find[appsv1.DaemonSet](g, objects, "DaemonSet").Spec.Template.Spec.Containers[0].Image).To(Equal(images.registry + "/aether-agent:" + images.tag))
		releases[r.Release()] = true
	}
	g.Expect(releases).To(HaveLen(3))
	g.Expect(defaultRenderer().Release()).To(Equal(manifests.Release()))
}

func TestInstallAddsGuardTolerationsToTheDefaults(t *testing.T) {
	g := NewWithT(t)
	tolerations := func(text string) []corev1.Toleration {
		objects, err := defaultRenderer().Install(spec(g, text))
		g.Expect(err).NotTo(HaveOccurred())
		return find[appsv1.Deployment](g, objects, "Deployment").Spec.Template.Spec.Tolerations
	}
	g.Expect(tolerations("guard: {tolerations: [{key: workload, value: batch}]}")).To(Equal(
		append(tolerations("{}"), corev1.Toleration{Key: "workload", Value: "batch"})))
}

func BenchmarkRender(b *testing.B) {
	r := defaultRenderer()
	for name, f := range map[string]func(string, v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error){"uncached": r.render, "cached": r.renderCached} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := f(manifests.Base, v1alpha1.AetherSpec{}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func defaultRenderer() *Renderer {
	return NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil)
}
