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
	g := NewWithT(t)
	read := func(name string, into any) {
		g.Expect(yaml.Unmarshal([]byte(Stored(t, "v0.1.7/hostless-"+name+".yaml")[0]), into)).To(Succeed())
	}
	in := inputs.Objects{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Machine: &clusterv1.Machine{}}
	read("scheduledmachine", in.ScheduledMachine)
	read("machine", in.Machine)
	s := state.Evaluate(in, Noon)
	s.Children = providers.Pair[*unstructured.Unstructured]{Infrastructure: &unstructured.Unstructured{}, Bootstrap: &unstructured.Unstructured{}}
	read("hostmachine", s.Children.Infrastructure)
	read("hostconfig", s.Children.Bootstrap)

	g.Expect(desired.IsOutdated(s)).To(BeFalse())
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

// That release recorded the labels and taints of the Machine template, but not the pool.
func TestMachineOfAReleaseKeepsWhatItHasCopiedFromItsPool(t *testing.T) {
	g := NewWithT(t)
	in := inputs.Objects{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Cluster: &clusterv1.Cluster{}, Machine: &clusterv1.Machine{}}
	pool := &clusterv1.MachineDeployment{}
	children := providers.Pair[*unstructured.Unstructured]{Infrastructure: &unstructured.Unstructured{}, Bootstrap: &unstructured.Unstructured{}}
	for name, into := range map[string]any{
		"cluster": in.Cluster, "followed-pool": pool, "running-scheduledmachine": in.ScheduledMachine,
		"running-machine": in.Machine, "running-hostmachine": children.Infrastructure, "running-hostconfig": children.Bootstrap,
	} {
		g.Expect(yaml.Unmarshal([]byte(Stored(t, "v0.1.9/"+name+".yaml")[0]), into)).To(Succeed())
	}
	s := state.Evaluate(in, Noon).WithPool(templates.Resolve(in.ScheduledMachine, pool))
	s.Children = children

	g.Expect(templates.RecordedOn(in.Machine)).To(Equal(templates.LabelsAndTaints{Labels: map[string]string{poolLabel: "batch"}, Taints: pool.Spec.Template.Spec.Taints}))
	g.Expect(desired.IsOutdated(s)).To(BeFalse())
	g.Expect(desired.UpdatedMachine(s)).To(Equal(in.Machine))
	g.Expect(templates.RecordedOn(desired.NewMachine(s)).Pool).To(Equal("batch"))
}
