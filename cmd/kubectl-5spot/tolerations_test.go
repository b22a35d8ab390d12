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
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// taintedLab is the Cluster lab. The Nodes gpu-0 and gpu-1 of its pool gpu have the taint gpu:NoSchedule. So do the hosts
// that follow the pool: desk runs, and night sleeps. Each Node has a Pod, and neither these nor the DaemonSet tolerate anything.
type taintedLab struct {
	management, workload *plugintest.FleetServer
	schedule             *v1alpha1.ScheduledPool
	desk                 *v1alpha1.ScheduledMachine
}

func logInToTaintedLab(t *testing.T) (lab taintedLab) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	cluster, md := f.Cluster("lab"), f.Deployment("lab", "gpu", 2)
	lab.schedule = f.Schedule(md, "gpu", environment.AlwaysOpen(), 2)
	lab.schedule.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "gpu", Effect: "NoSchedule"}}
	md.Annotations = map[string]string{pool.TaintsAnnotation: codec.Encode(pool.Taints{List: lab.schedule.Spec.NodeTaints})}
	md.Spec.Template.Labels = map[string]string{"node.cluster.x-k8s.io/pool": "gpu"}
	md.Spec.Selector.MatchLabels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}

	ds := environment.DaemonSet("plugin")
	ds.Spec.Template.Spec.Tolerations, ds.Spec.Template.Spec.NodeSelector = nil, md.Spec.Template.Labels
	inWorkload := []client.Object{ds}
	addMachine := func(name, label, value string) *clusterv1.Machine {
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: md.Namespace, Name: name, Labels: map[string]string{label: value}}}
		m.Spec.ClusterName, m.Status.NodeRef.Name = cluster.Name, name
		f.Objects = append(f.Objects, m)
		inWorkload = append(inWorkload,
			&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: md.Spec.Template.Labels}},
			&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "on-" + name}, Spec: corev1.PodSpec{NodeName: name}})
		return m
	}
	addMachine("gpu-0", clusterv1.MachineDeploymentNameLabel, md.Name)
	addMachine("gpu-1", clusterv1.MachineDeploymentNameLabel, md.Name)

	follow := &v1alpha1.PoolReference{MachineDeployment: md.Name, LabelsAndTaints: true}
	f.Machine("lab", "night", environment.NeverOpen(), false).Spec.TemplatesFrom = follow
	lab.desk = f.Machine("lab", "desk", environment.AlwaysOpen(), true)
	lab.desk.UID, lab.desk.Spec.TemplatesFrom = types.UID("desk"), follow
	ofDesk := addMachine("desk", v1alpha1.ScheduledMachineLabel, "desk")
	ofDesk.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(lab.desk, kinds.ScheduledMachine)}
	templates.LabelsAndTaints{Pool: md.Name}.RecordOn(&ofDesk.ObjectMeta)

	lab.management = plugintest.LogInToFleet(t, f)
	lab.workload = lab.management.AddWorkload(t, cluster, inWorkload...)
	return lab
}

func TestExplainAndPreviewNameTheWorkloadsThatDoNotTolerateATaint(t *testing.T) {
	logInToTaintedLab(t)
	const facts = ` -o jsonpath={.untolerated[*].node}|{.untolerated[*].daemonSets[*].name}|{.untolerated[*].pods[*].name}`
	for line, want := range map[string]string{
		"explain night":    "|plugin|",
		"preview night":    "|plugin|",
		"explain desk":     "desk|plugin|on-desk",
		"preview desk":     "desk|plugin|on-desk",
		"explain ma/gpu-1": "gpu-1|plugin|on-gpu-1",
		"explain md/gpu":   "gpu-0|plugin|on-gpu-0 on-gpu-1",
		"explain sp/gpu":   "gpu-0|plugin|on-gpu-0 on-gpu-1",
		"preview sp/gpu":   "gpu-0|plugin|on-desk on-gpu-0 on-gpu-1",
	} {
		g := NewWithT(t)
		g.Expect(plugin.Execute(t, strings.Fields(line+facts)...)).To(Equal(want), line)
		g.Expect(plugin.Execute(t, strings.Fields(line)...)).To(MatchRegexp(
			`\n\nWorkloads that do not tolerate the taints of .*\n  DaemonSet kube-system/plugin selects the Node.*\n    - {key: gpu, `), line)
	}
	NewWithT(t).Expect(plugin.Execute(t, "preview", "night", "-o", "html")).To(ContainSubstring("DaemonSet kube-system/plugin selects the Node"))
}

func TestPreviewOfAnEditNamesThePodsThatItDeletes(t *testing.T) {
	lab := logInToTaintedLab(t)
	added := v1alpha1.NodeTaint{Key: "team", Value: "ml", Effect: "NoExecute"}
	sm := &v1alpha1.ScheduledMachine{Spec: lab.desk.Spec}
	sm.Name, sm.Spec.NodeTaints = lab.desk.Name, []v1alpha1.NodeTaint{added}
	sm.SetGroupVersionKind(kinds.ScheduledMachine)
	sp := &v1alpha1.ScheduledPool{Spec: lab.schedule.Spec}
	sp.Name, sp.Spec.NodeTaints = lab.schedule.Name, []v1alpha1.NodeTaint{added}
	sp.SetGroupVersionKind(kinds.ScheduledPool)

	for edited, pods := range map[client.Object]string{sm: "jobs/on-desk", sp: "jobs/on-desk, jobs/on-gpu-0, jobs/on-gpu-1"} {
		g := NewWithT(t)
		edited.SetNamespace(lab.desk.Namespace)
		manifest, err := json.Marshal(edited)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, string(manifest)))).To(
			ContainSubstring("Kubernetes deletes these running Pods as soon as their Node gets team=ml:NoExecute: %s.\n", pods))
	}
}

func TestExplainAndPreviewSayInOneLineThatTheyCannotReadTheWorkloadCluster(t *testing.T) {
	logInToTaintedLab(t).management.Unreadable = "secrets"
	for _, line := range []string{"explain night", "preview night", "explain md/gpu", "preview sp/gpu"} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields(line)...)).To(And(
			MatchRegexp(`\n *The tolerations in Cluster lab are unknown: .*forbidden.*\n`), Not(ContainSubstring("Workloads that"))), line)
	}
	timesSaid := func(out string) int { return strings.Count(out, "The tolerations in Cluster") }
	NewWithT(t).Expect(plugin.Execute(t, "explain", "lab")).To(WithTransform(timesSaid, Equal(1)))
}

func TestCheckOfAClusterSendsTwoListsAndReadsOneNodeOfEachPoolConcurrently(t *testing.T) {
	for _, line := range []string{"explain lab", "preview lab"} {
		g, workload := NewWithT(t), logInToTaintedLab(t).workload
		want := []string{"GET /apis/apps/v1/daemonsets", "GET /api/v1/pods", "GET /api/v1/nodes/gpu-0"}
		var waiting atomic.Int32
		released := make(chan struct{})
		workload.BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
			if !slices.Contains(want, "GET "+r.URL.Path) {
				return true
			}
			if int(waiting.Add(1)) == len(want) {
				close(released)
			}
			select {
			case <-released:
			case <-r.Context().Done():
			}
			return true
		}

		g.Expect(plugin.Execute(t, strings.Fields(line)...)).NotTo(ContainSubstring("The tolerations in Cluster"), line)
		g.Expect(slices.DeleteFunc(workload.Requests(), isDiscovery)).To(ConsistOf(append(want, "GET /api/v1/nodes/desk")), line)
	}
}

func TestExplainNamesThePendingPodsThatSelectTheNodeButLackAToleration(t *testing.T) {
	lab := logInToTaintedLab(t)
	gpu := map[string]string{"node.cluster.x-k8s.io/pool": "gpu"}
	for name, spec := range map[string]corev1.PodSpec{
		"forgot":    {NodeSelector: gpu},
		"tolerates": {NodeSelector: gpu, Tolerations: []corev1.Toleration{{Key: "gpu", Operator: corev1.TolerationOpExists}}},
		"elsewhere": {NodeSelector: map[string]string{"disk": "ssd"}},
		"anywhere":  {},
	} {
		lab.workload.Put(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: name}, Spec: spec})
	}

	for _, target := range []string{"desk", "md/gpu"} {
		out, _, err := plugin.ExecuteLine(t, "explain "+target)
		NewWithT(t).Expect(out, err).To(ContainSubstring("These Pending Pods select the Node, but do not tolerate gpu:NoSchedule: jobs/forgot.\n"))
	}
}
