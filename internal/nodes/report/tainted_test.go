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

package report_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Every case declares w=1:NoSchedule. The nodetaints integration suite covers the other status fields.
func TestOfSetsNodeTaintedAndTheConflictFromTheNode(t *testing.T) {
	const applied = `{"key":"w","value":"1","effect":"NoSchedule"}`
	for what, row := range map[string]struct {
		value, record     string // The Node's taint value and ownership annotation.
		ready             corev1.ConditionStatus
		tainted, conflict string
		message           string
		mirrored          int
	}{
		"the taint is applied":                          {"1", "[" + applied + "]", "True", "True/Applied", "False/NoConflict", "", 1},
		"the ownership annotation is invalid":           {"1", "not JSON", "True", "True/Applied", "False/NoConflict", "5spot.finos.org/applied-taints", 0},
		"the ownership annotation has an invalid entry": {"1", fmt.Sprintf(`[%s,{"key":"x","value":%q,"effect":"NoSchedule"}]`, applied, strings.Repeat("x", 64)), "True", "True/Applied", "False/NoConflict", "", 1},
		"a taint was changed, and it is not Ready":      {"2", "[" + applied + "]", "False", "False/NodeNotReady", "True/TaintOwnershipConflict", "is not Ready", 1},
		"another user has set another value":            {"2", "[]", "True", "False/TaintOwnershipConflict", "True/TaintOwnershipConflict", "give the conflicting taint the declared value on Node a", 0},
	} {
		t.Run(what, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Taints = []v1alpha1.NodeTaint{{Key: "w", Value: "1", Effect: "NoSchedule"}}
			node := fixtures.ReadyNode()
			node.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: row.record}
			node.Status.Conditions[0].Status = row.ready
			fixtures.AddTaint(node, "w", row.value)

			settled := decide.Decision{State: decide.Settled, Node: node, Plan: taints.For(node, in.Taints)}
			r := store(&in, report.Outcome{First: settled, Last: settled, Result: done}, now)
			g.Expect(stateOf(in, v1alpha1.NodeTaintedCondition)).To(Equal(row.tainted))
			g.Expect(stateOf(in, v1alpha1.TaintOwnershipConflictCondition)).To(Equal(row.conflict))
			g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeTaintedCondition)).To(ContainSubstring(row.message))
			g.Expect(r.Applied).To(HaveLen(row.mirrored))
		})
	}
}

func TestOfReportsProblemsThatThePlanDoesNotShow(t *testing.T) {
	for name, row := range map[string]struct {
		change           func(*decide.Input, *report.Outcome)
		tainted, message string
		hasConflict      bool
	}{
		"the declared taints are invalid": {func(in *decide.Input, _ *report.Outcome) {
			in.Invalid = fixtures.Invalid
		}, "False/" + v1alpha1.InvalidTaintsReason, "key: Required value", false},
		"a declared key belongs to a gate": {func(in *decide.Input, _ *report.Outcome) {
			in.Taints = append(in.Taints, v1alpha1.NodeTaint{Key: "example.com/not-ready", Effect: "NoSchedule"})
			in.OmitStartupKeys()
		}, "True/" + v1alpha1.StartupKeyDeclaredReason, "example.com/not-ready in nodeTaints is not applied", false},
		"a taint is declared with two values": {func(in *decide.Input, _ *report.Outcome) {
			in.Clashes = []taints.Conflict{{Key: "workload", Effect: "NoSchedule", Reason: taints.DeclaredTwice}}
		}, "False/TaintOwnershipConflict", "workload", true},
		"another controller keeps removing a taint": {func(_ *decide.Input, o *report.Outcome) {
			o.Last.Contest.Conflicts = []taints.Conflict{{Key: "example.com/contested", Effect: "NoExecute", Reason: taints.RemovedRepeatedly}}
		}, "False/TaintOwnershipConflict", "keeps removing the taint example.com/contested:NoExecute.* delete the taint from nodeTaints", true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			o := succeeded(in, decide.Snapshot{Node: fixtures.ReadyNode()})
			row.change(&in, &o)

			g.Expect(store(&in, o, now).RequeueAfter).To(BeZero())
			g.Expect(stateOf(in, v1alpha1.NodeTaintedCondition)).To(Equal(row.tainted))
			g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeTaintedCondition)).To(MatchRegexp(row.message))
			g.Expect(conditions.IsTrue(in.Object, v1alpha1.TaintOwnershipConflictCondition)).To(Equal(row.hasConflict))
		})
	}
}

func TestOfReplacesNodeTaintedOnlyIfTheClusterHasAProblem(t *testing.T) {
	const applied = "True/" + v1alpha1.TaintsAppliedReason
	for name, row := range map[string]struct {
		change  func(*decide.Input)
		result  workload.Result
		tainted string
	}{
		"busy":                               {func(*decide.Input) {}, busy, applied},
		"busy, with invalid taints":          {func(in *decide.Input) { in.Invalid = fixtures.Invalid }, busy, applied},
		"connecting":                         {func(*decide.Input) {}, notConnected, applied},
		"connecting, without a last status":  {func(in *decide.Input) { in.Object.SetConditions(nil) }, notConnected, "Unknown/" + v1alpha1.ClusterUnreachableReason},
		"unreachable":                        {func(*decide.Input) {}, unreachable, "Unknown/" + v1alpha1.ClusterUnreachableReason},
		"unreachable, before the Node joins": {func(in *decide.Input) { in.Machine.Status.NodeRef.Name = "" }, unreachable, "Unknown/" + v1alpha1.NoNodeYetReason},
		"a request is rejected":              {func(*decide.Input) {}, refused, "False/" + v1alpha1.PatchFailedReason},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Machine.Status.NodeRef.Name = "a"
			fixtures.ReportTainted(&in, "1")
			row.change(&in)

			g.Expect(store(&in, report.Outcome{Result: row.result}, now).Seen).To(BeFalse())
			g.Expect(stateOf(in, v1alpha1.NodeTaintedCondition)).To(Equal(row.tainted))
		})
	}
}

func TestOfInTheGracePeriodReportsTaintsOnlyIfTheNodeHasReceivedThem(t *testing.T) {
	for name, row := range map[string]struct {
		setup   func(*decide.Input, *corev1.Node)
		tainted bool
	}{
		"tainted now":                         {func(*decide.Input, *corev1.Node) {}, true},
		"tainted now, after it was recreated": {func(in *decide.Input, _ *corev1.Node) { fixtures.ReportTainted(in, "earlier") }, true},
		"tainted now, and released":           {func(_ *decide.Input, node *corev1.Node) { fixtures.AddTaint(node, v1alpha1.PendingTaint, "") }, true},
		"tainted now, and released behind the closing taint": {func(in *decide.Input, node *corev1.Node) {
			in.Scope, in.Closing = decide.FirstTaints, decide.Keep
			fixtures.AddTaint(node, v1alpha1.PendingTaint, "")
			taints.Close(v1alpha1.ClosingTaint, now)(node)
		}, true},
		"tainted now, and still held": {func(in *decide.Input, node *corev1.Node) {
			in.Scope, in.Closing = decide.FirstTaints, decide.Keep
			fixtures.AddTaint(node, v1alpha1.PendingTaint, "")
		}, true},
		"the last status is frozen":      {func(in *decide.Input, _ *corev1.Node) { fixtures.ReportTainted(in, "1") }, true},
		"the needed changes are skipped": {func(_ *decide.Input, node *corev1.Node) { fixtures.Record(node) }, false},
		"no change is needed": {func(in *decide.Input, node *corev1.Node) {
			fixtures.Record(node, in.Taints...)
			fixtures.AddTaint(node, "workload", "")
		}, true},
		"no longer Ready": {func(in *decide.Input, node *corev1.Node) {
			fixtures.ReportTainted(in, "1")
			node.Status.Conditions = nil
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			in := fixtures.Input()
			in.Scope = decide.FirstTaints
			node := fixtures.ReadyNode()
			row.setup(&in, node)

			storeNode(&in, node)
			NewWithT(t).Expect(conditions.IsTrue(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(row.tainted))
		})
	}
}
