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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestObserveInitialTaintDelayCountsOnlyTaintsThatWaitedForTheNode(t *testing.T) {
	g := NewWithT(t)
	now := time.Now()
	node := &corev1.Node{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{
		{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-3 * time.Second))},
	}}}
	read := func() *dto.Histogram {
		metric := &dto.Metric{}
		g.Expect(taintDelay.Write(metric)).To(Succeed())
		return metric.GetHistogram()
	}
	before := read()
	for _, reason := range []string{"", v1alpha1.TaintsAppliedReason, v1alpha1.TaintOwnershipConflictReason, v1alpha1.ClusterUnreachableReason} {
		observeInitialTaintDelay(reason, node, now)
	}
	g.Expect(read().GetSampleCount()).To(Equal(before.GetSampleCount()))
	observeInitialTaintDelay(v1alpha1.NoNodeYetReason, node, now)
	observeInitialTaintDelay(v1alpha1.NodeNotReadyReason, node, now)
	g.Expect(read().GetSampleCount()).To(Equal(before.GetSampleCount() + 2))
	g.Expect(read().GetSampleSum()).To(BeNumerically("~", before.GetSampleSum()+6, 0.001))
}
