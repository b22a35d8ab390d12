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

package nodes

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Every case declares w=1:NoSchedule. The nodetaints integration suite covers the other status fields.
func TestReportNodeSetsNodeTaintedAndConflictConditions(t *testing.T) {
	const applied = `{"key":"w","value":"1","effect":"NoSchedule"}`
	for what, row := range map[string]struct {
		value, record     string // The Node's taint value and ownership annotation.
		ready             corev1.ConditionStatus
		tainted, conflict string
		message           string
		mirrored          int
	}{
		"the taint is applied":                          {"1", "[" + applied + "]", "True", "True/Applied", "False/NoConflict", "", 1},
		"the ownership annotation is invalid":           {"1", "not JSON", "True", "True/Applied", "False/NoConflict", "5spot.finos.org/applied-taints", 0},
		"the ownership annotation has an invalid entry": {"1", fmt.Sprintf(`[%s,{"key":"x","value":%q,"effect":"NoSchedule"}]`, applied, strings.Repeat("x", 64)), "True", "True/Applied", "False/NoConflict", "", 1},
		"a taint was changed, and it is not Ready":      {"2", "[" + applied + "]", "False", "False/NodeNotReady", "True/TaintOwnershipConflict", "is not Ready", 1},
	} {
		t.Run(what, func(t *testing.T) {
			g, sm := NewWithT(t), &v1alpha1.ScheduledMachine{}
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", Annotations: map[string]string{v1alpha1.AppliedTaintsAnnotation: row.record}}}
			node.Spec.Taints = []corev1.Taint{{Key: "w", Value: row.value, Effect: corev1.TaintEffectNoSchedule}}
			node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: row.ready}}
			d := &Declaration{Object: sm}
			d.reportNode(node, taints.For(node, []v1alpha1.NodeTaint{{Key: "w", Value: "1", Effect: "NoSchedule"}}))
			statusAndReason := func(conditionType string) string {
				c := conditions.Get(sm, conditionType)
				return fmt.Sprintf("%s/%s", c.Status, c.Reason)
			}
			g.Expect(statusAndReason(v1alpha1.NodeTaintedCondition)).To(Equal(row.tainted))
			g.Expect(statusAndReason(v1alpha1.TaintOwnershipConflictCondition)).To(Equal(row.conflict))
			g.Expect(conditions.GetMessage(sm, v1alpha1.NodeTaintedCondition)).To(ContainSubstring(row.message))
			g.Expect(d.Applied).To(HaveLen(row.mirrored))
		})
	}
}
