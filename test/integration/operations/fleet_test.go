//go:build extended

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

package operations_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// secondCluster is another Cluster for the same API server, which a spec can delete.
const secondCluster = "outlet"

// fleet holds the objects that every procedure must preserve.
type fleet struct {
	// desk runs only because of its override.
	desk     *v1alpha1.ScheduledMachine
	override *v1alpha1.ScheduleOverride
	// early measures how long its Machine takes to start. closed has no Machine, because it uses the SharedSchedule never.
	early, closed *v1alpha1.ScheduledMachine
	never         *v1alpha1.SharedSchedule
	// awake would shrink without the schedule peak. paused would shrink if the schedule suspended were not paused.
	awake, paused, hibernated     *clusterv1.MachineDeployment
	base, peak, suspended, nights *v1alpha1.ScheduledPool
	gate                          *v1alpha1.NodeGate
	daemonSet                     *appsv1.DaemonSet
	// booked runs only because of booking.
	booked  *clusterv1.MachineDeployment
	booking *v1alpha1.Booking
}

// create creates an object that lasts as long as its cluster.
func create[T client.Object](c client.Client, o T) T {
	GinkgoHelper()
	Expect(c.Create(ctx, o)).To(Succeed())
	return o
}

func createFleet() *fleet {
	GinkgoHelper()
	addPool := func(name string) *clusterv1.MachineDeployment {
		return create(env.Client, environment.MachineDeployment(clusterName, name, templates, 2))
	}
	addSchedule := func(name string, md *clusterv1.MachineDeployment, replicas int32, changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
		expectations.WaitForMachines(ctx, env.Client, md, 2)
		sized := func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment, sp.Spec.Inside.Replicas = md.Name, &replicas
		}
		return create(env.Client, environment.ScheduledPool(clusterName, name, slices.Insert(changes, 0, sized)...))
	}
	f := &fleet{awake: addPool("awake"), paused: addPool("paused"), hibernated: addPool("hibernated")}
	expectations.Edit(ctx, env.Client, f.hibernated, func(md *clusterv1.MachineDeployment) { md.Annotations = expectations.AutoscalerBounds(1, 5) })
	must(env.Register(ctx, secondCluster, workload.Config()))
	f.never = create(env.Client, &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "never"}, Spec: environment.NeverOpen()})
	never := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: f.never.Name}}
	f.closed = create(env.Client, environment.ScheduledMachine(secondCluster, "closed", func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = never }))
	f.early = create(env.Client, environment.ScheduledMachine(secondCluster, "early", func(sm *v1alpha1.ScheduledMachine) { sm.Spec.StartEarly = v1alpha1.StartEarlyAuto }))
	f.desk = create(env.Client, environment.ScheduledMachine(clusterName, "desk", environment.Taints("team=a:NoSchedule"), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = environment.NeverOpen()
	}))
	f.override = create(env.Client, environment.Override(f.desk, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
	f.peak, f.base = addSchedule("peak", f.awake, 2), addSchedule("base", f.awake, 1)
	f.suspended = addSchedule("suspended", f.paused, 1, func(sp *v1alpha1.ScheduledPool) { sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} })
	f.nights = addSchedule("nights", f.hibernated, 0, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = never
		sp.Spec.Inside = nil
	})
	Eventually(condition(f.early, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Eventually(condition(f.desk, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	expectations.WaitForMachines(ctx, env.Client, f.hibernated, 0)

	f.daemonSet = create(workload.Client, environment.DaemonSet("cni"))
	for _, node := range nodes() {
		expectations.ReportReady(ctx, workload.Client, create(workload.Client, environment.DaemonPod(f.daemonSet, node.Name)), corev1.ConditionTrue, time.Now())
	}
	gated := map[string]string{"gated": "true"}
	expectations.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) { c.Labels = gated })
	f.gate = environment.NodeGate(f.daemonSet)
	f.gate.Spec.ClusterSelector.MatchLabels = gated
	create(env.Client, f.gate)
	Eventually(condition(f.gate, v1alpha1.ReadyCondition)).ShouldNot(BeEmpty())
	Eventually(expectations.NodeTaints(ctx, workload.Client, create(workload.Client, expectations.NewNode("gated")).Name)).Should(HaveLen(1))
	f.addBooking()
	return f
}

func nodes() []corev1.Node {
	GinkgoHelper()
	list := &corev1.NodeList{}
	Expect(workload.Client.List(ctx, list)).To(Succeed())
	return list.Items
}

// clearConditions removes the conditions of objects, so that a spec can see when the next manager has reconciled them.
func clearConditions(objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		Expect(env.Client.Status().Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"status": {"conditions": null, "observedGeneration": 1}}`)))).To(Succeed())
	}
}

// waitUntilSettled waits until the manager has reported on a pool and its settling time is over. Until then, the manager
// may delay a scale-down.
func waitUntilSettled(md *clusterv1.MachineDeployment) {
	GinkgoHelper()
	Eventually(condition(md, pool.ReplicasScheduledCondition)).ShouldNot(Or(BeEmpty(), HaveSuffix("/Settling")))
}

// describe restarts the manager, and waits until it has reported on each object. It then lists the hosts, their taints and the
// sizes of the pools. A move changes the UIDs of Machines, so the UID of its Node identifies a host.
func (f *fleet) describe() (lines []string) {
	GinkgoHelper()
	stopManager()
	clearConditions(f.desk, f.early, f.closed, f.peak, f.nights, f.gate, f.awake, f.paused, f.hibernated, f.booked, f.booking)
	restartManager()
	f.waitForBooking()
	Eventually(condition(f.desk, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Eventually(condition(f.early, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	Eventually(condition(f.closed, v1alpha1.ReadyCondition)).Should(Equal("True/OutOfWindow"))
	Eventually(condition(f.peak, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	Eventually(condition(f.nights, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	Eventually(condition(f.gate, v1alpha1.ReadyCondition)).Should(MatchRegexp("^(True|False)/"))
	Eventually(expectations.Get(ctx, env.Client, f.gate)).Should(HaveField("Status.GatedNodes", HaveValue(BeEquivalentTo(1))))
	for _, md := range []*clusterv1.MachineDeployment{f.awake, f.paused, f.hibernated} {
		waitUntilSettled(md)
		size := expectations.PoolSize(ctx, env.Client, md)(Default)
		lines = append(lines, fmt.Sprintf("%s: %s, saved %q", md.Name, size, md.Annotations[sizing.SavedReplicasAnnotation]))
	}
	for _, node := range nodes() {
		lines = append(lines, fmt.Sprint(node.Name, " ", node.UID, expectations.TaintsOf(&node)))
	}
	return lines
}

// machineCreationsAndDeletions returns the audit events that created or deleted a Machine. Unlike a list of Machines,
// they also show Machines that existed only for a moment.
func machineCreationsAndDeletions() []controlplane.AuditEvent {
	return expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.Code == http.StatusCreated || e.Verb == "delete" },
		"machines", client.ObjectKey{Namespace: environment.Namespace})
}

func machines() []clusterv1.Machine {
	GinkgoHelper()
	list := &clusterv1.MachineList{}
	Expect(env.Client.List(ctx, list)).To(Succeed())
	return list.Items
}

// machineNamed returns a Machine to read into. The host provider gives its Node the same name.
func machineNamed(name string) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
}

// protect runs a Pod on a Node, with a PodDisruptionBudget that blocks the drain.
func protect(node string) {
	GinkgoHelper()
	expectations.BlockDrain(ctx, workload.Client, expectations.NewPod(node, node))
}

// waitForBlockedDrain waits until Cluster API, the ScheduledMachine or the pool's Machine reports a refused eviction.
func waitForBlockedDrain(name string) {
	GinkgoHelper()
	Eventually(func(g Gomega) bool {
		machine := expectations.Get(ctx, env.Client, machineNamed(name))(g)
		if capi.IsDrainBlocked(machine) || shutdown.PoolRecordOf(machine).Attempt.IsRefused {
			return true
		}
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: machineNamed(name).ObjectMeta}
		return strings.Contains(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)(g), "cannot evict")
	}).Should(BeTrue(), name)
}
