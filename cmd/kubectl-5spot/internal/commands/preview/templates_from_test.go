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

package preview

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

const followerManifest = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: night, namespace: default}
spec:
  clusterName: ci
  templatesFrom: {machineDeployment: gpu}
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  nodeTaints: [{key: workload, effect: NoSchedule}]
  holdUntilTainted: true
`

func TestPreviewWithoutAClusterNamesThePoolAndDoesNotPromiseTheHold(t *testing.T) {
	NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", plugintest.WriteFile(t, followerManifest))).To(And(
		ContainSubstring("The bootstrap object night, from MachineDeployment gpu\n"),
		ContainSubstring("only if the bootstrap configuration registers the Node with it")))
}

func TestPreviewShowsWhatThePoolSuppliesAndWhichOfItsTaintsAreMissing(t *testing.T) {
	g := NewWithT(t)
	file := plugintest.WriteFile(t, followerManifest)
	f := &fleetfixture.Fleet{}
	f.Cluster("ci")
	server := plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "preview", "-f", file)).To(ContainSubstring("Cluster ci has no MachineDeployment of workers named gpu"))

	md := f.Deployment("ci", "gpu", 0)
	md.Spec.Selector.MatchLabels = map[string]string{clusterv1.MachineDeploymentNameLabel: "gpu"}
	md.Spec.Template.Labels = map[string]string{"node.cluster.x-k8s.io/pool": "gpu"}
	md.Spec.Template.Spec = clusterv1.MachineSpec{
		Version:           "v1.36.3",
		Bootstrap:         clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "join"}},
		InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachineTemplate", Name: "large"},
		Taints:            []clusterv1.MachineTaint{{Key: "workload", Effect: "NoSchedule"}, {Key: "gpu", Effect: "NoExecute"}},
	}
	server.Put(md)
	g.Expect(plugin.Execute(t, "preview", "-f", file)).To(And(
		ContainSubstring("AWSMachine night, from AWSMachineTemplate large (MachineDeployment gpu)\n"),
		ContainSubstring("Machine night, Kubernetes v1.36.3 (MachineDeployment gpu)\n"),
		ContainSubstring("unless you set spec.templatesFrom.labelsAndTaints: node.cluster.x-k8s.io/pool=gpu, gpu:NoExecute."),
		ContainSubstring("There is no provider CRD for kind AWSMachineTemplate.infrastructure.cluster.x-k8s.io: install its provider, or correct the kind."),
		ContainSubstring("(holdUntilTainted).\n")))

	file = plugintest.WriteFile(t, strings.Replace(followerManifest, "gpu}", "gpu, labelsAndTaints: true}\n  version: v1.36.1", 1))
	g.Expect(plugin.Execute(t, "preview", "-f", file)).To(And(
		ContainSubstring("Machine night, Kubernetes v1.36.1\n"),
		ContainSubstring("Cluster API gives each new Node these labels and taints of MachineDeployment gpu: node.cluster.x-k8s.io/pool=gpu, gpu:NoExecute."),
		Not(ContainSubstring("The Node does not get"))))
}

func TestPreviewWarnsIfThePoolSuppliesNoTemplate(t *testing.T) {
	file := plugintest.WriteFile(t, followerManifest+`
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: copy}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: copy}
  version: v1.36.3
`)
	NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", file)).To(MatchRegexp(
		"MachineDeployment gpu supplies no template, .* remove spec.bootstrapRef, spec.infrastructureRef, spec.version."))
}

func TestPreviewOfAClusterTemplateReportsTheMissingClusterButNotItsPool(t *testing.T) {
	plugintest.LogInToFleet(t, &fleetfixture.Fleet{})
	NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, followerManifest))).To(And(
		ContainSubstring("There is no Cluster ci"), Not(ContainSubstring("create the pool"))))
}

var withLabelsAndTaints = strings.Replace(followerManifest, "gpu}", "gpu, labelsAndTaints: true}", 1) + "---\n"

func TestPreviewDoesNotAskForAPoolThatTheSameFileAdds(t *testing.T) {
	f := &fleetfixture.Fleet{}
	f.Cluster("ci")
	plugintest.LogInToFleet(t, f)
	asksForPool := ContainSubstring("create the pool")
	awaitsPool := And(Not(asksForPool), ContainSubstring("The labels and taints of MachineDeployment gpu also apply"))

	for object, want := range map[string]OmegaMatcher{
		"MachineDeployment\nmetadata: {name: gpu}":                                                        awaitsPool,
		"MachineDeployment\nmetadata: {name: cpu}":                                                        asksForPool,
		"Cluster\nmetadata: {name: ci}\nspec: {topology: {workers: {machineDeployments: [{name: gpu}]}}}": awaitsPool,
		"Cluster\nmetadata: {name: ci}\nspec: {topology: {workers: {machineDeployments: [{name: cpu}]}}}": asksForPool,
	} {
		file := plugintest.WriteFile(t, withLabelsAndTaints+"apiVersion: cluster.x-k8s.io/v1beta2\nkind: "+object)
		NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", file)).To(want, object)
	}
}

func TestPreviewListsTheTaintsOfAScheduledPoolInTheSameFile(t *testing.T) {
	f := &fleetfixture.Fleet{}
	f.Cluster("ci")
	f.Deployment("ci", "gpu", 0)
	plugintest.LogInToFleet(t, f)
	file := plugintest.WriteFile(t, withLabelsAndTaints+`
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata: {name: office}
spec:
  clusterName: ci
  machineDeployment: gpu
  schedule: {onDemand: true}
  inside: {replicas: 1}
  nodeTaints: [{key: team, effect: NoSchedule}, {key: workload, value: overridden, effect: NoSchedule}]
`)

	NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", file, "night")).To(And(
		MatchRegexp("team:NoSchedule will be added .* It comes from ScheduledPool office"), Not(ContainSubstring("overridden"))))
}
