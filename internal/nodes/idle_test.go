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
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestBlocksShutdown(t *testing.T) {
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
		"nobody's":           {metav1.ObjectMeta{}, true},
		"a Job's":            {owned("Job"), true},
		"a DaemonSet's":      {owned("DaemonSet"), false},
		"a static one":       {metav1.ObjectMeta{Annotations: map[string]string{"kubernetes.io/config.mirror": "x"}}, false},
		"drains pass it by":  {labelled("skip"), false},
		"drains wait for it": {labelled("wait-completed"), true},
		"it was told to go":  {metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{}}, true},
	} {
		if blocksShutdown(&row.pod) != row.blocksShutdown {
			t.Errorf("%s: got %t", name, !row.blocksShutdown)
		}
	}
}

// newKeeper returns a Keeper that uses the given client for the declaration's workload cluster.
func newKeeper(remote client.Client, d *Declaration) *Keeper {
	return &Keeper{
		Clusters: workload.Clusters{
			ClusterCache: clustercache.NewFakeClusterCache(remote, d.clusterKey(), "test-nodes"), Controller: "test", Secrets: fake.NewClientBuilder().Build(),
		},
		APIReader: withDrainRules(),
		Recorder:  record.NewFakeRecorder(1),
		Requests:  func(client.ObjectKey) handler.MapFunc { return nil },
		limiter:   newClusterLimiter(1),
	}
}

// TestClose runs a sequence of idle checks on one Node.
func TestClose(t *testing.T) {
	g, now := NewWithT(t), time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	since := now.Add(-time.Second)
	var pods []metav1.PartialObjectMetadata
	var refusal error
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", UID: "1"}}
	remote := fake.NewClientBuilder().WithObjects(node).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*metav1.PartialObjectMetadataList).Items = pods
			return refusal
		},
	}).Build()
	d := newDeclaration()
	d.Machine.Status.NodeRef.Name = node.Name
	k := newKeeper(remote, d)
	checkIdle := func(after time.Duration) (again time.Duration, err error) {
		result, err := k.Close(t.Context(), reconcile.Request{}, d, since, now.Add(after))
		return result.RequeueAfter, err
	}

	g.Expect(checkIdle(0)).To(Equal(idlePollInterval))
	g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
	g.Expect(node.Spec.Taints).To(HaveExactElements(And(HaveField("Key", v1alpha1.ClosingTaint), HaveField("Effect", corev1.TaintEffectNoSchedule))))

	g.Expect(checkIdle(4 * time.Second)).To(Equal(6 * time.Second))
	g.Expect(d.Work).To(BeNil(), "a Pod may just be bound")

	pods = []metav1.PartialObjectMetadata{{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "b"}}, {ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "a"}}}
	g.Expect(checkIdle(10 * time.Second)).To(Equal(idlePollInterval))
	g.Expect(d.Work).To(Equal(&v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(since).Rfc3339Copy(), Pods: ptr.To[int32](2), Example: "jobs/a"}))

	pods, refusal = nil, apierrors.NewServiceUnavailable("overloaded")
	g.Expect(checkIdle(20 * time.Second)).Error().To(MatchError(refusal))
	g.Expect(d.Work).To(BeNil(), "no answer: not idle")

	refusal = nil
	g.Expect(checkIdle(30 * time.Second)).To(Equal(idlePollInterval))
	g.Expect(d.Work.Pods).To(HaveValue(BeZero()))

	pods = []metav1.PartialObjectMetadata{{}}
	g.Expect(checkIdle(40 * time.Second)).To(Equal(idlePollInterval))
	g.Expect(remote.Delete(t.Context(), node)).To(Succeed())
	g.Expect(checkIdle(50 * time.Second)).To(BeZero())
	g.Expect(d.Work.Pods).To(HaveValue(BeZero()), "a Node that was deleted is idle")
}
