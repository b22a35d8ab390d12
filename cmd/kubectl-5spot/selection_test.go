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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// threeClusters returns the Cluster ci, which has its own schedules, and the Clusters dev-1 and dev-2, which share
// the ScheduledPool development. The name gpu belongs to both a ScheduledMachine and a ScheduledPool.
func threeClusters() *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now()}
	always := environment.AlwaysOpen()
	f.Cluster("ci")
	f.Machine("ci", "gpu", always, true)
	workers := f.Deployment("ci", "workers", 3)
	f.Schedule(workers, "office", always, 3)
	f.Deployment("ci", "system", 1)

	f.Objects = append(f.Objects, &clusterv1.MachinePool{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "spot"}, Spec: clusterv1.MachinePoolSpec{ClusterName: "ci"},
	})
	gpu := f.Schedule(workers, "gpu", always, 1)
	gpu.Spec.MachineDeployment = ""
	gpu.Spec.MachinePool = "spot"

	shared := f.Schedule(&clusterv1.MachineDeployment{}, "development", always, 2)
	shared.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	for _, name := range []string{"dev-1", "dev-2"} {
		f.Cluster(name)
		f.Deployment(name, name+"-md", 2).Labels = shared.Spec.Selector.MatchLabels
	}
	return f
}

// executeLine runs a command line, and returns its standard output and its standard error.
func executeLine(t *testing.T, line string) (stdout, stderr string, err error) {
	var out, messages strings.Builder
	cmd := newCommand()
	cmd.SetOut(&out)
	cmd.SetErr(&messages)
	cmd.SetArgs(strings.Fields(line))
	err = cmd.ExecuteContext(t.Context())
	return out.String(), messages.String(), err
}

func TestStartAndStopSelectTheSchedulesOfAClusterOrPool(t *testing.T) {
	logInToFleet(t, threeClusters())
	const sm, sp = v1alpha1.ScheduledMachineOverrideSuffix, v1alpha1.ScheduledPoolOverrideSuffix
	for args, want := range map[string][]string{
		"md/workers":                   {"office" + sp},
		"mp/spot":                      {"gpu" + sp},
		"cluster/ci":                   {"gpu" + sm, "office" + sp, "gpu" + sp},
		"sp --all --cluster ci":        {"office" + sp, "gpu" + sp},
		"sp --all --cluster a":         {"office" + sp, "gpu" + sp, "development" + sp}, // This is the entry of the kubeconfig.
		"md --all":                     {"office" + sp, "development" + sp},
		"cluster/dev-1 md/dev-2-md":    {"development" + sp},
		"cluster/dev-1 sp/development": {"development" + sp},
		"office":                       {"office" + sp},
		"gpu":                          {"gpu" + sm},
		"--all":                        {"gpu" + sm},
	} {
		for _, command := range []string{"start ", "stop "} {
			t.Run(command+args, func(t *testing.T) {
				out, _, err := executeLine(t, command+args+" --for 1h --dry-run -o name")
				names := strings.Fields(strings.ReplaceAll(out, "scheduleoverride.5spot.finos.org/", ""))
				NewWithT(t).Expect(names, err).To(Equal(want))
			})
		}
	}
}

func TestOverrideCommandsChangeNothingIfAGroupCannotBeSelectedExactly(t *testing.T) {
	logInToFleet(t, threeClusters())
	const shared = "ScheduledPool development also scales MachineDeployment dev-2-md of Cluster dev-2: .* specify sp/development"
	for line, want := range map[string]string{
		"start cluster/dev-1 --for 1h":  shared + ".*`kubectl 5spot book dev-1 ",
		"stop md/workers md/dev-1-md":   shared + "$",
		"stop sp --all --cluster dev-1": shared + "$",
		"resume cluster/dev-1":          shared + "$",
		"stop md/system":                "^no ScheduledMachine or ScheduledPool applies to MachineDeployment system ",
		"stop cluster/other":            "^no ScheduledMachine or ScheduledPool applies to Cluster other ",
		"stop md/other":                 "^there is no MachineDeployment other ",
		"stop sm/office":                "^there is no ScheduledMachine office ",
		"stop --all --cluster other":    "belongs to Cluster other",
		"stop office --cluster ci":      "specify cluster/ci instead",
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			out, _, err := executeLine(t, line+" --dry-run")
			g.Expect(err).To(MatchError(MatchRegexp(want)))
			g.Expect(out).To(BeEmpty())
		})
	}
}

func TestReadOnlyCommandsAcceptTheNamesThatStatusPrints(t *testing.T) {
	logInToFleet(t, threeClusters())
	for line, want := range map[string]string{
		"explain office -o jsonpath={.kind}":                 "ScheduledPool",
		"preview office -o jsonpath={.kind}":                 "ScheduledPool",
		"explain md/workers -o jsonpath={.kind}":             "MachineDeployment",
		"explain cluster/ci -o jsonpath={.items[*].name}":    "gpu office gpu",
		"preview md/workers -o jsonpath={.items[*].name}":    "office",
		"status md/workers -o jsonpath={.items[*].name}":     "workers",
		"status cluster/dev-1 -o jsonpath={.items[*].name}":  "dev-1-md",
		"status development -o jsonpath={.items[*].name}":    "dev-1-md dev-2-md",
		"preview cluster/dev-1 -o jsonpath={.items[*].name}": "development",
	} {
		t.Run(line, func(t *testing.T) {
			out, _, err := executeLine(t, line)
			NewWithT(t).Expect(out, err).To(Equal(want))
		})
	}
}

func TestStatusFailsForANameWithoutARow(t *testing.T) {
	logInToFleet(t, threeClusters())
	out, _, err := executeLine(t, "status md/workers md/other")
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("nothing found for md/other ")))
	NewWithT(t).Expect(out).To(ContainSubstring("md/workers"))
}

func TestStopNamesThePoolsThatItLeavesOut(t *testing.T) {
	f := threeClusters()
	f.Deployment("ci", "by-variable", 1).Annotations = map[string]string{pool.RecordAnnotation: "1"}
	logInToFleet(t, f)
	for args, want := range map[string]OmegaMatcher{
		"--all":                 ContainSubstring("leaves out ScheduledPool office, ScheduledPool gpu, ScheduledPool development. "),
		"--all --cluster dev-1": And(ContainSubstring("leaves out ScheduledPool development. "), Not(ContainSubstring("No resources"))),
		"cluster/ci":            ContainSubstring("MachineDeployment by-variable is left out"),
		"sm --all":              BeEmpty(),
	} {
		t.Run(args, func(t *testing.T) {
			_, warnings, err := executeLine(t, "stop --for 1h --dry-run "+args)
			NewWithT(t).Expect(warnings, err).To(want)
		})
	}
}

func TestResumeOfAClusterKeepsAReclaim(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	sm := f.Machine(f.Cluster("ci").Name, "desk", environment.AlwaysOpen(), false)
	f.Start(sm, time.Hour).Spec.State = v1alpha1.OverrideReclaimed
	logInToFleet(t, f)
	const ended = "no longer marked as reclaimed"
	g.Expect(execute(t, "resume", "cluster/ci", "--dry-run")).To(And(HavePrefix("sm/desk: "), Not(ContainSubstring(ended))))
	g.Expect(execute(t, "resume", "desk", "--dry-run")).To(ContainSubstring(ended))
}

func TestNodesAreSelectedByTheirClusterPoolOrScheduledPool(t *testing.T) {
	g := NewWithT(t)
	machine := &clusterv1.Machine{Spec: clusterv1.MachineSpec{ClusterName: "ci"}}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	node := explain.Situation{Machine: machine, Pool: &explain.Pool{ScheduledBy: []string{"office"}}}
	for arg, want := range map[string]bool{"cluster/ci": true, "md/workers": true, "office": true, "cluster/dev": false, "mp/workers": false, "sm/office": false} {
		refs, err := parseObjectRefs([]string{arg}, allKinds...)
		g.Expect(err).NotTo(HaveOccurred())
		s := selection{refs: fallBackToScheduledPools(refs, []explain.Situation{node})}
		g.Expect(s.matchesNode(node)).To(Equal(want), arg)
	}
}
