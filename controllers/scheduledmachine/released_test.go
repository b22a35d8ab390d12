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
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// stored returns the YAML documents of a file that a release wrote.
func stored(g Gomega, file string) []string {
	data, err := os.ReadFile("../../hack/compatibility/released/stored/" + file)
	g.Expect(err).NotTo(HaveOccurred())
	return strings.Split(string(data), "\n---\n")
}

// TestObjectsCreatedByAReleaseAreStillRecognized checks that objects created by a release are still recognized. If the hash
// changed, an upgrade would recreate objects whose Machine does not exist yet.
func TestObjectsCreatedByAReleaseAreStillRecognized(t *testing.T) {
	const impact = "after an upgrade or rollback, a ScheduledMachine would not recognize its own objects"
	g, s := NewWithT(t), observed{sm: &v1alpha1.ScheduledMachine{}}
	g.Expect(yaml.Unmarshal([]byte(stored(g, "scheduledmachine.yaml")[0]), s.sm)).To(Succeed())
	g.Expect(controllerutil.ContainsFinalizer(s.sm, v1alpha1.ScheduledMachineFinalizer)).To(BeTrue(), impact)
	hashes := map[string]string{}
	for _, text := range stored(g, "made.yaml") {
		made := &unstructured.Unstructured{}
		g.Expect(yaml.Unmarshal([]byte(text), &made.Object)).To(Succeed())
		g.Expect(s.ownsChild(made)).To(BeTrue(), impact)
		g.Expect(made.GetLabels()).To(Equal(withManagedLabels(s.sm, made.GetLabels())), impact)
		hashes[made.GetKind()] = made.GetAnnotations()[v1alpha1.SourceHashAnnotation]
	}
	children := providers.Sources(s.sm.Spec)
	g.Expect(hashes).To(Equal(map[string]string{"Machine": "", "HostMachine": children.Infrastructure.Hash.String(), "HostConfig": children.Bootstrap.Hash.String()}), impact)
}

// TestGracePeriodStartedByAReleaseContinues checks that a grace period started by a release continues after an upgrade.
func TestGracePeriodStartedByAReleaseContinues(t *testing.T) {
	for _, file := range []string{"shutting-down.yaml", "38af5ea/shutting-down.yaml"} {
		t.Run(file, func(t *testing.T) {
			const impact = "an upgrade would restart the grace period"
			g, o := NewWithT(t), newObserved(schedule.Off, running)
			o.sm = &v1alpha1.ScheduledMachine{}
			g.Expect(yaml.Unmarshal([]byte(stored(g, file)[0]), o.sm)).To(Succeed())
			o.sm.ManagedFields, o.evaluation = nil, evaluation{now: o.sm.CreationTimestamp.Add(time.Hour)}
			since := o.sm.Annotations[v1alpha1.ShutdownSinceAnnotation]
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(o.sm, o.machine).Build(), Recorder: &record.FakeRecorder{}}
			o, err := r.recordShutdown(t.Context(), o, step{})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(o.machine.Annotations).To(HaveKeyWithValue(v1alpha1.ShutdownSinceAnnotation, since), impact)
			g.Expect(o.sm.Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation))
		})
	}
}

// Once the status no longer reports the shutdown, the annotation is taken for one from Git and is never removed.
func TestStatusWaitsForRemovalOfLegacyShutdown(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Off)
	o.sm.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: noon.Format(time.RFC3339)}
	r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(o.sm).Build()}
	g.Expect(r.Client.Update(t.Context(), o.sm.DeepCopy())).To(Succeed())
	o, err := r.recordShutdown(t.Context(), o, step{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.awaitingCache).To(BeTrue())
}

func TestHostClaimedByAReleaseStaysTaken(t *testing.T) {
	g := NewWithT(t)
	claim := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(stored(g, "03a4bd5a/remotemachine.yaml")[0]), claim)).To(Succeed())
	o, err := withFrozenCache(claim).createIfHostIsFree(t.Context(), onSharedHost(claim.GetNamespace(), "night-shift"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.hostBusy).To(ContainSubstring("RemoteMachine day-shift uses"), "after an upgrade, two Machines would use one host")
}
