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

package plugintest

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// NoCapacity is the provider's error in a [FailedStart].
const NoCapacity = "AWSMachine a reports InsufficientInstanceCapacity"

// FailedStart is a fleet in which the ScheduledPool "nightly" has a healthy pool in the Cluster "good", and a pool
// whose provider has no capacity in the Cluster "short". The ScheduledMachine "desk" in "short" has the same fault.
type FailedStart struct {
	fleetfixture.Fleet
	Short   *clusterv1.Cluster
	Nightly *v1alpha1.ScheduledPool
}

// NewFailedStart returns a fleet whose Nodes have been missing for an hour.
func NewFailedStart() *FailedStart {
	f := &FailedStart{Fleet: fleetfixture.Fleet{Now: time.Now()}}
	hours := environment.AlwaysOpen()
	hours.Timezone = "Asia/Tokyo"
	f.Cluster("good").Labels["env"] = "dev"
	f.Deployment("good", "good-md", 2)
	f.Short = f.Cluster("short")
	f.Short.Labels["env"] = "dev"
	f.Deployment("short", "short-md", 2).Status.ReadyReplicas = new(int32)
	f.Book("short", "late", -time.Hour, 3*time.Hour)

	missing := outcome.Measure(nil, outcome.Observation{WantedNodes: 2, MissingSince: f.Now.Add(-time.Hour)}, f.Now)
	message := NoCapacity + ". " + outcome.Overdue(missing).Message
	active := metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.InWindowReason, Message: "Active indefinitely"}
	desk := f.Machine("short", "desk", hours, true)
	desk.Status.Outcome = missing
	desk.Status.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, message), active,
		metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Message: NoCapacity})

	f.Nightly = f.Schedule(&clusterv1.MachineDeployment{}, "nightly", hours, 2)
	f.Nightly.Spec.ClusterSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"env": "dev"}}
	st := &f.Nightly.Status
	st.Pools = new(int32(2))
	st.ReadyNodes = new(int32(2))
	st.Outcome = missing
	st.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, "MachineDeployment short-md: "+message), active)
	problem := status.VerdictOf(health.Of(v1alpha1.NodeMissingReason, ""))
	st.PoolStatuses = []v1alpha1.PoolStatus{
		{Kind: "MachineDeployment", Name: "short-md", Ready: metav1.ConditionFalse, Reason: v1alpha1.NodeMissingReason, Message: message, Outcome: missing, Verdict: problem},
		{Kind: "MachineDeployment", Name: "good-md", Ready: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason, ReadyNodes: 2},
	}
	st.Verdict = problem
	st.Verdict.Basis = health.Basis(st.Conditions)
	return f
}

// LogInToPool serves a pool with the ScheduledPools "a" and "b", whose schedules are always active. "a" reports that
// scaling fails.
func LogInToPool(t *testing.T) {
	t.Helper()
	f := fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment("dev", "workers", 3)
	a := f.Schedule(md, "a", environment.AlwaysOpen(), 3)
	f.Schedule(md, "b", environment.AlwaysOpen(), 2)
	a.Status.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.PoolScaleFailedReason, "no host\x1b[2J"), metav1.Condition{Type: v1alpha1.ScheduleActiveCondition})
	f.Cluster("dev")
	LogInToFleet(t, &f)
}

// PauseAs pauses objects as `kubectl 5spot pause` would for the given user.
func PauseAs(user string, objects ...client.Object) {
	for _, o := range objects {
		pause.Set(o, pause.Record{By: user, Reason: "suspected bug", Since: metav1.Now()})
	}
}

// ThreeClusters returns the Cluster ci, which has its own schedules, and the Clusters dev-1 and dev-2, which share
// the ScheduledPool development. The name gpu belongs to both a ScheduledMachine and a ScheduledPool.
func ThreeClusters() *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now()}
	always := environment.AlwaysOpen()
	f.Cluster("ci")
	f.Machine("ci", "gpu", always, true)
	workers := f.Deployment("ci", "workers", 3)
	f.Schedule(workers, "office", always, 3)
	f.Deployment("ci", "system", 1)

	f.Objects = append(f.Objects, &clusterv1.MachinePool{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "spot"}, Spec: clusterv1.MachinePoolSpec{ClusterName: "ci"},
	})
	gpu := f.Schedule(workers, "gpu", always, 1)
	gpu.Spec.MachineDeployment = ""
	gpu.Spec.MachinePool = "spot"

	shared := f.Schedule(&clusterv1.MachineDeployment{}, "development", always, 2)
	shared.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	for _, name := range []string{"dev-1", "dev-2"} {
		f.Cluster(name)
		f.Deployment(name, name+"-md", 2).Labels = shared.Spec.Selector.MatchLabels
	}
	return f
}

// LogInToPartlyScheduledFleet serves a scheduled pool in the current namespace, and four pools without a schedule in
// the namespaces team-a and team-b. One of the four has the control plane label.
func LogInToPartlyScheduledFleet(t *testing.T) *FleetServer {
	f := &fleetfixture.Fleet{Now: time.Now()}
	addPool := func(namespace, cluster, name string, replicas int32) *clusterv1.MachineDeployment {
		md := f.Deployment(cluster, name, replicas)
		md.Namespace = namespace
		md.Labels = map[string]string{clusterv1.ClusterNameLabel: cluster}
		return md
	}
	for namespace, env := range map[string]string{environment.Namespace: "test", "team-a": "dev", "team-b": "test"} {
		cluster := f.Cluster("one")
		cluster.Namespace = namespace
		cluster.Labels["env"] = env
	}
	f.Schedule(addPool(environment.Namespace, "one", "scheduled", 7), "office", environment.AlwaysOpen(), 7)
	addPool("team-a", "one", "workers", 3)
	addPool("team-a", "one", "system", 1).Labels["always-on"] = ""
	addPool("team-b", "one", "workers", 1)
	addPool("team-b", "one", "etcd", 3).Spec.Template.Labels = map[string]string{clusterv1.MachineControlPlaneLabel: ""}
	return LogInToFleet(t, f)
}

// SleepingCluster returns the Cluster dev, whose ScheduledPool workers and ScheduledMachine desk run only on demand.
func SleepingCluster() (*fleetfixture.Fleet, *v1alpha1.ScheduledMachine) {
	f := &fleetfixture.Fleet{Now: time.Now().Truncate(time.Minute)}
	onDemand := v1alpha1.Schedule{OnDemand: true}
	f.Cluster("dev")
	f.Schedule(f.Deployment("dev", "workers", 0), "workers", onDemand, 2)
	return f, f.Machine("dev", "desk", onDemand, false)
}
