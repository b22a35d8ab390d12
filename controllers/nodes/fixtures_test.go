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

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// newKeeper returns a Keeper that uses the given client for the Cluster in [fixtures.Input].
func newKeeper(remote client.Client) *Keeper {
	k := &Keeper{PendingGates: workloadtest.NoPendingGates, Recorder: &record.FakeRecorder{}}
	workloadtest.Connect(&k.Nodes, client.ObjectKeyFromObject(fixtures.Input().Cluster), remote)
	return k
}

func isCurrent(context.Context) (bool, error) { return false, nil }

// reconcileAndStore calls Reconcile with a current cache, and stores the conditions in the input's object.
func reconcileAndStore(t *testing.T, k *Keeper, in decide.Input) (report.Report, error) {
	r, err := k.reconcile(t.Context(), reconcile.Request{}, in, isCurrent)
	r.SetConditions(in.Object)
	return r, err
}

// storedNode returns the Node a of a workload cluster.
func storedNode(t *testing.T, remote client.Reader) *corev1.Node {
	t.Helper()
	node := &corev1.Node{}
	NewWithT(t).Expect(remote.Get(t.Context(), client.ObjectKey{Name: "a"}, node)).To(Succeed())
	return node
}

// failingWrites returns a workload cluster that answers each write of its Node with an error.
func failingWrites(node *corev1.Node, err error) client.Client {
	return fake.NewClientBuilder().WithObjects(node).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return err
		},
	}).Build()
}

// withPodsByNode lets a fake workload cluster list the Pods of a Node.
func withPodsByNode(builder *fake.ClientBuilder) *fake.ClientBuilder {
	return builder.WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} })
}
