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
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	poolreport "github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

const noCapacity = "AWSMachine a reports InsufficientInstanceCapacity"

// failedStart is a fleet in which the ScheduledPool nightly has a healthy pool in the Cluster good, and a pool without
// capacity in the Cluster short. The ScheduledMachine desk of that Cluster has the same fault.
type failedStart struct {
	fleetfixture.Fleet
	short   *clusterv1.Cluster
	nightly *v1alpha1.ScheduledPool
}

func newFailedStart() *failedStart {
	f := &failedStart{Fleet: fleetfixture.Fleet{Now: time.Now()}}
	hours := environment.AlwaysOpen()
	hours.Timezone = "Asia/Tokyo"
	f.Cluster("good").Labels["env"] = "dev"
	f.Deployment("good", "good-md", 2)
	f.short = f.Cluster("short")
	f.short.Labels["env"] = "dev"
	f.Deployment("short", "short-md", 2).Status.ReadyReplicas = new(int32)
	f.Book("short", "late", -time.Hour, 3*time.Hour)

	missing := outcome.Measure(nil, outcome.Observation{WantedNodes: 2, MissingSince: f.Now.Add(-time.Hour)}, f.Now)
	message := noCapacity + ". " + outcome.Overdue(missing).Message
	active := metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.InWindowReason, Message: "Active indefinitely"}
	desk := f.Machine("short", "desk", hours, true)
	desk.Status.Outcome = missing
	desk.Status.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, message), active,
		metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Message: noCapacity})

	f.nightly = f.Schedule(&clusterv1.MachineDeployment{}, "nightly", hours, 2)
	f.nightly.Spec.ClusterSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"env": "dev"}}
	st := &f.nightly.Status
	st.Pools = new(int32(2))
	st.ReadyNodes = new(int32(2))
	st.Outcome = missing
	st.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, "MachineDeployment short-md: "+message), active)
	problem := status.VerdictOf(health.Of(v1alpha1.NodeMissingReason, ""))
	st.PoolStatuses = []v1alpha1.PoolStatus{
		{Kind: "MachineDeployment", Name: "short-md", Ready: metav1.ConditionFalse, Reason: v1alpha1.NodeMissingReason, Message: message, Outcome: missing, Verdict: problem},
		{Kind: "MachineDeployment", Name: "good-md", Ready: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason, ReadyNodes: 2},
	}
	st.Verdict = problem
	st.Verdict.Basis = health.Basis(st.Conditions)
	return f
}

func TestExplainBeginsWithTheVerdictOfStatusAndTheErrorOfTheProvider(t *testing.T) {
	logInToFleet(t, &newFailedStart().Fleet)
	for _, name := range []string{"sm/desk", "sp/nightly", "md/short-md", "booking/late", "short"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(execute(t, "status", name)).To(ContainSubstring(" Problem: NodeMissing "))
			out, err := execute(t, "explain", name)
			g.Expect(out, err).To(MatchRegexp(`^Problem: NodeMissing\. .*\n  ` + noCapacity + `\. .* JST\.\n`))
			g.Expect(out).NotTo(ContainSubstring("UTC"))
		})
	}
	NewWithT(t).Expect(execute(t, "explain", "sp/nightly", "-o", "jsonpath={.verdict.health} {.verdict.reason}")).To(Equal("Problem NodeMissing"))
}

func TestExplainNamesEachObjectAndTheCauseOnce(t *testing.T) {
	g := NewWithT(t)
	logInToFleet(t, &newFailedStart().Fleet)
	for _, name := range []string{"sp/nightly", "md/short-md"} {
		out, err := execute(t, "explain", name)
		g.Expect(err).NotTo(HaveOccurred())
		for _, fact := range []string{"nightly", "short-md", noCapacity, "missing since", "The deadline passed"} {
			g.Expect(strings.Count(out, fact)).To(Equal(1), "%s in:\n%s", fact, out)
		}
	}
	g.Expect(execute(t, "explain", "sp/nightly")).To(MatchRegexp(`(?s)\nProblem: NodeMissing\. MachineDeployment short-md .*good-md`))
}

func TestExplainOfAClusterOmitsTheOtherClustersOfItsSchedule(t *testing.T) {
	logInToFleet(t, &newFailedStart().Fleet)
	NewWithT(t).Expect(execute(t, "explain", "good")).To(And(HavePrefix("OK. "), ContainSubstring("good-md"), Not(ContainSubstring("short")), Not(ContainSubstring("missing"))))
}

func TestExplainOfAClusterWithoutAScheduleCoversTheRowsOfStatus(t *testing.T) {
	g := NewWithT(t)
	f := newFailedStart()
	f.Cluster("tainted")
	f.Gate("cni")
	f.Aether("tainted")
	conditions.Set(f.Deployment("tainted", "batch", 1), metav1.Condition{
		Type: pool.ScheduleVerdictCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.InvalidTaintsReason, Message: "Problem: The key is reserved",
	})
	logInToFleet(t, &f.Fleet)
	for _, command := range []string{"status", "explain"} {
		out, err := execute(t, command, "cluster/tainted", "-o", "jsonpath={.items[*].name}")
		g.Expect(strings.Fields(out), err).To(ConsistOf("batch", "cni", "tainted"), command)
	}
	g.Expect(execute(t, "explain", "tainted")).To(MatchRegexp(`^Problem: InvalidTaints\. MachineDeployment batch .*\n  The key is reserved`))
	g.Expect(execute(t, "explain", "cluster/typo")).Error().To(MatchError(ContainSubstring("Cluster typo")))
}

func TestExplainBeginsWithWhatOutranksTheStatusOfTheObject(t *testing.T) {
	const refused = "Cluster short is unreachable for the manager: connection refused"
	for want, change := range map[string]func(*failedStart){
		`^Unknown: StatusOutOfDate\. .*\n  The status should have changed at .* JST\. Check that the manager is running`: func(f *failedStart) {
			f.nightly.Status.NextChange.Time = f.Now.Add(-time.Hour)
		},
		`^Unknown: ClusterUnreachable\. .*\n  ` + refused + `\.\n  .* Check its API server`: func(f *failedStart) {
			f.short.Status.Initialization.ControlPlaneInitialized = new(true)
			conditions.Set(f.short, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse})
			f.nightly.Status.PoolStatuses[0].Verdict = status.VerdictOf(health.Of(v1alpha1.ClusterUnreachableReason, refused))
		},
	} {
		f := newFailedStart()
		change(f)
		logInToFleet(t, &f.Fleet)
		NewWithT(t).Expect(execute(t, "explain", "md/short-md")).To(MatchRegexp(want))
	}
}

func TestExplainOfAPoolThatTheStatusOnlyCountsReadsTheErrorFromItsMachine(t *testing.T) {
	f := newFailedStart()
	st := &f.nightly.Status
	st.OmittedPools = 1
	st.OmittedPoolGroups = []v1alpha1.PoolGroup{{
		Kind: "MachineDeployment", Names: []string{"short-md"}, WantedNodes: 2, Ready: metav1.ConditionFalse, Reason: v1alpha1.NodeMissingReason,
		Verdict: status.VerdictOf(health.Of(v1alpha1.NodeMissingReason, poolreport.GroupMessage)),
	}}
	st.PoolStatuses = st.PoolStatuses[1:]
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "a", CreationTimestamp: metav1.Now()}}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "short-md", clusterv1.ClusterNameLabel: "short"}
	machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("no such image")}}
	f.Objects = append(f.Objects, machine)
	logInToFleet(t, &f.Fleet)
	NewWithT(t).Expect(execute(t, "explain", "md/short-md")).To(And(
		MatchRegexp(`(?s)^Problem: NodeMissing\. .*no such image`), Not(ContainSubstring(poolreport.GroupMessage))))
}
