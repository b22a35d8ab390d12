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

package taints

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestOwners(t *testing.T) {
	g := NewWithT(t)
	taint := func(key, value string) corev1.Taint {
		return corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffectNoSchedule}
	}
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{
			v1alpha1.AppliedTaintsAnnotation: `[{"key":"applied","value":"1","effect":"NoSchedule"},{"key":"changed","value":"1","effect":"NoSchedule"},
				{"key":"node.kubernetes.io/forged","value":"","effect":"NoSchedule"}]`,
			MachineTaintsAnnotation: "machine:NoSchedule",
		}},
		Spec: corev1.NodeSpec{Taints: []corev1.Taint{
			taint("applied", "1"), taint("changed", "2"), taint("other", ""), taint("machine", "x"), taint("node.cluster.x-k8s.io/uninitialized", ""),
			taint("aether.io/agent-not-ready", "true"), taint("node.kubernetes.io/forged", ""), taint("node.kubernetes.io/not-ready", ""),
		}},
	}
	owners := func() (all []Owner) {
		for i, owned := range Owners(node) {
			g.Expect(owned.NodeTaint).To(Equal(toNodeTaint(node.Spec.Taints[i])))
			all = append(all, owned.Owner)
		}
		return all
	}
	g.Expect(owners()).To(Equal([]Owner{Ours, Admin, Admin, ClusterAPI, ClusterAPI, Aether, System, System}))

	node.Annotations[v1alpha1.AppliedTaintsAnnotation] = "broken"
	g.Expect(owners()[0]).To(Equal(Admin), "with an invalid annotation, the provider owns no taint")
}
