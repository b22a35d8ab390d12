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
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestReleasedMethodsCloseANodeAndCountItsPods(t *testing.T) {
	g := NewWithT(t)
	d := newDeclaration()
	d.Machine.Status.NodeRef.Name = "node"
	remote := fake.NewClientBuilder().WithObjects(readyNode("node", "host://1")).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*metav1.PartialObjectMetadataList).Items = []metav1.PartialObjectMetadata{{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"}}}
			return nil
		},
	}).Build()
	k := newKeeper(remote, d)
	k.APIReader = fake.NewClientBuilder().Build()
	g.Expect(k.BlockingPods(t.Context(), d.Cluster, d.Machine)).To(ConsistOf("jobs/build"))

	since := machineCreated.Add(time.Hour)
	for _, now := range []time.Time{since, since.Add(time.Minute)} {
		g.Expect(k.Close(t.Context(), reconcile.Request{}, d, since, now)).Error().NotTo(HaveOccurred())
	}
	g.Expect(d.Work).To(HaveField("Example", "jobs/build"))

	var visited *corev1.Node
	_, unreachable, err := k.Visit(t.Context(), reconcile.Request{}, *d, func(_ context.Context, _ client.Client, node *corev1.Node) error {
		visited = node
		return nil
	})
	g.Expect(unreachable, err).To(BeEmpty())
	g.Expect(visited.Spec.Taints).To(ConsistOf(HaveField("Key", v1alpha1.ClosingTaint)))
}

func TestTellConflictEmitsOnlyANewConflict(t *testing.T) {
	g := NewWithT(t)
	recorder := record.NewFakeRecorder(2)
	k := &Keeper{Recorder: recorder, APIReader: fake.NewClientBuilder().Build()}
	sm := &v1alpha1.ScheduledMachine{}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.TaintOwnershipConflictCondition, Status: metav1.ConditionTrue, Message: "a has another value"})

	k.TellConflict(t.Context(), sm, sm)
	g.Expect(recorder.Events).To(BeEmpty())

	k.TellConflict(t.Context(), &v1alpha1.ScheduledMachine{}, sm)
	g.Expect(recorder.Events).To(Receive(Equal("Warning TaintOwnershipConflict a has another value")))
}
