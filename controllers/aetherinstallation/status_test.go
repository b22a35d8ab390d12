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

package aetherinstallation

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestSummarizeStatusDoesNotCountAWaitTowardTheLimitOfAStart(t *testing.T) {
	start := func(s *scope, nodes int32) {
		s.installation.Status.Agents.Desired = &nodes
		s.setCondition(v1alpha1.AppliedCondition, metav1.ConditionTrue, v1alpha1.AetherAppliedReason, "")
		s.setCondition(v1alpha1.AgentsReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
		s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionFalse, v1alpha1.StartingReason, "No guard is Ready")
	}
	for name, wait := range map[string]func(*scope){
		"for the first Node": func(s *scope) { start(s, 0) },
		"for the rollout":    func(s *scope) { s.markNotApplied(v1alpha1.WaitingForRolloutReason, "") },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				s := &scope{installation: &v1alpha1.AetherInstallation{}}
				healthAfter := func(elapsed time.Duration) health.Health {
					s.summarizeStatus()
					time.Sleep(elapsed) // In a synctest bubble, Sleep advances the clock at once.
					return health.JudgeObject(s.installation, time.Now()).Health
				}
				wait(s)
				g.Expect(healthAfter(12 * time.Hour)).To(Equal(health.Progressing))
				start(s, 1)
				g.Expect(healthAfter(outcome.ProgressDeadline - time.Second)).To(Equal(health.Progressing))
				g.Expect(healthAfter(time.Second)).To(Equal(health.Problem))
			})
		})
	}
}

// readyGeneration lets the rollout continue with the next Cluster.
func TestSummarizeStatusSetsReadyGenerationOnlyForAnAppliedSpec(t *testing.T) {
	for reason, want := range map[string]int64{v1alpha1.AetherAppliedReason: 2, v1alpha1.WaitingForRolloutReason: 0, v1alpha1.ChangedByOthersReason: 0} {
		s := &scope{installation: &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Generation: 2}}, rolloutDone: true}
		s.setCondition(v1alpha1.AppliedCondition, metav1.ConditionTrue, reason, "")
		s.summarizeStatus()
		NewWithT(t).Expect(s.installation.Status.ReadyGeneration).To(Equal(want), reason)
	}
}

// The rollout skips an unreachable Cluster. After each restart of the manager, it would otherwise move on from a Cluster
// that the change has broken.
func TestHandleErrorDoesNotReportAClusterAsUnreachableBeforeTheFirstConnection(t *testing.T) {
	g := NewWithT(t)
	s := &scope{installation: &v1alpha1.AetherInstallation{}, cluster: &clusterv1.Cluster{}}
	s.cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	r := &Reconciler{Clusters: workload.Clusters{Connections: reachable{}, Secrets: fake.NewClientBuilder().Build()}}

	action, result, err := r.handleError(t.Context(), s, clustercache.ErrClusterNotConnected)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(action).To(Equal(skipStatusUpdate))
	g.Expect(result.RequeueAfter).To(BeNumerically(">", 0))
}
