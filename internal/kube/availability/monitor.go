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

package availability

import (
	"cmp"
	"context"
	"reflect"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

const (
	// retryInterval is the time between checks of an unavailable kind.
	retryInterval = 5 * time.Second
	// recheckInterval is the time between checks of an available kind, if the cache reports no errors.
	recheckInterval = time.Minute
	// standbyInterval is the time between checks of a kind that a standby replica may not be watching.
	standbyInterval = 10 * time.Minute
	// informerBackoff is the longest time that a failing informer waits before it lists its objects again.
	informerBackoff = time.Minute
)

var apiState = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Namespace: "caap5spot",
	Name:      "api_state",
	Help:      "Always 1. The state label reports whether the manager can read a resource of the management cluster: Available, NotInstalled, Forbidden or Failing.",
}, []string{"resource", "state"})

func init() { metrics.Registry.MustRegister(apiState) }

// monitor repeats the checks on every replica. The manager starts it after the cache has synced.
type monitor struct{ of *Manager }

func (monitor) NeedLeaderElection() bool { return false }

func (r monitor) Start(ctx context.Context) error {
	m := r.of
	m.synced.Store(true)
	m.kinds.inParallel(func(k *kind) {
		for {
			select {
			case <-ctx.Done():
				return
			case <-k.nextCheck(m.Manager.GetCache()):
			case <-k.nextStandbyCheck(m.Elected()):
			}
			m.check(ctx, k, time.Now())
		}
	})
	return nil
}

// nextCheck returns a channel that has an element when the kind must be checked. A working informer needs no check.
func (k *kind) nextCheck(c cache.Cache) <-chan time.Time {
	k.mu.RLock()
	defer k.mu.RUnlock()
	if k.problem != nil || !k.differsSince.IsZero() {
		return time.After(retryInterval)
	}
	if scoped, is := c.(*scopedCache); is {
		return scoped.failuresOf(reflect.TypeOf(k.object).String())
	}
	return time.After(recheckInterval) // An embedding program has built its own cache.
}

// nextStandbyCheck is like nextCheck for a kind that has no informer yet to report an error. Before the election, only
// an index starts one.
func (k *kind) nextStandbyCheck(elected <-chan struct{}) <-chan time.Time {
	hasIndex := false
	for range k.indexes.Range {
		hasIndex = true
	}

	if hasIndex {
		return nil
	}
	select {
	case <-elected:
		return nil
	default:
		return time.After(standbyInterval)
	}
}

// check updates the state of a kind, and announces a change to the user and the controllers.
func (m *Manager) check(ctx context.Context, k *kind, now time.Time) {
	before := stateOf(k.currentProblem())
	k.update(ctx, m.probe(ctx, k), now)
	problem, resource := k.currentProblem(), k.resource().GroupResource().String()
	apiState.WithLabelValues(resource, stateOf(problem)).Set(1)
	if stateOf(problem) == before {
		return
	}

	apiState.DeleteLabelValues(resource, before)
	log := m.GetLogger().WithValues("resource", resource)
	if problem != nil {
		log.Error(problem, "An API is unavailable, so the features that need it are disabled")
	} else {
		log.Info("An API has become available, so the features that need it are enabled")
	}
	m.kinds.inParallel(func(k *kind) {
		if err := k.replay(ctx, m.GetCache()); Ignore(err) != nil && ctx.Err() == nil {
			log.Error(err, "Failed to reconcile objects again, so they wait for the next resync", "kind", k.gvk().Kind)
		}
	})
}

// update applies the result of a probe, and makes the postponed calls if the kind has become available.
func (k *kind) update(ctx context.Context, found *Error, now time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	// Only the first probe can result in Failing. Later, an outage of the API server changes nothing.
	if checked := k.wasAvailable || k.problem != nil; checked && (stateOf(found) == failing || stateOf(found) == stateOf(k.problem)) {
		k.differsSince = time.Time{}
		return
	}
	if k.wasAvailable {
		delay := retryInterval // An API server that has just started can deny requests for a moment.
		if found == nil {
			delay = informerBackoff + retryInterval // The cache is outdated until its informer has recovered.
		}
		if k.differsSince = cmp.Or(k.differsSince, now); now.Sub(k.differsSince) < delay {
			return
		}
	}

	for ; found == nil && len(k.postponed) > 0; k.postponed = k.postponed[1:] {
		if err := k.postponed[0](ctx); err != nil {
			k.problem = &Error{k, failing, err}
			return
		}
	}
	k.problem = found
	k.differsSince = time.Time{}
	k.wasAvailable = k.wasAvailable || found == nil
}

// replay passes all objects of the kind to the controllers that watch it, as a restart would.
func (k *kind) replay(ctx context.Context, c client.Reader) error {
	k.mu.RLock()
	handlers := k.handlers
	k.mu.RUnlock()
	if len(handlers) == 0 {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, recheckInterval)
	defer cancel()
	list := k.list.DeepCopyObject().(client.ObjectList)
	if err := c.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	return meta.EachListItem(list, func(o runtime.Object) error {
		for _, h := range handlers {
			h.OnAdd(o, false)
		}
		return nil
	})
}
