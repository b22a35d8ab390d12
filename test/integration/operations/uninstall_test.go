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
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// uninstallSteps holds the documented commands of the uninstall.
type uninstallSteps struct {
	book, resume, waitForPools, listAether          string
	listDependents                                  string
	keepSizes, deleteSchedules, waitForRelease      string
	deleteRest, removeByClusterctl, removeByKubectl string
	cleanUp                                         string
}

func readUninstall() (steps uninstallSteps) {
	GinkgoHelper()
	inOrder := []*string{
		&steps.book, &steps.resume, &steps.waitForPools, &steps.listAether,
		&steps.listDependents,
		&steps.keepSizes, &steps.deleteSchedules, &steps.waitForRelease,
		&steps.deleteRest, &steps.removeByClusterctl, &steps.removeByKubectl,
		&steps.cleanUp,
	}
	found := scripts(upgradePage, "Uninstall")
	Expect(found).To(HaveLen(len(inOrder)))
	for i, step := range inOrder {
		*step = found[i]
	}
	return steps
}

// expectToKeepWaiting runs the first round of a documented wait, and expects that the wait does not end there.
func expectToKeepWaiting(wait string) {
	GinkgoHelper()
	run("sleep() { exit 0; }\n" + wait + "\necho 'the wait has ended too early'; exit 1")
}

// outputOf runs a script, and returns its standard output.
func outputOf(script string) string {
	GinkgoHelper()
	run("{\n" + script + "} > output.txt")
	return string(must(os.ReadFile(filepath.Join(dir, "output.txt"))))
}

// nightFleet holds pools that are below their daytime size, or soon will be.
type nightFleet struct {
	pools []*clusterv1.MachineDeployment
	// late is the pool whose window is still open.
	late *clusterv1.MachineDeployment
	// withVariable is the Cluster whose pool follows the ClusterClass variable.
	withVariable *clusterv1.Cluster
}

func exactly(replicas int32) *v1alpha1.PoolSize { return &v1alpha1.PoolSize{Replicas: &replicas} }

func (f *nightFleet) addPool(md *clusterv1.MachineDeployment) *clusterv1.MachineDeployment {
	GinkgoHelper()
	f.pools = append(f.pools, create(env.Client, md))
	return md
}

// addNightSchedule creates a ScheduledPool whose window is closed, unless a change opens it.
func addNightSchedule(name string, md *clusterv1.MachineDeployment, inside, outside *v1alpha1.PoolSize, changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
	GinkgoHelper()
	sp := environment.ScheduledPool(md.Spec.ClusterName, name)
	sp.Namespace = md.Namespace
	sp.Spec.MachineDeployment = md.Name
	sp.Spec.Schedule = environment.Window(time.Now().Add(8*time.Hour), time.Now().Add(16*time.Hour))
	sp.Spec.Inside = inside
	sp.Spec.Outside = *outside
	for _, change := range changes {
		change(sp)
	}
	return create(env.Client, sp)
}

// poolOfAnotherTeam returns a pool for a new Cluster in another namespace.
func poolOfAnotherTeam(name string, replicas int32) *clusterv1.MachineDeployment {
	GinkgoHelper()
	namespace := create(env.Client, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team"}}).Name
	cluster := must(infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
		Namespace: namespace, Name: "team", Kubeconfig: must(env.Management.Kubeconfig(workload.Config())), Version: "v1.36.3",
	}))
	template := metav1.ObjectMeta{Namespace: namespace, Name: templates}
	create(env.Client, &infrav1.HostMachineTemplate{ObjectMeta: template})
	create(env.Client, &bootstrapv1.HostConfigTemplate{ObjectMeta: template})
	md := environment.MachineDeployment(cluster.Name, name, templates, replicas)
	md.Namespace = namespace
	return md
}

// createNightFleet creates the pools. The last open window ends at closing.
func createNightFleet(closing time.Time) *nightFleet {
	GinkgoHelper()
	f := &nightFleet{}
	newPool := func(name string, replicas int32) *clusterv1.MachineDeployment {
		return environment.MachineDeployment(clusterName, name, templates, replicas)
	}
	stillOpen := func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(closing.Add(-time.Hour), closing)
	}

	hibernated := newPool("hibernated", 2)
	hibernated.Annotations = expectations.AutoscalerBounds(1, 5)
	addNightSchedule("hibernated", f.addPool(hibernated), nil, exactly(0))

	stopped := addNightSchedule("stopped", f.addPool(newPool("stopped", 0)), exactly(3), exactly(0))
	create(env.Client, environment.Override(stopped, v1alpha1.OverrideStopped, time.Now().Add(12*time.Hour)))

	reduced := f.addPool(poolOfAnotherTeam("reduced", 1))
	addNightSchedule("reduced", reduced, exactly(2), exactly(1))
	addNightSchedule("peak", reduced, exactly(5), &v1alpha1.PoolSize{})

	bounds := &v1alpha1.PoolSize{Min: new(int32(1)), Max: new(int32(6))}
	addNightSchedule("autoscaled", f.addPool(newPool("autoscaled", 0)), bounds, exactly(0))

	// kubectl deletes the larger schedule first.
	f.late = f.addPool(newPool("late", 2))
	addNightSchedule("late", f.late, exactly(2), exactly(0), stillOpen)
	addNightSchedule("weekdays", f.late, exactly(1), exactly(0))

	class := must(env.AddClass(ctx, "class", environment.WithInlineVariables))
	f.withVariable = must(env.RegisterTopology(ctx, secondCluster, class.Name, workload.Config(), environment.Workers("variable", 0, expectations.WithoutReplicas,
		expectations.Override(variables.Schedule, `{exceptions: [{from: "2000-01-01", active: true}], replicas: {inside: 2, outside: 0}}`))))
	Eventually(func(g Gomega) {
		f.pools = append(f.pools, expectations.MachineDeployment(ctx, env.Client, f.withVariable, "variable")(g))
	}).Should(Succeed())

	must(env.Register(ctx, "unscheduled", workload.Config()))
	return f
}

// sizes lists the size of each pool, by the name that its user gave it.
func (f *nightFleet) sizes(g Gomega) (lines []string) {
	for _, md := range f.pools {
		name, inTopology := md.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel]
		if !inTopology {
			name = md.Name
		}
		lines = append(lines, fmt.Sprintf("%s: %s", name, expectations.PoolSize(ctx, env.Client, md)(g)))
	}
	return lines
}

var _ = It("The uninstall at night leaves every pool at its daytime size", func() {
	night := []string{"hibernated: 0 in 0-0", "stopped: 0", "reduced: 1", "autoscaled: 0", "late: 2", "variable: 0"}
	day := []string{"hibernated: 2 in 1-5", "stopped: 3", "reduced: 2", "autoscaled: 1 in 1-6", "late: 2", "variable: 2"}
	steps := readUninstall()

	Expect(feature.MutableGates.Set(string(feature.ScheduledPools) + "=true")).To(Succeed())
	DeferCleanup(feature.MutableGates.Set, string(feature.ScheduledPools)+"=false")
	start(environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	install("bin/release")
	now := &environment.Clock{}
	options := environment.ManagerOptions{Clock: now} // No settling time hides a wrong order of the steps.
	stop := expectations.StartManager(env, options)
	closing := now.TransitionTime()
	f := createNightFleet(closing)
	sm := create(env.Client, environment.ScheduledMachine(clusterName, "removed"))
	Eventually(f.sizes).Should(ConsistOf(night))
	Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	expectations.Edit(ctx, env.Client, f.withVariable, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })

	By("waiting while the manager or the API server is down")
	Expect(stop()).To(Succeed())
	run(steps.book)
	expectToKeepWaiting(steps.waitForPools)
	expectToKeepWaiting("kubectl() { return 1; }\n" + steps.waitForPools)
	stop = expectations.StartManager(env, options)

	By("waiting for the pool of a paused Cluster")
	run(steps.resume)
	bookingOf := func(cluster string) *v1alpha1.Booking {
		return environment.Booking(cluster, "uninstall-"+cluster, time.Time{}, time.Time{})
	}
	Eventually(condition(bookingOf(clusterName), v1alpha1.ReadyCondition)).Should(Equal("True/NodesReady"))
	Eventually(condition(bookingOf(secondCluster), v1alpha1.ReadyCondition)).Should(Equal("False/" + pool.SchedulePausedReason))
	expectToKeepWaiting(steps.waitForPools)
	expectations.Edit(ctx, env.Client, f.withVariable, func(c *clusterv1.Cluster) { c.Spec.Paused = nil })
	run(steps.waitForPools)
	Expect(machines()).To(And(HaveLen(13), HaveEach(HaveField("Status.NodeRef.Name", Not(BeEmpty())))))
	awake := machines()

	By("finding the pool whose new Machines would wait for the provider")
	gated := environment.MachineDeployment(clusterName, "gated", templates, 0)
	gated.Spec.Template.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{{ConditionType: v1alpha1.NodeTaintedCondition}}
	create(env.Client, gated)
	Expect(outputOf(steps.listDependents)).To(Equal("MachineDeployment " + gated.Namespace + "/gated\n"))

	By("finding the taint of a NodeGate in a kubeadm template, whose CRD this cluster lacks")
	const listTemplate = `kubectl() { echo '{"items": [{"kind": "KubeadmConfigTemplate", "metadata": {"namespace": "team", "name": "workers"},
		"spec": {"template": {"spec": {"joinConfiguration": {"nodeRegistration": {"taints": [{"key": "example.com/cni-not-ready"}]}}}}}}]}'; }`
	Expect(outputOf(listTemplate + "\n" + steps.listDependents)).To(Equal("KubeadmConfigTemplate team/workers\n"))

	By("continuing after a window has closed")
	now.Jump(closing)
	expectations.Edit(ctx, env.Client, f.late, func(md *clusterv1.MachineDeployment) { md.Labels["reconcile"] = "now" })
	Eventually(condition(f.late, pool.ReplicasScheduledCondition)).Should(Equal("True/Booked"))
	run(steps.listAether + steps.waitForPools + steps.keepSizes + steps.deleteSchedules)

	By("waiting while a Cluster still has the variable")
	expectToKeepWaiting(steps.waitForRelease)
	expectToKeepWaiting("kubectl() { return 1; }\n" + steps.waitForRelease)
	expectations.EditTopology(ctx, env.Client, f.withVariable, expectations.Pool("variable", expectations.Override(variables.Schedule, "")))
	run(steps.waitForRelease + steps.deleteRest)

	By("deleting the provider with kubectl")
	Expect(stop()).To(Succeed())
	run(steps.removeByKubectl)
	for _, crd := range config.CRDs() {
		Expect(expectations.Gone(ctx, env.Client, crd)(Default)).To(BeTrue(), crd.Name)
	}
	run(steps.cleanUp)
	Expect(f.sizes(Default)).To(ConsistOf(day))
	Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
	for _, before := range awake {
		if before.Name != sm.Name {
			after := &clusterv1.Machine{}
			Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(&before), after)).To(Succeed())
			Expect(after.DeletionTimestamp).To(BeNil(), before.Name)
		}
	}
})
