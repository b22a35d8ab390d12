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

package workload_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func connect(objects ...client.Object) *workload.Nodes {
	return workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{}, fake.NewClientBuilder().WithObjects(objects...).Build())
}

func TestDoClassifiesErrorsAndSkipsAClusterAfterATimeout(t *testing.T) {
	for name, row := range map[string]struct {
		err         error
		first, next workload.Outcome
	}{
		"success":                      {nil, workload.Done, workload.Done},
		"a write conflict":             {taints.ErrStale, workload.Waiting, workload.Done},
		"a management cluster timeout": {errors.Join(workload.ErrManagementCluster, context.DeadlineExceeded), workload.Waiting, workload.Done},
		"a rejected request":           {apierrors.NewBadRequest("denied"), workload.Refused, workload.Done},
		"rejected credentials":         {apierrors.NewUnauthorized(""), workload.Unreachable, workload.Done},
		"a timeout":                    {context.DeadlineExceeded, workload.Unreachable, workload.Unreachable},
	} {
		t.Run(name, func(t *testing.T) {
			g, n := NewWithT(t), connect()
			do := func(err error) workload.Outcome {
				return n.Do(t.Context(), reconcile.Request{}, &clusterv1.Cluster{}, func(context.Context) error { return err }).Outcome
			}
			g.Expect(do(row.err)).To(Equal(row.first))
			g.Expect(do(nil)).To(Equal(row.next))
		})
	}
}

// Each request takes 60% of the timeout, so no two would fit into one. The first list gets no answer at all.
func TestDoGivesEachRequestItsOwnTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, node := NewWithT(t), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}
		answerAfter := func(ctx context.Context, delay time.Duration) error {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(delay):
				return nil
			}
		}
		const slow = workload.RequestTimeout * 6 / 10
		n := workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{}, fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
			List: func(ctx context.Context, _ client.WithWatch, _ client.ObjectList, _ ...client.ListOption) error {
				return answerAfter(ctx, time.Hour)
			},
			Get: func(ctx context.Context, _ client.WithWatch, _ client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
				return answerAfter(ctx, slow)
			},
			Patch: func(ctx context.Context, _ client.WithWatch, _ client.Object, _ client.Patch, _ ...client.PatchOption) error {
				return answerAfter(ctx, slow)
			},
		}).Build())

		result := n.DoLive(t.Context(), reconcile.Request{}, &clusterv1.Cluster{}, func(ctx context.Context, live client.Client) error {
			began := time.Now()
			g.Expect(live.List(ctx, &corev1.PodList{})).To(MatchError(context.DeadlineExceeded))
			g.Expect(time.Since(began)).To(Equal(workload.RequestTimeout))

			key := client.ObjectKeyFromObject(node)
			return errors.Join(live.Get(ctx, key, node), live.Get(ctx, key, node), live.Patch(ctx, node, client.Merge))
		})
		g.Expect(result.Outcome).To(Equal(workload.Done))
	})
}

func TestDoBlamesNoFirewallUntilTheControlPlaneIsInitialized(t *testing.T) {
	const kubeconfig = `{clusters: [{name: a, cluster: {server: "https://a.example.com"}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod-kubeconfig"}, Data: map[string][]byte{"value": []byte(kubeconfig)}}
	withoutControlPlane := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod"}}
	starting := withoutControlPlane.DeepCopy()
	starting.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{Kind: "KubeadmControlPlane", Name: "prod"}
	initialized := starting.DeepCopy()
	initialized.Status.Initialization.ControlPlaneInitialized = new(true)

	g := NewWithT(t)
	afterTimeout := func(cluster *clusterv1.Cluster, secrets ...client.Object) string {
		n := workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(cluster), fake.NewClientBuilder().WithObjects(secrets...).Build())
		result := n.Do(t.Context(), reconcile.Request{}, cluster, func(context.Context) error { return context.DeadlineExceeded })
		g.Expect(result.Outcome).To(Equal(workload.Unreachable))
		return result.Message
	}
	g.Expect(afterTimeout(starting, secret)).To(Equal(
		"Workload cluster prod is unreachable: the control plane is not initialized yet. To see its progress, run `clusterctl describe cluster prod -n team`"))
	g.Expect(afterTimeout(starting)).To(ContainSubstring("Secret prod-kubeconfig does not exist"))
	g.Expect(afterTimeout(initialized, secret)).To(ContainSubstring("firewall"))
	g.Expect(afterTimeout(withoutControlPlane, secret)).To(ContainSubstring("firewall"))

	reconciles := workload.ControlPlaneInitialized().Update
	g.Expect(reconciles(event.UpdateEvent{ObjectOld: starting, ObjectNew: initialized})).To(BeTrue())
	g.Expect(reconciles(event.UpdateEvent{ObjectOld: initialized, ObjectNew: initialized})).To(BeFalse())
}

var ready = corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}

func TestWhyUnschedulableIsUnknownWithoutAConnection(t *testing.T) {
	g, n := NewWithT(t), connect(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Status: ready, Spec: corev1.NodeSpec{Unschedulable: true}})
	ask := func(node string) []any {
		why, known := n.WhyUnschedulable(client.ObjectKey{}, node)
		return []any{why, known}
	}
	g.Expect(ask("a")).To(HaveExactElements(HavePrefix("Node a is cordoned: run `kubectl uncordon a`"), true))
	g.Expect(ask("deleted")).To(HaveExactElements("Node deleted does not exist", true))
	n.Clusters.Connections = workloadtest.Connections{}
	g.Expect(ask("a")).To(HaveExactElements("", false))
}

func TestWhyUnschedulableCountsAStartupKey(t *testing.T) {
	const key = "example.com/prod-not-ready"
	n := connect(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Status: ready, Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: key, Effect: "NoSchedule"}}}})
	why, _ := n.WhyUnschedulable(client.ObjectKey{}, "a")
	NewWithT(t).Expect(why).To(Equal("Node a has the taint " + key))
}
