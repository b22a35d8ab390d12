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
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// lateAgent is the Node a, on which the Pod shop/db has started a minute before the agent became Ready.
type lateAgent struct {
	*WithT
	ctx       context.Context
	now       time.Time
	s         *scope
	node      *corev1.Node
	db, agent *corev1.Pod
	// refusal is the answer to each eviction, and evictions counts those that have succeeded.
	refusal   error
	evictions int
	events    *record.FakeRecorder
}

func newLateAgent(t *testing.T) *lateAgent {
	l := &lateAgent{WithT: NewWithT(t), ctx: t.Context(), now: time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC), events: record.NewFakeRecorder(10)}
	l.s = &scope{key: key, installation: &v1alpha1.AetherInstallation{}, state: newClusterState()}
	installed := l.now.Add(-24 * time.Hour)
	l.s.state.nodes = nodeSummary{boots: map[string]string{"a": "first"}, installedAt: installed, evictsSince: installed}

	l.node = &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}
	l.db = &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db", OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Controller: new(true)}}},
		Spec:       corev1.PodSpec{Volumes: []corev1.Volume{{VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}}}},
	}
	l.agent = &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "agent", Labels: map[string]string{agent.NameLabel: agent.Name}}}
	l.createPod(l.now.Add(-time.Minute))
	l.setAgentReady(l.now)
	return l
}

func (l *lateAgent) createPod(at time.Time) {
	l.db.CreationTimestamp = metav1.NewTime(at)
	l.db.Status = corev1.PodStatus{StartTime: &metav1.Time{Time: at}}
}

func (l *lateAgent) restartSandbox(at time.Time) {
	l.db.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(at)}}
}

func (l *lateAgent) setAgentReady(at time.Time) {
	l.agent.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(at)}}
}

// report lets the agent name the given Pods, and returns the message of PodsBypassed.
func (l *lateAgent) report(names string) string {
	remote := fake.NewClientBuilder().WithObjects(l.node.DeepCopy()).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*corev1.PodList).Items = []corev1.Pod{*l.db, *l.agent}
			return nil
		},
		SubResourceCreate: func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceCreateOption) error {
			if l.refusal == nil {
				l.evictions++
			}
			return l.refusal
		},
	}).Build()

	r := &Reconciler{Clusters: workloadtest.Connect(&workload.Nodes{}, key, remote).Clusters, Recorder: l.events}
	l.Expect(r.checkReports(l.ctx, l.s, []client.Object{reportOf("a", names)}, l.now)).To(BeTrue())
	return conditions.GetMessage(l.s.installation, aether.PodsBypassedCondition)
}

func TestCheckReportsEvictsOnlyPodsThatHaveOvertakenTheAgent(t *testing.T) {
	for name, row := range map[string]struct {
		change    func(*lateAgent)
		isEvicted bool
	}{
		"a Pod on a new Node": {func(*lateAgent) {}, true},
		"a Pod that waited for a Node since before the installation": {func(l *lateAgent) {
			l.db.CreationTimestamp.Time = l.now.Add(-48 * time.Hour)
		}, true},
		"a Pod that ran before the installation":                {func(l *lateAgent) { l.createPod(l.now.Add(-48 * time.Hour)); l.restartSandbox(l.now) }, false},
		"a Pod that an earlier release has reported":            {func(l *lateAgent) { l.s.state.nodes.evictsSince = l.now }, false},
		"an older Pod that has restarted after the upgrade":     {func(l *lateAgent) { l.s.state.nodes.evictsSince = l.now; l.restartSandbox(l.now) }, true},
		"a Pod that is younger than the readiness of its agent": {func(l *lateAgent) { l.setAgentReady(l.now.Add(-time.Hour)) }, false},
		"a Job's Pod": {func(l *lateAgent) { l.db.OwnerReferences[0].Kind = "Job" }, false},
		"a Pod whose Node has got a taint that keeps it from its volume": {func(l *lateAgent) {
			l.node.Spec.Taints = []corev1.Taint{{Key: "team", Effect: corev1.TaintEffectNoSchedule}}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLateAgent(t)
			row.change(l)
			message := l.report("shop/db")
			if row.isEvicted {
				l.Expect(message).To(BeEmpty())
				l.Expect(l.events.Events).To(Receive(Equal("Normal EarlyPodEvicted Evicted Pod shop/db, which started on Node a without Aether")))
			} else {
				l.Expect(message).To(ContainSubstring("shop/db"))
				l.Expect(l.evictions).To(BeZero())
			}
		})
	}
}

func TestCheckReportsWaitsForTheAgentAndForABudget(t *testing.T) {
	l := newLateAgent(t)
	l.agent.Status.Conditions = nil
	l.Expect(l.report("shop/db")).To(ContainSubstring("shop/db"))
	l.Expect(l.s.result.RequeueAfter).To(Equal(nodeRecheckInterval))

	l.now = l.now.Add(nodeRecheckInterval)
	l.setAgentReady(l.now)
	l.refusal = apierrors.NewTooManyRequests("budget", 0)
	l.Expect(l.report("shop/db")).To(ContainSubstring("shop/db"))

	l.now = l.now.Add(nodeRecheckInterval)
	l.refusal = nil
	l.Expect(l.report("shop/db")).To(BeEmpty())
	l.Expect(l.evictions).To(Equal(1))
}

func TestCheckReportsEvictsNoReplacementUntilTheNodeReboots(t *testing.T) {
	l := newLateAgent(t)
	l.Expect(l.report("shop/db")).To(BeEmpty())

	l.createPod(l.now.Add(time.Second))
	l.now = l.now.Add(time.Hour)
	l.setAgentReady(l.now) // The agent has restarted, and its report is false.
	l.Expect(l.report("")).To(BeEmpty())
	l.Expect(l.report("shop/db")).To(ContainSubstring("shop/db"))
	l.Expect(l.evictions).To(Equal(1))

	l.s.state.nodes.boots["a"] = "second"
	l.Expect(l.report("")).To(BeEmpty())
	l.Expect(l.report("shop/db")).To(BeEmpty())
	l.Expect(l.evictions).To(Equal(2))
}
