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

package leftnodes

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// lastNodeOfDesk returns a Node of the Machine desk, in service and with a heartbeat at the given time.
func lastNodeOfDesk(heartbeat time.Time) corev1.Node {
	node := newNode("a", "host://1", annotated("desk", "ScheduledMachine", "desk"))
	node.Status.Conditions[0].LastHeartbeatTime = metav1.NewTime(heartbeat)
	return node
}

func deskWith(node corev1.Node) *v1alpha1.ScheduledMachine {
	sm := desk()
	sm.Spec.ClusterName = cluster.Name
	sm.Status.NodeRef = &v1alpha1.NodeReference{Name: node.Name, UID: string(node.UID)}
	return sm
}

// deleteLastNode calls DeleteLastNode for the Node of the Machine desk, and reports whether the Node still exists.
func deleteLastNode(t *testing.T, node corev1.Node, machineEnd time.Time, live client.Reader) (result workload.Result, isKept bool) {
	g := NewWithT(t)
	remote := fake.NewClientBuilder().WithObjects(&node).Build()
	c := Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, remote), APIReader: live, Recorder: &record.FakeRecorder{}, Deletions: &leftbehind.MachineDeletions{}}
	c.Deletions.Record(clusterKey, "desk", machineEnd)

	problem, result := c.DeleteLastNode(t.Context(), deskWith(node), cluster)
	g.Expect(problem).To(BeEmpty())

	left := &corev1.NodeList{}
	g.Expect(remote.List(t.Context(), left)).To(Succeed())
	return result, len(left.Items) > 0
}

func TestDeleteLastNodeKeepsANodeThatMayHaveOutlivedItsMachine(t *testing.T) {
	heartbeat := time.Unix(registered, 0).Add(8 * time.Hour)
	for name, row := range map[string]struct {
		machineEnd time.Time
		isCordoned bool
		isKept     bool
	}{
		"the kubelet stopped with the Machine":           {machineEnd: heartbeat.Add(time.Second)},
		"the kubelet ran an hour later":                  {machineEnd: heartbeat.Add(-time.Hour), isCordoned: true, isKept: true},
		"the end is unknown, and the Node was drained":   {isCordoned: true},
		"the end is unknown, and the Node is in service": {isKept: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			node := lastNodeOfDesk(heartbeat)
			node.Spec.Unschedulable = row.isCordoned

			result, isKept := deleteLastNode(t, node, row.machineEnd, management(g, cluster.DeepCopy()))
			g.Expect(result).To(Equal(workload.Result{Outcome: workload.Done}))
			g.Expect(isKept).To(Equal(row.isKept))
		})
	}
}

func TestDeleteLastNodeKeepsTheNodeOfAMovedMachineIfTheCacheLacksThePause(t *testing.T) {
	g := NewWithT(t)
	paused := cluster.DeepCopy()
	paused.Spec.Paused = new(true)
	end := time.Unix(machineDeleted, 0)

	result, isKept := deleteLastNode(t, lastNodeOfDesk(end), end, management(g, paused))
	g.Expect(result.Err).To(MatchError(errPauseNotCached))
	g.Expect(isKept).To(BeTrue())
}

func TestDeleteLastNodeDoesNotBlameTheWorkloadClusterForManagementErrors(t *testing.T) {
	for name, trouble := range map[string]error{"a timeout": context.DeadlineExceeded, "a refusal": apierrors.NewServiceUnavailable("busy")} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			live := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
				Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
					return trouble
				},
			}).Build()
			end := time.Unix(machineDeleted, 0)

			result, isKept := deleteLastNode(t, lastNodeOfDesk(end), end, live)
			g.Expect(result.Err).To(MatchError(trouble))
			g.Expect(result.Outcome).To(Equal(workload.Waiting))
			g.Expect(isKept).To(BeTrue())
		})
	}
}

func TestDeleteLastNodeDoesNotBlockTheNextMachineIfTheDeletionIsForbidden(t *testing.T) {
	g := NewWithT(t)
	end := time.Unix(machineDeleted, 0)
	node := lastNodeOfDesk(end)
	node.Spec.Unschedulable = true
	remote := fake.NewClientBuilder().WithObjects(&node).WithInterceptorFuncs(interceptor.Funcs{
		Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error {
			return apierrors.NewForbidden(corev1.Resource("nodes"), node.Name, nil)
		},
	}).Build()
	c := Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, remote), APIReader: management(g, cluster.DeepCopy()), Deletions: &leftbehind.MachineDeletions{}}

	problem, result := c.DeleteLastNode(t.Context(), deskWith(node), cluster)
	g.Expect(result.Outcome).To(Equal(workload.Done))
	g.Expect(problem).To(ContainSubstring("must be removed manually"))
}
