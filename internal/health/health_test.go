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

package health

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestReasonsHasExactlyOneRuleForEachDeclaredReason(t *testing.T) {
	g := NewWithT(t)
	declaration := regexp.MustCompile(`\b[A-Z]\w*Reason += "(\w+)"`)
	declared := sets.New[string]()
	for _, pattern := range []string{"../../api/v1alpha1/*.go", "../aether/*.go", "../pool/*.go", "../pool/sizing/*.go"} {
		files, err := filepath.Glob(pattern)
		g.Expect(err).NotTo(HaveOccurred())
		for _, file := range files {
			source, err := os.ReadFile(file)
			g.Expect(err).NotTo(HaveOccurred())
			for _, match := range declaration.FindAllSubmatch(source, -1) {
				declared.Insert(string(match[1]))
			}
		}
	}
	var listed []string
	for _, row := range Reasons {
		listed = append(listed, row.Names...)
	}
	g.Expect(sets.List(declared.Difference(sets.New(listed...)))).To(BeEmpty(), "add these reasons to table.go")
	g.Expect(listed).To(ConsistOf(sets.List(declared)))
}

func TestJudgeReturnsTheWorstFinding(t *testing.T) {
	for _, row := range []struct {
		conditions string
		age        time.Duration
		want       string
	}{
		{"Ready/True/AtDesiredSize Paused/False/NotPaused", 0, "OK AtDesiredSize"},
		{"ReplicasScheduled/False/Disabled", 0, "OK Disabled"},
		{"Ready/False/ScalingUp", 19 * time.Minute, "Progressing ScalingUp"},
		{"Ready/False/ScalingUp", 20 * time.Minute, "Problem NodeMissing"},
		{"Ready/False/RollingOut", 5 * time.Hour, "Progressing RollingOut"},
		{"Ready/False/ClusterUnreachable", 0, "Unknown ClusterUnreachable"},
		{"Ready/True/ScalingDown ScheduleAtRisk/True/ClientSideApply", 0, "Warning ClientSideApply"},
		{"Ready/True/ScalingDown ScheduleAtRisk/True/PoolTemplateMissing", 0, "Problem PoolTemplateMissing"},
		{"Ready/True/OutOfWindow ObjectsValid/True/VersionSkew", 0, "Warning VersionSkew"},
		{"Ready/True/OutOfWindow ObjectsValid/False/VersionSkew", 0, "Problem VersionSkew"},
		{"Ready/True/OutOfWindow ObjectsValid/True/ControlPlaneNotStable", 0, "Progressing ControlPlaneNotStable"},
		{"Ready/True/Ready NodeGated/True/StartupTaint", 0, "Progressing StartupTaint"},
		{"Ready/True/Ready NodeHeld/False/PendingTaintMissing", 0, "Warning PendingTaintMissing"},
		{"Ready/False/NodeMissing NodeGated/True/StartupTaint", 0, "Problem NodeMissing"},
		{"Ready/True/FromALaterRelease", 0, "OK FromALaterRelease"},
		{"Ready/False/FromALaterRelease", 0, "Problem FromALaterRelease"},
		{"ScheduleAtRisk/True/FromALaterRelease", 0, "Warning FromALaterRelease"},
	} {
		f := Judge(parseConditions(row.conditions), nil, began.Add(row.age))
		NewWithT(t).Expect(f.Health.String()+" "+f.Reason).To(Equal(row.want), row.conditions)
	}
}

func TestJudgeObjectWarnsAboutAFailedWindowUnlessSomethingIsMoreUrgent(t *testing.T) {
	for conditions, want := range map[string]string{
		"Ready/True/OutOfWindow":                                 "Warning LastWindowFailed",
		"Ready/True/Starting":                                    "Warning LastWindowFailed",
		"Ready/True/OutOfWindow ObjectsValid/True/NoHostCleanup": "Warning LastWindowFailed",
		"Ready/False/NodeMissing":                                "Problem NodeMissing",
		"Ready/True/KillSwitch ScheduleActive/False/KillSwitch":  "Warning LastWindowFailed",
		"Ready/True/OutOfWindow Paused/True/Paused":              "Warning LastWindowFailed",
		"Ready/True/OutOfWindow ObjectsValid/True/VersionSkew":   "Warning VersionSkew",
	} {
		sm := &v1alpha1.ScheduledMachine{}
		sm.Status.Conditions = parseConditions(conditions)
		sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: metav1.NewTime(began), Reason: v1alpha1.NoNodeYetReason}
		f := JudgeObject(sm, began)
		NewWithT(t).Expect(f.Health.String()+" "+f.Reason).To(Equal(want), conditions)
	}
}

func TestOfFailedWindowGivesALossInAShutdownItsOwnReason(t *testing.T) {
	for stored, want := range map[string]string{
		"DrainTimedOut": "DrainTimedOut", "VolumeDetachTimedOut": "VolumeDetachTimedOut", "NodeMissing": "LastWindowFailed", "NodeCordoned": "LastWindowFailed",
	} {
		f := OfFailedWindow(v1alpha1.FailedWindow{Reason: stored})
		NewWithT(t).Expect(f.Health.String()+" "+f.Reason).To(Equal("Warning "+want), stored)
		NewWithT(t).Expect(f.IsFailedWindow()).To(BeTrue(), stored)
	}
}

func TestWithFailedWindowAddsTheFailureToAWarningAboutTheNextStart(t *testing.T) {
	failed := &v1alpha1.FailedWindow{Time: metav1.NewTime(began), Message: "No route to host"}
	f := Warning.Because(v1alpha1.VersionSkewReason, "The version is too old").WithFailedWindow(failed, metav1.Condition{}, nil)
	NewWithT(t).Expect(f.Message).To(Equal("The version is too old. The last window failed at 2026-12-21T08:00:00Z: No route to host"))
}

func TestJudgeObjectAddsTheStateOfANewStartToAFailedWindow(t *testing.T) {
	const failure = "The last window failed at 2026-12-21T08:00:00Z: No route to host"
	missing := outcome.Measure(nil, outcome.Observation{WantedNodes: 1, MissingSince: began}, began)
	for _, row := range []struct {
		reason   string
		measured *v1alpha1.Outcome
		want     string
	}{
		{v1alpha1.MachineStartingReason, missing, failure + ". Starting again: the key was rejected"},
		{v1alpha1.MachineDeletingReason, &v1alpha1.Outcome{}, failure},
		{v1alpha1.OutOfWindowReason, nil, failure},
	} {
		sm := &v1alpha1.ScheduledMachine{}
		sm.Status.Conditions = parseConditions("Ready/True/" + row.reason)
		sm.Status.Conditions[0].Message = "the key was rejected"
		sm.Status.Outcome = row.measured
		sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: metav1.NewTime(began), Message: "No route to host"}
		NewWithT(t).Expect(JudgeObject(sm, began).Message).To(Equal(row.want), row.reason)
	}
}

var began = time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)

// parseConditions returns the conditions in a list such as "Ready/True/Starting Paused/False/NotPaused".
func parseConditions(list string) (all []metav1.Condition) {
	for text := range strings.FieldsSeq(list) {
		parts := strings.Split(text, "/")
		all = append(all, metav1.Condition{Type: parts[0], Status: metav1.ConditionStatus(parts[1]), Reason: parts[2], LastTransitionTime: metav1.NewTime(began)})
	}
	return all
}

func TestJudgeObjectWarnsAboutADeclaredStartupKey(t *testing.T) {
	declared := []v1alpha1.NodeTaint{{Key: "gpu"}, {Key: "node.cilium.io/agent-not-ready"}}
	ready := []metav1.Condition{{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason}}
	inherited := metav1.Condition{
		Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.StartupKeyDeclaredReason, Message: taints.DescribeStartupKey(declared),
	}
	for _, o := range []conditions.Getter{
		&v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{Conditions: []metav1.Condition{ready[0], inherited}}},
		&v1alpha1.ScheduledMachine{Spec: v1alpha1.ScheduledMachineSpec{NodeTaints: declared}, Status: v1alpha1.ScheduledMachineStatus{Conditions: ready}},
		&v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{NodeTaints: declared}, Status: v1alpha1.ScheduledPoolStatus{Conditions: ready}},
	} {
		NewWithT(t).Expect(JudgeObject(o, time.Now())).To(And(
			HaveField("Health", Warning), HaveField("Message", HavePrefix("The taint node.cilium.io/agent-not-ready in nodeTaints is not applied. "))))
	}
}
