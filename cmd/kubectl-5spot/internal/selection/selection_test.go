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

package selection

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestPrefetchHostsAndMachinesConnectsToTheClustersOfAllNamesAtOnce(t *testing.T) {
	g := NewWithT(t)
	var objects []client.Object
	for _, name := range []string{"a", "b", "c", "d", "unselected"} {
		meta := metav1.ObjectMeta{Namespace: "default", Name: name, UID: "uid"}
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta, Spec: v1alpha1.ScheduledMachineSpec{ClusterName: name}}
		sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "node-" + name}
		machine := &clusterv1.Machine{ObjectMeta: meta, Spec: clusterv1.MachineSpec{ClusterName: name}}
		machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: name}
		machine.OwnerReferences = []metav1.OwnerReference{{UID: sm.UID, Controller: new(true)}}
		machine.Status.NodeRef.Name = sm.Status.NodeRef.Name
		objects = append(objects, sm, machine)
	}

	var refs []Ref
	for name, kind := range map[string]schema.GroupVersionKind{"a": kinds.ScheduledMachine, "b": kinds.Machine, "node-c": kinds.Node, "node-d": {}} {
		refs = append(refs, Ref{Kind: kind, Namespace: "default", Name: name})
	}

	// A connection starts by reading a kubeconfig. Each of these reads ends only after all have begun.
	var connections atomic.Int32
	get := func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
		if _, isKubeconfig := o.(*corev1.Secret); !isKubeconfig {
			return c.Get(ctx, key, o, options...)
		}
		connections.Add(1)
		g.Eventually(connections.Load, timeouts.Unit).Should(BeNumerically(">=", len(refs)))
		return errors.New("unreachable")
	}

	c := fake.NewClientBuilder().WithScheme(kinds.NewScheme()).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{Get: get}).Build()
	Resolved{Management: live.NewReader(c, "default"), Namespace: "default", Refs: refs}.PrefetchHostsAndMachines(t.Context())
	g.Expect(connections.Load()).To(BeEquivalentTo(len(refs)))
}
