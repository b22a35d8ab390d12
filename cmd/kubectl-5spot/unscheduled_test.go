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
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// nightlyManifest turns the pools of labeled Clusters off for 108 of a week's 168 hours.
const nightlyManifest = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata: {name: nightly}
spec:
  clusterSelector: {matchLabels: {env: dev}}
  poolSelector: {matchExpressions: [{key: always-on, operator: DoesNotExist}]}
  schedule: {ref: {name: days}}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
---
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: days}
spec: {windows: [{days: [mon-fri], start: "07:00", end: "19:00"}]}
`

// logInToPartlyScheduledFleet serves a scheduled pool in the current namespace, and three others in two more namespaces.
func logInToPartlyScheduledFleet(t *testing.T) *fleetServer {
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
	return logInToFleet(t, f)
}

func TestStatusCountsAndListsThePoolsWithoutASchedule(t *testing.T) {
	logInToPartlyScheduledFleet(t)
	const count = `3 pools with 5 Machines have no schedule: 840 machine-hours in 7 days\.`
	for args, want := range map[string]string{
		"-A":                   `saved compared with always on.*\n` + count + ` For a list, add -o wide.\n$`,
		"-A -o wide":           `(?s)MACHINES\nteam-a +one +md/workers +3\nteam-a +one +md/system +1\nteam-b +one +md/workers +1\n\n.*` + count + `\n$`,
		"-A -o html":           count,
		"-A -l env=dev":        `^2 pools with 4 Machines have no schedule`,
		"-n team-b md/workers": `^CLUSTER +POOL WITHOUT A SCHEDULE +MACHINES\none +md/workers +1\n\n1 pool with 1 Machine has no schedule: 168 machine-hours in 7 days.\n$`,
		"-A -o jsonpath={.totals.unscheduledMachines},{.items[*].name},{.unscheduledPools[*].name}": `^5,scheduled,workers system workers$`,
	} {
		NewWithT(t).Expect(execute(t, strings.Fields("status "+args)...)).To(MatchRegexp(want), args)
	}
}

func TestStatusExplainsWhyANamedControlPlaneIsNotScheduled(t *testing.T) {
	logInToPartlyScheduledFleet(t)
	g := NewWithT(t)
	g.Expect(execute(t, "status", "-n", "team-b", "md/etcd")).To(Equal(
		"MachineDeployment etcd is not scheduled, because the label cluster.x-k8s.io/control-plane of its Machine template marks a control plane.\n"))
	g.Expect(execute(t, "status", "-n", "team-b")).NotTo(ContainSubstring("etcd"))
}

func TestStatusKeepsItsExitCodeForPoolsWithoutASchedule(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "batch", environment.AlwaysOpen(), true)
	f.Deployment("dev", "workers", 3)
	logInToFleet(t, f)
	g.Expect(execute(t, "status", "--exit-code")).To(ContainSubstring("1 pool with 3 Machines has no schedule"))
	for _, names := range []string{"md/workers", "md/workers sm/batch"} {
		_, err := execute(t, strings.Fields("status --exit-code "+names)...)
		g.Expect(err).To(MatchError(errUnhealthy), names)
	}
}

func TestCommandsReportNoUnscheduledPoolsToAUserWhoMayNotListSchedules(t *testing.T) {
	g, fleet := NewWithT(t), logInToPartlyScheduledFleet(t)
	restricted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/scheduledpools") {
			respond(w, apierrors.NewForbidden(schema.GroupResource{Resource: "scheduledpools"}, "", nil))
			return
		}
		fleet.ServeHTTP(w, r)
	}))
	defer restricted.Close()
	logIn(t, restricted.URL)
	g.Expect(execute(t, "status", "-A")).To(And(ContainSubstring("may not list ScheduledPools"), Not(ContainSubstring("no schedule"))))
	g.Expect(execute(t, "preview", "-f", written(t, nightlyManifest), "-A", "--unscheduled")).Error().To(MatchError(ContainSubstring("you may not list ScheduledPools: ")))
}

func TestPreviewTriesAManifestOnTheWholeFleet(t *testing.T) {
	logInToPartlyScheduledFleet(t)
	const pools = `jsonpath={range .items[*]}{.namespace}:{.pools[*].name}={.pools[*].savedMachineHours.min};{end}`
	placed := strings.Replace(nightlyManifest, "name: nightly}", "name: nightly, namespace: team-b}", 1)
	for _, row := range []struct{ manifest, args, want string }{
		{nightlyManifest, "-A", "team-a:workers=324;"},
		{strings.Replace(nightlyManifest, "env: dev", "env: test", 1), "-A", environment.Namespace + ":scheduled=0;team-b:workers=108;"},
		{strings.Replace(nightlyManifest, "env: dev", "env: none", 1), "-A", environment.Namespace + ":=;"},
		{nightlyManifest, "-A --unscheduled", "team-a:workers=324;team-b:workers=108;"},
		{nightlyManifest, "--all -n team-b --unscheduled", "team-b:workers=108;"},
		{placed, "-A --unscheduled", "team-b:workers=108;"},
	} {
		args := append(strings.Fields("preview --weeks 1 -f "+written(t, row.manifest)+" "+row.args), "-o", pools)
		NewWithT(t).Expect(execute(t, args...)).To(MatchRegexp(`^(Warning: MachineDeployment etcd .*\n)?`+row.want+`$`), row.args)
	}
	g, file := NewWithT(t), written(t, nightlyManifest)
	g.Expect(execute(t, "preview", "--weeks", "1", "-f", file, "-A", "--unscheduled")).To(HaveSuffix("compared with 672 if always on. Saved: 432\n"))
	g.Expect(execute(t, "preview", "-f", file, "--unscheduled")).To(HavePrefix("No pools without a schedule found in namespace "))
}

func TestPreviewRejectsUnscheduledWithoutOneScheduledPoolAndACluster(t *testing.T) {
	for args, want := range map[string]string{
		"sp/nightly":                           "pass the manifest of a ScheduledPool with -f",
		"-f " + manifest(t):                    "needs exactly one ScheduledPool",
		"-f ../../examples/scheduledpool.yaml": "needs exactly one ScheduledPool",
		"-f " + written(t, nightlyManifest):    "cannot find the pools without a schedule: the management cluster cannot be reached",
	} {
		NewWithT(t).Expect(run(t, strings.Fields("preview --unscheduled "+args)...)).Error().To(MatchError(ContainSubstring(want)))
	}
}
