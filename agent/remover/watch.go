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

package remover

import (
	"net/http"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// ManagerOptions returns options for a manager that caches only one Node and one Pod, because an agent
// runs on every node and cluster-wide watches would overload the API server. The REST mapper is
// static, so that the manager can be created while the API server is unreachable.
func ManagerOptions(node, pod string) ctrl.Options {
	scheme := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(scheme))
	return ctrl.Options{
		Scheme: scheme,
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) {
			mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{corev1.SchemeGroupVersion})
			mapper.Add(corev1.SchemeGroupVersion.WithKind("Node"), meta.RESTScopeRoot)
			mapper.Add(corev1.SchemeGroupVersion.WithKind("Pod"), meta.RESTScopeNamespace)
			mapper.Add(corev1.SchemeGroupVersion.WithKind("Event"), meta.RESTScopeNamespace)
			return mapper, nil
		},
		Cache: cache.Options{
			ReaderFailOnMissingInformer: true,
			ByObject: map[client.Object]cache.ByObject{
				&corev1.Node{}: {Field: nameSelector(node)},
				&corev1.Pod{}:  {Namespaces: map[string]cache.Config{agent.Namespace: {FieldSelector: nameSelector(pod)}}},
			},
		},
	}
}

func nameSelector(name string) fields.Selector {
	return fields.OneTermEqualSelector("metadata.name", name)
}

// startupTaintPredicate drops Node updates in which neither version has the startup taint. It passes
// updates in which both have it, because an interrupted watch may have missed a removal in between.
// Create events always pass, so that the agent also learns that a Node started out untainted.
func startupTaintPredicate() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return gate.Tainted(e.ObjectOld.(*corev1.Node)) || gate.Tainted(e.ObjectNew.(*corev1.Node))
	}}
}

// readyAgentPredicate passes only events for a Ready agent Pod. Other Pod events cannot lead to a
// taint removal, and Reconcile checks readiness again before each removal.
func readyAgentPredicate() predicate.Predicate {
	return predicate.NewPredicateFuncs(func(o client.Object) bool { return isReadyAgent(o.(*corev1.Pod)) })
}
