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

package shutdown

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestAttemptEndsADrainOnlyWhileItsNodeHasKeptTheCordon(t *testing.T) {
	request := Drain{Started: noon}
	cordonedBy := func(manager string, at time.Time) *corev1.Node {
		node := &corev1.Node{}
		request.Cordon().SetOn(node)
		node.ManagedFields = []metav1.ManagedFieldsEntry{
			{Manager: manager, Time: &metav1.Time{Time: at}, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:unschedulable":{}}}`)},
		}
		return node
	}
	answer := Attempt{Request: noon, IsOver: true, CordonedNode: "a", CordonOrigin: OriginOfCordon(cordonedBy("first", noon))}

	withStatus := cordonedBy("first", noon)
	withStatus.ManagedFields = append(withStatus.ManagedFields, metav1.ManagedFieldsEntry{Manager: "kubelet", FieldsV1: metav1.NewFieldsV1(`{"f:status":{}}`)})

	g := NewWithT(t)
	g.Expect(answer.Ends(request, withStatus)).To(BeTrue(), "the kubelet has reported its status")
	g.Expect(answer.Ends(request, cordonedBy("kubectl", noon))).To(BeFalse(), "a user has removed the cordon and set it again")
	g.Expect(answer.Ends(request, cordonedBy("first", noon.Add(time.Hour)))).To(BeFalse(), "its owner has set it again")
	g.Expect(answer.Ends(request, &corev1.Node{})).To(BeFalse(), "the Node has no cordon")
}
