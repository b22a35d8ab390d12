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
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestFewNodesMissingAllowsOneNodeOrTenPercent(t *testing.T) {
	for _, row := range []struct {
		name                        string
		desired, updated, available int32
		single                      bool
	}{
		{"one of two Nodes is down", 2, 1, 1, true},
		{"the only Node is down", 1, 0, 0, false},
		{"no agent starts", 3, 3, 0, false},
		{"the rollout is stuck with the old agents", 8, 0, 8, false},
		{"10% are outdated", 100, 90, 95, true},
		{"11% are outdated", 100, 89, 95, false},
		{"2 of 19 are outdated", 19, 17, 17, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			ds := &appsv1.DaemonSet{Status: appsv1.DaemonSetStatus{
				DesiredNumberScheduled: row.desired, UpdatedNumberScheduled: row.updated, NumberAvailable: row.available,
			}}
			NewWithT(t).Expect(fewNodesMissing(ds)).To(Equal(row.single))
		})
	}
	ds := &appsv1.DaemonSet{Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: 2, UpdatedNumberScheduled: 1, NumberAvailable: 1}}
	ds.Generation = 2
	NewWithT(t).Expect(fewNodesMissing(ds)).To(BeFalse(), "the DaemonSet controller has not observed this generation yet")
}

func TestDeploymentProblemDoesNotCountOldPods(t *testing.T) {
	g := NewWithT(t)
	d := &appsv1.Deployment{Status: appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 1, AvailableReplicas: 1}}
	g.Expect(deploymentProblem(d)).NotTo(BeEmpty())
	d.Status.Replicas = 1
	g.Expect(deploymentProblem(d)).To(BeEmpty())
}

func TestReportWorkloadsHoldsTheRolloutUntilEnoughNewAgentsAreReady(t *testing.T) {
	const hash = "new"
	for name, row := range map[string]struct {
		// updated and available count the agents of 10 Nodes.
		updated, available int32
		isUnobserved       bool
		elapsed            time.Duration
		done               bool
	}{
		"all agents are new and Ready":        {updated: 10, available: 10, done: true},
		"the status describes the old agents": {updated: 10, available: 10, isUnobserved: true},
		"the Ready agents are old":            {updated: 1, available: 10},
		"one agent is late":                   {updated: 10, available: 9, elapsed: nodeProgressDeadline - time.Second},
		"one agent has missed the deadline":   {updated: 10, available: 9, elapsed: nodeProgressDeadline, done: true},
		"two agents have missed the deadline": {updated: 10, available: 8, elapsed: nodeProgressDeadline},
	} {
		t.Run(name, func(t *testing.T) {
			ds := &appsv1.DaemonSet{
				ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(noon), Annotations: map[string]string{v1alpha1.SourceHashAnnotation: hash}},
				Status:     appsv1.DaemonSetStatus{DesiredNumberScheduled: 10, UpdatedNumberScheduled: row.updated, NumberAvailable: row.available},
			}
			if row.isUnobserved {
				ds.Generation++
			}
			guard := &appsv1.Deployment{Status: appsv1.DeploymentStatus{UpdatedReplicas: 1, AvailableReplicas: 1}}
			guard.Spec.Template.Annotations = map[string]string{agentsAnnotation: hash}
			inv := &inventory{observedAt: noon.Add(row.elapsed), members: map[string]client.Object{agentsID: cachedObject{Object: ds}, guardID: cachedObject{Object: guard}}}

			s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState(), currentRelease: true}
			r := &Reconciler{Clusters: workload.Clusters{Connections: reachable{live: fake.NewClientBuilder().Build()}}}
			r.reportWorkloads(t.Context(), s, inv)
			NewWithT(t).Expect(s.rolloutDone).To(Equal(row.done))
		})
	}
}

// An agent can be Ready and still reject every Pod. The rollout would then take it to all Clusters.
func TestReportWorkloadsHoldsTheRolloutUntilTheCanaryAndTheGuardHaveStarted(t *testing.T) {
	for name, row := range map[string]struct {
		// verified is the last version of the agents whose canary has started.
		verified    string
		readyGuards int32
		done        bool
	}{
		"both have started":          {verified: "new", readyGuards: 1, done: true},
		"the canary has not started": {verified: "old", readyGuards: 1},
		"the guard is not Ready":     {verified: "new"},
	} {
		t.Run(name, func(t *testing.T) {
			ds := &appsv1.DaemonSet{
				ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.SourceHashAnnotation: "new"}},
				Status:     appsv1.DaemonSetStatus{DesiredNumberScheduled: 1, UpdatedNumberScheduled: 1, NumberAvailable: 1},
			}
			guard := &appsv1.Deployment{Status: appsv1.DeploymentStatus{UpdatedReplicas: 1, AvailableReplicas: row.readyGuards}}
			guard.Spec.Template.Annotations = map[string]string{agentsAnnotation: row.verified}
			inv := &inventory{members: map[string]client.Object{agentsID: cachedObject{Object: ds}, guardID: cachedObject{Object: guard}}}

			s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState(), currentRelease: true}
			r := &Reconciler{Clusters: workload.Clusters{Connections: reachable{live: fake.NewClientBuilder().Build()}}}
			r.reportWorkloads(t.Context(), s, inv)
			NewWithT(t).Expect(s.rolloutDone).To(Equal(row.done))
		})
	}
}
