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

package workload

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// SameName is a MapFunc for a controller that reconciles Clusters, or objects that have the name of their Cluster.
func SameName(_ context.Context, cluster client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(cluster)}}
}

// OfKubeconfig turns a MapFunc for Clusters into a MapFunc for their kubeconfig Secrets. The Cluster passed to
// ofCluster has only its name and namespace set.
func OfKubeconfig(ofCluster handler.MapFunc) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		name, purpose, err := secret.ParseSecretName(o.GetName())
		if err != nil || purpose != secret.Kubeconfig {
			return nil
		}
		return ofCluster(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: name}})
	}
}

// KubeconfigChanged filters out Secret updates that do not change the data. A change of the data needs a
// reconcile, because conditions report problems with the kubeconfig.
func KubeconfigChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return !equality.Semantic.DeepEqual(e.ObjectOld.(*corev1.Secret).Data, e.ObjectNew.(*corev1.Secret).Data)
	}}
}

// ControlPlaneInitialized accepts only the Cluster updates that change [capi.AwaitsControlPlane]. They need a reconcile,
// because conditions name other causes before the control plane is initialized.
func ControlPlaneInitialized() predicate.Predicate {
	changed := predicate.NewPredicateFuncs(func(client.Object) bool { return false })
	changed.UpdateFunc = func(e event.UpdateEvent) bool {
		return capi.AwaitsControlPlane(e.ObjectOld.(*clusterv1.Cluster)) != capi.AwaitsControlPlane(e.ObjectNew.(*clusterv1.Cluster))
	}
	return changed
}
