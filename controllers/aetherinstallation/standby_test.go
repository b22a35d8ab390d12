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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestMayGuardIsFalseUnlessTheInstallationIsActive(t *testing.T) {
	editCluster := func(f *fixture, change func(*clusterv1.Cluster)) {
		cluster := &clusterv1.Cluster{}
		f.Expect(f.management.Get(f.ctx, key, cluster)).To(Succeed())
		change(cluster)
		f.Expect(f.management.Update(f.ctx, cluster)).To(Succeed())
	}
	setApplied := func(f *fixture, reason string) {
		i := f.installation()
		conditions.Set(i, metav1.Condition{Type: v1alpha1.AppliedCondition, Status: metav1.ConditionFalse, Reason: reason})
		f.Expect(f.management.Status().Update(f.ctx, i)).To(Succeed())
	}

	for name, row := range map[string]struct {
		change func(*fixture)
		want   bool
	}{
		"it is installed":         {func(*fixture) {}, true},
		"it waits for a rollout":  {func(f *fixture) { setApplied(f, v1alpha1.WaitingForRolloutReason) }, true},
		"another agent runs":      {func(f *fixture) { setApplied(f, v1alpha1.OwnedByOthersReason) }, false},
		"it is being deleted":     {func(f *fixture) { f.Expect(f.management.Delete(f.ctx, f.installation())).To(Succeed()) }, false},
		"another manager owns it": {func(f *fixture) { f.reconciler.WatchFilterValue = "blue" }, false},
		"the Cluster is paused":   {func(f *fixture) { editCluster(f, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) }) }, false},
		"it is paused": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) {
				i.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
			})
		}, false},
		"it is gone": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Finalizers = nil })
			f.Expect(f.management.Delete(f.ctx, f.installation())).To(Succeed())
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newInstalledFixture(t)
			row.change(f)
			f.Expect(f.reconciler.mayGuard(f.ctx, key)).To(Equal(row.want))
		})
	}
}

// fixedStandby always gives the same answer.
type fixedStandby struct{ replaces, isKnown bool }

func (fixedStandby) Refresh() {}

func (s fixedStandby) ReplacesGuard() (replaces, isKnown bool) { return s.replaces, s.isKnown }

func TestReportGuardDoesNotWaitForAGuardThatTheManagerReplaces(t *testing.T) {
	for name, row := range map[string]struct {
		standby            fixedStandby
		lastReason, reason string
		want               health.Health
	}{
		"no Node accepts the guard":   {fixedStandby{true, true}, v1alpha1.RunningReason, v1alpha1.ManagerGuardsReason, health.OK},
		"the guard fails":             {fixedStandby{false, true}, v1alpha1.ManagerGuardsReason, v1alpha1.StartingReason, health.Problem},
		"the manager starts at night": {fixedStandby{}, v1alpha1.ManagerGuardsReason, v1alpha1.ManagerGuardsReason, health.OK},
		"the manager starts by day":   {fixedStandby{}, v1alpha1.RunningReason, v1alpha1.StartingReason, health.Problem},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState(), currentRelease: true}
			s.state.cache = &watchCache{standby: row.standby}
			s.setCondition(v1alpha1.AppliedCondition, metav1.ConditionTrue, v1alpha1.AetherAppliedReason, "")
			s.setCondition(v1alpha1.AgentsReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
			s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionFalse, row.lastReason, "")

			isDone := (&Reconciler{}).reportGuard(t.Context(), s, &appsv1.Deployment{})
			s.summarizeStatus()
			g.Expect(conditions.GetReason(s.installation, v1alpha1.GuardReadyCondition)).To(Equal(row.reason))
			g.Expect(isDone).To(Equal(row.want == health.OK))
			g.Expect(health.JudgeObject(s.installation, time.Now().Add(12*time.Hour)).Health).To(Equal(row.want))
		})
	}
}

// managerGuarding returns a reconcile in a Cluster whose Nodes accept no guard.
func managerGuarding(live client.Client) (*Reconciler, *scope) {
	s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState(), currentRelease: true}
	s.state.cache = &watchCache{standby: fixedStandby{replaces: true, isKnown: true}}
	return &Reconciler{Clusters: workload.Clusters{Connections: reachable{live: live}}}, s
}

func TestReportWorkloadsIsDoneWithoutNodesUnlessAnUpdateIsUntested(t *testing.T) {
	for lastVerified, want := range map[string]bool{"": true, "new": true, "old": false} {
		ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.SourceHashAnnotation: "new"}}}
		guard := &appsv1.Deployment{}
		guard.Spec.Template.Annotations = map[string]string{agentsAnnotation: lastVerified}
		inv := &inventory{members: map[string]client.Object{agentsID: cachedObject{Object: ds}, guardID: cachedObject{Object: guard}}}

		r, s := managerGuarding(fake.NewClientBuilder().Build())
		r.reportWorkloads(t.Context(), s, inv)
		NewWithT(t).Expect(s.rolloutDone).To(Equal(want), lastVerified)
	}
}

// A user has withdrawn the toleration with which the guard ran on a reserved host.
func TestReportGuardDeletesOldPodsWhoseReplacementsNoNodeAccepts(t *testing.T) {
	g := NewWithT(t)
	guard := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{UID: "guard", Annotations: map[string]string{revisionAnnotation: "10"}}}
	guard.Status = appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 1, AvailableReplicas: 1}
	live := fake.NewClientBuilder().Build()
	for revision, replicas := range map[string]int32{"8": 0, "9": 1, "10": 1, "11": 1} {
		set := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{
			Namespace: agent.Namespace, Name: "guard-" + revision,
			Labels:          map[string]string{agent.NameLabel: agent.GuardName},
			Annotations:     map[string]string{revisionAnnotation: revision},
			OwnerReferences: []metav1.OwnerReference{{UID: guard.UID, Controller: new(true)}},
		}}
		set.Spec.Replicas = &replicas
		g.Expect(live.Create(t.Context(), set)).To(Succeed())
	}

	r, s := managerGuarding(live)
	g.Expect(r.reportGuard(t.Context(), s, guard)).To(BeTrue())

	left := &appsv1.ReplicaSetList{}
	g.Expect(live.List(t.Context(), left)).To(Succeed())
	g.Expect(left.Items).To(ConsistOf(HaveField("Name", "guard-8"), HaveField("Name", "guard-10"), HaveField("Name", "guard-11")))
}
