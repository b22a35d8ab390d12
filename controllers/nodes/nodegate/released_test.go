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

package nodegate

import (
	"errors"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestNodeGatedByAReleaseKeepsItsDeadline(t *testing.T) {
	g := NewWithT(t)
	node := &corev1.Node{}
	stored := &v1alpha1.NodeGate{}
	for file, o := range map[string]any{"gated-node.yaml": node, "nodegate.yaml": stored} {
		data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.3/" + file)
		g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	}
	agent := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "cni"}}
	agent.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	s := newSimulation(t)
	s.SetTime(stored.CreationTimestamp.Time)
	s.CreateDaemonSet(agent)
	s.ApplyGate(stored)
	s.SetTime(node.CreationTimestamp.Time)
	s.RestartManager(func() {
		s.CreateNode(node)
		s.SetTime(s.Now().Add(stored.Spec.Timeout.Duration - time.Minute))
	})

	s.Advance(time.Minute - time.Second)
	gated := ContainElement(HaveField("Key", stored.Spec.Taint.Key))
	g.Expect(node.Spec.Taints).To(gated)
	g.Expect(s.Writes()).To(BeZero(), "a rollback needs the annotation of the Node")
	s.Advance(time.Second)
	g.Expect(node.Spec.Taints).NotTo(gated, "an upgrade must not restart the timeout")
}
