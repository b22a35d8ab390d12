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
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// uninstallSteps holds the documented commands of the uninstall. A spec can append flags to them.
type uninstallSteps struct {
	plan, uninstall                              string
	removeByClusterctl, removeByKubectl, cleanUp string
}

func readUninstall() (steps uninstallSteps) {
	GinkgoHelper()
	inOrder := []*string{&steps.plan, &steps.uninstall, &steps.removeByClusterctl, &steps.removeByKubectl, &steps.cleanUp}
	found := scripts(upgradePage, "Uninstall")
	Expect(found).To(HaveLen(len(inOrder)))
	for i, step := range inOrder {
		*step = strings.TrimSpace(found[i])
	}
	return steps
}

// outputOf runs a script, and returns its standard output.
func outputOf(script string) string {
	GinkgoHelper()
	run("{\n" + script + "\n} | tee output.txt")
	return string(must(os.ReadFile(filepath.Join(dir, "output.txt"))))
}

// declareNoLeaderElection removes the arguments of the manager's Deployment, because the process that stands in for its
// Pod holds no Lease. A minute after the installation, the uninstall would otherwise conclude that the manager is down.
func declareNoLeaderElection() {
	GinkgoHelper()
	run("kubectl patch deployment caap5spot-controller-manager -n " + config.Namespace +
		` --type json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/args"}]'`)
}

// failureOf runs a command that must exit with 1, and returns all its output.
func failureOf(command string) string {
	GinkgoHelper()
	return outputOf("code=0; " + command + " 2>&1 || code=$?; [ $code = 1 ]")
}

// declaredTaint is the only entry of nodeTaints in the fleets of this suite.
const declaredTaint = "team=a:NoSchedule"

// taintedNodes returns the names of the Nodes that have the declared taint.
func taintedNodes() (names []string) {
	for _, node := range nodes() {
		if slices.Contains(expectations.TaintsOf(&node), declaredTaint) {
			names = append(names, node.Name)
		}
	}
	return names
}

// expectProviderLeftNothing expects none of this provider's keys or conditions on the Nodes and on Cluster API's objects,
// except in the given Clusters. It accepts the declared taint, and the keys with which a ScheduledMachine adopts a kept Machine.
func expectProviderLeftNothing(givenUp ...string) {
	GinkgoHelper()
	withoutKeptKeys := strings.NewReplacer(v1alpha1.ScheduledMachineLabel, "", v1alpha1.SourceHashAnnotation, "", v1alpha1.AppliedTaintsAnnotation, "").Replace
	for _, node := range nodes() {
		Expect(expectations.TaintsOf(&node)).To(Or(BeEmpty(), ConsistOf(declaredTaint)), node.Name)
		Expect(withoutKeptKeys(fmt.Sprint(node.Annotations, node.Labels, environment.TaintTexts(&node)))).NotTo(ContainSubstring("5spot"), node.Name)
	}
	selector := "cluster.x-k8s.io/cluster-name notin (" + strings.Join(givenUp, ",") + ")"
	objects := outputOf("kubectl get clusters,machinedeployments,machinesets,machines,hostmachines,hostconfigs -A -l '" + selector + "' -o yaml")
	Expect(objects).To(ContainSubstring("kind: Machine\n"))
	marks := regexp.MustCompile(`.*(5spot|cluster.x-k8s.io/paused|name: schedule|type: (\w*Schedule\w*|NodeTainted|NodeGated|NodeHeld|TaintOwnershipConflict)).*`)
	Expect(marks.FindAllString(withoutKeptKeys(objects), -1)).To(BeEmpty())
}

// nightFleet holds pools that are below their daytime size, and some that are not.
type nightFleet struct {
	pools []*clusterv1.MachineDeployment
	// withVariable is the Cluster whose pool follows the ClusterClass variable.
	withVariable *clusterv1.Cluster
	// lost has a running pool with a taint, and becomes unreachable.
	lost *environment.Workload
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

func createNightFleet() *nightFleet {
	GinkgoHelper()
	f := &nightFleet{}
	newPool := func(name string, replicas int32) *clusterv1.MachineDeployment {
		return environment.MachineDeployment(clusterName, name, templates, replicas)
	}
	stillOpen := func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.AlwaysOpen() }
	tainted := func(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeTaints = environment.ParseTaints(declaredTaint) }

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

	// This pool has two ScheduledPools. The one with the larger size is deleted first.
	late := f.addPool(newPool("late", 2))
	addNightSchedule("late", late, exactly(2), exactly(0), stillOpen, tainted)
	addNightSchedule("weekdays", late, exactly(1), exactly(0))

	addNightSchedule("running-peak", f.addPool(newPool("peak", 1)), exactly(2), &v1alpha1.PoolSize{}, stillOpen)
	f.pools = append(f.pools, addChartedPool().md)

	f.lost = must(env.AddWorkload(ctx, "lost", controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"}}))
	addNightSchedule("remote", f.addPool(environment.MachineDeployment("lost", "remote", templates, 1)), exactly(1), exactly(0), stillOpen, tainted)

	class := must(env.AddClass(ctx, "class", environment.WithInlineVariables))
	f.withVariable = must(env.RegisterTopology(ctx, secondCluster, class.Name, workload.Config(), environment.Workers("variable", 0, expectations.WithoutReplicas,
		expectations.Override(variables.Schedule, `{exceptions: [{from: "2000-01-01", active: true}], replicas: {inside: 2, outside: 0}}`))))
	Eventually(func(g Gomega) {
		f.pools = append(f.pools, expectations.MachineDeployment(ctx, env.Client, f.withVariable, "variable")(g))
	}).Should(Succeed())

	must(env.Register(ctx, "unscheduled", workload.Config()))
	return f
}

// sizes lists the size of each pool, by its name in the topology, or else the name of its MachineDeployment.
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

// addGate creates a NodeGate for two Clusters, and in each a Node that stays gated because it has no DaemonSet Pod.
func (f *nightFleet) addGate() {
	GinkgoHelper()
	gated := map[string]string{"gated": "true"}
	gate := environment.NodeGate(environment.DaemonSet("cni"))
	gate.Spec.ClusterSelector.MatchLabels = gated
	create(env.Client, gate)
	for _, w := range []*environment.Workload{workload, f.lost} {
		create(w.Client, environment.DaemonSet("cni"))
		expectations.Edit(ctx, env.Client, w.Cluster, func(c *clusterv1.Cluster) { c.Labels = gated })
		Eventually(expectations.Get(ctx, env.Client, gate)).Should(HaveField("Annotations",
			HaveKeyWithValue(v1alpha1.NodeGateClustersAnnotation, ContainSubstring(w.Cluster.Name))))
		Eventually(expectations.NodeTaints(ctx, w.Client, create(w.Client, expectations.NewNode("gated")).Name)).Should(HaveLen(1))
	}
}

var _ = It("The uninstall at night leaves every pool at its daytime size, although a Cluster is unreachable", func() {
	running := []string{"late: 2", "remote: 1", "peak: 2"}
	night := append([]string{"hibernated: 0 in 0-0", "stopped: 0", "reduced: 1", "autoscaled: 0", "charted: 0", "variable: 0"}, running...)
	day := append([]string{"hibernated: 2 in 1-5", "stopped: 3", "reduced: 2", "autoscaled: 1 in 1-6", "charted: 1", "variable: 2"}, running...)
	steps := readUninstall()

	Expect(feature.MutableGates.Set(string(feature.ScheduledPools) + "=true")).To(Succeed())
	DeferCleanup(feature.MutableGates.Set, string(feature.ScheduledPools)+"=false")
	start(environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	install("bin/release")
	declareNoLeaderElection()
	stop := expectations.StartManager(env, environment.ManagerOptions{}) // Use no settling time, which would hide steps that run in the wrong order.
	f := createNightFleet()
	sm := create(env.Client, environment.ScheduledMachine(clusterName, "removed"))
	kept := create(env.Client, environment.ScheduledMachine(f.lost.Cluster.Name, "kept"))
	Eventually(f.sizes).Should(ConsistOf(night))
	Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
	Eventually(condition(kept, v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
	Eventually(machines).Should(And(HaveLen(8), HaveEach(HaveField("Status.NodeRef.Name", Not(BeEmpty())))))
	Eventually(taintedNodes).Should(HaveLen(2))
	awake := machines()
	f.addGate()
	Expect(f.lost.StopAPIServer()).To(Succeed())

	By("listing the problems that block the uninstall")
	needsManager := environment.MachineDeployment(clusterName, "gated", templates, 0)
	environment.ReadyOnceUngated(needsManager)
	create(env.Client, needsManager)
	expectations.Edit(ctx, env.Client, f.withVariable, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	Expect(failureOf(steps.plan)).To(And(
		ContainSubstring("MachineDeployment default/hibernated: 2 (autoscaler bounds 1-5), now 0"),
		ContainSubstring("MachineDeployment default/late: "+declaredTaint),
		MatchRegexp("Cluster default/lost is unreachable.*--give-up default/lost"),
		ContainSubstring("Cluster default/outlet is paused"),
		ContainSubstring("MachineDeployment default/gated depends on the condition NodeGated"),
	))
	Expect(failureOf(steps.uninstall + " --yes")).To(ContainSubstring("nothing was changed"))

	By("following the remedies")
	expectations.Delete(ctx, env.Client, needsManager)
	run("kubectl 5spot pause --all -A")
	expectations.Edit(ctx, env.Client, f.withVariable, func(c *clusterv1.Cluster) { c.Spec.Paused = nil })
	uninstall := steps.uninstall + " --give-up default/lost"
	Expect(failureOf(uninstall)).To(ContainSubstring("there is no terminal"))
	Expect(f.sizes(Default)).To(ConsistOf(night))

	By("uninstalling")
	output := outputOf(uninstall + " --yes")
	GinkgoWriter.Print(output)
	Expect(output).To(ContainSubstring("MachineDeployment default/peak: 2. No Machine is removed"))
	Expect(output).To(And(ContainSubstring("Waiting for NodeGate default/cni"), ContainSubstring("kubectl delete -f install.yaml")))
	Expect(strings.Fields(output)).To(ContainElements(strings.Fields(strings.ReplaceAll(steps.cleanUp, `\`, ""))))
	Expect(f.sizes(Default)).To(ConsistOf(day))
	Expect(outputOf("kubectl get mutatingadmissionpolicies,validatingadmissionpolicies,validatingadmissionpolicybindings -o name")).NotTo(ContainSubstring("take-over"))
	Eventually(machines).Should(And(HaveLen(17), HaveEach(HaveField("Status.NodeRef.Name", Not(BeEmpty())))))

	By("deleting the provider with kubectl")
	Expect(stop()).To(Succeed())
	run(steps.removeByKubectl)
	for _, crd := range config.CRDs() {
		Expect(expectations.Gone(ctx, env.Client, crd)(Default)).To(BeTrue(), crd.Name)
	}
	run(steps.cleanUp)
	Expect(f.sizes(Default)).To(ConsistOf(day))
	expectProviderLeftNothing(f.lost.Cluster.Name)
	Expect(taintedNodes()).To(HaveLen(2))
	Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
	var removed []string
	for _, before := range awake {
		after := &clusterv1.Machine{}
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(&before), after)
		Expect(client.IgnoreNotFound(err)).To(Succeed())
		if err != nil || after.DeletionTimestamp != nil {
			removed = append(removed, before.Name)
		}
	}
	Expect(removed).To(ConsistOf(sm.Name))
})
