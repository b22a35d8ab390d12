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
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// TestObjectsCreatedByAReleaseAreStillRecognized checks that objects created by a release are still recognized. If the hash
// changed, an upgrade would recreate objects whose Machine does not exist yet.
func TestObjectsCreatedByAReleaseAreStillRecognized(t *testing.T) {
	const impact = "after an upgrade or rollback, a ScheduledMachine would not recognize its own objects"
	g, s := NewWithT(t), state.Snapshot{ScheduledMachine: &v1alpha1.ScheduledMachine{}}
	g.Expect(yaml.Unmarshal([]byte(Stored(t, "v0.1.0/scheduledmachine.yaml")[0]), s.ScheduledMachine)).To(Succeed())
	g.Expect(controllerutil.ContainsFinalizer(s.ScheduledMachine, v1alpha1.ScheduledMachineFinalizer)).To(BeTrue(), impact)
	hashes := map[string]string{}
	for _, text := range Stored(t, "v0.1.0/made.yaml") {
		made := &unstructured.Unstructured{}
		g.Expect(yaml.Unmarshal([]byte(text), &made.Object)).To(Succeed())
		g.Expect(s.OwnsChild(made)).To(BeTrue(), impact)
		g.Expect(made.GetLabels()).To(Equal(util.MergeMap(state.OwnerLabels(s.ScheduledMachine), made.GetLabels())), impact)
		hashes[made.GetKind()] = made.GetAnnotations()[v1alpha1.SourceHashAnnotation]
	}
	children := providers.Sources(s.ScheduledMachine.Spec)
	g.Expect(hashes).To(Equal(map[string]string{"Machine": "", "HostMachine": children.Infrastructure.Hash.String(), "HostConfig": children.Bootstrap.Hash.String()}), impact)
}

// If the Machine counted as outdated and had no host yet, an upgrade would replace it.
func TestMachineCreatedByAReleaseIsNotOutdated(t *testing.T) {
	s := readSnapshot(t, "v0.1.7/hostless-", "hostconfig")
	NewWithT(t).Expect(desired.IsOutdated(s)).To(BeFalse())
}

// The pool has a label and a taint for its Nodes, which that release did not copy.
func TestFollowerOfAReleaseKeepsItsMachineAndCreatesTheSameOneAgain(t *testing.T) {
	g := NewWithT(t)
	read := func(name string, into any) {
		g.Expect(yaml.Unmarshal([]byte(Stored(t, "v0.1.8/"+name+".yaml")[0]), into)).To(Succeed())
	}
	cluster, pool, machine := &clusterv1.Cluster{}, &clusterv1.MachineDeployment{}, &clusterv1.Machine{}
	read("cluster", cluster)
	read("followed-pool", pool)
	read("running-machine", machine)
	pools := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(pool).Build()
	snapshotOf := func(name string) state.Snapshot {
		sm := &v1alpha1.ScheduledMachine{}
		read(name, sm)
		return state.Evaluate(inputs.Objects{ScheduledMachine: sm, Cluster: cluster}, Noon).WithPool(templates.Read(t.Context(), pools, sm))
	}

	running := snapshotOf("running-scheduledmachine")
	running.Machine = machine
	running.Children = providers.Pair[*unstructured.Unstructured]{Infrastructure: &unstructured.Unstructured{}, Bootstrap: &unstructured.Unstructured{}}
	read("running-hostmachine", running.Children.Infrastructure)
	read("running-hostconfig", running.Children.Bootstrap)
	g.Expect(desired.IsOutdated(running)).To(BeFalse())
	g.Expect(desired.UpdatedMachine(running)).To(And(HaveField("Labels", machine.Labels), HaveField("Spec", machine.Spec)))

	sleeping := snapshotOf("sleeping-scheduledmachine")
	g.Expect(sleeping.FromPool.Version).To(Equal(machine.Spec.Version))
	next := desired.NewMachine(sleeping)
	g.Expect(providers.HashOf(next)).To(Equal(providers.HashOf(machine)))
	g.Expect(next.Spec).To(And(HaveField("FailureDomain", "a"), HaveField("Taints", BeEmpty())))
	g.Expect(next.Labels).NotTo(HaveKey("node.cluster.x-k8s.io/pool"))
}

func TestMachineOfAReleaseKeepsWhatItHasCopiedFromItsPool(t *testing.T) {
	for version, recordedPool := range map[string]string{"v0.1.9": "", "v0.1.10": "batch"} {
		t.Run(version, func(t *testing.T) {
			g := NewWithT(t)
			pool := readStored[clusterv1.MachineDeployment](t, version+"/followed-pool")
			s := readSnapshot(t, version+"/running-", "hostconfig")
			s.Cluster = readStored[clusterv1.Cluster](t, version+"/cluster")
			s = s.WithPool(templates.Resolve(s.ScheduledMachine, pool))

			g.Expect(templates.RecordedOn(s.Machine)).To(Equal(templates.LabelsAndTaints{
				Pool: recordedPool, Labels: map[string]string{poolLabel: "batch"}, Taints: pool.Spec.Template.Spec.Taints,
			}))
			g.Expect(desired.IsOutdated(s)).To(BeFalse())
			g.Expect(desired.UpdatedMachine(s)).To(Equal(s.Machine))

			latest := readStored[clusterv1.Machine](t, "v0.1.10/running-machine")
			g.Expect(desired.NewMachine(s).Annotations).To(HaveKeyWithValue(v1alpha1.FromPoolAnnotation, MatchJSON(latest.Annotations[v1alpha1.FromPoolAnnotation])),
				"the next Machine records its pool in a form that a rollback can read")
		})
	}
}

// That release added no pending taint to a K0sWorkerConfig, so its hash does not record holdUntilTainted.
func TestHeldK0sMachineOfAReleaseIsNotOutdated(t *testing.T) {
	g := NewWithT(t)
	s := readSnapshot(t, "v0.1.10/held-", "k0sworkerconfig")

	g.Expect(s.ScheduledMachine.Spec.HoldUntilTainted).To(BeTrue())
	g.Expect(desired.IsOutdated(s)).To(BeFalse(), "an upgrade would replace a starting Machine")
	g.Expect(s.Children.Bootstrap.GetAnnotations()).To(HaveKeyWithValue(v1alpha1.SourceHashAnnotation, s.Sources.Bootstrap.Hash.String()),
		"a rollback would replace a starting Machine")
}

func readStored[T any](t *testing.T, name string) *T {
	t.Helper()
	object := new(T)
	NewWithT(t).Expect(yaml.Unmarshal([]byte(Stored(t, name+".yaml")[0]), object)).To(Succeed())
	return object
}

// readSnapshot returns the snapshot of a ScheduledMachine whose stored objects have file names that start with prefix.
func readSnapshot(t *testing.T, prefix, bootstrapKind string) state.Snapshot {
	t.Helper()
	in := inputs.Objects{
		ScheduledMachine: readStored[v1alpha1.ScheduledMachine](t, prefix+"scheduledmachine"),
		Machine:          readStored[clusterv1.Machine](t, prefix+"machine"),
	}

	s := state.Evaluate(in, Noon)
	s.Children.Infrastructure = readStored[unstructured.Unstructured](t, prefix+"hostmachine")
	s.Children.Bootstrap = readStored[unstructured.Unstructured](t, prefix+bootstrapKind)
	return s
}
