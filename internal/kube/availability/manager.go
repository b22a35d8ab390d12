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

// For returns a Manager that wraps mgr, after it has checked which kinds are available. If mgr is a Manager already,
// For returns it.
func For(ctx context.Context, mgr manager.Manager) (*Manager, error) {
	if m, isWrapped := mgr.(*Manager); isWrapped {
		return m, nil
	}

	p, err := newProber(mgr)
	if err != nil {
		return nil, err
	}

	m := &Manager{Manager: mgr, kinds: newKinds(), probe: p.probe}
	m.kinds.inParallel(func(k *kind) { m.check(ctx, k, time.Now()) })
	if err := mgr.Add(monitor{m}); err != nil {
		return nil, fmt.Errorf("monitoring the availability of APIs: %w", err)
	}
	return m, nil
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
