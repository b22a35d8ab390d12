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

package report

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestNodeDecidesWhetherAMachineWithoutAControlPlaneHasStarted(t *testing.T) {
	node := func(reason string) Change {
		return func(o *state.Snapshot) {
			conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, reason, ""))
		}
	}
	for name, row := range map[string]struct {
		change Change
		want   bool
	}{
		"the Node is Ready":          {func(*state.Snapshot) {}, true},
		"the Node is not Ready":      {node(v1alpha1.NodeNotReadyReason), false},
		"there is no Node":           {node(v1alpha1.NoNodeYetReason), false},
		"the cluster is unreachable": {node(v1alpha1.ClusterUnreachableReason), false},
		"a readiness gate is closed": {func(o *state.Snapshot) {
			o.Machine.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{{ConditionType: "Burnt"}}
		}, false},
		"the Cluster has a control plane": {func(o *state.Snapshot) { o.Cluster.Spec.ControlPlaneRef.Name = "workload" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := NewSnapshot(schedule.On, Running, UncheckedNode, row.change)
			g.Expect(hasUsableNode(o)).To(Equal(row.want))
			g.Expect(builderFor(o, decide.Step{}, nil).machineReadyCondition(nil).Status == metav1.ConditionTrue).To(Equal(row.want))
		})
	}
}

func TestPostponedDrainKeepsTheReportedObstacle(t *testing.T) {
	o := NewSnapshot(schedule.Gone, Running, Joined, DrainedByManager(shutdown.Drain{Started: Noon}))
	reported := newCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "Pod jobs/build remains")
	o.ScheduledMachine.Status.Conditions = []metav1.Condition{reported}
	last := decide.Next(o, decide.Attempts{Drain: &closing.DrainReport{Postponed: true}})
	NewWithT(t).Expect(builderFor(o, last, nil).machineReadyCondition(nil)).To(Equal(reported))
}
