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

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

// inPool returns the situation of a pool Machine in the Cluster prod.
func inPool(namespace string) explain.Situation {
	return explain.Situation{Pool: &explain.Pool{}, Machine: &clusterv1.Machine{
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
	g.Expect(printNodeTable(&out, []explain.Situation{gone, there}, false, true)).To(Succeed())
	lines := strings.Split(out.String(), "\n")
	g.Expect(regexp.MustCompile(` {2,}`).Split(lines[0], -1)).To(HaveExactElements(
		"NAMESPACE", "NAME", "CLUSTER", "POOL", "NODE", "READY", "5-SPOT", "ADMIN", "CLUSTER API", "AETHER", "SYSTEM"))
	g.Expect(strings.Index(lines[2], "unschedulable")).To(Equal(strings.Index(lines[0], "SYSTEM")), out.String())
}

func TestNodeReadErrorsNamesEachCluster(t *testing.T) {
	g := NewWithT(t)
	found := []explain.Situation{inPool("team-a"), inPool("team-a"), inPool("team-b")}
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
	node := explain.Situation{Machine: machine, Pool: &explain.Pool{ScheduledBy: []string{"office"}}}
	for arg, want := range map[string]bool{"cluster/ci": true, "md/workers": true, "office": true, "cluster/dev": false, "mp/workers": false, "sm/office": false} {
		refs, err := selection.ParseRefs([]string{arg}, kinds.All...)
		g.Expect(err).NotTo(HaveOccurred())
		s := selection.Selection{Refs: fallBackToScheduledPools(refs, []explain.Situation{node})}
		g.Expect(s.MatchesNode(node)).To(Equal(want), arg)
	}
}
