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

package aetherinstallation

import (
	"fmt"
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestSelectCanaryNodesRequiresReadyLatestAgent(t *testing.T) {
	pod := func(node string, revision int, ready corev1.ConditionStatus) corev1.Pod {
		p := agentOn(node)
		p.Labels = map[string]string{appsv1.ControllerRevisionHashLabelKey: strconv.Itoa(revision)}
		p.CreationTimestamp = metav1.NewTime(noon.AddDate(0, 0, revision))
		p.Status.Conditions[0].Status = ready
		return p
	}
	NewWithT(t).Expect(selectCanaryNodes([]corev1.Pod{
		pod("outdated", 1, corev1.ConditionTrue), pod("unready", 2, corev1.ConditionFalse), pod("updated", 2, corev1.ConditionTrue),
		pod("updating", 1, corev1.ConditionTrue), pod("updating", 2, corev1.ConditionTrue),
	})).To(ConsistOf("updated"))
	NewWithT(t).Expect(selectCanaryNodes([]corev1.Pod{
		pod("outdated", 1, corev1.ConditionTrue), pod("broken", 2, corev1.ConditionFalse),
	})).To(BeEmpty(), "an old agent proves nothing about the update")
}

func TestNewCanaryIgnoresPlacementAndHostNetworkOfGuard(t *testing.T) {
	g := NewWithT(t)
	rendered, err := renderer.Install(v1alpha1.AetherSpec{Patches: []v1alpha1.Patch{{Patch: `{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: aether-guard, namespace: aether-system},
  spec: {template: {spec: {hostNetwork: true, nodeSelector: {pool: system}, imagePullSecrets: [{name: registry}]}}}}`}}})
	g.Expect(err).NotTo(HaveOccurred())
	canary, err := newCanary(rendered[indexOf(rendered, guardID)], agent.Name, "hash", []string{"worker"})
	g.Expect(err).NotTo(HaveOccurred())
	template := asTyped[appsv1.Deployment](canary).Spec.Template
	g.Expect(template.Spec.HostNetwork).To(BeFalse())
	g.Expect(template.Spec.ImagePullSecrets).To(HaveLen(1))
	placement := &appsv1.DaemonSet{Spec: appsv1.DaemonSetSpec{Template: template}}
	g.Expect(gate.ShouldRunAgent(placement, testNode("worker", "batch"))).To(BeTrue())
	g.Expect(gate.ShouldRunAgent(placement, testNode("other"))).To(BeFalse())
}

func TestNewCanaryRequestsNoResources(t *testing.T) {
	g := NewWithT(t)
	rendered, err := renderer.Install(v1alpha1.AetherSpec{})
	g.Expect(err).NotTo(HaveOccurred())
	canary, err := newCanary(rendered[indexOf(rendered, guardID)], agent.Name, "hash", nil)
	g.Expect(err).NotTo(HaveOccurred())

	resources := asTyped[appsv1.Deployment](canary).Spec.Template.Spec.Containers[0].Resources
	g.Expect(resources.Requests).To(HaveLen(2), "a missing request defaults to the limit")
	g.Expect([]bool{resources.Requests.Cpu().IsZero(), resources.Requests.Memory().IsZero()}).To(HaveEach(BeTrue()))
	g.Expect(resources.Limits).To(HaveKey(corev1.ResourceMemory))
}

func TestCanaryConditionBlamesAetherOnlyForItsOwnErrors(t *testing.T) {
	g := NewWithT(t)
	const cause = `a: Failed to create pod sandbox: failed to setup network for sandbox: plugin type=%q failed (add): cni-0f0f0f0f-0f0f-0f0f-0f0f-0f0f0f0f0f0f: no capacity`
	reason, message := canaryCondition(fmt.Sprintf(cause, agent.PluginType))
	g.Expect(reason).To(Equal(v1alpha1.PodRejectedReason))
	g.Expect(message).To(HavePrefix("Aether rejected the canary Pod on Node a: cni-<id>: no capacity. "))
	reason, message = canaryCondition(fmt.Sprintf(cause, "bridge"))
	g.Expect(reason).To(Equal(v1alpha1.StartingReason))
	g.Expect(message).To(HaveSuffix("no capacity"))
}

func TestNewCanaryHasNoCredentialsOfGuard(t *testing.T) {
	g := NewWithT(t)
	rendered, err := renderer.Install(v1alpha1.AetherSpec{Patches: []v1alpha1.Patch{{Patch: `{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: aether-guard, namespace: aether-system},
  spec: {template: {spec: {volumes: [{name: key, secret: {secretName: key}}], initContainers: [{name: login, image: login}], containers: [
    {name: proxy, image: proxy},
    {name: aether-guard, args: [--log-level=$(LEVEL)], envFrom: [{secretRef: {name: key}}], volumeMounts: [{name: key, mountPath: /key}]}]}}}}`}}})
	g.Expect(err).NotTo(HaveOccurred())
	canary, err := newCanary(rendered[indexOf(rendered, guardID)], agent.Name, "hash", nil)
	g.Expect(err).NotTo(HaveOccurred())
	pod := asTyped[appsv1.Deployment](canary).Spec.Template.Spec
	g.Expect(pod.ServiceAccountName).To(Equal(agent.Name))
	g.Expect(pod.AutomountServiceAccountToken).To(HaveValue(BeFalse()))
	g.Expect(pod.Containers).To(ConsistOf(HaveField("Name", agent.GuardName)))
	c := pod.Containers[0]
	g.Expect(c.Env).To(ConsistOf(corev1.EnvVar{Name: agent.CanaryEnv, Value: "true"}))
	g.Expect([]any{pod.Volumes, pod.InitContainers, c.Args, c.EnvFrom, c.VolumeMounts, c.Ports}).To(HaveEach(BeEmpty()))
}

// The spec can change again before the canary of the previous change is deleted.
func TestLastVerifiedHashIgnoresTheCanaryOfAnotherVersion(t *testing.T) {
	g := NewWithT(t)
	canary := &appsv1.Deployment{Status: appsv1.DeploymentStatus{UpdatedReplicas: 1, AvailableReplicas: 1}}
	canary.Spec.Template.Annotations = map[string]string{agentsAnnotation: "tested"}
	inv := &inventory{members: map[string]client.Object{canaryID: cachedObject{Object: canary}}}
	g.Expect(inv.lastVerifiedHash("tested")).To(Equal("tested"))
	g.Expect(inv.lastVerifiedHash("next")).To(BeEmpty())
}
