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

package state_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// A restore from backup drops owner references.
func TestOwnershipWithoutOwnerReferences(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}}
	sm.Spec.ClusterName = "prod"
	owner := func(group, kind string, uid types.UID, controller bool) metav1.OwnerReference {
		return metav1.OwnerReference{APIVersion: group + "/v1", Kind: kind, Name: "worker", UID: uid, Controller: ptr.To(controller)}
	}
	type owners = []metav1.OwnerReference
	labelled := func(cluster, sm string) map[string]string {
		return map[string]string{clusterv1.ClusterNameLabel: cluster, v1alpha1.ScheduledMachineLabel: sm}
	}
	for name, row := range map[string]struct {
		labels map[string]string
		owners owners
		// machine is whether the object counts as the ScheduledMachine's own Machine. child is whether it counts as a
		// bootstrap or infrastructure object of its Machine, which has the UID 2.
		machine, child bool
	}{
		"no owner":                              {labelled("prod", "worker"), nil, true, true},
		"the Cluster adopted it":                {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "Cluster", "3", false)}, true, true},
		"controlled by the Machine":             {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "Machine", "2", true)}, false, true},
		"controlled by a MachineSet":            {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "MachineSet", "4", true)}, false, false},
		"owned by an earlier ScheduledMachine":  {labelled("prod", "worker"), owners{owner("5spot.finos.org", "ScheduledMachine", "0", false)}, false, false},
		"labelled for another ScheduledMachine": {labelled("prod", "other"), nil, false, false},
		"labelled for another Cluster":          {labelled("test", "worker"), nil, false, false},
		"no labels":                             {nil, nil, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker", Labels: row.labels, OwnerReferences: row.owners}}
			g.Expect(state.OwnsMachine(sm, machine)).To(BeFalse(), "it refers to objects with other names")
			machine.Spec.InfrastructureRef.Name, machine.Spec.Bootstrap.ConfigRef.Name = "worker", "worker"
			g.Expect(state.OwnsMachine(sm, machine)).To(Equal(row.machine))

			o := state.Snapshot{ScheduledMachine: sm, Objects: state.Objects{Machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{UID: "2"}}}}
			child := &metav1.ObjectMeta{Name: "worker", Labels: row.labels, OwnerReferences: row.owners}
			g.Expect(o.OwnsChild(child)).To(Equal(name == "controlled by the Machine"), "without a source hash, only the Machine proves ownership")
			child.Annotations = map[string]string{v1alpha1.SourceHashAnnotation: "0"}
			g.Expect(o.OwnsChild(child)).To(Equal(row.child))
		})
	}
}

// If another owner has taken over the Machine, deleting its infrastructure object would stop the host without a drain.
func TestOwnsChildExcludesChildrenOfForeignMachine(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Off)
	taken := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "2"}}
	host := &metav1.ObjectMeta{Name: "worker", OwnerReferences: []metav1.OwnerReference{
		desired.ChildOwner(o.ScheduledMachine), *metav1.NewControllerRef(taken, clusterv1.GroupVersion.WithKind("Machine")),
	}}
	g.Expect(o.OwnsChild(host)).To(BeTrue())
	o.NameConflict = taken
	g.Expect(o.OwnsChild(host)).To(BeFalse())
}
