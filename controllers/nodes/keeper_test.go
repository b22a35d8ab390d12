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
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestReconcileChangesNeitherTheInputNorItsObjects(t *testing.T) {
	g := NewWithT(t)
	newInput := func() decide.Input {
		in := fixtures.Input()
		in.Taints = append(in.Taints, v1alpha1.NodeTaint{Key: "another", Effect: "NoSchedule"})
		in.Clashes = []taints.Conflict{{Key: "workload", Effect: "NoSchedule", Reason: taints.DeclaredTwice}}
		in.LastNodeRef = fixtures.Reference("earlier")
		in.HoldBecause = "a pool is missing"
		return in
	}
	in := newInput()
	k := newKeeper(fake.NewClientBuilder().WithObjects(fixtures.HeldNode()).Build())

	g.Expect(k.reconcile(t.Context(), reconcile.Request{}, in, isCurrent)).To(HaveField("Applied", in.Taints))
	g.Expect(in).To(Equal(newInput()))
}

func TestReconcileAppliesNoTaintThatAnAgentRemoves(t *testing.T) {
	in := fixtures.Input()
	others := slices.Clone(in.Taints)
	in.Taints = append(in.Taints, v1alpha1.NodeTaint{Key: "node.cilium.io/agent-not-ready", Effect: "NoSchedule"})
	k := newKeeper(fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).Build())

	NewWithT(t).Expect(k.reconcile(t.Context(), reconcile.Request{}, in, isCurrent)).To(HaveField("Applied", others))
}

// If Reconcile overwrote the status before it had tried to connect, every restart would report all clusters as unreachable.
func TestReconcilePreservesStatusUntilFirstConnectionAttempt(t *testing.T) {
	applied := []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason}}
	for name, row := range map[string]struct {
		previous     []metav1.Condition
		provisioned  bool
		reason       string
		requeueAfter time.Duration
	}{
		"no connection was attempted yet": {applied, true, v1alpha1.TaintsAppliedReason, workload.RetryInterval},
		"there is no earlier status":      {nil, true, v1alpha1.ClusterUnreachableReason, workload.RetryInterval},
		"the Cluster is not provisioned":  {applied, false, v1alpha1.ClusterUnreachableReason, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Object.SetConditions(slices.Clone(row.previous))
			in.Machine.Status.NodeRef.Name = "a"
			in.Cluster.Status.Initialization.InfrastructureProvisioned = new(row.provisioned)
			k := newKeeper(fake.NewClientBuilder().Build())
			k.Clusters = workload.Clusters{Connections: workloadtest.Connections{}, Secrets: fake.NewClientBuilder().Build()}

			g.Expect(reconcileAndStore(t, k, in)).To(And(HaveField("RequeueAfter", row.requeueAfter), HaveField("Seen", false)))
			g.Expect(conditions.GetReason(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(row.reason))
		})
	}
}

func TestReconcileDoesNotBlameTheWorkloadClusterForManagementErrors(t *testing.T) {
	for name, trouble := range map[string]error{"a timeout": context.DeadlineExceeded, "a refusal": apierrors.NewServiceUnavailable("busy")} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			k := newKeeper(fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).Build())

			r, err := k.reconcile(t.Context(), reconcile.Request{}, in, func(context.Context) (bool, error) { return true, trouble })
			g.Expect(err).To(MatchError(trouble))

			r.SetConditions(in.Object)
			g.Expect(conditions.Has(in.Object, v1alpha1.NodeTaintedCondition)).To(BeFalse())
			g.Expect(k.Do(t.Context(), reconcile.Request{}, in.Cluster, func(context.Context) error { return nil }).Outcome).To(Equal(workload.Done))
		})
	}
}

func TestReconcileKeepsTheCauseOfAHoldAtTheConcurrencyLimit(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	in.HoldBecause = "a pool is missing"
	k := newKeeper(fake.NewClientBuilder().WithObjects(fixtures.HeldNode()).Build())
	g.Expect(reconcileAndStore(t, k, in)).To(HaveField("Seen", true))

	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer queue.ShutDown()
	g.Expect(k.Source(1).Start(t.Context(), queue)).To(Succeed())

	result := k.Do(t.Context(), reconcile.Request{}, in.Cluster, func(context.Context) error { // Another Node has the only slot.
		g.Expect(reconcileAndStore(t, k, in)).To(HaveField("Seen", false))
		return nil
	})
	g.Expect(result.Outcome).To(Equal(workload.Done))
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)).To(HaveSuffix("because a pool is missing"))
}

func TestReconcileReportsAHoldWhileTheClusterFails(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	k := newKeeper(failingWrites(fixtures.HeldNode(), apierrors.NewBadRequest("denied")))

	_, err := reconcileAndStore(t, k, in)
	g.Expect(err).To(MatchError("applying taints to Node a: denied"))
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)).To(HaveSuffix("applying taints to Node a: denied"))

	k.Clusters.Connections = workloadtest.Connections{}
	g.Expect(reconcileAndStore(t, k, in)).To(HaveField("RequeueAfter", Not(BeZero())), "only a requeue can raise the warning")
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)).To(ContainSubstring("Secret workload-kubeconfig does not exist"))
}

func TestReconcileDoesNotWriteANodeFromAStaleCache(t *testing.T) {
	g := NewWithT(t)
	remote := fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).Build()
	isStale := func(context.Context) (bool, error) { return true, nil }

	g.Expect(newKeeper(remote).reconcile(t.Context(), reconcile.Request{}, fixtures.Input(), isStale)).To(HaveField("Seen", false))
	g.Expect(storedNode(t, remote).Spec.Taints).To(BeEmpty())
}
