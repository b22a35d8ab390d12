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

// Package fleetfixture builds objects with the status that the manager would report, for tests of `kubectl 5spot status`.
package fleetfixture

import (
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// Fleet is a set of objects at one time. Tests may edit the objects that its methods return.
type Fleet struct {
	Now     time.Time
	Objects []client.Object
}

// Weekdays returns a schedule with one window from Monday to Friday in Berlin.
func Weekdays(start, end string) v1alpha1.Schedule {
	return v1alpha1.Schedule{Timezone: "Europe/Berlin", Windows: []v1alpha1.Window{{Days: []string{"mon-fri"}, Start: start, End: end}}}
}

// Ready returns a list with only a Ready condition, whose last transition was at f.Now.
func (f *Fleet) Ready(status metav1.ConditionStatus, reason, message string) []metav1.Condition {
	return []metav1.Condition{{Type: v1alpha1.ReadyCondition, Status: status, Reason: reason, Message: message, LastTransitionTime: metav1.NewTime(f.Now)}}
}

func add[T client.Object](f *Fleet, name string, o T) T {
	o.SetNamespace(environment.Namespace)
	o.SetName(name)
	f.Objects = append(f.Objects, o)
	return o
}

// Cluster adds a Cluster that has its name in the label "name".
func (f *Fleet) Cluster(name string) *clusterv1.Cluster {
	return add(f, name, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"name": name}}})
}

// Machine adds a Ready ScheduledMachine.
func (f *Fleet) Machine(cluster, name string, hours v1alpha1.Schedule, on bool) *v1alpha1.ScheduledMachine {
	sm := environment.ScheduledMachine(cluster, name)
	sm.Spec.Schedule, sm.Status.InSchedule, sm.Status.Conditions = hours, &on, f.Ready(metav1.ConditionTrue, "Ready", "")
	if on {
		sm.Status.Outcome, sm.Status.MachineRef = &v1alpha1.Outcome{WantedNodes: 1}, &v1alpha1.ObjectReference{Name: name}
	}
	return add(f, name, sm)
}

// Deployment adds a MachineDeployment whose Nodes are Ready.
func (f *Fleet) Deployment(cluster, name string, replicas int32) *clusterv1.MachineDeployment {
	md := environment.MachineDeployment(cluster, name, name, replicas)
	md.Status.ReadyReplicas = &replicas
	return add(f, name, md)
}

// Schedule adds a Ready ScheduledPool for a MachineDeployment.
func (f *Fleet) Schedule(md *clusterv1.MachineDeployment, name string, hours v1alpha1.Schedule, inside int32) *v1alpha1.ScheduledPool {
	sp := environment.ScheduledPool(md.Spec.ClusterName, md.Name)
	sp.Spec.Schedule, sp.Spec.Inside.Replicas = hours, &inside
	sp.Status.Pools, sp.Status.Conditions = new(int32(1)), f.Ready(metav1.ConditionTrue, v1alpha1.PoolAtSizeReason, "")
	return add(f, name, sp)
}

// Gate adds a Ready NodeGate for all Clusters.
func (f *Fleet) Gate(name string) *v1alpha1.NodeGate {
	return add(f, name, &v1alpha1.NodeGate{Status: v1alpha1.NodeGateStatus{Conditions: f.Ready(metav1.ConditionTrue, v1alpha1.GateActiveReason, "")}})
}

// Aether adds a Ready AetherInstallation.
func (f *Fleet) Aether(cluster string) *v1alpha1.AetherInstallation {
	installation := &v1alpha1.AetherInstallation{}
	installation.Spec.ClusterName, installation.Status.Conditions = cluster, f.Ready(metav1.ConditionTrue, "Ready", "")
	return add(f, cluster, installation)
}

// Start adds a ScheduleOverride that keeps the target started for the given time from f.Now.
func (f *Fleet) Start(target client.Object, length time.Duration) *v1alpha1.ScheduleOverride {
	o := environment.Override(target, v1alpha1.OverrideStarted, f.Now.Add(length))
	return add(f, o.Name, o)
}

// Book adds a Booking of a Cluster that starts after a delay.
func (f *Fleet) Book(cluster, name string, delay, length time.Duration) *v1alpha1.Booking {
	from := f.Now.Add(delay)
	booking := environment.Booking(cluster, name, from, from.Add(length))
	booking.Status.Conditions = f.Ready(metav1.ConditionTrue, v1alpha1.BookingNodesReadyReason, "")
	if delay > 0 {
		booking.Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.BookingUpcomingReason, "")
	}
	return add(f, name, booking)
}

// Publish gives each object with a status its verdict, as the manager would, unless the test has set one.
func (f *Fleet) Publish() {
	for _, o := range f.Objects {
		withStatus, hasConditions := o.(status.Object)
		if !hasConditions {
			continue
		}
		if verdict := health.Stored(withStatus); verdict != nil && verdict.Basis != health.Basis(withStatus.GetConditions()) {
			status.Publish(withStatus, f.Now)
		}
	}
}

// Client returns a client with copies of the objects, after [Fleet.Publish].
func (f *Fleet) Client() client.Client {
	f.Publish()
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(f.Objects...).Build()
}
