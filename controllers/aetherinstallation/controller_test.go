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

package aetherinstallation

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// endless is a workload cluster that blocks until the context is done.
type endless struct{ workload.Connections }

func (endless) GetUncachedClient(ctx context.Context, _ client.ObjectKey) (client.Client, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestReconcileReportsClusterThatExhaustsTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		scheme := runtime.NewScheme()
		for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, clusterv1.AddToScheme, v1alpha1.AddToScheme} {
			g.Expect(add(scheme)).To(Succeed())
		}
		cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: "1"}}
		i := &v1alpha1.AetherInstallation{
			ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, OwnerReferences: []metav1.OwnerReference{
				{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: key.Name, UID: cluster.UID},
			}},
			Spec: v1alpha1.AetherInstallationSpec{ClusterName: key.Name},
		}
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(cluster, i).WithStatusSubresource(i).WithInterceptorFuncs(interceptor.Funcs{
			SubResourcePatch: func(ctx context.Context, c client.Client, name string, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
				if ctx.Err() != nil {
					return ctx.Err()
				}
				return c.SubResource(name).Patch(ctx, o, patch, options...)
			},
		}).Build()
		r := &Reconciler{Client: c, Renderer: renderer, Clusters: workload.Clusters{Connections: endless{}, Secrets: c}}
		for range 2 { // The first reconcile only sets the Paused condition.
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			_, err := r.Reconcile(ctx, ctrl.Request{NamespacedName: key})
			cancel()
			g.Expect(err).NotTo(HaveOccurred())
		}
		g.Expect(c.Get(t.Context(), key, i)).To(Succeed())
		g.Expect(conditions.GetReason(i, v1alpha1.AppliedCondition)).To(Equal(v1alpha1.ClusterUnreachableReason))
	})
}

// reachable is a healthy workload cluster.
type reachable struct {
	workload.Connections
	live client.Client
}

func (c reachable) GetUncachedClient(context.Context, client.ObjectKey) (client.Client, error) {
	return c.live, nil
}

func (reachable) Health(client.ObjectKey) connections.Health {
	return connections.Health{}
}

func TestReportOtherReleaseKeepsReportingFailures(t *testing.T) {
	const hash = "current"
	canary := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: agent.CanaryName}, Status: appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1}}
	canary.Spec.Template.Annotations = map[string]string{agentsAnnotation: hash}
	for name, row := range map[string]struct {
		taints    []string
		hasCanary bool
		reason    string
	}{
		"a release without a canary": {reason: v1alpha1.RunningReason},
		"a Node lost its agent":      {taints: []string{"batch"}, reason: v1alpha1.NodesLostAgentReason},
		"the canary is rejected":     {hasCanary: true, reason: v1alpha1.PodRejectedReason},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			rendered, err := renderer.Install(narrowTolerations)
			g.Expect(err).NotTo(HaveOccurred())
			ds := findAgents(rendered)
			ds.ResourceVersion, ds.Annotations[v1alpha1.SourceHashAnnotation] = "1", hash
			ds.Status = appsv1.DaemonSetStatus{DesiredNumberScheduled: 1, UpdatedNumberScheduled: 1, NumberAvailable: 1}
			inv := &inventory{members: map[string]client.Object{agentsID: cachedObject{Object: ds}, guardID: rendered[indexOf(rendered, guardID)]}}
			inv.parent = &corev1.ConfigMap{
				ObjectMeta: metav1.ObjectMeta{Namespace: parentKey.Namespace, Name: parentKey.Name, Labels: map[string]string{parentLabel: applySetID}},
				Data:       map[string]string{installedNodesKey: "a"},
			}
			remote := fake.NewClientBuilder().WithObjects(inv.parent, testNode("a", row.taints...))
			s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState()}
			if row.hasCanary {
				inv.members[canaryID] = cachedObject{Object: canary}
				s.state.diagnoses[agent.CanaryName] = diagnosis{cause: `a: plugin type="aether-cni" failed (add): full`, checkedAt: time.Now(), interval: time.Hour}
			}
			r := &Reconciler{Renderer: renderer, Clusters: workload.Clusters{Connections: reachable{live: remote.Build()}}}
			g.Expect(r.reportOtherRelease(t.Context(), s, inv)).To(Succeed())
			g.Expect(conditions.GetReason(s.installation, v1alpha1.AgentsReadyCondition)).To(Equal(row.reason))
		})
	}
}
