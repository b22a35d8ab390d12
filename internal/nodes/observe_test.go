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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestReconcileReportsAHeldNodeWithoutAProviderID(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	in.Object = in.Machine // The Machine of a pool has the conditions itself.
	in.HoldUntilTainted = true
	node := fixtures.HeldNode()
	node.Name = in.Machine.Name
	node.Spec.ProviderID = ""
	k := newKeeper(fake.NewClientBuilder().WithObjects(node).Build())

	g.Expect(reconcileAndStore(t, k, in)).To(HaveField("RequeueAfter", time.Minute))
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)).To(ContainSubstring("Node worker has no providerID"))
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
