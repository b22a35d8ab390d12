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

package nodes

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	dto "github.com/prometheus/client_model/go"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
)

func readTaintDelay(g Gomega) *dto.Histogram {
	metric := &dto.Metric{}
	g.Expect(taintDelay.Write(metric)).To(Succeed())
	return metric.GetHistogram()
}

func TestObserveInitialTaintDelayMeasuresFromReady(t *testing.T) {
	g := NewWithT(t)
	now := time.Now()
	node := fixtures.ReadyNode()
	node.Status.Conditions[0].LastTransitionTime = metav1.NewTime(now.Add(-3 * time.Second))

	before := readTaintDelay(g).GetSampleSum()
	observeInitialTaintDelay(fixtures.Input(), node, now)
	g.Expect(readTaintDelay(g).GetSampleSum()).To(BeNumerically("~", before+3, 0.001))
}

func TestReconcileMeasuresTheDelayOfOnlyTheFirstTaints(t *testing.T) {
	for name, row := range map[string]struct {
		reason     string
		wasApplied bool
		samples    uint64
	}{
		"the Node has joined":                   {v1alpha1.NoNodeYetReason, false, 1},
		"the Node has become Ready":             {v1alpha1.NodeNotReadyReason, false, 1},
		"the first status is postponed":         {"", false, 1},
		"the Node has joined during an outage":  {v1alpha1.ClusterUnreachableReason, false, 1},
		"the first write was refused":           {v1alpha1.PatchFailedReason, false, 1},
		"a taint is declared later":             {v1alpha1.TaintsAppliedReason, false, 0},
		"a conflict has ended":                  {v1alpha1.TaintOwnershipConflictReason, false, 0},
		"a taint was removed during an outage":  {v1alpha1.ClusterUnreachableReason, true, 0},
		"a taint was removed during a restore":  {"", true, 0},
		"the status lags behind the last write": {v1alpha1.NoNodeYetReason, true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			if row.reason != "" {
				in.Object.SetConditions([]metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Reason: row.reason}})
			}
			node := fixtures.ReadyNode()
			node.Status.Conditions[0].LastTransitionTime = metav1.Now()
			if row.wasApplied {
				fixtures.Record(node, in.Taints...)
			}
			remote := fake.NewClientBuilder().WithObjects(node).Build()

			before := readTaintDelay(g).GetSampleCount()
			g.Expect(reconcileAndStore(t, newKeeper(remote), in)).Error().NotTo(HaveOccurred())
			g.Expect(fixtures.TaintKeys(storedNode(t, remote))).To(ConsistOf("workload"))
			g.Expect(readTaintDelay(g).GetSampleCount()).To(Equal(before + row.samples))
		})
	}
}
