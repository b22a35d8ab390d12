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

package decide_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const contestedKey = "node.cilium.io/agent-not-ready"

// contestedNode is a Node with the declared taints workload and contestedKey.
type contestedNode struct {
	in decide.Input
	decide.Snapshot
}

// newContestedNode returns a Node from which contestedKey was removed and restored three times.
func newContestedNode(g Gomega) *contestedNode {
	c := &contestedNode{in: fixtures.Input(), Snapshot: decide.Snapshot{Node: fixtures.ReadyNode(), Now: fixtures.MachineCreated}}
	c.in.Taints = append(c.in.Taints, v1alpha1.NodeTaint{Key: contestedKey, Effect: "NoExecute"})

	contest := c.reconcile()
	for range 3 {
		g.Expect(contest.Conflicts).To(BeEmpty())
		fixtures.RemoveTaint(c.Node, contestedKey)
		contest = c.reconcile()
		g.Expect(c.Node.Spec.Taints).To(HaveLen(2), "the first removals are repaired at once")
	}
	g.Expect(contest.Conflicts).To(Equal(contestedConflict))
	return c
}

var contestedConflict = []taints.Conflict{{Key: contestedKey, Effect: "NoExecute", Reason: taints.RemovedRepeatedly}}

// reconcile applies a decision that is due, and returns the contest afterwards.
func (c *contestedNode) reconcile() decide.Contest {
	d := decide.For(c.in, c.Snapshot)
	if d.State == decide.Due {
		c.Node = fixtures.NodeAfter(d)
		d, c.Restores = decide.AfterWrite(d, c.Node, c.Restores, c.Now)
	}
	return d.Contest
}

func TestForRestoresAContestedTaintWithBackoffAndReportsItUntilTheRemovalsEnd(t *testing.T) {
	g := NewWithT(t)
	c := newContestedNode(g)

	for _, seconds := range []time.Duration{4, 8, 16, 32, 64, 128, 256, 300, 300} {
		fixtures.RemoveTaint(c.Node, contestedKey)
		contest := c.reconcile()
		g.Expect(contest.ChangesAt.Sub(c.Now)).To(Equal(seconds * time.Second))
		g.Expect(contest.Conflicts).To(Equal(contestedConflict))
		g.Expect(c.Node.Spec.Taints).To(HaveLen(1))

		c.Now = contest.ChangesAt
		g.Expect(c.reconcile().Conflicts).To(Equal(contestedConflict))
		g.Expect(c.Node.Spec.Taints).To(HaveLen(2))
	}

	lastRestore := c.Now
	contest := c.reconcile()
	for !contest.ChangesAt.IsZero() {
		c.Now = contest.ChangesAt
		contest = c.reconcile()
	}
	g.Expect(c.Now.Sub(lastRestore)).To(Equal(gate.ConflictMemory))
	g.Expect(contest.Conflicts).To(BeEmpty())
}

func TestForRestoresOtherTaintsAtOnceDuringABackoff(t *testing.T) {
	g := NewWithT(t)
	c := newContestedNode(g)
	fixtures.RemoveTaint(c.Node, contestedKey)
	fixtures.RemoveTaint(c.Node, "workload")

	c.reconcile()
	g.Expect(fixtures.TaintKeys(c.Node)).To(ContainElement("workload"))
}

func TestForEndsTheConflictIfAContestedTaintIsNoLongerDeclared(t *testing.T) {
	g := NewWithT(t)
	c := newContestedNode(g)
	c.in.Taints = c.in.Taints[:1]

	g.Expect(c.reconcile()).To(BeZero())
	g.Expect(c.Node.Spec.Taints).To(HaveLen(1))
}
