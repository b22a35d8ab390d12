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

package reclaim

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestReclaimArmedFollowsTheReadinessOfTheAgent(t *testing.T) {
	created := metav1.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "desk", CreationTimestamp: created}}
	ready := corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}}
	terminating := ready
	terminating.DeletionTimestamp = &created
	for name, row := range map[string]struct {
		pods   []corev1.Pod
		age    time.Duration
		reason string
	}{
		"new Node":        {nil, agentStartTime - time.Second, v1alpha1.ReclaimAgentStartingReason},
		"no Pod":          {nil, agentStartTime, v1alpha1.ReclaimAgentNotReadyReason},
		"pending Pod":     {[]corev1.Pod{{}}, time.Hour, v1alpha1.ReclaimAgentNotReadyReason},
		"terminating Pod": {[]corev1.Pod{terminating}, time.Hour, v1alpha1.ReclaimAgentNotReadyReason},
		"replaced Pod":    {[]corev1.Pod{terminating, ready}, time.Hour, v1alpha1.ReclaimArmedReason},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(agentCondition(node, row.pods, created.Add(row.age)).Reason).To(Equal(row.reason))
		})
	}
}
