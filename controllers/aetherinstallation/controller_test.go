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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
)

// endless is a workload cluster that blocks until the context is done.
type endless struct{ clustercache.ClusterCache }

func (endless) GetRESTConfig(ctx context.Context, _ client.ObjectKey) (*rest.Config, error) {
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
		r := &Reconciler{Client: c, Renderer: renderer, Clusters: access.Clusters{ClusterCache: endless{}, Secrets: c}}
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
