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
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// poolCommands lists the commands that accept a pool, with their required flags.
var poolCommands = []string{"status", "status --exit-code", "explain", "preview", "nodes", "start --for 1h", "stop --for 1h", "resume", "pause", "unpause"}

// addTopologyDeployment adds a scheduled MachineDeployment that has the given name in its Cluster's topology.
func addTopologyDeployment(f *fleetfixture.Fleet, cluster, name string) *clusterv1.MachineDeployment {
	md := f.Deployment(cluster, cluster+"-"+name+"-x7k2p", 1)
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: name}
	f.Schedule(md, cluster+"-"+name, environment.AlwaysOpen(), 1)
	return md
}

// topologyFleet returns a fleet in which the pool training is a MachinePool in the Cluster dev-1, and a MachineDeployment
// in dev-2 and in another namespace. Only dev-2 has the pool batch.
func topologyFleet() *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev-1")
	f.Cluster("dev-2")
	addTopologyDeployment(f, "dev-2", "training")
	addTopologyDeployment(f, "dev-2", "batch")
	addTopologyDeployment(f, "remote", "training").Namespace = "team"
	f.Objects = append(f.Objects, &clusterv1.MachinePool{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "dev-1-training-9w8dm", Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachinePoolNameLabel: "training",
		}},
		Spec: clusterv1.MachinePoolSpec{ClusterName: "dev-1"},
	})
	return f
}

func TestCommandsNameEachObjectForATopologyNameAndChangeNothing(t *testing.T) {
	const problem = " is a pool's name in a Cluster's topology, but the command needs the name of its object:\n"
	const batch = "batch" + problem + "  in Cluster dev-2, use md/dev-2-batch-x7k2p"
	const training = "training" + problem + "  in Cluster dev-1, use mp/dev-1-training-9w8dm\n  in Cluster dev-2, use md/dev-2-training-x7k2p"
	plugintest.LogInToFleet(t, topologyFleet()).BeforeWrite = func(_ http.ResponseWriter, r *http.Request) bool {
		t.Errorf("unexpected request: %s %s", r.Method, r.URL.Path)
		return true
	}
	for _, command := range poolCommands {
		for argument, want := range map[string]string{"md/batch": batch, "batch": batch, "md/training": training, "mp/training": training, "training": training} {
			t.Run(command+" "+argument, func(t *testing.T) {
				_, _, err := plugin.ExecuteLine(t, command+" "+argument)
				NewWithT(t).Expect(err).To(MatchError(want))
			})
		}
	}
}

func TestCommandsSuggestNoPoolForAnotherTypeOrForTheNameOfAnObject(t *testing.T) {
	g, f := NewWithT(t), topologyFleet()
	f.Cluster("ci")
	f.Schedule(f.Deployment("ci", "batch", 0), "office", environment.AlwaysOpen(), 1)
	plugintest.LogInToFleet(t, f)
	for line, want := range map[string]string{
		"explain sm/training":             "there is no ScheduledMachine training ",
		"status sp/training":              "nothing found for sp/training ",
		"nodes cluster/training":          "no Node found for training ",
		"nodes md/batch":                  "no Node found for batch ",
		"status md/batch --cluster dev-1": "nothing found for md/batch ",
	} {
		_, _, err := plugin.ExecuteLine(t, line)
		g.Expect(err).To(MatchError(HavePrefix(want)), line)
	}
	for argument, schedule := range map[string]string{"md/batch": "office", "md/dev-2-batch-x7k2p": "dev-2-batch"} {
		out, _, err := plugin.ExecuteLine(t, "stop --for 1h --dry-run -o name "+argument)
		g.Expect(out, err).To(Equal("scheduleoverride.5spot.finos.org/"+schedule+".scheduledpool\n"), argument)
	}
}

func TestCommandsReportATopologyNameAsMissingToAUserWhoMayNotListPools(t *testing.T) {
	fleet := plugintest.LogInToFleet(t, topologyFleet())
	restricted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for _, resource := range []string{"machinedeployments", "machinepools"} {
			if strings.HasSuffix(r.URL.Path, "/"+resource) {
				plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{Resource: resource}, "", nil))
				return
			}
		}
		fleet.ServeHTTP(w, r)
	}))
	defer restricted.Close()
	plugintest.LogIn(t, restricted.URL)

	g := NewWithT(t)
	for line, want := range map[string]string{
		"explain md/training": "there is no MachineDeployment training in namespace default: ",
		"stop mp/training":    "there is no MachinePool training in namespace default: ",
		"stop training":       "nothing found for training in namespace default: ",
		"nodes md/training":   "no Node found for training in namespace default: ",
	} {
		_, _, err := plugin.ExecuteLine(t, line)
		g.Expect(err).To(MatchError(HavePrefix(want)), line)
	}
	g.Expect(plugin.Execute(t, "status", "md/training")).To(ContainSubstring("You may not list MachineDeployments, MachinePools"))
}

func TestCommandsSuggestThePoolsOfTheKindThatTheUserMayRead(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogInToFleet(t, topologyFleet()).Unreadable = "machinepools"
	g.Expect(plugin.Execute(t, "stop", "md/training")).Error().To(MatchError(HaveSuffix(":\n  in Cluster dev-2, use md/dev-2-training-x7k2p")))
	g.Expect(plugin.Execute(t, "stop", "mp/training")).Error().To(MatchError(MatchRegexp("^reading MachinePool training: .* is forbidden")))
}

func TestExplainShowsTheTaintsOfAPoolThatHasOnlyTheVariable(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	cluster := f.Cluster("dev")
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: variables.NodeTaints, Value: apiextensionsv1.JSON{Raw: []byte(`[{"key": "gpu", "effect": "NoSchedule"}]`)}}}
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "gpu"}}
	f.Deployment("dev", "dev-gpu", 0).Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "gpu"}
	f.Deployment("dev", "outside-the-topology", 0)
	ds := environment.DaemonSet("plugin")
	ds.Spec.Template.Spec.Tolerations = nil
	plugintest.LogInToFleet(t, f).AddWorkload(t, cluster, ds)

	for _, argument := range []string{"md/dev-gpu", "cluster/dev"} {
		NewWithT(t).Expect(plugin.Execute(t, "explain", argument)).To(And(
			ContainSubstring("The ClusterClass variable nodeTaints applies to it.\n  Each Node should have the taint gpu:NoSchedule.\n"),
			ContainSubstring("DaemonSet kube-system/plugin selects the Node."), Not(ContainSubstring("outside-the-topology"))), argument)
	}
}

func TestExplainPointsToNodesIfAClusterHasTaintsButNoPool(t *testing.T) {
	taints := []clusterv1.ClusterVariable{{Name: variables.NodeTaints, Value: apiextensionsv1.JSON{Raw: []byte(`[{"key": "gpu", "effect": "NoSchedule"}]`)}}}
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("plain")
	f.Cluster("whole").Spec.Topology.Variables = taints
	f.Cluster("control-plane").Spec.Topology.ControlPlane.Variables.Overrides = taints
	f.Cluster("deployment").Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{
		{Name: "gpu", Variables: clusterv1.MachineDeploymentVariables{Overrides: taints}},
	}
	f.Cluster("pool").Spec.Topology.Workers.MachinePools = []clusterv1.MachinePoolTopology{
		{Name: "gpu", Variables: clusterv1.MachinePoolVariables{Overrides: taints}},
	}
	plugintest.LogInToFleet(t, f)

	g := NewWithT(t)
	for _, name := range []string{"whole", "control-plane", "deployment", "pool"} {
		for _, argument := range []string{name, "cluster/" + name} {
			g.Expect(plugin.Execute(t, "explain", argument)).Error().To(MatchError(ContainSubstring("`kubectl 5spot nodes cluster/"+name+" -n default`")), argument)
		}
	}
	for _, line := range []string{"explain cluster/plain", "explain cluster/typo", "stop cluster/whole"} {
		g.Expect(plugin.Execute(t, strings.Fields(line)...)).Error().To(MatchError(HaveSuffix("default: list the schedules with `kubectl 5spot status -A -o wide`")), line)
	}
}
