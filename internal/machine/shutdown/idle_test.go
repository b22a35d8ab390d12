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

package shutdown

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestOnlyWorkloadPodsBlockAnIdleShutdown(t *testing.T) {
	owned := func(kind string) metav1.ObjectMeta {
		return metav1.ObjectMeta{OwnerReferences: []metav1.OwnerReference{{Kind: kind, Controller: ptr.To(true)}}}
	}
	labelled := func(value string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Labels: map[string]string{"cluster.x-k8s.io/drain": value}}
	}
	for name, row := range map[string]struct {
		pod            metav1.ObjectMeta
		blocksShutdown bool
	}{
		"a Pod without an owner":         {metav1.ObjectMeta{}, true},
		"a Job Pod":                      {owned("Job"), true},
		"a DaemonSet Pod":                {owned("DaemonSet"), false},
		"a static Pod":                   {metav1.ObjectMeta{Annotations: map[string]string{"kubernetes.io/config.mirror": "x"}}, false},
		"a Pod that the drain skips":     {labelled("skip"), false},
		"a Pod that the drain waits for": {labelled("wait-completed"), true},
		"a terminating Pod":              {metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{}}, true},
	} {
		if blocksShutdown(&row.pod) != row.blocksShutdown {
			t.Errorf("%s: got %t", name, !row.blocksShutdown)
		}
	}
}

func newNode(remote client.Client, rules ...string) Node {
	machine := &clusterv1.Machine{}
	machine.Status.NodeRef.Name = "node"
	return Node{
		Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{}, remote), APIReader: withDrainRules(rules...), Lists: &Lists{}, Recorder: &record.FakeRecorder{},
		Object: machine, Cluster: &clusterv1.Cluster{}, Machine: machine, Taint: v1alpha1.ClosingTaint,
	}
}

func TestCloseCountsPodsOnlyAfterTheTaintHasTakenEffect(t *testing.T) {
	var pods []metav1.PartialObjectMetadata
	var refusal error
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", UID: "1"}}
	remote := fake.NewClientBuilder().WithObjects(node).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*metav1.PartialObjectMetadataList).Items = pods
			return refusal
		},
	}).Build()
	g, n, work := NewWithT(t), newNode(remote), Work{}
	closeAfter := func(seconds time.Duration) (result workload.Result) {
		work, result = n.Close(t.Context(), noon.Add(seconds*time.Second))
		return result
	}
	nodeTaints := func() []corev1.Taint {
		g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		return node.Spec.Taints
	}

	g.Expect(closeAfter(0).Requeue()).To(HaveField("RequeueAfter", idlePollInterval))
	g.Expect(nodeTaints()).To(HaveExactElements(And(HaveField("Key", v1alpha1.ClosingTaint), HaveField("Effect", corev1.TaintEffectNoSchedule))))
	g.Expect(closeAfter(4).RetryAfter).To(Equal(6 * time.Second))
	g.Expect(work).To(BeZero(), "the scheduler may be binding a Pod")

	pods = []metav1.PartialObjectMetadata{{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "b"}}, {ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "a"}}}
	g.Expect(closeAfter(10).RetryAfter).To(Equal(idlePollInterval))
	g.Expect(work).To(Equal(Work{Pods: ptr.To[int32](2), Example: "jobs/a"}))

	pods, refusal = nil, apierrors.NewServiceUnavailable("overloaded")
	g.Expect(closeAfter(20)).To(And(HaveField("Outcome", workload.Refused), HaveField("Message", HaveSuffix("overloaded"))))
	g.Expect(work).To(BeZero(), "a Node whose Pods are unknown is busy")

	refusal = nil
	closeAfter(30)
	g.Expect(work.Pods).To(HaveValue(BeZero()))

	g.Expect(n.Reopen(t.Context()).Outcome).To(Equal(workload.Done))
	g.Expect(nodeTaints()).To(BeEmpty())

	pods = []metav1.PartialObjectMetadata{{}}
	g.Expect(remote.Delete(t.Context(), node)).To(Succeed())
	g.Expect(closeAfter(40).Requeue()).To(BeZero())
	g.Expect(work.Pods).To(HaveValue(BeZero()), "a deleted Node is idle")
}

func TestCountUnlinkedFindsThePodsUnderEachName(t *testing.T) {
	remote := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			switch node, _ := (&client.ListOptions{}).ApplyOptions(options).FieldSelector.RequiresExactMatch("spec.nodeName"); node {
			case "busy":
				list.(*metav1.PartialObjectMetadataList).Items = []metav1.PartialObjectMetadata{{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "a"}}}
			case "unreadable":
				return apierrors.NewServiceUnavailable("overloaded")
			}
			return nil
		},
	}).Build()
	count := func(names ...string) Work {
		work, _ := newNode(remote).CountUnlinked(t.Context(), noon, names)
		return work
	}

	g := NewWithT(t)
	g.Expect(count("empty")).To(Equal(Work{Pods: ptr.To[int32](0)}))
	g.Expect(count("empty", "busy", "missing")).To(Equal(Work{Pods: ptr.To[int32](1), Example: "jobs/a"}))
	g.Expect(count("empty", "unreadable")).To(BeZero(), "a Node whose Pods are unknown is busy")
}

func TestIdleChecksShareDrainRulesForOnePollInterval(t *testing.T) {
	g, n := NewWithT(t), newNode(nil, "{metadata: {name: a}}")
	g.Expect(n.readDrainRules(t.Context(), noon)).To(HaveLen(1))
	n.APIReader = withDrainRules()
	g.Expect(n.readDrainRules(t.Context(), noon.Add(idlePollInterval-time.Second))).To(HaveLen(1))
	g.Expect(n.readDrainRules(t.Context(), noon.Add(idlePollInterval))).To(BeEmpty())
}
