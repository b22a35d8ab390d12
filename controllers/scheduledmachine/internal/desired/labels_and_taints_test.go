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

package desired_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

const poolLabel = "node.cluster.x-k8s.io/pool"

func poolTaints(value string) []clusterv1.MachineTaint {
	return []clusterv1.MachineTaint{
		{Key: "tenant", Value: value, Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways},
		{Key: "driver", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationOnInitialization},
	}
}

// poolWith gives the pool a label and a taint with the value.
func poolWith(value string) Change {
	return func(s *state.Snapshot) {
		s.FromPool.Copied = templates.LabelsAndTaints{Labels: map[string]string{poolLabel: value}, Taints: poolTaints(value)}
	}
}

func copiesNothing(s *state.Snapshot) { s.FromPool.Copied = templates.LabelsAndTaints{} }

// specWith gives the spec the label and the taint of the pool, with the value.
func specWith(value string) Change {
	return func(s *state.Snapshot) {
		s.ScheduledMachine.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{poolLabel: value}}
		s.ScheduledMachine.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "tenant", Value: "other", Effect: "NoExecute"}, {Key: "tenant", Value: value, Effect: "NoSchedule"}}
	}
}

func specWithout(s *state.Snapshot) {
	s.ScheduledMachine.Spec.MachineTemplate = nil
	s.ScheduledMachine.Spec.NodeTaints = nil
}

// created adds a running Machine whose label and record belong to this controller.
func created(s *state.Snapshot) {
	Running(s)
	s.Machine.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: v1alpha1.FieldManager, FieldsV1: &metav1.FieldsV1{Raw: fmt.Appendf(nil,
		`{"f:metadata":{"f:labels":{"f:%s":{}},"f:annotations":{"f:%s":{}}}}`, poolLabel, v1alpha1.FromPoolAnnotation)}}}
}

func TestNewMachineGetsTheLabelsAndTaintsOfThePoolWithTheValuesOfTheSpec(t *testing.T) {
	for want, s := range map[string]state.Snapshot{
		"pool": NewSnapshot(schedule.On, poolWith("pool")),
		"own":  NewSnapshot(schedule.On, poolWith("pool"), specWith("own")),
	} {
		g := NewWithT(t)
		machine := desired.NewMachine(s)
		g.Expect(machine.Labels).To(HaveKeyWithValue(poolLabel, want))
		g.Expect(machine.Spec.Taints).To(Equal(poolTaints(want)))
		g.Expect(s.FromPool.Copied.Taints).To(Equal(poolTaints("pool")), "the cached pool is not modified")
	}
}

// Cluster API rejects spec.taints unless it has the feature gate MachineTaintPropagation.
func TestNewMachineHasNoTaintsAndNoRecordIfNothingIsCopied(t *testing.T) {
	g := NewWithT(t)
	s := NewSnapshot(schedule.On, specWith("own"))
	s.ScheduledMachine.Spec.Version = "v1.36.3"
	machine := desired.NewMachine(s)
	g.Expect(machine.Spec.Taints).To(BeNil())
	g.Expect(machine.Annotations).To(Equal(map[string]string{v1alpha1.SourceHashAnnotation: "17228734afe45c18"}), "the hash is that of earlier releases")
}

func TestRunningMachineFollowsTheSpecAtOnceAndThePoolWithTheNextMachine(t *testing.T) {
	for name, row := range map[string]struct {
		changes    []Change
		want       string
		isOutdated bool
	}{
		"nothing changes":           {[]Change{poolWith("old"), created}, "old", false},
		"the pool changes":          {[]Change{poolWith("old"), created, poolWith("new")}, "old", true},
		"the field is turned off":   {[]Change{poolWith("old"), created, copiesNothing}, "old", true},
		"the spec overrides":        {[]Change{poolWith("old"), created, specWith("own")}, "own", false},
		"the spec stops overriding": {[]Change{poolWith("old"), specWith("own"), created, specWithout}, "old", false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := NewSnapshot(schedule.On, row.changes...)
			updated := desired.UpdatedMachine(s)
			g.Expect(updated.Labels).To(HaveKeyWithValue(poolLabel, row.want))
			g.Expect(updated.Spec.Taints).To(Equal(poolTaints(row.want)))
			g.Expect(updated.Annotations).To(Equal(s.Machine.Annotations))
			g.Expect(desired.IsOutdated(s)).To(Equal(row.isOutdated))
		})
	}
}

// A new NoExecute taint would evict the running Pods.
func TestTurningOnLabelsAndTaintsAppliesToTheNextMachine(t *testing.T) {
	g := NewWithT(t)
	s := NewSnapshot(schedule.On, Running, poolWith("new"))
	g.Expect(desired.UpdatedMachine(s)).To(Equal(s.Machine))
	g.Expect(desired.ChangedFields(s)).To(ConsistOf("the labels and taints from spec.templatesFrom"))
}

func TestUpdatedMachineKeepsTheTaintsThatAUserHasAddedOrRemoved(t *testing.T) {
	s := NewSnapshot(schedule.On, poolWith("old"), created, specWith("own"))
	s.Machine.Spec.Taints = []clusterv1.MachineTaint{{Key: "tenant", Value: "theirs", Effect: "NoExecute"}}
	NewWithT(t).Expect(desired.UpdatedMachine(s).Spec.Taints).To(Equal(s.Machine.Spec.Taints))
}

func TestMachineIsOutdatedIfItGetsTheDeclaredTaintsOfAnotherPool(t *testing.T) {
	g := NewWithT(t)
	follows := func(pool string) Change {
		return func(s *state.Snapshot) { s.FromPool.Copied.Pool = pool }
	}

	g.Expect(desired.IsOutdated(NewSnapshot(schedule.On, follows("gpu"), created))).To(BeFalse())
	g.Expect(desired.IsOutdated(NewSnapshot(schedule.On, follows("gpu"), created, follows("batch")))).To(BeTrue())
	g.Expect(desired.IsOutdated(NewSnapshot(schedule.On, follows("gpu"), created, copiesNothing))).To(BeTrue())
}
