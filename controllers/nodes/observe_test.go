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
	"errors"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestReconcileNamesANodeWithoutAProviderIDButDoesNotChangeIt(t *testing.T) {
	type change = func(*decide.Input, *corev1.Node)
	withHold := func(in *decide.Input, _ *corev1.Node) { in.HoldUntilTainted = true }
	held := func(_ *decide.Input, node *corev1.Node) { fixtures.AddTaint(node, v1alpha1.PendingTaint, "") }
	notReady := func(_ *decide.Input, node *corev1.Node) { node.Status.Conditions[0].Status = corev1.ConditionFalse }
	older := func(_ *decide.Input, node *corev1.Node) {
		node.CreationTimestamp.Time = fixtures.MachineCreated.Add(-time.Hour)
	}
	readyAgain := func(_ *decide.Input, node *corev1.Node) {
		node.Status.Conditions[0].LastTransitionTime.Time = fixtures.MachineCreated.Add(time.Minute)
	}
	reportedAfter := func(sinceCreation time.Duration) change {
		return func(in *decide.Input, _ *corev1.Node) {
			conditions.Set(in.Object, metav1.Condition{
				Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.NoNodeYetReason,
				LastTransitionTime: metav1.NewTime(fixtures.MachineCreated.Add(sinceCreation)),
			})
		}
	}
	otherName := func(_ *decide.Input, node *corev1.Node) { node.Name = "pc-7" }
	hostName := func(in *decide.Input, node *corev1.Node) {
		in.Machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineHostName, Address: node.Name}}
	}

	for name, row := range map[string]struct {
		changes              []change
		isNamed, reportsHold bool
	}{
		"Ready":                                {isNamed: true},
		"Ready, with the name of the host":     {changes: []change{otherName, hostName}, isNamed: true},
		"Ready, with another name":             {changes: []change{otherName}},
		"Ready since before the Machine":       {changes: []change{older}},
		"Ready again on a reused host":         {changes: []change{older, readyAgain}, isNamed: true},
		"Ready, and has missed the hold":       {changes: []change{withHold}, isNamed: true},
		"Ready, and held only by its template": {changes: []change{held}, isNamed: true},
		"not Ready":                            {changes: []change{notReady}, isNamed: true},
		"no longer Ready":                      {changes: []change{older, notReady, reportedAfter(time.Minute)}, isNamed: true},
		"not Ready, and of an earlier Machine": {changes: []change{older, notReady, reportedAfter(-time.Minute)}},
		"not Ready, and held":                  {changes: []change{withHold, held, notReady}, isNamed: true, reportsHold: true},
		"held since before the Machine":        {changes: []change{withHold, held, older}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Object = in.Machine // The Machine of a pool has the conditions itself.
			node := fixtures.ReadyNode()
			node.Name = in.Machine.Name
			node.Spec.ProviderID = ""
			for _, change := range row.changes {
				change(&in, node)
			}
			remote := fake.NewClientBuilder().WithObjects(node).Build()
			version := node.ResourceVersion

			g.Expect(reconcileAndStore(t, newKeeper(remote), in)).To(HaveField("NodeRef", BeNil()))
			namesNode := func(conditionType string) bool {
				return strings.Contains(conditions.GetMessage(in.Object, conditionType), "Node "+node.Name+" has no providerID")
			}
			g.Expect(conditions.GetReason(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(v1alpha1.NoNodeYetReason))
			g.Expect(namesNode(v1alpha1.NodeTaintedCondition)).To(Equal(row.isNamed))
			g.Expect(decide.ReportsUnlinkedNode(in.Object)).To(Equal(row.isNamed))
			g.Expect(namesNode(v1alpha1.NodeHeldCondition)).To(Equal(row.reportsHold))

			g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
			g.Expect(node.ResourceVersion).To(Equal(version))
		})
	}
}

func TestReconcileReportsANodeWithoutAProviderIDUntilItIsKnownToBeGone(t *testing.T) {
	for name, row := range map[string]struct {
		providerID string
		err        error
	}{
		"the cluster is unreachable":                {"host://1", errors.New("connection refused")},
		"the cluster rejects the read":              {"host://1", apierrors.NewServiceUnavailable("overloaded")},
		"the Machine has no provider ID to look up": {"", errors.New("connection refused")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.Machine.Spec.ProviderID = row.providerID
			node := fixtures.ReadyNode()
			node.Name = in.Machine.Name
			node.Spec.ProviderID = ""
			working := fake.NewClientBuilder().WithObjects(node).Build()
			failing := interceptor.NewClient(working, interceptor.Funcs{
				Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
					return row.err
				},
				List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return row.err },
			})
			reportsNode := func(remote client.Client) bool {
				_, _ = reconcileAndStore(t, newKeeper(remote), in) // Only the status matters.
				return decide.ReportsUnlinkedNode(in.Object)
			}

			g.Expect(reportsNode(failing)).To(BeFalse(), "the Node has not been found yet")
			g.Expect(reportsNode(working)).To(BeTrue())
			g.Expect(reportsNode(failing)).To(BeTrue(), "the Node can still have Pods")
			g.Expect(working.Delete(t.Context(), node)).To(Succeed())
			g.Expect(reportsNode(working)).To(BeFalse())
		})
	}
}

func TestReconcileReleasesANodeOnlyIfNoGateIsPending(t *testing.T) {
	for name, row := range map[string]struct {
		pending   []string
		err       error
		fails     bool
		taintKeys []string
	}{
		"no gate is pending":      {taintKeys: []string{"workload"}},
		"a gate is pending":       {pending: []string{"gpu"}, taintKeys: []string{v1alpha1.PendingTaint, "workload"}},
		"NodeGates are forbidden": {err: availability.Forbidden(&v1alpha1.NodeGate{}), taintKeys: []string{v1alpha1.PendingTaint, "workload"}},
		"the read fails":          {err: context.DeadlineExceeded, fails: true, taintKeys: []string{v1alpha1.PendingTaint}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			remote := fake.NewClientBuilder().WithObjects(fixtures.HeldNode()).Build()
			k := newKeeper(remote)
			k.PendingGates = func(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error) { return row.pending, row.err }

			_, err := reconcileAndStore(t, k, fixtures.Input())
			g.Expect(errors.Is(err, workload.ErrManagementCluster)).To(Equal(row.fails))
			g.Expect(fixtures.TaintKeys(storedNode(t, remote))).To(Equal(row.taintKeys))
		})
	}
}
