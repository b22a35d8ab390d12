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

package eviction_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

var now = time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC)

type change = func(*corev1.Pod)

// newPod returns the Pod of a Deployment that has waited all night, and was bound just now.
func newPod(name string, changes ...change) corev1.Pod {
	pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name), CreationTimestamp: metav1.NewTime(now.Add(-8 * time.Hour))}}
	for _, change := range append([]change{ownedBy("apps/v1", "ReplicaSet"), boundBefore(0)}, changes...) {
		change(&pod)
	}
	return pod
}

func ownedBy(apiVersion, kind string) change {
	return func(pod *corev1.Pod) {
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Controller: new(true)}}
	}
}

func boundBefore(d time.Duration) change {
	return func(pod *corev1.Pod) {
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-d))}}
	}
}

func annotated(key, value string) change {
	return func(pod *corev1.Pod) { metav1.SetMetaDataAnnotation(&pod.ObjectMeta, key, value) }
}

func withVolume(source corev1.VolumeSource) change {
	return func(pod *corev1.Pod) {
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{VolumeSource: source})
	}
}

func nodeWith(taints ...corev1.Taint) *corev1.Node {
	return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a", UID: "a"}, Spec: corev1.NodeSpec{Taints: taints}}
}

func TestLosesNothingOnlyIfThePodIsKnownToBeReplacedWithItsData(t *testing.T) {
	safe := annotated(safeToEvict, "true")
	emptyDir := withVolume(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	claim := withVolume(corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}})
	drainLabel := func(value string) change {
		return func(pod *corev1.Pod) { pod.Labels = map[string]string{"cluster.x-k8s.io/drain": value} }
	}

	cordoned := nodeWith()
	cordoned.Spec.Unschedulable = true
	reserved := nodeWith(corev1.Taint{Key: "team", Effect: corev1.TaintEffectNoSchedule})

	for name, row := range map[string]struct {
		changes                []change
		ifItReturns, otherwise bool
	}{
		"a Deployment":                 {nil, true, true},
		"a StatefulSet":                {[]change{ownedBy("apps/v1", "StatefulSet")}, true, true},
		"a DaemonSet":                  {[]change{ownedBy("apps/v1", "DaemonSet")}, true, true},
		"a Job":                        {[]change{ownedBy("batch/v1", "Job"), safe}, false, false},
		"an owner that replaces none":  {[]change{ownedBy("v1", "ConfigMap"), safe}, false, false},
		"another group's StatefulSet":  {[]change{ownedBy("apps.kruise.io/v1beta1", "StatefulSet")}, false, false},
		"no owner":                     {[]change{func(pod *corev1.Pod) { pod.OwnerReferences = nil }}, false, false},
		"not safe to evict":            {[]change{annotated(safeToEvict, "false")}, false, false},
		"do-not-disrupt":               {[]change{annotated(doNotDisrupt, "true"), safe}, false, false},
		"do-not-disrupt of any value":  {[]change{annotated(doNotDisrupt, "false")}, false, false},
		"the drain label skip":         {[]change{drainLabel("skip"), safe}, false, false},
		"the label wait-completed":     {[]change{drainLabel("wait-completed")}, false, false},
		"an emptyDir":                  {[]change{emptyDir}, false, false},
		"an emptyDir in memory":        {[]change{withVolume(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory}})}, true, true},
		"an ephemeral volume":          {[]change{withVolume(corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{}})}, false, false},
		"a claim":                      {[]change{claim}, true, false},
		"bound almost 5 minutes ago":   {[]change{boundBefore(5*time.Minute - time.Second)}, true, true},
		"bound 5 minutes ago":          {[]change{boundBefore(5 * time.Minute)}, true, false},
		"bound at an unknown time":     {[]change{func(pod *corev1.Pod) { pod.Status.Conditions = nil }}, true, false},
		"safe despite volumes and age": {[]change{safe, emptyDir, claim, boundBefore(time.Hour)}, true, true},
		"a claim and a lost label": {[]change{claim, func(pod *corev1.Pod) {
			pod.Spec.NodeSelector = map[string]string{"disk": "local"}
		}}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, pod := NewWithT(t), newPod("web", row.changes...)
			g.Expect(eviction.LosesNothing(&pod, nodeWith(gate.Aether.Taint()), now)).To(Equal(row.ifItReturns), "behind a startup taint")
			g.Expect(eviction.LosesNothing(&pod, reserved, now)).To(Equal(row.otherwise), "on a reserved Node")
			g.Expect(eviction.LosesNothing(&pod, cordoned, now)).To(Equal(row.otherwise), "on a cordoned Node")
		})
	}
}
