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

package tolerations

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func decode[T any](t *testing.T, text string) (value T) {
	t.Helper()
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte(text), &value)).To(Succeed())
	return value
}

// newHost returns a Node that does not exist yet. It has a label and a taint from its pool, and a declared taint of each effect.
func newHost(t *testing.T) Target {
	return Target{
		Declared: decode[[]v1alpha1.NodeTaint](t, `[{key: nights, effect: NoSchedule}, {key: team, value: ml, effect: NoExecute},
			{key: spare, effect: PreferNoSchedule}, {key: example.com/cni-not-ready, effect: NoSchedule}]`),
		MachineLabels: map[string]string{"node.cluster.x-k8s.io/pool": "gpu", "stays-on-machine": "a"},
		MachineTaints: decode[[]clusterv1.MachineTaint](t, `[{key: nvidia.com/gpu, effect: NoSchedule, propagation: Always},
			{key: starting, effect: NoSchedule, propagation: OnInitialization}]`),
	}
}

func runningHost(t *testing.T) Target {
	host := newHost(t)
	host.Node = &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a", Labels: map[string]string{"gpu.present": "true"}}}
	host.DeclaredByNode = map[string][]v1alpha1.NodeTaint{"a": host.Declared}
	return host
}

func daemonSet(t *testing.T, podSpec string) []appsv1.DaemonSet {
	ds := appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "agent"}}
	ds.Spec.Template.Spec = decode[corev1.PodSpec](t, podSpec)
	return []appsv1.DaemonSet{ds}
}

func pod(t *testing.T, name, tolerations string) corev1.Pod {
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name},
		Spec:       corev1.PodSpec{NodeName: "a", Tolerations: decode[[]corev1.Toleration](t, tolerations)},
	}
}

func TestCheckReturnsTheTolerationsThatADaemonSetLacks(t *testing.T) {
	for tolerations, want := range map[string][]string{
		`[]`: {"nights", "team", "nvidia.com/gpu"},
		`[{key: nvidia.com/gpu, operator: Exists}]`:                       {"nights", "team"},
		`[{operator: Exists, effect: NoSchedule}]`:                        {"team"},
		`[{operator: Exists, effect: NoSchedule}, {key: team, value: a}]`: {"team"},
		`[{operator: Exists}]`:                                            nil,
		`[{key: nights, operator: Exists}, {key: team, value: ml}]`:       nil, // Only a taint that is not declared keeps it off.
	} {
		var keys []string
		for _, ds := range Check(newHost(t), daemonSet(t, "tolerations: "+tolerations), nil).DaemonSets {
			for _, toleration := range ds.Tolerations {
				keys = append(keys, toleration.Key)
			}
		}
		NewWithT(t).Expect(keys).To(Equal(want), tolerations)
	}
}

func TestCheckNamesADaemonSetWhoseTolerationExpires(t *testing.T) {
	g := NewWithT(t)
	const own = `{operator: Exists, effect: NoSchedule}, {operator: Exists, effect: NoExecute, tolerationSeconds: 20}`
	const advice = `{key: team, operator: Exists, effect: NoExecute}`
	g.Expect(Check(newHost(t), daemonSet(t, "tolerations: ["+own+"]"), nil).Lines("")).To(ContainElement(
		HaveSuffix("add to the start of its tolerations, because one of them expires:\n- " + advice)))
	g.Expect(Check(newHost(t), daemonSet(t, "tolerations: ["+advice+", "+own+"]"), nil).DaemonSets).To(BeEmpty())
}

func TestCheckNamesOnlyTheDaemonSetsThatCanSelectTheNode(t *testing.T) {
	requires := func(terms string) string {
		return "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + terms + "]}}}"
	}
	selects, skips := ConsistOf(HaveField("UnknownLabels", BeEmpty())), BeEmpty()
	dependsOn := func(key string) OmegaMatcher { return ConsistOf(HaveField("UnknownLabels", ConsistOf(key))) }

	for _, row := range []struct {
		podSpec          string
		newNode, running OmegaMatcher
	}{
		{`nodeSelector: {node.cluster.x-k8s.io/pool: gpu}`, selects, selects},
		{`nodeSelector: {node.cluster.x-k8s.io/pool: web}`, skips, skips},
		{`nodeSelector: {node-role.kubernetes.io/control-plane: ""}`, skips, skips},
		{`nodeSelector: {kubernetes.io/os: linux}`, selects, skips},
		{`nodeSelector: {kubernetes.io/os: windows}`, skips, skips},
		{`nodeSelector: {gpu.present: "true"}`, dependsOn("gpu.present"), selects},
		{`nodeSelector: {stays-on-machine: a}`, dependsOn("stays-on-machine"), skips},
		{`nodeSelector: {gpu.present: "true", node.cluster.x-k8s.io/pool: web}`, skips, skips},
		{requires(`{matchExpressions: [{key: gpu.present, operator: Exists}]}`), dependsOn("gpu.present"), selects},
		{requires(`{matchExpressions: [{key: gpu.present, operator: NotIn, values: ["true"]}]}`), selects, skips},
		{requires(`{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}`), skips, skips},
		{`nodeName: b`, skips, skips},
	} {
		g, all := NewWithT(t), daemonSet(t, row.podSpec)
		g.Expect(Check(newHost(t), all, nil).DaemonSets).To(row.newNode, row.podSpec)
		g.Expect(all).To(Equal(daemonSet(t, row.podSpec)), "other targets share the list")
		g.Expect(Check(runningHost(t), all, nil).DaemonSets).To(row.running, row.podSpec)
	}
}

func TestLinesGiveTolerationsThatEndTheFinding(t *testing.T) {
	g, host, all := NewWithT(t), newHost(t), daemonSet(t, `nodeSelector: {gpu.present: "true"}`)
	host.Declared[0].Key = "on"
	const advice = `
- {key: "on", operator: Exists, effect: NoSchedule}
- {key: team, operator: Exists, effect: NoExecute}
- {key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}`
	g.Expect(Check(host, all, nil).Lines("")).To(HaveExactElements(
		"DaemonSet system/agent may select the Node, depending on gpu.present. If it should run there, add to its tolerations:"+advice,
		"Until a Node exists, only the labels from its Machine are known, and Linux is assumed."))

	all[0].Spec.Template.Spec.Tolerations = decode[[]corev1.Toleration](t, advice)
	g.Expect(Check(host, all, nil).IsEmpty()).To(BeTrue())
}

func TestLinesSayWhichRunningPodsAreDeleted(t *testing.T) {
	finished, terminating, static, elsewhere := pod(t, "finished", ""), pod(t, "terminating", ""), pod(t, "static", ""), pod(t, "elsewhere", "")
	finished.Status.Phase = corev1.PodSucceeded
	terminating.DeletionTimestamp = new(metav1.Now())
	static.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: "hash"}
	elsewhere.Spec.NodeName = "b"
	pods := []corev1.Pod{
		finished, terminating, static, elsewhere,
		pod(t, "tolerant", `[{operator: Exists}]`),
		pod(t, "early", `[{key: team, value: ml}]`),
		pod(t, "plain", ""),
		pod(t, "old-value", `[{key: nights, operator: Exists}, {key: team, value: web}]`),
		pod(t, "limited", `[{key: team, operator: Exists, effect: NoExecute, tolerationSeconds: 60}, {operator: Exists}]`),
	}
	NewWithT(t).Expect(Check(runningHost(t), nil, pods).Lines("")).To(HaveExactElements(
		"Kubernetes deletes these running Pods 60s after their Node gets team=ml:NoExecute: default/limited.",
		"Kubernetes deletes these running Pods as soon as their Node gets team=ml:NoExecute: default/plain, default/old-value.",
		"These running Pods do not tolerate nights:NoSchedule, but stay: default/early."))
}

func TestCheckIgnoresATaintThatAConflictKeepsOffTheNode(t *testing.T) {
	host := runningHost(t)
	host.Node.Spec.Taints = []corev1.Taint{{Key: "team", Value: "web", Effect: corev1.TaintEffectNoExecute}}
	pods := []corev1.Pod{pod(t, "web", `[{key: nights, operator: Exists}, {key: team, value: web}]`)}
	NewWithT(t).Expect(Check(host, nil, pods).Pods).To(BeEmpty())
}

func TestDescribeFailuresReturnsOneLineForTheTargetsOfACluster(t *testing.T) {
	failed := Target{Cluster: client.ObjectKey{Name: "dev"}, Problem: errors.New("no answer")}
	reports := []Report{Check(failed, nil, nil), Check(failed, nil, nil), Check(newHost(t), nil, nil)}
	NewWithT(t).Expect(DescribeFailures(reports)).To(ConsistOf("The tolerations in Cluster dev are unknown: no answer"))
}
