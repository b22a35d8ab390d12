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

package live

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestDrainsNamesOnlyThePodsForWhichADrainWaits(t *testing.T) {
	pod := func(name, node string, phase corev1.PodPhase, labels map[string]string) client.Object {
		return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: name, Labels: labels}, Spec: corev1.PodSpec{NodeName: node}, Status: corev1.PodStatus{Phase: phase}}
	}
	waitCompleted := map[string]string{clusterv1.PodDrainLabel: "wait-completed"}

	for nodeRef, want := range map[string][]string{"node": {"jobs/render", "jobs/web"}, "": {"jobs/unlinked"}} {
		g := NewWithT(t)
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "desk", UID: "desk"}}
		machine := &clusterv1.Machine{ObjectMeta: sm.ObjectMeta, Spec: clusterv1.MachineSpec{ClusterName: "dev"}}
		machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, kinds.ScheduledMachine)}
		machine.Status.NodeRef.Name = nodeRef
		c, _ := countingClient(g, []client.Object{
			machine, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "dev"}},
		})
		workload := workloadtest.WithPods(
			pod("web", "node", corev1.PodRunning, nil), pod("render", "node", corev1.PodRunning, waitCompleted),
			pod("finished", "node", corev1.PodSucceeded, waitCompleted), pod("skipped", "node", corev1.PodRunning, map[string]string{clusterv1.PodDrainLabel: "skip"}),
			pod("unlinked", "desk", corev1.PodRunning, nil),
		)

		r := NewReader(c, "team")
		_, _ = r.snapshot.workloads.Get(capi.ClusterKey(machine), func() (*listing.Client, error) { return listing.NewClient(workload, ""), nil })
		g.Expect(r.Drains(t.Context(), sm, Pending{}, time.Now())).To(ConsistOf(And(HaveField("Err", Succeed()), HaveField("Pods", want))))
	}
}

func TestDrainsToReachAddsCandidatesOnlyIfTooManyMachinesRemain(t *testing.T) {
	machines := []clusterv1.Machine{{}, {}, {}, {}}
	machines[0].DeletionTimestamp = new(metav1.Now())
	shutdown.PoolRecord{Stage: shutdown.Draining}.SetOn(&machines[1].ObjectMeta)

	for replicas, want := range map[int32][]bool{2: {false, false}, 1: {false, false, true, true}, 0: {false, false, false, false}} {
		var isCandidate []bool
		for _, d := range drainsToReach(replicas, machines, nil) {
			isCandidate = append(isCandidate, d.IsCandidate)
		}
		NewWithT(t).Expect(isCandidate).To(Equal(want), "%d replicas", replicas)
	}
}

func TestDrainsToReachMarksAMachineThatNoScheduleLimits(t *testing.T) {
	g, machines := NewWithT(t), []clusterv1.Machine{{}}
	machines[0].DeletionTimestamp = new(metav1.Now())
	g.Expect(drainsToReach(1, machines, nil)).To(ConsistOf(HaveField("IsOfOthers", true)))
	g.Expect(drainsToReach(1, machines, []*clusterv1.Machine{&machines[0]})).To(ConsistOf(HaveField("IsOfOthers", false)))
	g.Expect(drainsToReach(0, machines, nil)).To(ConsistOf(HaveField("IsOfOthers", false)), "the timeout of a pool that goes to 0 applies to all")
}
