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

package uninstall

import (
	"slices"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

func probed(status metav1.ConditionStatus) func(*clusterv1.Cluster) {
	return func(c *clusterv1.Cluster) {
		conditions.Set(c, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: status})
	}
}

func TestUninstallStopsOnlyForAnUnreachableClusterThatItNeeds(t *testing.T) {
	type objects = []client.Object
	const edge = "edge"
	private := with(cluster(edge), probed(metav1.ConditionTrue))
	down := with(cluster(edge), probed(metav1.ConditionFalse))
	withoutControlPlane := parse(&clusterv1.Cluster{ObjectMeta: named(edge)}, `
status:
  initialization: {infrastructureProvisioned: true}
  conditions: [{type: ControlPlaneMachinesReady, status: "True", reason: NoReplicas}, {type: ControlPlaneInitialized, status: "False"}]`)
	sm, machine := runningMachine(edge, "desk")
	cutOff := parse(sm.DeepCopy(), `{status: {conditions: [{type: NodeTainted, reason: ClusterUnreachable}]}}`)
	md := environment.MachineDeployment(edge, "a", "workers", 1)

	for name, test := range map[string]struct {
		objects objects
		options Options
		blocks  bool
	}{
		"private, without schedules":              {objects: objects{private, md}},
		"down, without schedules":                 {objects: objects{down, md}},
		"private, with a Machine that is deleted": {objects: objects{private, sm, machine}},
		"private, with a Machine that is kept":    {objects: objects{private, sm, machine}, options: Options{KeepMachines: true}, blocks: true},
		"private, with a Machine that was kept":   {objects: objects{private, machine}, blocks: true},
		"private, with a scheduled pool":          {objects: objects{private, md, environment.ScheduledPool(edge, "a")}, blocks: true},
		"private, with a gate":                    {objects: objects{private, runningGate("edge=x")}, blocks: true},
		"reachable only for Cluster API":          {objects: objects{private, cutOff, machine}, blocks: true},
		"down, with a Machine that is deleted":    {objects: objects{down, sm, machine}, blocks: true},
		"down, without a control plane":           {objects: objects{withoutControlPlane, sm, machine}, blocks: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, slices.Concat(installation(), test.objects)...)
				out, err := w.uninstall(test.options)
				if test.blocks {
					w.Expect(err).To(MatchError(errBlocked), out)
					w.Expect(out).To(MatchRegexp("Cluster default/edge is unreachable.*--give-up default/edge"))
					w.Expect(w.writes).To(BeZero())
					return
				}
				w.Expect(err).NotTo(HaveOccurred(), out)
				w.Expect(out).To(MatchRegexp("their Nodes are not checked.*:\n  Cluster default/edge\n"))
				w.Expect(w.manifests()).NotTo(HaveKey("Machine default/desk"))
			})
		})
	}
}

func TestUninstallNeedsTheManagersConnectionOnlyToAClusterWithSchedules(t *testing.T) {
	withoutCluster, _ := runningMachine("missing", "other")
	w := newWorld(t, append(installation(), withoutCluster)...)
	change(w, cluster(reachable), probed(metav1.ConditionFalse))
	w.Expect(w.run(Options{DryRun: true})).To(Succeed())

	sm, _ := runningMachine(reachable, "desk")
	w.Expect(w.management.Create(w.ctx, sm)).To(Succeed())
	out, err := w.uninstall(Options{})
	w.Expect(err).To(MatchError(errBlocked))
	w.Expect(out).To(MatchRegexp("unreachable from the management cluster.*--give-up default/shop"))
}

func TestUninstallReadsAWorkingKubeconfigOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, installation()...)
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.connections).To(Equal(1))
	})
}
