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
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

const closedVariable = `{name: schedule, value: {onDemand: true, replicas: {inside: 2, outside: 0}}}`

func inTopology(md *clusterv1.MachineDeployment) *clusterv1.MachineDeployment {
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: md.Name}
	return md
}

func pauseByPlugin[T client.Object](o T) { pause.Set(o, pause.Record{By: "anna"}) }

// nightFleet returns a world at night, with every kind of schedule and everything that the manager writes.
func nightFleet(t *testing.T) *world {
	desk, deskMachine := runningMachine(reachable, "desk")
	pauseByPlugin(desk)
	parse(deskMachine, `
metadata: {annotations: {5spot.finos.org/shutdown-since.drain-start: "2000-01-01T00:00:00Z", machine.cluster.x-k8s.io/exclude-node-draining: EmergencyReclaim}}
spec: {readinessGates: [{conditionType: NodeTainted}, {conditionType: Other}]}
status: {conditions: [{type: NodeTainted}, {type: NodeGated}, {type: NodeHeld}, {type: TaintOwnershipConflict}, {type: Ready}]}`)
	remote, remoteMachine := runningMachine(unreachable, "remote")
	idle, _ := runningMachine(reachable, "idle")
	w := newWorld(t, append(installation(), cluster(unreachable),
		bounded(deployment("hibernated", 2), "1", "5"), closed("hibernated", "hibernated", `outside: {replicas: 0}`),
		bounded(deployment("autoscaled", 4), "4", "9"), closed("autoscaled", "autoscaled", `inside: {min: 1, max: 6}, outside: {replicas: 0}`),
		closed("weekdays", "autoscaled", `inside: {min: 1, max: 2}, outside: {replicas: 0}`),
		deployment("late", 1), open("a-late", "late", `inside: {replicas: 3}, outside: {replicas: 0}`), closed("b-late", "late", `inside: {replicas: 1}, outside: {replicas: 0}`),
		deployment("peak", 1), open("peak", "peak", `inside: {replicas: 5}`),
		deployment("charted-peak", 1), open("charted-peak", "charted-peak", `takeOver: true, inside: {replicas: 4}`),
		bounded(deployment("charted", 3), "2", "7"), closed("charted", "charted", `takeOver: true, inside: {replicas: 2}, outside: {replicas: 0}`),
		inTopology(deployment("variable", 1)), inTopology(deployment("paused-variable", 1)),
		inTopology(deployment("both", 1)), open("both", "both", `inside: {replicas: 4}, outside: {replicas: 0}`),
		parse(deployment("fixed", 7), `{metadata: {annotations: {5spot.finos.org/replicas: scheduled}}}`),
		desk, deskMachine, remote, remoteMachine, idle, with(runningGate(reachable+"=x,"+unreachable+"=x"), pauseByPlugin),
		parse(&bootstrapv1.KubeadmConfig{ObjectMeta: named("desk")}, `{metadata: {labels: {5spot.finos.org/host: a}, annotations: {5spot.finos.org/source-hash: a}}}`),
		parse(&clusterv1.MachineSet{ObjectMeta: named("old")}, `{metadata: {annotations: {5spot.finos.org/saved-replicas: "2", 5spot.finos.org/replicas: scheduled}}}`),
		parse(&clusterv1.Machine{ObjectMeta: named("member")}, `
metadata: {annotations: {5spot.finos.org/pool-shutdown: "{}", cluster.x-k8s.io/delete-machine: 5spot-pools}}
spec: {clusterName: %s}`, reachable),
		parse(node("desk"), `
metadata:
  labels: {5spot.finos.org/reclaim-agent: enabled}
  annotations: {5spot.finos.org/drain-cordon: a, 5spot.finos.org/applied-taints: '[{"key":"team","value":"a","effect":"NoSchedule"}]'}
spec: {unschedulable: true, taints: [{key: team, value: a, effect: NoSchedule}, {key: 5spot.finos.org/closing, effect: NoSchedule}]}`),
		&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "5spot-system", Name: "reclaim-agent-desk"}},
		parse(node("member"), `
metadata: {annotations: {5spot.finos.org/gate-0123: a, 5spot.finos.org/applied-taints: '[{"key":"edited","value":"a","effect":"NoSchedule"}]'}}
spec:
  unschedulable: true
  taints: [{key: edited, value: b, effect: NoSchedule}, {key: example.com/cni-not-ready, effect: NoSchedule}, {key: %s1h}, {key: %s}, {key: %s}]`,
			v1alpha1.NoticeTaintPrefix, v1alpha1.PoolClosingTaint, v1alpha1.PendingTaint),
		parse(&clusterv1.Machine{ObjectMeta: named("worker")}, `{spec: {clusterName: %s}}`, reachable),
		parse(node("worker"), `
metadata:
  labels: {cluster.x-k8s.io/deployment-name: peak}
  annotations: {5spot.finos.org/applied-taints: '[{"key":"gpu","value":"","effect":"NoSchedule"}]'}
spec: {taints: [{key: gpu, effect: NoSchedule}]}`),
		environment.Override(desk, v1alpha1.OverrideStarted, time.Now().AddDate(1, 0, 0)),
		environment.Booking(unreachable, "demo", time.Time{}, time.Now().Add(time.Hour)),
		&v1alpha1.SharedSchedule{ObjectMeta: named("holidays")},
		&admissionregistrationv1.MutatingAdmissionPolicy{ObjectMeta: metav1.ObjectMeta{Name: ownership.PolicyName}},
	)...)
	change(w, cluster(reachable), func(c *clusterv1.Cluster) {
		parse(&c.Spec.Topology, `
classRef: {name: class}
variables: [{name: region, value: a}, %[1]s]
workers: {machineDeployments: [{name: variable, variables: {overrides: [%[1]s]}}, {name: paused-variable}, {name: both}]}`, closedVariable)
	})
	w.runManager()
	change(w, deployment("paused-variable", 0), pauseByPlugin)
	change(w, deployment("hibernated", 0), func(md *clusterv1.MachineDeployment) {
		parse(md, `{metadata: {annotations: {5spot.finos.org/replicas: scheduled, 5spot.finos.org/pool-taints: '{"taints":[{"key":"gpu","effect":"NoSchedule"}]}',
			5spot.finos.org/autoscaler-taints: "gpu:NoSchedule", capacity.cluster-autoscaler.kubernetes.io/taints: "gpu:NoSchedule"}}}`)
	})
	late := deployment("late", 0)
	change(w, late, func(*clusterv1.MachineDeployment) {})
	late.Status.Conditions = append(late.Status.Conditions, []metav1.Condition{{Type: "ScheduleAtRisk"}, {Type: "ScheduleVerdict"}, {Type: "LastWindowFailed"}, {Type: "RolloutInterrupted"}, {Type: "WindowFailed"}, {Type: "DrainBlocked"}}...)
	w.Expect(w.management.Status().Update(w.ctx, late)).To(Succeed())
	w.Expect(w.sizes()).To(Equal(map[string]string{
		"hibernated": "0 (autoscaler bounds 0-0)", "autoscaled": "0 (autoscaler bounds 0-0)", "late": "3", "peak": "5", "charted": "0 (autoscaler bounds 0-0)",
		"variable": "0", "paused-variable": "0", "both": "4", "fixed": "7", "charted-peak": "4",
	}))
	w.scaleDowns = nil
	return w
}

var daytimeSizes = map[string]string{
	"hibernated": "2 (autoscaler bounds 1-5)", "autoscaled": "1 (autoscaler bounds 1-6)", "late": "3", "peak": "5", "charted-peak": "4", "charted": "3 (autoscaler bounds 2-7)",
	"variable": "2", "paused-variable": "2", "both": "4", "fixed": "7",
}

func TestUninstallLeavesDaytimeSizesAndNothingThatNeedsTheManager(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := nightFleet(t)
		out, err := w.uninstall(Options{KeepMachines: true, GiveUp: []string{unreachable}})
		w.Expect(err).NotTo(HaveOccurred(), out)
		w.Expect(w.sizes()).To(Equal(daytimeSizes))
		w.Expect(out).To(ContainSubstring("Waiting for NodeGate default/cni: the manager has not removed its taint in these Clusters: lost\n"))

		manifests := w.manifests()
		for name, key := range map[string]string{
			"Machine default/remote":     v1alpha1.ScheduledMachineLabel,
			"Machine default/desk":       v1alpha1.ScheduledMachineLabel,
			"KubeadmConfig default/desk": v1alpha1.SourceHashAnnotation,
			"Node desk":                  v1alpha1.AppliedTaintsAnnotation + `: '[{"key":"team","value":"a","effect":"NoSchedule"}]'`,
		} {
			w.Expect(manifests).To(HaveKeyWithValue(name, ContainSubstring(key)), "an adoption needs it")
			manifests[name] = strings.Replace(manifests[name], key, "", 1)
		}
		for name, manifest := range manifests {
			if !strings.HasPrefix(name, "CustomResourceDefinition") {
				w.Expect(manifest).NotTo(MatchRegexp(`5spot|[sS]chedule[^\n]|cluster.x-k8s.io/paused|type: (Node|Taint|Last|Rollout)|NodeTainted|exclude-node|/taints|not-ready`), name)
			}
		}
		w.Expect(manifests["Machine default/desk"]).To(And(ContainSubstring("conditionType: Other"), ContainSubstring("type: Ready")))
		w.Expect(manifests["Cluster default/shop"]).To(ContainSubstring("name: region"))
		w.Expect(all[*corev1.Node](w, w.workload, &corev1.NodeList{})).To(HaveExactElements(
			HaveField("Spec", corev1.NodeSpec{Taints: []corev1.Taint{{Key: "team", Value: "a", Effect: corev1.TaintEffectNoSchedule}}}),
			HaveField("Spec", corev1.NodeSpec{Unschedulable: true, Taints: []corev1.Taint{{Key: "edited", Value: "b", Effect: corev1.TaintEffectNoSchedule}}}),
			HaveField("Spec", corev1.NodeSpec{Taints: []corev1.Taint{{Key: "gpu", Effect: corev1.TaintEffectNoSchedule}}}),
		), "declared taints stay, and so do the cordon and the taint of another user")
	})
}

// interruptionStep makes the test interrupt the uninstall at every nth write. The build tag extended sets it to 1.
var interruptionStep = 10

func TestUninstallReachesTheSameResultAfterAnInterruptionAtEachWrite(t *testing.T) {
	for name, keepMachines := range map[string]bool{"deleting Machines": false, "keeping Machines": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				options := Options{KeepMachines: keepMachines, GiveUp: []string{unreachable}}
				uninterrupted := nightFleet(t)
				start := uninterrupted.objects()
				uninterrupted.Expect(uninterrupted.run(options)).To(Succeed())
				want := uninterrupted.manifests()
				_, isKept := want["Machine default/desk"]
				uninterrupted.Expect(isKept).To(Equal(keepMachines))

				for write := 1; write <= uninterrupted.writes; write += interruptionStep {
					w := newWorld(t, start...)
					w.failAt = write
					w.Expect(w.run(options)).To(MatchError(errInterrupted), "write %d", write)
					w.runManager()
					w.Expect(w.scaleDowns).To(BeEmpty(), "after write %d", write)
					w.failAt = 0
					w.Expect(w.run(options)).To(Succeed(), "after write %d", write)
					got := w.manifests()
					w.Expect(slices.Sorted(maps.Keys(got))).To(Equal(slices.Sorted(maps.Keys(want))), "after write %d", write)
					for name := range want {
						w.Expect(got[name]).To(Equal(want[name]), "%s after write %d", name, write)
					}
				}
			})
		})
	}
}

func TestUninstallPrintsThePlanWithoutChangesInADryRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := nightFleet(t)
		w.Expect(w.uninstall(Options{DryRun: true, GiveUp: []string{"default/" + unreachable}})).To(Equal(
			`The uninstall removes this provider's objects in all namespaces. Nodes keep the nodeTaints that they have.

Final sizes of the pools:
  MachineDeployment default/autoscaled: 1 (autoscaler bounds 1-6), now 0 (autoscaler bounds 0-0)
  MachineDeployment default/both: 4
  MachineDeployment default/charted: 3 (autoscaler bounds 2-7), now 0 (autoscaler bounds 0-0)
  MachineDeployment default/charted-peak: 4. Its manifest can scale it down to 1 again: change the size there to keep the Machines
  MachineDeployment default/hibernated: 2 (autoscaler bounds 1-5), now 0 (autoscaler bounds 0-0)
  MachineDeployment default/late: 3
  MachineDeployment default/paused-variable: 2, now 0
  MachineDeployment default/peak: 5. No Machine is removed: scale it down to 1 if you do not need the others
  MachineDeployment default/variable: 2, now 0

Machines that are drained and deleted:
  Machine default/desk

Machines that keep running without a schedule:
  Machine default/remote

Taints that new Nodes will lack, unless you add them to the pool's bootstrap template:
  MachineDeployment default/hibernated: gpu:NoSchedule

Gates that are removed:
  NodeGate default/cni, with its taint example.com/cni-not-ready

Clusters that lose the variable schedule:
  Cluster default/shop

Clusters that are given up, so their Machines and Nodes can keep taints and annotations:
  Cluster default/lost

Objects that are deleted:
  Bookings: 1
  NodeGates: 1
  ScheduleOverrides: 1
  ScheduledMachines: 3
  ScheduledPools: 9
  SharedSchedules: 1

`))
		w.Expect(w.uninstall(Options{DryRun: true, GiveUp: []string{reachable, unreachable}})).
			To(ContainSubstring("gpu:NoSchedule. Its Cluster is given up, so its current Nodes lose the taint too"))
		w.Expect(w.writes).To(BeZero())
	})
}

func TestUninstallChangesNothingWithoutTheConfirmationOfItsCurrentPlan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sm, machine := runningMachine(reachable, "desk")
		w := newWorld(t, append(installation(), sm)...)
		declined := errors.New("declined")
		w.Expect(w.run(Options{}, func() error { return declined })).To(MatchError(declined))
		windowOpens := func() error { return w.management.Create(w.ctx, machine) }
		w.Expect(w.run(Options{}, windowOpens)).To(MatchError(ContainSubstring("the plan has changed")))
		w.Expect(w.writes).To(BeZero())

		w.Expect(w.uninstall(Options{}, func() error { return nil })).To(ContainSubstring("Delete the provider"))
		w.Expect(w.manifests()).NotTo(HaveKey(ContainSubstring("desk")))
	})
}

func TestUninstallKeepsTheMachinesThatAnEarlierRunBeganToKeep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sm, machine := runningMachine(reachable, "desk")
		w := newWorld(t, append(installation(), sm, machine)...)
		w.managerIsStopped = true
		out, err := w.uninstall(Options{KeepMachines: true})
		w.Expect(err).To(MatchError(MatchRegexp(`(?s)Check that the manager is running.*Waiting for ScheduledMachine default/desk.*Run the same command again`)))
		w.Expect(out).NotTo(ContainSubstring("Delete the provider"))
		w.Expect(w.uninstall(Options{DryRun: true})).To(ContainSubstring("keep running without a schedule:\n  Machine default/desk"))

		w.Expect(w.run(Options{})).To(HaveOccurred())
		w.managerIsStopped = false
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.manifests()).To(HaveKey("Machine default/desk"))
	})
}

func TestUninstallStopsIfAToolRecreatesASchedule(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sp := closed("workers", "workers", `outside: {replicas: 0}`)
		w := newWorld(t, append(installation(), deployment("workers", 2), sp)...)
		w.runManager()
		w.management = interceptor.NewClient(w.management, interceptor.Funcs{
			Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
				return errors.Join(c.Delete(ctx, o), c.Create(ctx, sp.DeepCopy()))
			},
		})
		w.Expect(w.run(Options{})).To(MatchError(ContainSubstring("ScheduledPool default/workers was applied during the uninstall")))
		w.runManager()
		w.Expect(w.uninstall(Options{DryRun: true})).To(ContainSubstring("MachineDeployment default/workers: 2"))
	})
}

func TestUninstallKeepsAnotherVariableNamedScheduleAndDoesNotWaitForTheManager(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, append(installation(), inTopology(deployment("a", 2)))...)
		change(w, cluster(reachable), func(c *clusterv1.Cluster) {
			parse(&c.Spec.Topology, `{classRef: {name: class}, variables: [{name: schedule, value: {replicas: {backup: 1}}}], workers: {machineDeployments: [{name: a}]}}`)
		})
		w.managerIsFast = true
		w.Expect(w.uninstall(Options{})).To(ContainSubstring("again after you have deleted the provider:\n  Cluster default/shop\n"))
		w.Expect(w.manifests()).To(HaveKeyWithValue("MachineDeployment default/a", ContainSubstring("InvalidSchedule")))

		w.managerIsFast = false
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.manifests()).To(HaveKeyWithValue("MachineDeployment default/a", Not(ContainSubstring("Schedule"))))
		w.Expect(w.manifests()).To(HaveKeyWithValue("Cluster default/shop", ContainSubstring("backup: 1")))
		w.Expect(w.sizes()).To(HaveKeyWithValue("a", "2"))
	})
}

func TestUninstallRejectsAnUnknownOrAmbiguousClusterName(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, append(installation(), with(cluster(reachable), func(c *clusterv1.Cluster) { c.Namespace = "team" }))...)
		w.Expect(w.run(Options{GiveUp: []string{"shpo"}})).To(MatchError(ContainSubstring(`there is no Cluster "shpo"`)))
		w.Expect(w.run(Options{GiveUp: []string{reachable}})).To(MatchError(ContainSubstring("use default/shop or team/shop")))
	})
}
