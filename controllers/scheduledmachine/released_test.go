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

package scheduledmachine

import (
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// stored are the objects of a file that a release wrote.
func stored(g Gomega, file string) []string {
	data, err := os.ReadFile("../../hack/compatibility/released/stored/" + file)
	g.Expect(err).NotTo(HaveOccurred())
	return strings.Split(string(data), "\n---\n")
}

// TestObjectsOfARelease: they are known to be a ScheduledMachine's own. With another hash those
// that wait for their Machine would be made anew by an upgrade.
func TestObjectsOfARelease(t *testing.T) {
	const hurts = "hurts those who upgrade, or roll back: what a ScheduledMachine has is not known to be its own"
	g, s := NewWithT(t), observed{sm: &v1alpha1.ScheduledMachine{}}
	g.Expect(yaml.Unmarshal([]byte(stored(g, "scheduledmachine.yaml")[0]), s.sm)).To(Succeed())
	g.Expect(controllerutil.ContainsFinalizer(s.sm, v1alpha1.ScheduledMachineFinalizer)).To(BeTrue(), hurts)
	hashes := map[string]string{}
	for _, text := range stored(g, "made.yaml") {
		made := &unstructured.Unstructured{}
		g.Expect(yaml.Unmarshal([]byte(text), &made.Object)).To(Succeed())
		g.Expect(s.ownsChild(made)).To(BeTrue(), hurts)
		g.Expect(made.GetLabels()).To(Equal(withManagedLabels(s.sm, made.GetLabels())), hurts)
		hashes[made.GetKind()] = made.GetAnnotations()[v1alpha1.SourceHashAnnotation]
	}
	children := childSources(s.sm.Spec)
	g.Expect(hashes).To(Equal(map[string]string{"Machine": "", "HostMachine": children.infrastructure.hash, "HostConfig": children.bootstrap.hash}), hurts)
}

// TestAShutdownOfARelease goes on where it was.
func TestAShutdownOfARelease(t *testing.T) {
	g, s := NewWithT(t), &statusBuilder{observed: observed{sm: &v1alpha1.ScheduledMachine{}, evaluation: evaluation{now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)}, desiredState: desiredState{want: schedule.Off}}}
	g.Expect(yaml.Unmarshal([]byte(stored(g, "shutting-down.yaml")[0]), s.sm)).To(Succeed())
	before := s.sm.DeepCopy()
	_, recorded := s.shutdownSince()
	const hurts = "hurts those who upgrade, or roll back, while a window has closed: the grace begins anew"
	g.Expect(recorded).To(BeTrue(), hurts)
	s.next = waitFor(v1alpha1.WaitingForShutdownGraceReason, "it runs")
	s.updateShutdownAnnotation()
	g.Expect(s.sm).To(Equal(before), hurts)
}
