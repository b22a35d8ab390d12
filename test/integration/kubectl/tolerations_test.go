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

package kubectl_test

import (
	"os"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = It("preview and explain name the workloads that lack a toleration for the README's host, until their advice is followed", func() {
	const title = "Workloads that do not tolerate"
	poolLabels := map[string]string{"node.cluster.x-k8s.io/pool": "gpu"}
	manifest, err := os.ReadFile("../../../examples/gpu-nights.yaml")
	Expect(err).NotTo(HaveOccurred())
	host := &v1alpha1.ScheduledMachine{}
	Expect(yaml.UnmarshalStrict(manifest, host)).To(Succeed())
	host.Namespace, host.Spec.ClusterName = environment.Namespace, cluster
	host.Spec.Schedule = environment.NeverOpen()
	host.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "example.com/nights-only", Effect: "NoSchedule"}, {Key: "reserved", Effect: "NoExecute"}}

	Expect(env.AddMachineTemplates(ctx, host.Name, infrav1.HostMachineSpec{})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, "gpu", host.Name, 0), func(md *clusterv1.MachineDeployment) {
		md.Spec.Template.Labels = poolLabels
		md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: "nvidia.com/gpu", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}}
	})
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, md) })

	daemonSets := map[string]*appsv1.DaemonSet{}
	addDaemonSet := func(name string, selector map[string]string, tolerations ...corev1.Toleration) {
		daemonSets[name] = expectations.Create(ctx, workload.Client, environment.DaemonSet(name), func(ds *appsv1.DaemonSet) {
			ds.Spec.Template.Spec.NodeSelector, ds.Spec.Template.Spec.Tolerations = selector, tolerations
		})
	}
	addDaemonSet("cni", map[string]string{corev1.LabelOSStable: "linux"}, corev1.Toleration{Operator: "Exists", Effect: "NoSchedule"})
	addDaemonSet("device-plugin", poolLabels, corev1.Toleration{Key: "nvidia.com/gpu", Operator: "Exists", Effect: "NoSchedule"})
	addDaemonSet("of-another-pool", map[string]string{"node.cluster.x-k8s.io/pool": "web"})

	By("previewing the manifest, and explaining the host before its window")
	const want = `
  DaemonSet kube-system/cni selects the Node. If it should run there, add to its tolerations:
    - {key: reserved, operator: Exists, effect: NoExecute}
  DaemonSet kube-system/device-plugin selects the Node. If it should run there, add to its tolerations:
    - {key: example.com/nights-only, operator: Exists, effect: NoSchedule}
    - {key: reserved, operator: Exists, effect: NoExecute}
  Until a Node exists, only the labels from its Machine are known, and Linux is assumed.
`
	file := save(host)
	previewed := mustKubectl("5spot", "preview", "-f", file)
	Expect(previewed).To(ContainSubstring(title + " the taints of a new Node" + want))

	mustKubectl("apply", "-f", file)
	stored := host.DeepCopy()
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, stored) })
	eventually(stored, v1alpha1.ReadyCondition, "True/OutOfWindow")
	Expect(mustKubectl("5spot", "explain", host.Name)).To(And(HavePrefix("OK. "), HaveSuffix(want)))
	section, err := doctest.ReadSection("docs/api/node-taints.md", "Add tolerations to DaemonSets")
	Expect(err).NotTo(HaveOccurred())
	enter(section.Commands[0].Line, ".", management, section.Commands[0].Pattern())

	By("pasting the advice")
	for _, advice := range regexp.MustCompile(`DaemonSet kube-system/(\S+) .*\n((?: +- .*\n)+)`).FindAllStringSubmatch(previewed, -1) {
		var added []corev1.Toleration
		Expect(yaml.UnmarshalStrict([]byte(advice[2]), &added)).To(Succeed())
		expectations.Edit(ctx, workload.Client, daemonSets[advice[1]], func(ds *appsv1.DaemonSet) {
			ds.Spec.Template.Spec.Tolerations = append(ds.Spec.Template.Spec.Tolerations, added...)
		})
	}
	Expect(mustKubectl("5spot", "preview", "-f", file)).NotTo(Or(ContainSubstring(title), ContainSubstring("Not checked")))

	By("starting the host, with a Pod that came before the NoSchedule taint")
	host.Spec.Schedule = environment.AlwaysOpen()
	mustKubectl("apply", "-f", save(host))
	eventually(stored, v1alpha1.NodeTaintedCondition, "True/Applied")
	eventually(stored, v1alpha1.MachineReadyCondition, "True/Ready")
	Expect(mustKubectl("5spot", "explain", host.Name)).NotTo(ContainSubstring(title))

	expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "default"}})
	job := expectations.NewPod("early-job", host.Name)
	job.Spec.Tolerations = []corev1.Toleration{{Key: "reserved"}}
	expectations.RunPod(ctx, workload.Client, job)
	Expect(mustKubectl("5spot", "explain", host.Name)).To(HaveSuffix(
		title + " the taints of the Node:\n  These running Pods do not tolerate example.com/nights-only:NoSchedule, but stay: default/early-job.\n"))

	By("previewing another value of the NoExecute taint")
	host.Spec.NodeTaints[1].Value = "ml"
	Expect(mustKubectl("5spot", "preview", "-f", save(host))).To(ContainSubstring(
		title + " the taints of the Node\n  Kubernetes deletes these running Pods as soon as their Node gets reserved=ml:NoExecute: default/early-job.\n"))
})
