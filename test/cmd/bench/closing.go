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

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// These command-line options give the closing its shape.
var (
	podsPerHost int
	// budgetShares holds the percentage of a host's Pods that may be unavailable, for each comparison. 0 stands for no budget.
	budgetShares []int
	closesPool   bool
)

const (
	// A Pod is Ready podStartTime after its binding, and is gone podStopTime after its eviction.
	podStartTime, podStopTime = 2 * time.Second, 5 * time.Second
	podsPerSpare              = 100
	spareLabel                = "example.com/spare"
)

// budget is the PodDisruptionBudget for the Pods of each host, as the percentage that may be unavailable. There is none for 0.
type budget int

func (b budget) String() string {
	if b == 0 {
		return "no budget"
	}
	return fmt.Sprintf("budget for %d%% of the Pods", int(b))
}

// closing holds the results of one trial.
type closing struct {
	// deleted holds the time until each host was deleted.
	deleted  durations
	requests workloadRequests
	// peakMemory is that of this provider, in bytes.
	peakMemory int64
}

// timeClosing closes n hosts that run Pods. It compares the end of the window of ScheduledMachines with the deletion of
// plain Machines, which Cluster API drains.
func timeClosing(ctx context.Context, bed *testbed, n int) (rows []row, err error) {
	for _, share := range budgetShares {
		b := budget(share)
		ours, theirs, err := compare(ctx, bed, func(ctx context.Context, t trial) (closing, error) { return t.closeHosts(ctx, n, b) })
		if err != nil {
			return nil, err
		}

		sample := bed.describe("%d hosts with %d Pods, %s", n, podsPerHost, b)
		if closesPool {
			sample += ", one pool"
		}
		ratios := fmt.Sprintf("median %.2f, 95th percentile %.2f",
			ours.deleted.median().Seconds()/theirs.deleted.median().Seconds(), ours.deleted.p95().Seconds()/theirs.deleted.p95().Seconds())
		rows = append(rows,
			row{"Ratio of this provider's time to Cluster API's", ratios, sample},
			row{"Time to close a host: this provider", ours.deleted.describe(), sample},
			row{"Time to close a host: Cluster API", theirs.deleted.describe(), sample},
			row{"Peak memory of this provider", fmt.Sprintf("%d MiB", ours.peakMemory>>20), sample},
			row{"Requests per host to the workload cluster: this provider", describeCounts(ours.requests.ours, n), sample},
			row{"Requests per host to the workload cluster: Cluster API after this provider", describeCounts(ours.requests.theirs, n), sample},
			row{"Requests per host to the workload cluster: Cluster API alone", describeCounts(theirs.requests.theirs, n), sample},
		)
	}
	return rows, nil
}

func (t trial) closeHosts(ctx context.Context, n int, b budget) (closing, error) {
	if err := t.startBusyHosts(ctx, n, b); err != nil {
		return closing{}, err
	}

	deleted, err := t.watchHostDeletions(ctx)
	if err != nil {
		return closing{}, err
	}

	t.proxy.takeRequests()
	began := time.Now()
	if err := t.beginClosing(ctx, n); err != nil {
		return closing{}, err
	}
	if err := deleted.untilReachedBy(ctx, n, "hosts are deleted"); err != nil {
		return closing{}, err
	}
	if err := t.checkDrained(ctx); err != nil {
		return closing{}, err
	}

	if err := untilRunning(ctx, t.env, testbedCluster, sparesFor(n), untilInterval); err != nil { // Cluster API deletes the Nodes last.
		return closing{}, err
	}

	result := closing{deleted: deleted.since(func(string) time.Time { return began }), requests: t.proxy.takeRequests()}
	if !t.hasManager {
		return result, nil
	}
	usage, err := process.UsageOf(t.managerPid)
	result.peakMemory = usage.Peak
	return result, err
}

// watchHostDeletions notes the deletion of each host of the trial.
func (t trial) watchHostDeletions(ctx context.Context) (*timeline, error) {
	deleted := &timeline{}
	return deleted, t.watch(ctx, t.env.Client, &infrav1.HostMachineList{}, func(event watch.EventType, host client.Object) {
		if event == watch.Deleted && strings.HasPrefix(host.GetName(), t.name) {
			deleted.note(host.GetName())
		}
	})
}

func sparesFor(hosts int) int { return (hosts*podsPerHost + podsPerSpare - 1) / podsPerSpare }

// startBusyHosts starts n hosts with their Pods. The spare Nodes come last, so that they get only the replacements.
func (t trial) startBusyHosts(ctx context.Context, n int, b budget) error {
	var running timeline
	if err := errors.Join(t.createHosts(ctx, n), t.createOtherBudgets(ctx), t.runPods(ctx, &running)); err != nil {
		return err
	}
	if err := untilRunning(ctx, t.env, testbedCluster, n, untilInterval); err != nil {
		return err
	}

	hosts, err := machinesOf(ctx, t.env, testbedCluster)
	if err != nil {
		return err
	}
	if err := each(n, "creating Deployments", func(i int) error { return t.createApp(ctx, hosts[i].Status.NodeRef.Name, b) }); err != nil {
		return err
	}
	if err := running.untilReachedBy(ctx, n*podsPerHost, "Pods are running"); err != nil {
		return err
	}

	spares := sparesFor(n)
	if err := each(spares, "creating spare Machines", func(i int) error {
		return t.createMachine(ctx, fmt.Sprintf("%s-spare-%d", t.name, i), map[string]string{spareLabel: "true"})
	}); err != nil {
		return err
	}
	if err := untilRunning(ctx, t.env, testbedCluster, n+spares, untilInterval); err != nil {
		return err
	}
	return idleFor(ctx, restTime) // The heartbeats of the Nodes never let the writes stop.
}

// hostName is the name of a host's Machine, unless it is in a pool.
func (t trial) hostName(i int) string { return fmt.Sprintf("%s-host-%d", t.name, i) }

// createHosts creates ScheduledMachines without a grace period, or plain Machines for the peer. No drain times out.
func (t trial) createHosts(ctx context.Context, n int) error {
	if closesPool {
		return t.createOpenPool(ctx, n)
	}
	if !t.hasManager {
		return each(n, "creating Machines", func(i int) error { return t.createMachine(ctx, t.hostName(i), nil) })
	}

	if err := t.env.Client.Create(ctx, &v1alpha1.SharedSchedule{ObjectMeta: t.meta(), Spec: environment.AlwaysOpen()}); err != nil {
		return err
	}
	return each(n, "creating ScheduledMachines", func(i int) error {
		sm := environment.ScheduledMachine(testbedCluster, t.hostName(i))
		sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: t.name}}
		sm.Spec.NodeDrainTimeout = "1h"
		return t.env.Client.Create(ctx, sm)
	})
}

// createOpenPool creates a MachineDeployment, and a ScheduledPool that follows the trial's SharedSchedule unless it is the peer's.
func (t trial) createOpenPool(ctx context.Context, n int) error {
	err := errors.Join(
		t.env.AddMachineTemplates(ctx, t.name, infrav1.HostMachineSpec{}),
		t.env.Client.Create(ctx, environment.MachineDeployment(testbedCluster, t.name, t.name, int32(n))),
	)
	if err != nil || !t.hasManager {
		return err
	}

	sp := environment.ScheduledPool(testbedCluster, t.name)
	sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: t.name}}
	sp.Spec.Inside.Replicas = new(int32(n))
	sp.Spec.NodeDrainTimeout = "1h"
	return errors.Join(t.env.Client.Create(ctx, &v1alpha1.SharedSchedule{ObjectMeta: t.meta(), Spec: environment.AlwaysOpen()}), t.env.Client.Create(ctx, sp))
}

func (t trial) createMachine(ctx context.Context, name string, nodeLabels map[string]string) error {
	meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
	machine := &clusterv1.Machine{ObjectMeta: meta, Spec: environment.MachineDeployment(testbedCluster, name, name, 0).Spec.Template.Spec}
	machine.Spec.Bootstrap.ConfigRef.Kind = "HostConfig"
	machine.Spec.InfrastructureRef.Kind = "HostMachine"

	return errors.Join(
		t.env.Client.Create(ctx, &hostbootstrapv1.HostConfig{ObjectMeta: meta, Spec: hostbootstrapv1.HostConfigSpec{NodeLabels: nodeLabels}}),
		t.env.Client.Create(ctx, &infrav1.HostMachine{ObjectMeta: meta}),
		t.env.Client.Create(ctx, machine),
	)
}

// createApp creates a Deployment whose Pods run on one host or on spare Nodes, and its budget.
func (t trial) createApp(ctx context.Context, host string, b budget) error {
	hasLabel := func(key, value string) corev1.NodeSelectorTerm {
		return corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{value}}}}
	}
	template := podTemplate(host)
	template.Labels[simulated.KeepPodLabel] = "true" // runPods removes them.
	template.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{hasLabel(corev1.LabelHostname, host), hasLabel(spareLabel, "true")},
		},
	}}

	app := deploymentOf(template, podsPerHost)
	if err := t.workload.Create(ctx, app); err != nil || b == 0 {
		return err
	}
	return t.workload.Create(ctx, &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: appsNamespace, Name: host},
		Spec:       policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt(max(podsPerHost*int(b)/100, 1))), Selector: app.Spec.Selector},
	})
}

// createOtherBudgets creates budgets that select no Pod. The API server reads them for each eviction in their namespace.
func (t trial) createOtherBudgets(ctx context.Context) error {
	return each(otherBudgets, "creating other budgets", func(i int) error {
		name := fmt.Sprintf("other-%d", i)
		return t.workload.Create(ctx, &policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: appsNamespace, Name: name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt(1)), Selector: &metav1.LabelSelector{MatchLabels: podTemplate(name).Labels}},
		})
	})
}

// runPods starts and stops the Pods as a kubelet does, and notes those that run.
func (t trial) runPods(ctx context.Context, running *timeline) error {
	var bound, terminating timeline
	return t.watchBoundPods(ctx, func(pod *corev1.Pod) {
		if bound.note(pod.Name) {
			t.after(podStartTime, func() error { return t.reportRunning(ctx, pod) })
		}
		if pod.Status.Phase == corev1.PodRunning {
			running.note(pod.Name)
		}
		if pod.DeletionTimestamp != nil && terminating.note(pod.Name) {
			t.after(podStopTime, func() error { return t.workload.Delete(ctx, pod, client.GracePeriodSeconds(0)) })
		}
	})
}

// beginClosing ends the window. For the peer, it scales the pool down, or deletes the Machines concurrently, which is faster than kubectl.
func (t trial) beginClosing(ctx context.Context, n int) error {
	if t.hasManager {
		return environment.Edit(ctx, t.env.Client, &v1alpha1.SharedSchedule{ObjectMeta: t.meta()}, func(s *v1alpha1.SharedSchedule) {
			s.Spec = environment.NeverOpen()
		})
	}
	if closesPool {
		return environment.Edit(ctx, t.env.Client, &clusterv1.MachineDeployment{ObjectMeta: t.meta()}, func(md *clusterv1.MachineDeployment) {
			md.Spec.Replicas = new(int32(0))
		})
	}
	return each(n, "deleting Machines", func(i int) error {
		return t.env.Client.Delete(ctx, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: t.hostName(i)}})
	})
}

// checkDrained fails if a deleted host still has a Pod, because skipping the drain would give the best time.
func (t trial) checkDrained(ctx context.Context) error {
	pods := &corev1.PodList{}
	if err := t.workload.List(ctx, pods, client.InNamespace(appsNamespace)); err != nil {
		return err
	}
	for i := range pods.Items {
		if pod := &pods.Items[i]; pod.Spec.NodeName == pod.Labels[appLabel] {
			return fmt.Errorf("host %s was deleted before its Pod %s had stopped", pod.Spec.NodeName, pod.Name)
		}
	}
	return nil
}
