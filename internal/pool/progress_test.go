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

package pool

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

func TestFindCordonsCountsOnlyTheExcludedNodesThatAreReady(t *testing.T) {
	g := NewWithT(t)
	reasons := map[string]string{
		"a": "Node a is cordoned: run `kubectl uncordon a` in the workload cluster to use it",
		"b": "Node b is not Ready",
	}
	progress := Progress{ReadyNodes: 3, nodeNames: []string{"a", "b", "c"}}

	progress.ExcludeUnschedulable(func(name string) (string, bool) { return reasons[name], true })
	g.Expect(progress.ReadyNodes).To(BeEquivalentTo(1))

	progress.FindCordons(func(name string) (*corev1.Node, bool) {
		node := &corev1.Node{Spec: corev1.NodeSpec{Unschedulable: true}}
		if name == "a" {
			node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		}
		return node, true
	})
	g.Expect(progress.Cordoned).To(BeEquivalentTo(1))
	g.Expect(progress.CordonedJoins).To(HaveLen(1))
}
