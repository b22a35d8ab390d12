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

package initial

import (
	"errors"
	"maps"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestRecordedOnReadsTheMachineAndThePoolOfARelease(t *testing.T) {
	declared := []v1alpha1.NodeTaint{{Key: "team", Value: "ci", Effect: "NoSchedule"}}
	for ownerFile, nodeFile := range map[string]string{"held-machine": "held-node", "draining-pool": "draining-node"} {
		t.Run(ownerFile, func(t *testing.T) {
			g, owner, node := NewWithT(t), &metav1.PartialObjectMetadata{}, &corev1.Node{}
			for file, o := range map[string]any{ownerFile: owner, nodeFile: node} {
				data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.16/" + file + ".yaml")
				g.Expect(errors.Join(err, yaml.Unmarshal(data, o))).To(Succeed())
			}

			record := RecordedOn(owner)
			g.Expect(record).To(HaveValue(HaveField("List", declared)))
			g.Expect(record.Predates(node, declared[0])).To(BeTrue(), "after an upgrade, a new Node would count as a running one")

			rewritten := maps.Clone(owner.Annotations)
			Declaration{Taints: declared}.RecordIn(rewritten, record.Since.Add(time.Hour))
			g.Expect(rewritten).To(Equal(owner.Annotations), "a rollback needs this annotation")
		})
	}
}

// The pool got the taint team at 17:45:06, and the taint gpu three seconds later.
func TestRecordedOnReadsTheTimeOfEachTaintOfARelease(t *testing.T) {
	g, pool := NewWithT(t), &metav1.PartialObjectMetadata{}
	data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.17/draining-pool.yaml")
	g.Expect(errors.Join(err, yaml.Unmarshal(data, pool))).To(Succeed())

	declared := []v1alpha1.NodeTaint{{Key: "gpu", Value: "true", Effect: "NoSchedule"}, {Key: "team", Value: "ci", Effect: "NoSchedule"}}
	joinedBetween := &corev1.Node{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.Date(2027, 1, 9, 17, 45, 7, 0, time.UTC)}}
	record := RecordedOn(pool)
	g.Expect(record.Predates(joinedBetween, declared[0])).To(BeFalse(), "after an upgrade, a running Node would lose its Pods")
	g.Expect(record.Predates(joinedBetween, declared[1])).To(BeTrue(), "after an upgrade, a new Node would count as a running one")

	rewritten := maps.Clone(pool.Annotations)
	Declaration{Taints: declared}.RecordIn(rewritten, record.Since.Add(time.Hour))
	g.Expect(rewritten).To(Equal(pool.Annotations), "a rollback needs this annotation")
}
