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

package gatedmachines

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func machineWith(value metav1.ConditionStatus) *clusterv1.Machine {
	machine := &clusterv1.Machine{}
	if value != "absent" {
		conditions.Set(machine, *newCondition(value, "Earlier", ""))
	}
	return machine
}

// transitions calls next for a Machine whose condition is absent, False, Unknown and True, in that order. It returns the
// four resulting statuses, separated by spaces.
func transitions(next func(*clusterv1.Machine) *metav1.Condition) string {
	var results []string
	for _, before := range []metav1.ConditionStatus{"absent", "False", "Unknown", "True"} {
		after := ptr.Deref(next(machineWith(before)), metav1.Condition{Status: "absent"})
		results = append(results, string(after.Status))
	}
	return strings.Join(results, " ")
}

func TestConditionChangesToTrueOrFalseOnlyWithEvidence(t *testing.T) {
	for standing, want := range map[gate.Standing]string{
		gate.NoGate:     "absent absent absent absent",
		gate.Passed:     "False False False False",
		gate.Pending:    "Unknown False Unknown Unknown",
		gate.Connecting: "absent False Unknown True",
		gate.Lingering:  "Unknown Unknown Unknown Unknown",
		gate.Gated:      "True True True True",
	} {
		next := func(m *clusterv1.Machine) *metav1.Condition { return conditionFor(m, gate.Verdict{Standing: standing}) }
		NewWithT(t).Expect(transitions(next)).To(Equal(want))
	}
}

func TestConditionIsNotTrueDuringAPause(t *testing.T) {
	NewWithT(t).Expect(transitions(conditionWhilePaused)).To(Equal("absent False Unknown Unknown"))
}

func TestAetherVerdictWaitsForTheAgentOfAnUntaintedNewNode(t *testing.T) {
	ds := gatetest.NewDaemonSet()
	ds.Namespace = gate.AetherDaemonSet.Namespace
	ds.CreationTimestamp = metav1.NewTime(gatetest.Ago(time.Minute))
	isNew := gatetest.JoinedAt(gatetest.Now)
	for name, row := range map[string]struct {
		node  *corev1.Node
		agent corev1.ConditionStatus
		want  gate.Standing
	}{
		"missing":           {nil, "True", gate.Pending},
		"tainted":           {gatetest.NewNode(gate.Aether.AddTaint(gatetest.Now)), "False", gate.Gated},
		"not tainted yet":   {gatetest.NewNode(isNew), "False", gate.Pending},
		"ready":             {gatetest.NewNode(isNew), "True", gate.Passed},
		"older than Aether": {gatetest.NewNode(), "False", gate.Passed},
	} {
		pod := gatetest.AgentPod(gatetest.CreatedAt(gatetest.Now), gatetest.WithReadiness(row.agent, gatetest.Now))
		pod.Namespace = ds.Namespace
		onTheNode := func(client.Object) []string { return []string{row.node.Name} }
		live := fake.NewClientBuilder().WithObjects(ds, &pod).WithIndex(&corev1.Pod{}, "spec.nodeName", onTheNode).Build()
		NewWithT(t).Expect(aetherVerdict(t.Context(), live, machineWith("absent"), row.node)).To(HaveField("Standing", row.want), name)
	}
}
