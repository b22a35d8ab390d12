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
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// countingClient returns a fake client, and a map that counts its requests by Go type, such as Machine or MachineList.
// The client rejects lists of the forbidden types.
func countingClient(g Gomega, objects []client.Object, forbidden ...string) (client.Client, map[string]int) {
	scheme, requests := runtime.NewScheme(), map[string]int{}
	builder := runtime.NewSchemeBuilder(clientgoscheme.AddToScheme, clusterv1.AddToScheme, v1alpha1.AddToScheme)
	g.Expect(builder.AddToScheme(scheme)).To(Succeed())
	var mutex sync.Mutex
	count := func(o runtime.Object) string {
		mutex.Lock()
		defer mutex.Unlock()
		_, name, _ := strings.Cut(fmt.Sprintf("%T", o), ".")
		requests[name]++
		return name
	}
	nodeName := func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithIndex(&corev1.Pod{}, "spec.nodeName", nodeName).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			count(o)
			return c.Get(ctx, key, o, options...)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if slices.Contains(forbidden, count(list)) {
				return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
			}
			return c.List(ctx, list, options...)
		},
	}).Build(), requests
}

// scheduledFleet returns ScheduledMachines in two namespaces, each with a Machine, a SharedSchedule and an override.
func scheduledFleet() (keys []client.ObjectKey, objects []client.Object) {
	for i := range 6 {
		meta := metav1.ObjectMeta{Namespace: fmt.Sprint("team-", i%2), Name: fmt.Sprint("worker-", i/2), UID: "uid"}
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta}
		sm.Spec.ClusterName, sm.Spec.Schedule.Ref = "dev", &v1alpha1.ScheduleReference{Name: meta.Name}
		machine := &clusterv1.Machine{ObjectMeta: meta, Spec: clusterv1.MachineSpec{ClusterName: "dev"}}
		machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: sm.Name}
		machine.OwnerReferences = []metav1.OwnerReference{{UID: sm.UID, Controller: new(true)}}
		machine.Status.NodeRef.Name = meta.Name
		keys = append(keys, client.ObjectKeyFromObject(sm))
		objects = append(objects, sm, machine, &v1alpha1.SharedSchedule{ObjectMeta: meta}, newOverrideFor(sm))
	}
	return keys, objects
}

func TestSnapshotListsEachKindOnce(t *testing.T) {
	g := NewWithT(t)
	keys, objects := scheduledFleet()
	c, requests := countingClient(g, objects)
	r := NewReader(c, "")
	r.Prefetch(t.Context(), "", kinds.SharedSchedule, kinds.ScheduleOverride)
	for _, key := range keys {
		g.Expect(r.Named(t.Context(), key)).To(ConsistOf(HaveField("Machine.Namespace", key.Namespace)))
		g.Expect(r.Inputs(t.Context(), key)).To(And(HaveField("Override.Namespace", key.Namespace), HaveField("Shared", HaveKey(key)), HaveField("Cluster", BeNil())))
		g.Expect(r.ExplainGates(t.Context(), client.ObjectKey{Namespace: key.Namespace}, key.Name)).To(BeEmpty())
	}
	for _, kind := range []string{"ScheduledMachine", "Machine", "SharedSchedule", "ScheduleOverride", "NodeGate"} {
		g.Expect(requests).To(And(HaveKeyWithValue(kind+"List", 1), Not(HaveKey(kind))))
	}
	g.Expect(requests).To(And(HaveKeyWithValue("Secret", 2), Not(HaveKey("SecretList"))), "one kubeconfig for each Cluster")

	g.Expect(c.Delete(t.Context(), objects[0])).To(Succeed())
	g.Expect(r.Refresh().Inputs(t.Context(), keys[0])).To(BeZero())
}

func TestOverviewListsEachKindOnce(t *testing.T) {
	g := NewWithT(t)
	keys, objects := scheduledFleet()
	for _, key := range keys {
		named := metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}
		objects = append(objects, &clusterv1.MachineDeployment{ObjectMeta: named}, &v1alpha1.ScheduledPool{ObjectMeta: named, Spec: v1alpha1.ScheduledPoolSpec{MachineDeployment: key.Name}})
	}
	c, requests := countingClient(g, objects)
	g.Expect(NewReader(c, "").Overview(t.Context(), overview.Options{Now: time.Now()})).To(HaveField("Items", HaveLen(3*len(keys))))
	g.Expect(requests).To(And(HaveLen(11), HaveEach(1)))
}

func TestSnapshotGetsObjectsThatTheUserMayNotList(t *testing.T) {
	g := NewWithT(t)
	keys, objects := scheduledFleet()
	c, requests := countingClient(g, objects, "ScheduleOverrideList")
	r := NewReader(c, "")
	for _, key := range keys {
		g.Expect(r.Inputs(t.Context(), key)).To(HaveField("Override.Namespace", key.Namespace))
	}
	g.Expect(requests).To(HaveKeyWithValue("ScheduleOverrideList", 3), "all namespaces, and then each of the two")
}

func TestSnapshotListsAKindOnlyForASecondObject(t *testing.T) {
	g := NewWithT(t)
	keys, objects := scheduledFleet()
	c, requests := countingClient(g, objects)
	r := NewReader(c, "")
	for range 2 {
		g.Expect(r.Get(t.Context(), kinds.Machine, keys[0])).To(HaveField("Name", keys[0].Name))
	}
	g.Expect(requests).To(Equal(map[string]int{"Machine": 1}))

	for _, key := range keys {
		g.Expect(r.Get(t.Context(), kinds.Machine, key)).To(HaveField("Name", key.Name))
	}
	g.Expect(requests).To(Equal(map[string]int{"Machine": 1, "MachineList": 1}))
}

func TestSnapshotListsAgentPodsOnceForAllFurtherNodes(t *testing.T) {
	g, nodes := NewWithT(t), []string{"a", "b", "c", "d"}
	var pods []client.Object
	for _, node := range nodes {
		pods = append(pods, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "cni", Name: node}, Spec: corev1.PodSpec{NodeName: node}})
	}
	c, requests := countingClient(g, pods)
	r := NewReader(c, "")
	for _, node := range nodes {
		objects, err := r.agentReader(t.Context(), r.management, client.ObjectKey{Name: "dev"}, node)("cni")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(objects.podsByNode[node]).To(ConsistOf(HaveField("Name", node)))
	}
	g.Expect(requests).To(Equal(map[string]int{"PodList": 3, "DaemonSetList": 1}), "the first Node needs its own Pods and the pending ones")
}

func TestSnapshotListsMetadataForASecondObject(t *testing.T) {
	g := NewWithT(t)
	keys, objects := scheduledFleet()
	c, requests := countingClient(g, objects)
	r := NewReader(c, "")
	get := func(key client.ObjectKey) (*metav1.PartialObjectMetadata, error) {
		o := metadataOf(&meta.RESTMapping{GroupVersionKind: kinds.Machine})
		return o, r.Client().Get(t.Context(), key, o)
	}

	for _, key := range keys {
		g.Expect(get(key)).To(HaveField("Name", key.Name))
	}
	_, err := get(client.ObjectKey{Namespace: "team-0", Name: "missing"})
	g.Expect(err).To(Satisfy(apierrors.IsNotFound))
	g.Expect(requests).To(Equal(map[string]int{"PartialObjectMetadata": 1, "PartialObjectMetadataList": 1}))
}
