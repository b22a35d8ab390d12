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
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The provider must still own the taints that a release applied, and must write the same ownership annotation.
func TestForReadsTheNodeOfEachRelease(t *testing.T) {
	const impact = "after an upgrade or a rollback, applied taints would no longer be managed"
	for release, stored := range map[string]struct {
		prefix  string
		closing bool
	}{
		"v0.1.0": {"v0.1.0/", false},
		"v0.1.1": {"v0.1.1/", true},
		"v0.1.3": {"v0.1.3/", false},
		"v0.1.7": {"v0.1.7/contested-", false},
	} {
		t.Run(release, func(t *testing.T) {
			g := NewWithT(t)
			node, sm := &corev1.Node{}, &v1alpha1.ScheduledMachine{}
			for file, o := range map[string]any{"node.yaml": node, "scheduledmachine.yaml": sm} {
				data, err := os.ReadFile(filepath.Join("../../hack/compatibility/released/stored", stored.prefix+file))
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(yaml.Unmarshal(data, o)).To(Succeed())
			}
			p := For(node, sm.Spec.NodeTaints)
			g.Expect(p.RecordError).NotTo(HaveOccurred(), impact)
			g.Expect(p.Unchanged).To(ConsistOf(sm.Spec.NodeTaints), impact)
			g.Expect(encodeRecord(p.Owned, p.valueless)).To(Equal(node.Annotations[v1alpha1.AppliedTaintsAnnotation]), impact)

			since, closed := Closed(node, v1alpha1.ClosingTaint)
			g.Expect(closed && !since.IsZero()).To(Equal(stored.closing), "the closing taint and its time must be recognized")
			g.Expect(p.Taints).NotTo(ContainElement(HaveField("Key", v1alpha1.ClosingTaint)), "cancelling the shutdown removes the closing taint")
			p.Include(Notify(nil))
			g.Expect(p.Taints).NotTo(ContainElement(HaveField("Key", ContainSubstring("closes-within"))), "cancelling the shutdown removes the notice")
		})
	}
}

func TestIsHeldAutomaticallyRecognizesTheHoldOfARelease(t *testing.T) {
	g, node := NewWithT(t), &corev1.Node{}
	data, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.16/held-node.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.UnmarshalStrict(data, node)).To(Succeed())

	g.Expect(IsHeldAutomatically(node)).To(BeTrue(), "after an upgrade, the Node could stay held")
	g.Expect(IsHeldOnRequest(node)).To(BeFalse())
	g.Expect(node.Spec.Taints).To(ContainElement(AutomaticHold()), "a rollback must recognize the hold")
}

// The running Node got two taints, one after the other. The release has restored the second, after a Pod had overtaken it.
func TestDecodeDatedReadsTheNodeOfARelease(t *testing.T) {
	g, node := NewWithT(t), &corev1.Node{}
	data, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.17/late-node.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.UnmarshalStrict(data, node)).To(Succeed())

	team := Dated{NodeTaint: v1alpha1.NodeTaint{Key: "team", Value: "ci", Effect: "NoSchedule"}, Since: time.Date(2027, 1, 9, 17, 45, 6, 0, time.UTC)}
	gpu := Dated{NodeTaint: v1alpha1.NodeTaint{Key: "gpu", Value: "true", Effect: "NoSchedule"}, Since: team.Since.Add(3 * time.Second)}
	for annotation, want := range map[string][]Dated{v1alpha1.TaintsSinceAnnotation: {gpu, team}, v1alpha1.LateTaintsAnnotation: {gpu}} {
		stored := node.Annotations[annotation]
		g.Expect(DecodeDated(stored)).To(Equal(want), "after an upgrade, the Pods from before a taint could be evicted")
		g.Expect(EncodeDated(want)).To(Equal(stored), "a rollback needs this annotation")
	}
}
