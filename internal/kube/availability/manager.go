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

// Package availability keeps a missing CRD or RBAC permission from stopping the controllers that do not need it.
//
// controller-runtime waits for every informer before it starts any controller. [For] returns a manager that starts
// an informer only once its kind can be read, and holds back the kind's indexes and event handlers until then.
// Controllers therefore watch and index every kind without checking. In the meantime:
//
//   - An optional kind that is not installed has no objects.
//   - Reading any other kind returns an [Error], because objects may exist. MachinePools and MachineSets are the
//     exception: they appear to have no objects, because a pool that is not seen is left alone.
//
// Whenever the state of a kind changes, all objects are reconciled again.
package availability

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
)

// Manager is a controller-runtime manager whose cache and client tolerate unavailable kinds.
type Manager struct {
	manager.Manager
	kinds kinds
	probe func(context.Context, *kind) *Error
	// synced is true once the informers that were started with the manager have synced.
	synced atomic.Bool
}

// managers holds the Manager of each controller-runtime manager until it stops. A program can set up reconcilers
// one by one, and they must agree on the state of each kind. The key is the manager's Elected channel, which
// stays the same if a program wraps its manager.
var managers sync.Map

// For returns the Manager for mgr. The first call checks which kinds are available. For also replaces each of the
// given clients, which must read through the cache of mgr, with one that tolerates unavailable kinds.
func For(ctx context.Context, mgr manager.Manager, clients ...*client.Client) (*Manager, error) {
	known, found := managers.Load(mgr.Elected())
	if !found {
		p, err := newProber(mgr)
		if err != nil {
			return nil, err
		}
		m := &Manager{Manager: mgr, kinds: newKinds(), probe: p.probe}
		m.kinds.inParallel(func(k *kind) { m.check(ctx, k, time.Now()) })
		if err := mgr.Add(monitor{m}); err != nil {
			return nil, fmt.Errorf("monitoring the availability of APIs: %w", err)
		}
		known, _ = managers.LoadOrStore(mgr.Elected(), m)
	}

	m := known.(*Manager)
	for _, c := range clients {
		if _, guarded := (*c).(guardedClient); !guarded {
			*c = guardedClient{*c, m.kinds}
		}
	}
	return m, nil
}

// Reader makes the cache or client of a manager that was passed to [For] tolerate unavailable kinds. It returns
// any other reader unchanged.
func Reader(r client.Reader) client.Reader {
	for _, known := range managers.Range {
		if m := known.(*Manager); reflect.ValueOf(r).Comparable() && (r == m.Manager.GetCache() || r == m.Manager.GetClient()) {
			return m.GetCache()
		}
	}
	return r
}

// GetCache implements manager.Manager.
func (m *Manager) GetCache() cache.Cache { return guardedCache{m.Manager.GetCache(), m.kinds} }

// GetFieldIndexer implements manager.Manager.
func (m *Manager) GetFieldIndexer() client.FieldIndexer { return m.GetCache() }

// GetClient implements manager.Manager.
func (m *Manager) GetClient() client.Client { return guardedClient{m.Manager.GetClient(), m.kinds} }

// HasSynced reports whether the manager has finished waiting for its cache.
func (m *Manager) HasSynced() bool { return m.synced.Load() }

// Ready is a readiness check. It fails until the cache has synced, and while a required kind is unavailable.
func (m *Manager) Ready(*http.Request) error {
	// Cluster API's conversion webhook may be needed to fill the cache. It does not start until the runtime
	// extension is reachable, which requires a Ready Pod.
	mayWait := !feature.Gates.Enabled(feature.RuntimeExtension)
	for _, k := range m.kinds {
		if problem := k.currentProblem(); k.need == required && problem != nil && (mayWait || problem.state != failing) {
			return problem
		}
	}

	if mayWait && !m.HasSynced() {
		return errors.New("the cache has not synced")
	}
	return nil
}
