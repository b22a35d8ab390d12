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

package nodegate

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestSetStatusListsTheMostImportantProblemsFirst(t *testing.T) {
	g, object := NewWithT(t), &v1alpha1.NodeGate{}
	busy, broken := &clusterReport{cluster: "a", ready: 70, gated: 30}, &clusterReport{cluster: "b"}
	for i := range busy.gated {
		busy.problems = append(busy.problems, v1alpha1.NodeGateProblem{Node: fmt.Sprint(i), Reason: v1alpha1.GateNodeGatedReason})
	}
	setStatus(object, []*clusterReport{busy, broken})
	g.Expect(conditions.GetMessage(object, v1alpha1.ReadyCondition)).To(Equal("30 of 100 Nodes have the taint"))

	broken.addProblem(v1alpha1.GateDaemonSetNotFoundReason, "not found")
	setStatus(object, []*clusterReport{busy, broken})
	g.Expect(object.Status.Problems).To(HaveLen(maxProblems))
	g.Expect(conditions.GetMessage(object, v1alpha1.ReadyCondition)).To(Equal("Cluster b: not found"))
}

func TestExportMetricsDeletesTheSeriesOfFormerClustersAndGates(t *testing.T) {
	g, object, r := NewWithT(t), &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "cni"}}, &reporter{}
	r.exportMetrics(object, []*clusterReport{{cluster: "a"}, {cluster: "b"}})
	r.exportMetrics(object, []*clusterReport{{cluster: "a", gated: 2, longestGated: time.Minute}})
	g.Expect(testutil.ToFloat64(longestGated)).To(Equal(60.0))
	g.Expect(testutil.ToFloat64(nodesByState.WithLabelValues("ns/cni", "a", "gated"))).To(Equal(2.0))
	(&Reconciler{}).forgetReporter(client.ObjectKeyFromObject(object))
	g.Expect(testutil.CollectAndCount(nodesByState) + testutil.CollectAndCount(gateReady)).To(BeZero())
}

func TestStatusListsAWaitingNodeWithItsTimeBeforeHostsThatAreOff(t *testing.T) {
	s := newScenario(t)
	s.start(s.join(1))
	s.change(s.join(maxProblems, withTaint(scenarioKey)), s.condition(corev1.NodeReady, "Unknown"))
	waiting := s.join(1, withTaint(scenarioKey))
	s.Advance(5 * time.Minute)
	problems := s.Status(s.gate).Problems
	s.Expect(problems[0].Node).To(Equal(waiting[0]))
	s.Expect(problems[0].Since.Time).To(BeTemporally("~", s.Now().Add(-5*time.Minute), time.Second))
	s.Expect(problems[1:]).To(HaveEach(HaveField("Since", BeZero())))
}
