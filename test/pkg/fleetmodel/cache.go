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

package fleetmodel

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// filledInformer is an informer that connects to nothing. The model writes to its store.
type filledInformer struct{ toolscache.SharedIndexInformer }

func (filledInformer) RunWithContext(context.Context) {}

func (filledInformer) HasSynced() bool { return true }

// startCache returns a controller-runtime cache with the manager's indexes, so that reads cost as much as in the real
// manager.
func startCache(ctx context.Context) (cache.Cache, error) {
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	for kind := range scheme.AllKnownTypes() {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	c, err := cache.New(&rest.Config{}, cache.Options{
		Scheme: scheme, Mapper: mapper,
		NewInformer: func(_ toolscache.ListerWatcher, o runtime.Object, _ time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
			return filledInformer{toolscache.NewSharedIndexInformer(&toolscache.ListWatch{}, o, 0, indexers)}
		},
	})
	if err != nil {
		return nil, err
	}
	go func() { utilruntime.Must(c.Start(ctx)) }()
	if !c.WaitForCacheSync(ctx) {
		return nil, ctx.Err()
	}
	return c, schedules.AddIndexes(ctx, c)
}

func (m *Model) storeOf(o client.Object) toolscache.Store {
	informer, err := m.cache.GetInformer(m.ctx, o)
	utilruntime.Must(err) // This fails only if the kind is not in the scheme.
	return informer.(filledInformer).GetStore()
}

// Apply stores an object that a user has created or edited. The model keeps the pointer.
func (m *Model) Apply(o client.Object) {
	o.SetGeneration(o.GetGeneration() + 1)
	m.write(o)
}

func (m *Model) write(o client.Object) {
	m.writes++
	o.SetResourceVersion(strconv.Itoa(m.writes))
	o.SetUID(cmp.Or(o.GetUID(), types.UID(o.GetResourceVersion())))
	utilruntime.Must(m.storeOf(o).Update(o))
}

// Delete removes an object at once.
func (m *Model) Delete(o client.Object) { utilruntime.Must(m.storeOf(o).Delete(o)) }
