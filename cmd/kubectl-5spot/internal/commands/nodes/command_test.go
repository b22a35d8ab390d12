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

package nodes

import (
	"bytes"
	"errors"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

// inPool returns the situation of a pool Machine in the Cluster prod.
func inPool(namespace string) situation.Situation {
	return situation.Situation{Pool: &situation.Pool{}, Machine: &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "a"}, Spec: clusterv1.MachineSpec{ClusterName: "prod"},
	}}
}

func TestPrintNodeTableAlignsColumns(t *testing.T) {
	g := NewWithT(t)
	gone, there := inPool("default"), inPool("default")
	there.Node = &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{
		{Key: "a-team-with-a-long-name", Effect: corev1.TaintEffectNoSchedule}, {Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule},
	}}}
	var out bytes.Buffer
	g.Expect(printNodeTable(&out, nodeReports([]situation.Situation{gone, there}), tableOptions{namespaces: true, wide: true})).To(Succeed())
	lines := strings.Split(out.String(), "\n")
	g.Expect(regexp.MustCompile(` {2,}`).Split(lines[0], -1)).To(HaveExactElements(
		"NAMESPACE", "NAME", "CLUSTER", "POOL", "NODE", "READY", "5-SPOT", "ADMIN", "CLUSTER API", "AETHER", "SYSTEM"))
	g.Expect(strings.Index(lines[2], corev1.TaintNodeUnschedulable)).To(Equal(strings.Index(lines[0], "SYSTEM")), out.String())
}

func TestPrintNodeTableOmitsTheColumnsThatAddNothing(t *testing.T) {
	const name = "workload-2-training-x7k2p-9w8dm-5mzkh"
	taint := func(key string, owner taints.Owner) taintReport {
		return taintReport{NodeTaint: v1alpha1.NodeTaint{Key: key, Effect: "NoSchedule"}, Owner: owner}
	}
	pooled := nodeReport{Namespace: "team", Name: name, Cluster: "workload-2", Pool: "training", Node: name, Ready: new(true),
		Taints: []taintReport{taint("tier", taints.Ours), taint("nvidia.com/gpu", taints.ClusterAPI)}}
	night := nodeReport{Namespace: "team", Name: "night", Cluster: "ci", Node: "night", Ready: new(true)}
	cloud := nodeReport{Namespace: "team", Name: "cloud", Cluster: "ci", Node: "ip-10-0-42-17", Ready: new(false)}
	for _, row := range []struct {
		name    string
		reports []nodeReport
		options tableOptions
		want    string
	}{
		{"a pool of a ClusterClass", []nodeReport{night, pooled}, tableOptions{}, `
NAME                                    CLUSTER      POOL       READY   5-SPOT   CLUSTER API
night                                   ci           -          true    -        -
workload-2-training-x7k2p-9w8dm-5mzkh   workload-2   training   true    tier     gpu
`},
		{"a Node with its own name", []nodeReport{cloud, night}, tableOptions{}, `
NAME    CLUSTER   POOL   NODE            READY   5-SPOT
cloud   ci        -      ip-10-0-42-17   false   -
night   ci        -      night           true    -
`},
		{"all namespaces", []nodeReport{night}, tableOptions{namespaces: true}, `
NAMESPACE   NAME    CLUSTER   POOL   READY   5-SPOT
team        night   ci        -      true    -
`},
		{"wide", []nodeReport{night}, tableOptions{wide: true}, `
NAME    CLUSTER   POOL   NODE    READY   5-SPOT   ADMIN   CLUSTER API   AETHER   SYSTEM
night   ci        -      night   true    -        -       -             -        -
`},
		{"no headers", []nodeReport{night}, tableOptions{noHeaders: true}, `
team   night   ci    -     night   true   -     -     -     -     -
`},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			var out bytes.Buffer
			g.Expect(printNodeTable(&out, row.reports, row.options)).To(Succeed())
			g.Expect("\n" + out.String()).To(Equal(row.want))
		})
	}
}

func TestNodeReadErrorsNamesEachCluster(t *testing.T) {
	g := NewWithT(t)
	found := []situation.Situation{inPool("team-a"), inPool("team-a"), inPool("team-b")}
	for i := range found {
		found[i].NodeProblem = errors.New("why")
	}
	g.Expect(nodeReadErrors(found)).To(MatchError("Cluster team-a/prod: why\nCluster team-b/prod: why"))
}

func TestNodesReportsEmptyNamespace(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	out, err := plugin.Execute(t, "nodes", "-n", "empty")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(HavePrefix("No Nodes found in namespace empty for ScheduledMachines, or for pools"))
}

func TestNodesAreSelectedByTheirClusterPoolOrScheduledPool(t *testing.T) {
	g := NewWithT(t)
	machine := &clusterv1.Machine{Spec: clusterv1.MachineSpec{ClusterName: "ci"}}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	node := situation.Situation{Machine: machine, Pool: &situation.Pool{ScheduledBy: []string{"office"}}}
	for arg, want := range map[string]bool{"cluster/ci": true, "md/workers": true, "office": true, "cluster/dev": false, "mp/workers": false, "sm/office": false} {
		refs, err := selection.ParseRefs([]string{arg}, kinds.All...)
		g.Expect(err).NotTo(HaveOccurred())
		s := selection.Selection{Refs: fallBackToScheduledPools(refs, []situation.Situation{node})}
		g.Expect(s.MatchesNode(node)).To(Equal(want), arg)
	}
}
