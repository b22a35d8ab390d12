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

package config_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

// render returns the output of `kustomize build config/default`.
func render(g Gomega) (resmap.ResMap, []*unstructured.Unstructured) {
	rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), "default")
	g.Expect(err).NotTo(HaveOccurred())
	var objects []*unstructured.Unstructured
	for _, resource := range rendered.Resources() {
		content, err := resource.Map()
		g.Expect(err).NotTo(HaveOccurred())
		objects = append(objects, &unstructured.Unstructured{Object: content})
	}
	return rendered, objects
}

func TestComponentsHaveTheNamesAndLabelsThatClusterctlExpects(t *testing.T) {
	g := NewWithT(t)
	_, objects := render(g)
	for _, object := range objects {
		id := object.GetKind() + "/" + object.GetName()
		g.Expect(object.GetLabels()).To(HaveKeyWithValue("cluster.x-k8s.io/provider", config.ProviderName), id)
		switch object.GetKind() {
		case "ServiceAccount", "Role", "RoleBinding", "Deployment", "Service", "Issuer", "Certificate":
			g.Expect(object.GetNamespace()).To(Equal(config.Namespace), id)
			g.Expect(object.GetName()).To(HavePrefix(config.NamePrefix), id)
		case "Namespace":
			g.Expect(object.GetName()).To(Equal(config.Namespace))
		case "CustomResourceDefinition":
			// A CRD has no prefix, because its name must be its plural and its group.
			g.Expect(object.GetLabels()).To(And(
				HaveKeyWithValue("cluster.x-k8s.io/v1beta2", "v1alpha1"),
				HaveKeyWithValue("clusterctl.cluster.x-k8s.io", "")), id)
		case "ClusterRole", "ClusterRoleBinding", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration":
			g.Expect(object.GetNamespace()).To(BeEmpty(), id)
			g.Expect(object.GetName()).To(HavePrefix(config.Namespace+"-"), id)
		default:
			t.Errorf("%s: add this kind to the namespaced or the cluster-scoped list", id)
		}
	}
}

func TestPrinterColumnsReferToExistingFields(t *testing.T) {
	g := NewWithT(t)
	all, err := crds.ReadFiles("crd/bases")
	g.Expect(err).NotTo(HaveOccurred())
	columns := 0
	for _, crd := range all {
		for _, version := range crd.Spec.Versions {
			for _, column := range version.AdditionalPrinterColumns {
				columns++
				if column.JSONPath == ".metadata.creationTimestamp" {
					continue
				}
				at := *version.Schema.OpenAPIV3Schema
				for _, name := range strings.Split(strings.TrimPrefix(element.ReplaceAllString(column.JSONPath, ""), "."), ".") {
					if at.Items != nil {
						at = *at.Items.Schema
					}
					g.Expect(slices.Collect(maps.Keys(at.Properties))).To(ContainElement(name), "column %s of %s", column.Name, crd.Name)
					at = at.Properties[name]
				}
			}
		}
	}
	g.Expect(columns).To(BeNumerically(">", 0))
}

// element matches an index or filter in a JSONPath.
var element = regexp.MustCompile(`\[[^]]*\]`)

func TestComponentsReferenceOnlyExistingObjects(t *testing.T) {
	g := NewWithT(t)
	_, objects := render(g)
	defined := map[string]bool{}
	for _, object := range objects {
		defined[object.GetKind()+"/"+object.GetName()] = true
		if name, ok, _ := unstructured.NestedString(object.Object, "spec", "secretName"); ok {
			defined["Secret/"+name] = true
		}
	}
	var references int
	refer := func(from *unstructured.Unstructured, kind, name string) {
		references++
		g.Expect(defined).To(HaveKey(kind+"/"+name), "%s %s refers to a missing object", from.GetKind(), from.GetName())
	}
	for _, object := range objects {
		if name, ok, _ := unstructured.NestedString(object.Object, "roleRef", "name"); ok {
			kind, _, _ := unstructured.NestedString(object.Object, "roleRef", "kind")
			refer(object, kind, name)
		}
		subjects, _, _ := unstructured.NestedSlice(object.Object, "subjects")
		for _, subject := range subjects {
			g.Expect(subject).To(HaveKeyWithValue("namespace", config.Namespace))
			refer(object, subject.(map[string]any)["kind"].(string), subject.(map[string]any)["name"].(string))
		}
		if name, ok, _ := unstructured.NestedString(object.Object, "spec", "template", "spec", "serviceAccountName"); ok {
			refer(object, "ServiceAccount", name)
		}
		if name, ok, _ := unstructured.NestedString(object.Object, "spec", "policyName"); ok {
			refer(object, "ValidatingAdmissionPolicy", name)
		}
		if name, ok, _ := unstructured.NestedString(object.Object, "spec", "issuerRef", "name"); ok {
			refer(object, "Issuer", name)
		}
		if name, ok, _ := unstructured.NestedString(object.Object, "spec", "ca", "secretName"); ok {
			refer(object, "Secret", name)
		}
		hosts, _, _ := unstructured.NestedStringSlice(object.Object, "spec", "dnsNames")
		for _, host := range hosts {
			name, rest, _ := strings.Cut(host, ".")
			g.Expect(rest).To(HavePrefix(config.Namespace + ".svc"))
			refer(object, "Service", name)
		}
		volumes, _, _ := unstructured.NestedSlice(object.Object, "spec", "template", "spec", "volumes")
		for _, volume := range volumes {
			name, _, _ := unstructured.NestedString(volume.(map[string]any), "secret", "secretName")
			refer(object, "Secret", name)
		}
		rules, _, _ := unstructured.NestedSlice(object.Object, "rules")
		for _, rule := range rules {
			if resources, _, _ := unstructured.NestedStringSlice(rule.(map[string]any), "resources"); !slices.Contains(resources, "validatingadmissionpolicies") {
				continue
			}
			names, _, _ := unstructured.NestedStringSlice(rule.(map[string]any), "resourceNames")
			for _, name := range names {
				refer(object, "ValidatingAdmissionPolicy", strings.TrimSuffix(name, "-retained")) // The manager creates the "-retained" copies at run time.
			}
		}
	}
	g.Expect(references).To(BeNumerically(">=", 14))
}

func TestManagerMeetsClusterctlContractAndRestrictedPodSecurity(t *testing.T) {
	g := NewWithT(t)
	_, objects := render(g)
	deployment := &appsv1.Deployment{}
	for _, object := range objects {
		if object.GetKind() == "Deployment" {
			g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, deployment, true)).To(Succeed())
		}
	}
	pod := deployment.Spec.Template
	g.Expect(pod.Spec.Containers).To(HaveLen(1))
	manager := pod.Spec.Containers[0]
	g.Expect(manager.Name).To(Equal("manager"))
	g.Expect(manager.Image).NotTo(HavePrefix("controller:"), "the placeholder is replaced")
	g.Expect(pod.Labels).To(And(
		HaveKeyWithValue("cluster.x-k8s.io/provider", config.ProviderName),
		HaveKeyWithValue("control-plane", "controller-manager")))
	g.Expect(deployment.Spec.Selector.MatchLabels).To(Equal(pod.Labels))
	g.Expect(pod.Spec.Affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution).To(ConsistOf(
		HaveField("PodAffinityTerm.LabelSelector.MatchLabels", HaveKeyWithValue("control-plane", "controller-manager"))), "replicas prefer different Nodes")

	g.Expect(*pod.Spec.SecurityContext.RunAsNonRoot).To(BeTrue())
	g.Expect(*manager.SecurityContext.AllowPrivilegeEscalation).To(BeFalse())
	g.Expect(*manager.SecurityContext.ReadOnlyRootFilesystem).To(BeTrue())
	g.Expect(manager.SecurityContext.Capabilities.Drop).To(ConsistOf(BeEquivalentTo("ALL")))

	ports := map[string]bool{}
	for _, port := range manager.Ports {
		ports[port.Name] = true
	}
	health := intstr.FromString("healthz")
	g.Expect(ports).To(HaveKey(health.StrVal))
	g.Expect(manager.LivenessProbe.HTTPGet).To(HaveValue(Equal(corev1.HTTPGetAction{Path: "/healthz", Port: health})))
	g.Expect(manager.ReadinessProbe.HTTPGet).To(HaveValue(Equal(corev1.HTTPGetAction{Path: "/readyz", Port: health})))
	for _, object := range objects {
		if object.GetKind() == "Service" {
			service := &corev1.Service{}
			g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, service, true)).To(Succeed())
			g.Expect(service.Spec.Selector).To(Equal(pod.Labels))
			g.Expect(ports).To(HaveKey(service.Spec.Ports[0].TargetPort.String()))
		}
	}
}

// Cluster API sees a renewed Secret before the kubelet updates the Pod, so renewing the certificate or its CA must not
// invalidate the served certificate.
func TestExtensionCAStaysTrustedAcrossRenewals(t *testing.T) {
	g := NewWithT(t)
	_, objects := render(g)
	// spec returns the spec of the object of a kind that has the value at the path.
	spec := func(kind, value string, path ...string) map[string]any {
		at := slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool {
			found, _, _ := unstructured.NestedString(o.Object, path...)
			return o.GetKind() == kind && found == value
		})
		g.Expect(at).NotTo(Equal(-1), "%s with %s", kind, value)
		return objects[at].Object["spec"].(map[string]any)
	}
	serving := spec("Certificate", config.NamePrefix+"webhook-service-cert", "spec", "secretName")
	issuer := spec("Issuer", serving["issuerRef"].(map[string]any)["name"].(string), "metadata", "name")
	g.Expect(issuer).To(HaveKey("ca"))
	authority := spec("Certificate", issuer["ca"].(map[string]any)["secretName"].(string), "spec", "secretName")
	g.Expect(authority).To(And(HaveKeyWithValue("isCA", true), HaveKeyWithValue("privateKey", HaveKeyWithValue("rotationPolicy", "Never"))))
	lasts, err := time.ParseDuration(authority["duration"].(string))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(lasts.Hours()).To(BeNumerically(">=", 5*365*24))
}

// clusterctl substitutes variables in the whole file, including the regular expressions of the rules.
func TestComponentsSurviveClusterctlVariableSubstitution(t *testing.T) {
	g := NewWithT(t)
	rendered, _ := render(g)
	text, err := rendered.AsYaml()
	g.Expect(err).NotTo(HaveOccurred())
	withDefault := regexp.MustCompile(`^\$\{CAAP5SPOT_[A-Z_]+:=[^}]*\}`)
	var variables int
	for i, c := range string(text) {
		if c != '$' {
			continue
		}
		rest := string(text[i:])
		switch {
		case withDefault.MatchString(rest):
			variables++
		case strings.HasPrefix(rest, "${"), strings.HasPrefix(rest, "$$"):
			line, _, _ := strings.Cut(rest, "\n")
			t.Errorf("clusterctl would substitute this: %s", line)
		}
	}
	g.Expect(variables).To(BeNumerically(">", 0))
}

func TestEmbeddedObjectsMatchComponents(t *testing.T) {
	g := NewWithT(t)
	_, objects := render(g)
	rendered := map[string]*unstructured.Unstructured{}
	for _, object := range objects {
		switch object.GetKind() {
		case "CustomResourceDefinition", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding":
			rendered[object.GetKind()+"/"+object.GetName()] = object
		}
	}
	embedded := config.AdmissionPolicy()
	for _, crd := range config.CRDs() {
		embedded = append(embedded, crd)
	}
	g.Expect(embedded).To(HaveLen(len(rendered)))
	for _, object := range embedded {
		id := object.GetObjectKind().GroupVersionKind().Kind + "/" + object.GetName()
		g.Expect(rendered).To(HaveKey(id))
		g.Expect(object.GetLabels()).To(Equal(rendered[id].GetLabels()), id)
		twin := object.DeepCopyObject().(client.Object)
		g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(rendered[id].Object, twin, true)).To(Succeed())
		g.Expect(object).To(Equal(twin), id)
	}
}

// With force enabled, Flux treats status 422 as a change to an immutable field and recreates the object. A rejected typo
// would then delete the object.
func TestPoliciesRejectWithForbiddenInsteadOfInvalid(t *testing.T) {
	g := NewWithT(t)
	for _, object := range config.AdmissionPolicy() {
		if policy, is := object.(*admissionregistrationv1.ValidatingAdmissionPolicy); is {
			g.Expect(policy.Spec.Validations).To(HaveEach(HaveField("Reason", HaveValue(Equal(metav1.StatusReasonForbidden)))), policy.Name)
		}
	}
}
