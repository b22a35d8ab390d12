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

package drains

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestAdvanceKeepsTheProblemUntilTheNextAttempt(t *testing.T) {
	g, cluster, machine := NewWithT(t), &clusterv1.Cluster{}, &clusterv1.Machine{}
	cluster.Status.Initialization.InfrastructureProvisioned, machine.Status.NodeRef.Name = ptr.To(true), "node"
	scaledown.Shutdown{Stage: scaledown.Closing, Problem: "rejected"}.SetOn(&machine.ObjectMeta)
	remote := fake.NewClientBuilder().WithObjects(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", UID: "1"}}).Build()
	r := &Reconciler{Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{}, remote), Recorder: &record.FakeRecorder{}, Clock: clock.RealClock{}}
	state, _ := r.advance(t.Context(), cluster, machine)
	g.Expect(state).To(Equal(scaledown.Shutdown{Stage: scaledown.Closing}))

	r.Nodes.Clusters.Connections = workloadtest.Connections{}
	state, _ = r.advance(t.Context(), cluster, machine)
	g.Expect(state.Problem).To(Equal("rejected"), "the manager is still connecting")
}

func TestAdvanceCountsThePodsOfANodeThatClusterAPIHasNotLinked(t *testing.T) {
	for name, row := range map[string]struct {
		node, providerID string
		want             int32
	}{
		"the Node has no provider ID":           {"worker", "", 1},
		"the Node has just got its provider ID": {"ip-192-0-2-1", "host://1", 1},
		"the host has not joined":               {"other", "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := &clusterv1.Cluster{}
			cluster.Status.Initialization.InfrastructureProvisioned = new(true)
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker"}, Spec: clusterv1.MachineSpec{ProviderID: row.providerID}}
			machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineNodeReadyCondition, Message: "Waiting for a Node with spec.providerID host://1 to exist"}}
			scaledown.Shutdown{Stage: scaledown.Closing}.SetOn(&machine.ObjectMeta)
			r := reconcilerWith(
				&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: row.node}, Spec: corev1.NodeSpec{ProviderID: row.providerID}},
				&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"}, Spec: corev1.PodSpec{NodeName: row.node}},
			)

			state, _ := r.advance(t.Context(), cluster, machine)
			NewWithT(t).Expect(state.Pods).To(HaveValue(Equal(row.want)), state.Problem)
		})
	}
}

// reconcilerWith returns a Reconciler that uses one fake client for the management and the workload cluster.
func reconcilerWith(objects ...client.Object) *Reconciler {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	// The fake client cannot select metadata by the fields of a spec.
	listPodMetadata := func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		selector := (&client.ListOptions{}).ApplyOptions(options).FieldSelector
		metadata, isMetadata := list.(*metav1.PartialObjectMetadataList)
		if !isMetadata || selector == nil {
			return c.List(ctx, list, options...)
		}

		node, _ := selector.RequiresExactMatch("spec.nodeName")
		pods := &corev1.PodList{}
		err := c.List(ctx, pods, client.MatchingFields{"spec.nodeName": node})
		for _, pod := range pods.Items {
			metadata.Items = append(metadata.Items, metav1.PartialObjectMetadata{ObjectMeta: pod.ObjectMeta})
		}
		return err
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{List: listPodMetadata}).
		WithObjects(objects...).WithObjects(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "jobs"}}).
		WithIndex(&v1alpha1.ScheduledPool{}, pool.IndexName, schedules.IndexKeys).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).Build()
	r := &Reconciler{
		Client: c, APIReader: c, Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{}, c), Recorder: &record.FakeRecorder{}, Clock: clock.RealClock{},
	}
	r.Drainer.Nodes = r.Nodes
	r.Drainer.ClusterAPI = drain.ClusterAPI{Client: c, APIReader: c}
	return r
}

func TestHasPendingStepOnlyWhileAVolumeKeepsPodsThatOutlastedTheDrain(t *testing.T) {
	const waiting = clusterv1.MachineDeletingWaitingForVolumeDetachReason
	for name, row := range map[string]struct {
		state scaledown.Shutdown
		step  string
		want  bool
	}{
		"Pods may remain":           {scaledown.Shutdown{TimedOut: "Pod jobs/build"}, waiting, true},
		"the Pods have stopped":     {scaledown.Shutdown{TimedOut: "Pod jobs/build", Pods: new(int32(0))}, waiting, false},
		"the drain ended in time":   {scaledown.Shutdown{}, waiting, false},
		"the host is being deleted": {scaledown.Shutdown{TimedOut: "Pod jobs/build"}, clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason, false},
	} {
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: new(metav1.Unix(1, 0))}}
		machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: row.step}}
		row.state.Stage = scaledown.Removing
		row.state.SetOn(&machine.ObjectMeta)
		NewWithT(t).Expect(hasPendingStep(machine)).To(Equal(row.want), name)
	}
}
