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
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	poolsPerCluster    = 3
	clustersPerBooking = 20
	// fleetName is the name of the SharedSchedule and the ScheduledPool.
	fleetName = "fleet"
)

// fleet is a number of Clusters that one ScheduledPool hibernates, and that one NodeGate selects.
type fleet struct {
	size int
	// withMachines is true if Cluster API runs its controllers, and one pool of each Cluster has a Machine.
	withMachines bool

	env               *environment.Environment
	workloads         *virtualClusters
	manager           *process.Process
	metrics, profiler *ports.Port
	stops             stops.Stack

	hours         *v1alpha1.SharedSchedule
	scheduledPool *v1alpha1.ScheduledPool
	gate          *v1alpha1.NodeGate
}

// booked returns the number of Clusters that have a Booking, and so never sleep.
func (f *fleet) booked() int { return (f.size + clustersPerBooking - 1) / clustersPerBooking }

// nodes returns the number of Nodes while the fleet is awake or asleep.
func (f *fleet) nodes(awake bool) int {
	switch {
	case !f.withMachines:
		return 0
	case awake:
		return f.size
	default:
		return f.booked()
	}
}

// start creates the Clusters and their pools, and then starts the manager.
func (f *fleet) start(ctx context.Context) (err error) {
	options := environment.Options{ControllerManager: true}
	if !f.withMachines {
		// Restrict Cluster API's controllers to an empty namespace. Its webhooks still serve all namespaces.
		options = environment.Options{CoreLean: true, CoreArgs: []string{"--namespace=" + metav1.NamespacePublic}}
	}
	if f.env, err = startManagement(ctx, options); err != nil {
		return err
	}
	f.stops.Push(f.env.Stop)
	if f.workloads, err = startVirtualClusters(ctx, f.env, f.size); err != nil {
		return err
	}
	f.stops.Push(f.workloads.stop)
	reserved, err := ports.ReserveN(2)
	if err != nil {
		return err
	}
	f.stops.Push(func() error { return ports.Release(reserved...) })
	f.metrics = reserved[0]
	f.profiler = reserved[1]

	agent := environment.DaemonSet("cni")
	agent.Namespace = metav1.NamespaceDefault
	f.gate = environment.NodeGate(agent)
	if err := f.workloads.runDaemonSet(ctx, agent); err != nil {
		return err
	}
	if err := f.createClusters(ctx); err != nil {
		return err
	}
	if err := f.startManager(ctx); err != nil {
		return err
	}
	return f.untilIdle(ctx)
}

func (f *fleet) createClusters(ctx context.Context) error {
	if err := f.workloads.createNamespace(ctx, corev1.NamespaceNodeLease); err != nil {
		return err
	}
	clusters, err := f.workloads.register(ctx, f.env)
	if err != nil {
		return err
	}
	if err := each(f.size, "creating the pools of Clusters", func(i int) error { return f.createPools(ctx, clusters[i].Name) }); err != nil {
		return err
	}
	if !f.withMachines {
		return each(f.size, "provisioning Clusters", func(i int) error { return f.markProvisioned(ctx, clusters[i]) })
	}
	return until(ctx, 3*time.Second, "all Machines are Ready", func(ctx context.Context) (bool, error) {
		list := &clusterv1.MachineList{}
		err := f.env.Client.List(ctx, list)
		ready := 0
		for i := range list.Items {
			if conditions.IsTrue(&list.Items[i], clusterv1.MachineReadyCondition) {
				ready++
			}
		}
		setActivity("%d of %d Machines are Ready", ready, f.size)
		return ready == f.size, err
	})
}

// createPools creates the pools of one Cluster. The empty pools have autoscaler bounds, which hibernation lowers. Each
// Cluster gets its own templates, because Cluster API adds the Cluster as their owner, and those writes would conflict
// on shared templates.
func (f *fleet) createPools(ctx context.Context, cluster string) error {
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{HeartbeatInterval: &metav1.Duration{Duration: 24 * time.Hour}}}
	if err := f.env.AddMachineTemplates(ctx, cluster, host); err != nil {
		return err
	}
	for i := range poolsPerCluster {
		name := fmt.Sprintf("%s-pool-%d", cluster, i)
		md := emptyPool(cluster, name, cluster)
		md.Annotations[clusterv1.AutoscalerMinSizeAnnotation] = "0"
		md.Annotations[clusterv1.AutoscalerMaxSizeAnnotation] = "10"
		if f.withMachines && i == 0 {
			md = environment.MachineDeployment(cluster, name, cluster, 1)
		}
		if err := f.env.Client.Create(ctx, md); err != nil {
			return err
		}
	}
	return nil
}

// markProvisioned writes the status that Cluster API's controllers would give a reachable Cluster.
func (f *fleet) markProvisioned(ctx context.Context, cluster *clusterv1.Cluster) error {
	before := client.MergeFrom(cluster.DeepCopy())
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	cluster.Status.Initialization.ControlPlaneInitialized = new(true)
	conditions.Set(cluster, metav1.Condition{
		Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ClusterControlPlaneInitializedReason,
	})
	conditions.Set(cluster, metav1.Condition{
		Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ClusterRemoteConnectionProbeSucceededReason,
	})
	return f.env.Client.Status().Patch(ctx, cluster, before)
}

// startManager starts the manager without a settling time, so that an edit of the SharedSchedule takes effect at once,
// like a schedule transition.
func (f *fleet) startManager(ctx context.Context) (err error) {
	f.manager, err = startManager(ctx, f.env, "--pool-settling-time=0s",
		"--insecure-diagnostics", "--diagnostics-address="+f.metrics.Address(), "--profiler-address="+f.profiler.Address())
	if err != nil {
		return err
	}
	f.stops.Push(f.manager.Stop)
	return nil
}

// schedule creates the ScheduledPool with an active schedule, the NodeGate and the Bookings.
func (f *fleet) schedule(ctx context.Context) error {
	f.hours = &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: fleetName}, Spec: environment.AlwaysOpen()}
	f.scheduledPool = environment.ScheduledPool("", fleetName, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.MachineDeployment = ""
		sp.Spec.ClusterSelector = allClusters()
		sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: fleetName}}
		sp.Spec.Inside = nil
	})
	objects := []client.Object{f.hours, f.scheduledPool, f.gate}
	for _, s := range f.workloads.all[:f.booked()] {
		objects = append(objects, environment.Booking(s.name, s.name, time.Time{}, time.Now().Add(timeout)))
	}
	for _, o := range objects {
		if err := f.env.Client.Create(ctx, o); err != nil {
			return err
		}
	}
	if err := f.untilStatusIsCurrent(ctx, true); err != nil {
		return err
	}
	return f.untilIdle(ctx)
}

// allClusters returns a clusterSelector that matches all Clusters of the benchmark. The API rejects an empty selector.
func allClusters() *metav1.LabelSelector {
	return &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "always-on", Operator: metav1.LabelSelectorOpDoesNotExist}},
	}
}
