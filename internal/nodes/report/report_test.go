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
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// now is the time of a report whose result does not depend on the time.
var now = fixtures.MachineCreated.Add(time.Hour)

var (
	done         = workload.Result{Outcome: workload.Done}
	busy         = workload.Result{Outcome: workload.Waiting, RetryAfter: 5 * time.Second}
	notConnected = workload.Result{Outcome: workload.NotConnected, Message: "still connecting", RetryAfter: workload.RetryInterval}
	unreachable  = workload.Result{Outcome: workload.Unreachable, Message: "no route"}
	refused      = workload.Result{Outcome: workload.Refused, Message: "write denied", Err: errors.New("denied")}
)

// succeeded returns the outcome of a reconcile without an error.
func succeeded(in decide.Input, s decide.Snapshot) report.Outcome {
	o := withoutWrite(in, s, done)
	if o.First.State == decide.Due {
		o.Last, _ = decide.AfterWrite(o.First, fixtures.NodeAfter(o.First), s.Restores, s.Now)
	}
	return o
}

// withoutWrite returns the outcome of a reconcile that has read the Node, and has not changed it.
func withoutWrite(in decide.Input, s decide.Snapshot, result workload.Result) report.Outcome {
	d := decide.For(in, s)
	return report.Outcome{First: d, Last: d, Result: result}
}

// store computes a report, and makes it the last status of the input.
func store(in *decide.Input, o report.Outcome, at time.Time) report.Report {
	r := report.Of(*in, o, at)
	r.SetConditions(in.Object)
	in.LastNodeRef = r.NodeRef
	in.LastApplied = r.Applied
	return r
}

// storeNode stores the report of a successful reconcile of a Node.
func storeNode(in *decide.Input, node *corev1.Node) report.Report {
	return store(in, succeeded(*in, decide.Snapshot{Node: node}), now)
}

// stateOf returns the status and the reason of a condition, or "" if it is missing.
func stateOf(in decide.Input, conditionType string) string {
	c := conditions.Get(in.Object, conditionType)
	if c == nil {
		return ""
	}
	return fmt.Sprintf("%s/%s", c.Status, c.Reason)
}

func TestOfReportsAStartupTaint(t *testing.T) {
	const key = "example.com/agent-not-ready"
	in, node := fixtures.Input(), fixtures.ReadyNode()
	fixtures.AddTaint(node, key, "")

	NewWithT(t).Expect(storeNode(&in, node).StartupTaint).To(Equal(key))
}

func TestOfKeepsTheLastNodeOnlyIfItsStateIsUnknown(t *testing.T) {
	missing := decide.Decision{State: decide.Missing}
	for name, row := range map[string]struct {
		nodeName string
		outcome  report.Outcome
		nodeRef  *v1alpha1.NodeReference
		applied  int
		seen     bool
	}{
		"the cluster is busy":                       {"a", report.Outcome{Result: busy}, fixtures.Reference("1"), 1, false},
		"the cluster is unreachable":                {"a", report.Outcome{Result: unreachable}, fixtures.Reference("1"), 1, false},
		"it is unreachable, and there is no name":   {"", report.Outcome{Result: unreachable}, nil, 0, false},
		"the Node of the Machine does not exist":    {"a", report.Outcome{Last: missing, Result: done}, fixtures.Reference(""), 0, true},
		"the Machine has neither a Node nor a name": {"", report.Outcome{Last: missing, Result: done}, nil, 0, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			storeNode(&in, fixtures.ReadyNode())
			in.Machine.Status.NodeRef.Name = row.nodeName

			r := report.Of(in, row.outcome, now)
			g.Expect(r.NodeRef).To(Equal(row.nodeRef))
			g.Expect(r.Applied).To(HaveLen(row.applied))
			g.Expect(r.Seen).To(Equal(row.seen))
		})
	}
}

func TestOfCleanupRefersToTheNodeUntilTheCleanupIsDone(t *testing.T) {
	managementError := workload.Result{Outcome: workload.Waiting, Err: workload.ErrManagementCluster}
	for name, row := range map[string]struct {
		problem string
		result  workload.Result
		nodeRef *v1alpha1.NodeReference
		message string
	}{
		"the Node is deleted or kept":   {"", done, nil, decide.NoNodeMessage},
		"the user must delete the Node": {"Delete Node a", done, nil, "Delete Node a"},
		"the cluster is unreachable":    {"", unreachable, fixtures.Reference("1"), unreachable.Message},
		"the management cluster fails":  {"", managementError, fixtures.Reference("1"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Machine = nil
			in.LastNodeRef = fixtures.Reference("1")

			r := report.OfCleanup(in, row.problem, row.result)
			r.SetConditions(in.Object)
			g.Expect(r.NodeRef).To(Equal(row.nodeRef))
			g.Expect(conditions.Has(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(row.message != ""))
			g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(row.message))
		})
	}
}
