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

package manifests_test

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// files copies the embedded manifests to an in-memory file system for kustomize.
func files(g Gomega) filesys.FileSystem {
	copied := filesys.MakeFsInMemory()
	g.Expect(fs.WalkDir(manifests.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := manifests.Files.ReadFile(name)
		if err != nil {
			return err
		}
		return copied.WriteFile(name, data)
	})).To(Succeed())
	return copied
}

// render returns the output of `kustomize build` by kind and name. It rejects unknown fields.
func render(g Gomega, from filesys.FileSystem, folder string) map[string]client.Object {
	rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(from, folder)
	g.Expect(err).NotTo(HaveOccurred())
	objects := map[string]client.Object{}
	for _, resource := range rendered.Resources() {
		content, err := resource.Map()
		g.Expect(err).NotTo(HaveOccurred())
		gvk := resource.GetGvk()
		object, err := clientgoscheme.Scheme.New(schema.GroupVersionKind{Group: gvk.Group, Version: gvk.Version, Kind: gvk.Kind})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(content, object, true)).To(Succeed(), resource.GetName())
		objects[gvk.Kind+"/"+path.Join(resource.GetNamespace(), resource.GetName())] = object.(client.Object)
	}
	return objects
}

func get[T client.Object](g Gomega, objects map[string]client.Object, id string) T {
	g.Expect(objects).To(HaveKey(id))
	return objects[id].(T)
}

const (
	daemonSet  = "DaemonSet/aether-system/aether-agent"
	deployment = "Deployment/aether-system/aether-guard"
)

func TestManifestNamesMatchGoConstants(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	g.Expect(objects).To(HaveKey("Namespace/" + agent.Namespace))
	for id, name := range map[string]string{daemonSet: agent.Name, deployment: agent.GuardName} {
		g.Expect(id).To(HaveSuffix(agent.Namespace + "/" + name))
		g.Expect(objects).To(HaveKey("ServiceAccount/" + agent.Namespace + "/" + name))
	}
	ds := get[*appsv1.DaemonSet](g, objects, daemonSet)
	g.Expect(ds.Spec.Template.Labels).To(HaveKeyWithValue(agent.NameLabel, agent.Name))
	g.Expect(ds.Spec.Selector.MatchLabels).To(Equal(map[string]string{agent.NameLabel: agent.Name}))

	mounts := map[string]string{}
	volumes := map[string]string{}
	for _, volume := range ds.Spec.Template.Spec.Volumes {
		volumes[volume.Name] = volume.HostPath.Path
	}
	for _, container := range append(ds.Spec.Template.Spec.InitContainers, ds.Spec.Template.Spec.Containers...) {
		for _, mount := range container.VolumeMounts {
			mounts[mount.MountPath] = volumes[mount.Name]
		}
	}
	g.Expect(mounts).To(Equal(map[string]string{
		conflist.Dir:        "/etc/cni/net.d",
		"/host/opt/cni/bin": "/opt/cni/bin",
		agent.RunDir:        agent.RunDir,
		"/var/run/netns":    "/var/run/netns",
		"/host/run":         "/run",
	}))
}

func TestManifestImagesAndCommandsMatchTheBuild(t *testing.T) {
	g := NewWithT(t)
	commands := map[string][]string{}
	for _, spec := range image.Release() {
		for _, binary := range spec.Binaries {
			commands["ghcr.io/5spot/"+spec.Name+":v1.2.3"] = append(commands["ghcr.io/5spot/"+spec.Name+":v1.2.3"], binary.Path)
		}
	}
	sources := files(g)
	g.Expect(sources.WriteFile("release/kustomization.yaml", []byte(`
resources: [../base]
images:
- {name: ghcr.io/5spot/aether-agent, newTag: v1.2.3}
- {name: ghcr.io/5spot/aether-guard, newTag: v1.2.3}
`))).To(Succeed())
	objects := render(g, sources, "release")
	agents := get[*appsv1.DaemonSet](g, objects, daemonSet).Spec.Template.Spec
	guards := get[*appsv1.Deployment](g, objects, deployment).Spec.Template.Spec
	for _, container := range slices.Concat(agents.InitContainers, agents.Containers, guards.Containers) {
		g.Expect(commands).To(HaveKey(container.Image))
		g.Expect(container.Command).To(HaveLen(1))
		g.Expect(commands[container.Image]).To(ContainElement(container.Command[0]))
	}
}

func TestAgentAndGuardTolerateTheStartupTaint(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	tolerates := ContainElement(corev1.Toleration{Key: gate.TaintKey, Operator: corev1.TolerationOpExists})
	g.Expect(get[*appsv1.DaemonSet](g, objects, daemonSet).Spec.Template.Spec.Tolerations).To(tolerates)
	g.Expect(get[*appsv1.Deployment](g, objects, deployment).Spec.Template.Spec.Tolerations).To(tolerates)
}

// The agent cannot run on unsupported Nodes, so the guard would gate them forever. All other Nodes get an agent, whatever
// their taints.
func TestDaemonSetExcludesUnsupportedNodes(t *testing.T) {
	ds := get[*appsv1.DaemonSet](NewWithT(t), render(NewWithT(t), files(NewWithT(t)), manifests.Base), daemonSet)
	for _, row := range []struct {
		os, architecture, key, value string
		want                         bool
	}{
		{"linux", "amd64", "", "", true},
		{"linux", "arm64", "eks.amazonaws.com/compute-type", "ec2", true},
		{"linux", "s390x", "", "", false},
		{"windows", "amd64", "", "", false},
		{"linux", "amd64", "eks.amazonaws.com/compute-type", "fargate", false},
		{"linux", "amd64", "type", "virtual-kubelet", false},
	} {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", Labels: map[string]string{
			corev1.LabelOSStable: row.os, corev1.LabelArchStable: row.architecture, row.key: row.value,
		}}, Spec: corev1.NodeSpec{Taints: []corev1.Taint{
			{Key: "node-role.kubernetes.io/control-plane", Effect: corev1.TaintEffectNoSchedule},
			{Key: "workload", Value: "batch", Effect: corev1.TaintEffectNoExecute},
		}}}
		NewWithT(t).Expect(gate.ShouldRunAgent(ds, node)).To(Equal(row.want), "%+v", row)
	}
}

func TestClusterAPIDrainsNodesWithoutWaitingForTheGuard(t *testing.T) {
	g := NewWithT(t)
	guard := get[*appsv1.Deployment](g, render(g, files(g), manifests.Base), deployment).Spec.Template
	g.Expect(guard.Labels[clusterv1.PodDrainLabel]).To(BeEquivalentTo(strings.ToLower(string(clusterv1.MachineDrainRuleDrainBehaviorSkip))))
}

// On a full Node, an additional Pod with a system priority preempts a running Pod.
func TestUpdatesNeedNoRoomForAnotherPod(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	ds := get[*appsv1.DaemonSet](g, objects, daemonSet)
	g.Expect(ds.Spec.UpdateStrategy.RollingUpdate.MaxSurge.String()).To(Equal("0"))
	g.Expect(ds.Spec.MinReadySeconds).To(BeNumerically(">", 0), "an agent that crashes after its start must stop the update")

	guard := get[*appsv1.Deployment](g, objects, deployment)
	g.Expect(guard.Spec.Strategy.RollingUpdate.MaxSurge.String()).To(Equal("0"))
	class := get[*schedulingv1.PriorityClass](g, objects, "PriorityClass/"+guard.Spec.Template.Spec.PriorityClassName)
	g.Expect(class.PreemptionPolicy).To(HaveValue(Equal(corev1.PreemptNever)))
}

// With a patch that sets maxSurge, a new agent starts beside the running one.
func TestDaemonSetReservesNoHostPort(t *testing.T) {
	g := NewWithT(t)
	pod := get[*appsv1.DaemonSet](g, render(g, files(g), manifests.Base), daemonSet).Spec.Template.Spec
	g.Expect(pod.HostNetwork).To(BeTrue())
	g.Expect(pod.Containers).To(HaveEach(HaveField("Ports", BeEmpty())), "the scheduler would not place both agents on one Node")
}

// A restart cannot repair a CNI configuration, and no Pod starts while the agent restarts.
func TestAgentProbesCheckTheCNIConfigurationOnlyForReadiness(t *testing.T) {
	g := NewWithT(t)
	container := get[*appsv1.DaemonSet](g, render(g, files(g), manifests.Base), daemonSet).Spec.Template.Spec.Containers[0]
	g.Expect(container.ReadinessProbe.HTTPGet.Path).To(Equal("/readyz"))
	g.Expect(container.LivenessProbe.HTTPGet.Path).To(Equal("/healthz"))
}

// The kubelet evicts no critical Pod. GKE admits such a Pod only if a ResourceQuota names its priority class.
func TestAgentIsCriticalAndItsNamespaceAdmitsIt(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	class := get[*appsv1.DaemonSet](g, objects, daemonSet).Spec.Template.Spec.PriorityClassName
	g.Expect(class).To(Equal("system-node-critical"))

	quota := get[*corev1.ResourceQuota](g, objects, "ResourceQuota/aether-system/aether")
	g.Expect(quota.Spec.ScopeSelector.MatchExpressions).To(ConsistOf(HaveField("Values", ContainElement(class))))
	namespace := get[*corev1.Namespace](g, objects, "Namespace/aether-system")
	g.Expect(namespace.Labels).To(HaveKeyWithValue("pod-security.kubernetes.io/enforce", "privileged"))
}

func TestContainersHaveMinimalPrivileges(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	agents := get[*appsv1.DaemonSet](g, objects, daemonSet).Spec.Template.Spec
	guards := get[*appsv1.Deployment](g, objects, deployment).Spec.Template.Spec
	for _, container := range slices.Concat(agents.InitContainers, agents.Containers, guards.Containers) {
		security := container.SecurityContext
		g.Expect(*security.ReadOnlyRootFilesystem).To(BeTrue(), container.Name)
		g.Expect(*security.AllowPrivilegeEscalation).To(BeFalse(), container.Name)
		g.Expect(security.Privileged).To(BeNil(), container.Name)
		g.Expect(security.Capabilities.Drop).To(ConsistOf(BeEquivalentTo("ALL")), container.Name)
		g.Expect(container.Resources.Requests).To(And(HaveKey(corev1.ResourceCPU), HaveKey(corev1.ResourceMemory)), container.Name)
		g.Expect(container.Resources.Limits).To(HaveKey(corev1.ResourceMemory), "%s: a ResourceQuota can require a memory limit", container.Name)
	}
	g.Expect(*guards.SecurityContext.RunAsNonRoot).To(BeTrue())
	g.Expect(guards.Containers[0].SecurityContext.Capabilities.Add).To(BeEmpty())

	rules := 0
	for id, object := range objects {
		var list []rbacv1.PolicyRule
		switch role := object.(type) {
		case *rbacv1.ClusterRole:
			list = role.Rules
		case *rbacv1.Role:
			list = role.Rules
		}
		for _, rule := range list {
			rules++
			g.Expect(strings.Join(slices.Concat(rule.APIGroups, rule.Resources, rule.Verbs), " ")).NotTo(ContainSubstring("*"), id)
		}
	}
	g.Expect(rules).To(BeNumerically(">", 5))
}

func TestManifestsReferenceOnlyExistingObjects(t *testing.T) {
	g := NewWithT(t)
	objects := render(g, files(g), manifests.Base)
	references := 0
	refer := func(from, to string) {
		references++
		g.Expect(objects).To(HaveKey(to), from)
	}
	bind := func(from, namespace string, ref rbacv1.RoleRef, subjects []rbacv1.Subject) {
		refer(from, path.Join(ref.Kind, namespace, ref.Name))
		for _, subject := range subjects {
			refer(from, path.Join(subject.Kind, subject.Namespace, subject.Name))
		}
	}
	for id, object := range objects {
		switch o := object.(type) {
		case *rbacv1.ClusterRoleBinding:
			bind(id, "", o.RoleRef, o.Subjects)
		case *rbacv1.RoleBinding:
			bind(id, o.Namespace, o.RoleRef, o.Subjects)
		case *admissionregistrationv1.ValidatingAdmissionPolicyBinding:
			refer(id, "ValidatingAdmissionPolicy/"+o.Spec.PolicyName)
		case *appsv1.DaemonSet:
			refer(id, path.Join("ServiceAccount", o.Namespace, o.Spec.Template.Spec.ServiceAccountName))
		case *appsv1.Deployment:
			refer(id, path.Join("ServiceAccount", o.Namespace, o.Spec.Template.Spec.ServiceAccountName))
		case *policyv1.PodDisruptionBudget:
			g.Expect(o.Spec.Selector).To(Equal(get[*appsv1.Deployment](g, objects, deployment).Spec.Selector))
		}
	}
	g.Expect(references).To(BeNumerically(">=", 16))
}

func TestUninstallReplacesAgentsAndRemovesGuard(t *testing.T) {
	g := NewWithT(t)
	base, uninstall := render(g, files(g), manifests.Base), render(g, files(g), manifests.Uninstall)
	gone := maps.Clone(base)
	maps.DeleteFunc(gone, func(id string, _ client.Object) bool { return uninstall[id] != nil })
	g.Expect(slices.Sorted(maps.Keys(gone))).To(Equal([]string{deployment, "PodDisruptionBudget/aether-system/aether-guard"}))

	// Apart from these fields, the DaemonSet must equal the base, especially in its immutable selector and its tolerations.
	was, is := get[*appsv1.DaemonSet](g, base, daemonSet), get[*appsv1.DaemonSet](g, uninstall, daemonSet)
	g.Expect(is.Spec.UpdateStrategy.RollingUpdate.MaxSurge.String()).To(Equal("0"))
	g.Expect(is.Spec.Template.Spec.InitContainers[0].Args).To(Equal([]string{"uninstall"}))
	g.Expect(is.Spec.Template.Spec.Containers[0].Args).To(Equal([]string{"--cni-conflist-reassert=false"}))
	wasPod, isPod := &was.Spec.Template.Spec, &is.Spec.Template.Spec
	var agentsRunMount corev1.VolumeMount
	g.Expect(wasPod.Containers[0].VolumeMounts).To(ContainElement(HaveField("MountPath", criconfig.RunDir), &agentsRunMount))
	g.Expect(isPod.InitContainers[0].VolumeMounts).To(ConsistOf(append(wasPod.InitContainers[0].VolumeMounts, agentsRunMount)))
	g.Expect(isPod.Volumes).To(ConsistOf(wasPod.Volumes), "only the order may differ")
	g.Expect(isPod.Containers[0].Env).To(ConsistOf(append(wasPod.Containers[0].Env, corev1.EnvVar{Name: agent.UninstallVariable, Value: "true"})))

	wasPod.Containers[0].Env = isPod.Containers[0].Env
	wasPod.InitContainers[0].VolumeMounts = isPod.InitContainers[0].VolumeMounts
	wasPod.Volumes = isPod.Volumes
	was.Spec.UpdateStrategy = is.Spec.UpdateStrategy
	was.Spec.Template.Spec.InitContainers[0].Args = is.Spec.Template.Spec.InitContainers[0].Args
	was.Spec.Template.Spec.Containers[0].Args = is.Spec.Template.Spec.Containers[0].Args
	g.Expect(is).To(Equal(was))
}

// The API server rejects a mount without a volume, which would block the uninstall.
func TestUninstallMountsAnEmptyVolumeIfAPatchRemovedTheHostsRun(t *testing.T) {
	g := NewWithT(t)
	sources := files(g)
	base, err := sources.ReadFile("base/kustomization.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(sources.WriteFile("base/kustomization.yaml", append(base, `
patches:
- patch: |-
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: aether-agent, namespace: aether-system}
    spec:
      template:
        spec:
          containers: [{name: aether-agent, volumeMounts: [{mountPath: /host/run, $patch: delete}]}]
          volumes: [{name: runtimes, $patch: delete}]
`...))).To(Succeed())

	ds := get[*appsv1.DaemonSet](g, render(g, sources, manifests.Uninstall), daemonSet)
	g.Expect(ds.Spec.Template.Spec.Volumes).To(ContainElement(corev1.Volume{Name: "runtimes"}))
}
