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
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// closingLab is the Cluster lab, whose hosts desk and pc and whose pool of three close in an hour. One Machine of the pool stays.
type closingLab struct {
	fleet   *fleetfixture.Fleet
	cluster *clusterv1.Cluster
	pool    *v1alpha1.ScheduledPool
	nodes   []client.Object
}

func newClosingLab() *closingLab {
	f := &fleetfixture.Fleet{Now: time.Now()}
	hours := environment.Window(f.Now.Add(-time.Hour), f.Now.Add(time.Hour))
	lab := &closingLab{fleet: f, cluster: f.Cluster("lab")}
	addMachine := func(name, label, value string) {
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: lab.cluster.Namespace, Name: name, Labels: map[string]string{label: value}}}
		m.Spec.ClusterName, m.Status.NodeRef.Name = lab.cluster.Name, name
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelHostname: name}}}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		f.Objects, lab.nodes = append(f.Objects, m), append(lab.nodes, node)
	}

	for _, name := range []string{"desk", "pc"} {
		f.Machine("lab", name, hours, true).Status.MachineRef = &v1alpha1.ObjectReference{Name: name}
		addMachine(name, v1alpha1.ScheduledMachineLabel, name)
	}
	md := f.Deployment("lab", "web", 3)
	lab.pool = f.Schedule(md, "web", hours, 3)
	lab.pool.Spec.Outside.Replicas, lab.pool.Spec.NodeDrainTimeout = new(int32(1)), "10m"
	for _, name := range []string{"web-a", "web-b", "web-c"} {
		addMachine(name, clusterv1.MachineDeploymentNameLabel, md.Name)
	}
	return lab
}

func (lab *closingLab) logIn(t *testing.T, objects ...client.Object) (workload *plugintest.FleetServer) {
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}}
	return plugintest.LogInToFleet(t, lab.fleet).AddWorkload(t, lab.cluster, slices.Concat(lab.nodes, objects, []client.Object{namespace})...)
}

// podOf returns a Ready Pod whose controller has the given kind, or that has none.
func podOf(kind, app, node string, changes ...func(*corev1.Pod)) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: app + "-on-" + node, Labels: map[string]string{"app": app}}}
	pod.Spec.NodeName = node
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
	if kind != "" {
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: kind, Name: app, Controller: new(true)}}
	}
	for _, change := range changes {
		change(pod)
	}
	return pod
}

func budgetOf(app string, healthy, allowed int32) *policyv1.PodDisruptionBudget {
	return &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: app},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": app}}, MaxUnavailable: new(intstr.FromInt32(allowed))},
		Status:     policyv1.PodDisruptionBudgetStatus{CurrentHealthy: healthy, DesiredHealthy: healthy - allowed, ExpectedPods: healthy, DisruptionsAllowed: allowed},
	}
}

// withLocalVolume returns a Pod, and the volume of its claim in the form that local-path-provisioner gives it.
func withLocalVolume(pod *corev1.Pod) []client.Object {
	pod.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pod.Name}}}}
	volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: pod.Name}}
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: pod.Namespace, Name: pod.Name}
	volume.Spec.HostPath = &corev1.HostPathVolumeSource{Path: "/var/local-path-provisioner/" + pod.Name}
	return []client.Object{pod, volume}
}

func policyWebhook(name string, failure admissionv1.FailurePolicyType, resource string) []client.Object {
	rule := admissionv1.RuleWithOperations{Operations: []admissionv1.OperationType{admissionv1.Create}}
	rule.APIGroups, rule.Resources = []string{""}, []string{resource}
	return []client.Object{
		podOf("ReplicaSet", "policy", "desk"),
		&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "policy"}, Spec: corev1.ServiceSpec{Selector: map[string]string{"app": "policy"}}},
		&admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: name}, Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "policy.example.com", FailurePolicy: &failure, Rules: []admissionv1.RuleWithOperations{rule},
			ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: "shop", Name: "policy"}},
		}}},
	}
}

func TestExplainForeseesTheNextClosing(t *testing.T) {
	const facts = ` -o jsonpath={.nextClosing[*].nodes[*].name}|{.nextClosing[*].findings[*].effect}|{.nextClosing[*].findings[*].pods[*]}`
	dns := []client.Object{podOf("ReplicaSet", "dns", "desk"), podOf("ReplicaSet", "dns", "pc"), budgetOf("dns", 2, 1)}
	attacher := podOf("ReplicaSet", "csi", "desk", func(p *corev1.Pod) { p.Spec.Containers = []corev1.Container{{Name: "csi-attacher"}} })
	awaited := func(p *corev1.Pod) { p.Labels[clusterv1.PodDrainLabel] = "wait-completed" }
	finished := func(p *corev1.Pod) { p.Status.Phase = corev1.PodSucceeded }
	skipped := func(p *corev1.Pod) { p.Labels[clusterv1.PodDrainLabel] = "skip" }
	emptyDir := func(p *corev1.Pod) {
		p.Spec.Volumes = []corev1.Volume{{Name: "scratch", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}}
	}
	usedUp := budgetOf("dns", 1, 0)
	usedUp.Status.ExpectedPods = 2

	for name, row := range map[string]struct {
		target       string
		noNodeStays  bool
		objects      []client.Object
		want, remedy string
	}{
		"a replica loses nothing":       {target: "desk", objects: []client.Object{podOf("ReplicaSet", "web", "desk")}, want: "desk||"},
		"a Pod has no controller":       {target: "desk", objects: []client.Object{podOf("", "bare", "desk")}, want: "desk|LosesWork|shop/bare-on-desk", remedy: "drain=wait-completed"},
		"the drain waits for a Pod":     {target: "desk", objects: []client.Object{podOf("Job", "sum", "desk", awaited)}, want: "desk|Blocks|shop/sum-on-desk", remedy: "cluster.x-k8s.io/drain- "},
		"that Pod has finished":         {target: "desk", objects: []client.Object{podOf("Job", "sum", "desk", awaited, finished)}, want: "desk||"},
		"a budget allows nothing":       {target: "desk", objects: []client.Object{podOf("StatefulSet", "db", "desk"), budgetOf("db", 1, 0)}, want: "desk|Blocks|shop/db-on-desk", remedy: `{"maxUnavailable":1}`},
		"a Node stays for the replicas": {target: "desk", objects: dns, want: "desk||"},
		"no Node stays for them":        {target: "desk", noNodeStays: true, objects: dns, want: "desk|Blocks|shop/dns-on-desk", remedy: `{"maxUnavailable":2}`},
		"a CSI controller can move":     {target: "desk", objects: []client.Object{attacher}, want: "desk||"},
		"it cannot":                     {target: "desk", noNodeStays: true, objects: []client.Object{attacher}, want: "desk|KeepsVolumes|shop/csi-on-desk", remedy: `"skip"`},
		"a webhook can move":            {target: "desk", objects: policyWebhook("policy", admissionv1.Fail, "pods"), want: "desk||"},
		"it rejects its own Pods":       {target: "pc", noNodeStays: true, objects: policyWebhook("policy", admissionv1.Fail, "pods"), want: "pc|PreventsWake|shop/policy-on-desk", remedy: `in [\"shop\"]`},
		"it fails open":                 {target: "desk", noNodeStays: true, objects: policyWebhook("policy", admissionv1.Ignore, "pods"), want: "desk||"},
		"it covers no wake":             {target: "desk", noNodeStays: true, objects: policyWebhook("policy", admissionv1.Fail, "secrets"), want: "desk||"},
		"a pool keeps its costliest Node": {
			target: "sp/web", objects: []client.Object{podOf("StatefulSet", "db", "web-a"), budgetOf("db", 1, 0), podOf("Job", "sum", "web-b")},
			want: "web-b web-c|LosesWork|shop/sum-on-web-b",
		},
		"it keeps data rather than a budget": {
			target: "sp/web", objects: append(withLocalVolume(podOf("ReplicaSet", "wiki", "web-a")), podOf("StatefulSet", "db", "web-c"), budgetOf("db", 1, 0)),
			want: "web-b web-c|Blocks|shop/db-on-web-c",
		},
		"it keeps a Job rather than a mesh": {
			target: "sp/web", objects: []client.Object{podOf("Job", "sum", "web-a"), podOf("ReplicaSet", "web", "web-b", emptyDir), podOf("ReplicaSet", "api", "web-b", emptyDir)},
			want: "web-b web-c||",
		},
		"it keeps a Job although a budget refuses now": {
			target: "sp/web", objects: []client.Object{podOf("Job", "sum", "web-a"), podOf("ReplicaSet", "dns", "web-b"), usedUp},
			want: "web-b web-c|Blocks|shop/dns-on-web-b",
		},
		"a StatefulSet has an emptyDir": {
			target: "desk", objects: []client.Object{podOf("StatefulSet", "tsdb", "desk", emptyDir)},
			want: "desk|LosesWork|shop/tsdb-on-desk", remedy: `safe-to-evict":"true"`,
		},
		"the data of a skipped Pod is on the host": {
			target: "desk", objects: withLocalVolume(podOf("ReplicaSet", "wiki", "desk", skipped)),
			want: "desk|LosesData|shop/wiki-on-desk",
		},
		"data comes first, also behind a budget": {
			target: "desk", objects: append(withLocalVolume(podOf("StatefulSet", "db", "desk")), budgetOf("db", 1, 0)),
			want: "desk|LosesData Blocks|shop/db-on-desk shop/db-on-desk",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, lab := NewWithT(t), newClosingLab()
			if row.noNodeStays {
				lab.pool.Spec.Outside.Replicas = new(int32(0))
			}
			lab.logIn(t, row.objects...)

			for _, command := range []string{"explain ", "preview "} {
				out, _, err := plugin.ExecuteLine(t, command+row.target+facts)
				g.Expect(out, err).To(Equal(row.want), command)
			}
			out, _, err := plugin.ExecuteLine(t, "explain "+row.target)
			g.Expect(out, err).To(ContainSubstring(row.remedy))
		})
	}
}

func TestForecastOfAClusterHasOneSectionAndSendsEachListOnce(t *testing.T) {
	g := NewWithT(t)
	workload := newClosingLab().logIn(t, podOf("Job", "sum", "desk"), podOf("Job", "sum", "pc"), podOf("ReplicaSet", "web", "pc"))

	out, _, err := plugin.ExecuteLine(t, "explain cluster/lab")
	g.Expect(strings.Count(out, "Next closing"), err).To(Equal(1))
	g.Expect(out).To(MatchRegexp(`Next closing in Cluster lab, with the Pods of this moment:
  Nodes .* are drained from .*, and deleted by .*
  Nodes .* are drained from .*, and deleted by .*
  Loses work: Job shop/sum \(Pods sum-on-desk, sum-on-pc\): .*
    To keep their Node until they end or the drain times out:
      kubectl label pods -n shop sum-on-desk sum-on-pc cluster.x-k8s.io/drain=wait-completed --overwrite
  Also evicted, without a loss: 1 Pod. Run the commands in the workload cluster.
$`))
	g.Expect(len(workload.Requests())).To(BeNumerically("<=", 14), "%q", workload.Requests())
}

func TestForecastNamesAPodWhoseDataIsOnTheHostWithoutACommand(t *testing.T) {
	newClosingLab().logIn(t, withLocalVolume(podOf("ReplicaSet", "wiki", "desk"))...)
	out, _, err := plugin.ExecuteLine(t, "explain desk")
	NewWithT(t).Expect(out, err).To(HaveSuffix(`
  Loses data: ReplicaSet shop/wiki (Pod wiki-on-desk): a PersistentVolume is deleted with the host, and the Pod stays Pending without it.
    Move the data to a network volume, or to a Node that no schedule removes.
`))
}

func TestForecastContinuesIfItMayNotListVolumes(t *testing.T) {
	workload := newClosingLab().logIn(t, append(withLocalVolume(podOf("ReplicaSet", "wiki", "desk")), podOf("Job", "sum", "desk"))...)
	workload.Unreadable = "persistentvolumes"
	out, _, err := plugin.ExecuteLine(t, "explain desk")
	NewWithT(t).Expect(out, err).To(MatchRegexp(`Loses work: Job shop/sum(?s:.*)could not be checked: .*persistentvolumes`))
}

func TestForecastDeadlineIncludesTheWaitOfAPoolThatChooses(t *testing.T) {
	for outside, want := range map[int32]time.Duration{0: 11 * time.Minute, 1: 16 * time.Minute} {
		g, lab := NewWithT(t), newClosingLab()
		lab.pool.Spec.Outside.Replicas = &outside
		lab.logIn(t)

		out, _, err := plugin.ExecuteLine(t, "explain sp/web -o jsonpath={.nextClosing[0].nodes[0]}")
		g.Expect(err).NotTo(HaveOccurred())
		var node struct{ DrainTime, DeletedBy time.Time }
		g.Expect(json.Unmarshal([]byte(out), &node)).To(Succeed())
		g.Expect(node.DeletedBy.Sub(node.DrainTime)).To(Equal(want))
	}
}

func TestStopForeseesItsClosingOnlyInADryRun(t *testing.T) {
	g := NewWithT(t)
	newClosingLab().logIn(t, podOf("Job", "sum", "desk"))

	out, _, err := plugin.ExecuteLine(t, "stop desk --dry-run")
	g.Expect(out, err).To(ContainSubstring("Loses work: Job shop/sum"))
	out, _, err = plugin.ExecuteLine(t, "stop sp/web --dry-run")
	g.Expect(out, err).To(MatchRegexp(`\nNext closing in Cluster lab: Nodes web-a, web-b are drained from .*, and deleted by .* nothing blocks or loses work.\n$`))
	out, _, err = plugin.ExecuteLine(t, "stop desk")
	g.Expect(out, err).NotTo(ContainSubstring("Next closing"))
}

func TestForecastSaysInOneLineThatTheWorkloadClusterCannotBeRead(t *testing.T) {
	plugintest.LogInToFleet(t, newClosingLab().fleet)
	out, _, err := plugin.ExecuteLine(t, "explain desk")
	NewWithT(t).Expect(out, err).To(MatchRegexp(`\nNext closing in Cluster lab: Node desk is drained from .* could not be checked: .*lab-kubeconfig.*\n$`))
}

func TestForecastShowsTheNamesOfAWorkloadClusterAsText(t *testing.T) {
	g, lab := NewWithT(t), newClosingLab()
	lab.pool.Spec.Outside.Replicas = new(int32(0))
	lab.logIn(t, policyWebhook("<b>\x1b[2J\n$(id)", admissionv1.Fail, "nodes")...)

	out, _, err := plugin.ExecuteLine(t, "explain desk")
	g.Expect(out, err).To(And(MatchRegexp(`kubectl patch 'validatingwebhookconfiguration/<b>.*\$\(id\)' -p`), Not(ContainSubstring("\x1b"))))
	out, _, err = plugin.ExecuteLine(t, "preview desk -o html")
	g.Expect(out, err).To(And(ContainSubstring("&lt;b&gt;"), Not(ContainSubstring("Configuration <b>"))))
}
