//go:build headlamp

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

package headlamp_test

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	longName    = "payments-integration-europe-west3-release-candidate"
	failingName = "staging"
)

var (
	nightlyLabels   = map[string]string{"hibernate": "nightly"}
	workloadOptions = controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=TaintNodesByCondition"}}
)

func create(objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		Expect(env.Client.Create(ctx, o)).To(Succeed())
	}
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
}

// documented reads the first object of a manifest in the docs, for the Cluster dev-1.
func documented[T client.Object](o T, path, file string) T {
	page, err := doctest.Read(path)
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Manifests).To(HaveKey(file))
	manifest := strings.ReplaceAll(page.Manifests[file], "workload-1", "dev-1")
	Expect(yaml.UnmarshalStrict([]byte(manifest), o)).To(Succeed())
	o.SetNamespace(environment.Namespace)
	return o
}

// addWorkers labels a Cluster, and gives it an empty pool.
func addWorkers(name string, labels map[string]string) {
	cluster := &clusterv1.Cluster{ObjectMeta: named(name)}
	Expect(environment.Edit(ctx, env.Client, cluster, func(c *clusterv1.Cluster) { c.Labels = labels })).To(Succeed())
	// The delay lets the browser see the Nodes start.
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{ReadyAfter: &metav1.Duration{Duration: 20 * time.Second}}}
	Expect(env.AddMachineTemplates(ctx, name, host)).To(Succeed())
	create(environment.MachineDeployment(name, name+"-workers", name, 0))
}

// addSleepingClusters adds three Clusters that share an API server. Another user has booked one of them.
func addSleepingClusters() {
	server, err := env.AddWorkload(ctx, "dev-1", workloadOptions)
	Expect(err).NotTo(HaveOccurred())
	addWorkers("dev-1", nightlyLabels)
	for _, name := range []string{"dev-2", longName} {
		Expect(env.Register(ctx, name, server.Config())).Error().NotTo(HaveOccurred())
		addWorkers(name, nightlyLabels)
	}

	booking := environment.Booking(longName, "load-test", time.Time{}, time.Now().Add(6*time.Hour))
	booking.Spec.By = "system:serviceaccount:ci:runner"
	booking.Spec.Reason = "Load test of <release-candidate>"
	create(nightlySchedule(), booking)
}

func nightlySchedule() *v1alpha1.ScheduledPool {
	const fleetGuide = "docs/how-to/fleet.md"
	nightly := documented(&v1alpha1.ScheduledPool{}, fleetGuide, "nightly.yaml")
	nightly.Spec.Schedule = documented(&v1alpha1.SharedSchedule{}, fleetGuide, "office-hours.yaml").Spec
	nightly.Spec.Inside = &v1alpha1.PoolSize{Replicas: new(int32(2))}
	nightly.Spec.NodeTaints = environment.ParseTaints("environment=dev:PreferNoSchedule")
	// Holidays keep the pools off, at whatever time the suite runs.
	nightly.Spec.Schedule.Exceptions = []v1alpha1.Exception{{
		From:   time.Now().AddDate(0, 0, -2).Format(time.DateOnly),
		To:     time.Now().AddDate(0, 0, 2).Format(time.DateOnly),
		Active: new(false),
	}}
	return nightly
}

// addFailingCluster adds a Cluster whose schedules disagree about a taint, and whose Node waits at a gate.
func addFailingCluster() {
	server, err := env.AddWorkload(ctx, failingName, workloadOptions)
	Expect(err).NotTo(HaveOccurred())
	agent := environment.DaemonSet("cni")
	Expect(expectations.Client(server.Config()).Create(ctx, agent)).To(Succeed())
	gate := environment.NodeGate(agent)
	gate.Spec.ClusterSelector.MatchLabels = map[string]string{"gate": "cni"}
	gate.Spec.Timeout = &metav1.Duration{Duration: time.Hour}
	create(gate)
	addWorkers(failingName, gate.Spec.ClusterSelector.MatchLabels)
	for _, name := range []string{"batch", "web"} {
		create(environment.ScheduledPool(failingName, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment = failingName + "-workers"
			sp.Spec.Inside.Replicas = new(int32(1))
			sp.Spec.NodeTaints = environment.ParseTaints("workload=" + name + ":NoSchedule")
		}))
	}
}

// changeFreeze returns the override that `kubectl 5spot stop` creates for a ScheduledPool.
func changeFreeze(schedule string) *v1alpha1.ScheduleOverride {
	return &v1alpha1.ScheduleOverride{
		ObjectMeta: named(schedule + ".scheduledpool"),
		Spec: v1alpha1.ScheduleOverrideSpec{
			State:  v1alpha1.OverrideStopped,
			Until:  metav1.NewTime(time.Now().Add(6 * time.Hour)),
			By:     "anna",
			Reason: "Change freeze",
		},
	}
}

// lendHostsForANight adds a Cluster with 30 ScheduledMachines, and closes their window. Five hosts have failed to start,
// and pc-20 is paused.
func lendHostsForANight(cluster string) {
	Expect(env.AddWorkload(ctx, cluster, workloadOptions)).Error().NotTo(HaveOccurred())
	now := time.Now()
	night := &v1alpha1.SharedSchedule{ObjectMeta: named("night"), Spec: environment.Window(now.Add(-8*time.Hour), now.Add(time.Hour))}
	create(night)
	var hosts, failing []*v1alpha1.ScheduledMachine
	for i := 1; i <= 30; i++ {
		sm := environment.ScheduledMachine(cluster, fmt.Sprintf("pc-%02d", i), environment.Taints("lent=true:NoSchedule"))
		sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: night.Name}}
		if i%6 == 0 {
			sm.Spec.InfrastructureSpec = environment.Embedded(infrav1.GroupVersion.String(), "HostMachine", `{"simulated": {"startError": "no route to host"}}`)
			failing = append(failing, sm)
		} else {
			hosts = append(hosts, sm)
		}
		create(sm)
	}
	for _, sm := range hosts {
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.MachineReadyReason))
	}
	for _, sm := range failing {
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(ContainSubstring("no route to host"))
	}

	paused := &v1alpha1.ScheduledMachine{ObjectMeta: named("pc-20")}
	expectations.Edit(ctx, env.Client, paused, func(sm *v1alpha1.ScheduledMachine) {
		pause.Set(sm, pause.Record{By: "anna", Reason: "render job must finish", Since: metav1.Now()})
	})
	Eventually(expectations.Condition(ctx, env.Client, paused, v1alpha1.PausedCondition)).Should(HavePrefix("True"))
	expectations.Edit(ctx, env.Client, night, func(s *v1alpha1.SharedSchedule) { s.Spec = environment.Window(now.Add(-8*time.Hour), now) })
}

// useLargeFleet moves the spec to a namespace with many sleeping Clusters. To save time, they have no infrastructure,
// and paused rollouts keep Cluster API from creating MachineSets.
func useLargeFleet(count int) {
	previous := environment.Namespace
	DeferCleanup(func() { environment.Namespace = previous })
	environment.Namespace = "large"
	create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: environment.Namespace}})
	for i := range count {
		cluster := &clusterv1.Cluster{ObjectMeta: named(fmt.Sprintf("team-%03d", i))}
		cluster.Labels = nightlyLabels
		cluster.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: cluster.Name}
		// Without this reference, Cluster API would report no Machine as Ready.
		cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{APIGroup: hostcontrolplanev1.GroupVersion.Group, Kind: "HostControlPlane", Name: cluster.Name}
		workers := environment.MachineDeployment(cluster.Name, cluster.Name+"-workers", cluster.Name, 0)
		workers.Spec.Paused = new(true)
		Expect(env.AddMachineTemplates(ctx, cluster.Name, infrav1.HostMachineSpec{})).To(Succeed())
		create(cluster, workers)
	}
	create(nightlySchedule())
}
