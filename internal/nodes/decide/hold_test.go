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

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestForKeepsThePendingTaintExactlyIfItGivesACause(t *testing.T) {
	for name, row := range map[string]struct {
		setup        func(*decide.Input, *decide.Snapshot)
		cause        string
		needsPolling bool
	}{
		"there is no reason": {
			setup: func(*decide.Input, *decide.Snapshot) {},
		},
		"the declared taints are invalid": {
			setup: func(in *decide.Input, _ *decide.Snapshot) { in.Invalid = fixtures.Invalid },
			cause: "the declared taints are invalid",
		},
		"the closing taint is missing": {
			setup: func(in *decide.Input, _ *decide.Snapshot) { in.Scope, in.Closing = decide.FirstTaints, decide.Keep },
			cause: decide.ShuttingDown,
		},
		"the closing taint is present": {
			setup: func(in *decide.Input, s *decide.Snapshot) {
				in.Scope, in.Closing = decide.FirstTaints, decide.Keep
				taints.Close(v1alpha1.ClosingTaint, fixtures.MachineCreated)(s.Node)
			},
		},
		"the controller has a reason": {
			setup: func(in *decide.Input, _ *decide.Snapshot) { in.HoldBecause = "a pool is missing" },
			cause: "because a pool is missing",
		},
		"NodeGates cannot be read": {
			setup:        func(_ *decide.Input, s *decide.Snapshot) { s.GatesProblem = "a CRD is missing" },
			cause:        "because a CRD is missing",
			needsPolling: true,
		},
		"Cluster API has not applied the Machine's taints": {
			setup: func(in *decide.Input, _ *decide.Snapshot) { in.Machine.Spec.Taints = make([]clusterv1.MachineTaint, 1) },
			cause: "until Cluster API has applied the Machine's spec.taints",
		},
		"Cluster API has applied the Machine's taints": {
			setup: func(in *decide.Input, s *decide.Snapshot) {
				in.Machine.Spec.Taints = make([]clusterv1.MachineTaint, 1)
				s.Node.Annotations = map[string]string{taints.MachineLabelsAnnotation: ""}
			},
		},
		"NodeGates have not acted": {
			setup:        func(_ *decide.Input, s *decide.Snapshot) { s.PendingGates = []string{"cni", "gpu"} },
			cause:        "until NodeGate cni, gpu has tainted the Node",
			needsPolling: true,
		},
		"the first of two reasons is the cause, and the second still needs polling": {
			setup: func(in *decide.Input, s *decide.Snapshot) {
				in.HoldBecause = "a pool is missing"
				s.PendingGates = []string{"gpu"}
			},
			cause:        "because a pool is missing",
			needsPolling: true,
		},
		"the Node is not held": {
			setup: func(_ *decide.Input, s *decide.Snapshot) {
				s.Node = fixtures.ReadyNode()
				s.PendingGates = []string{"gpu"}
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			s := decide.Snapshot{Node: fixtures.HeldNode()}
			row.setup(&in, &s)
			staysHeld := row.cause != ""

			d := decide.For(in, s)
			g.Expect(d.Hold.Cause).To(ContainSubstring(row.cause))
			g.Expect(d.Hold.Cause != "").To(Equal(staysHeld), d.Hold.Cause)
			g.Expect(d.Hold.NeedsPolling).To(Equal(row.needsPolling))
			g.Expect(taints.IsHeld(fixtures.NodeAfter(d))).To(Equal(staysHeld))
		})
	}
}
