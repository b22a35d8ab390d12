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

package guard

import (
	"context"
	"errors"
	"net/http"
	"sync"

	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Reconciler adds the startup taint to Nodes that have no Ready agent. It removes its own taint from
// Nodes that the agent DaemonSet no longer targets.
type Reconciler struct {
	// Clock measures grace periods and requeue delays. Production code uses the real clock.
	Clock clock.WithTicker
	// MaxClosed is the number of tainted Nodes at which the guard stops tainting Nodes whose agent is
	// missing. New and rebooted Nodes are tainted regardless. If nil, replica.DefaultMaxClosed is used.
	MaxClosed *replica.Share

	// client reads from the cache. live reads directly from the API server.
	client   client.Client
	live     client.Reader
	recorder record.EventRecorder
	// elected is closed when this replica becomes the leader. The process exits if it loses leadership.
	elected <-chan struct{}
	// initMu makes the other workers wait while one worker runs the initial evaluation of all Nodes. That
	// evaluation misses no Node, because workers start only after the event handlers have seen every existing
	// Node.
	initMu  sync.Mutex
	replica replica.Replica
}

// Reconcile evaluates one Node and adds or removes the startup taint if needed.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if err := r.initialize(ctx); err != nil {
		return ctrl.Result{}, err
	}

	requeueAfter, err := r.replica.Reconcile(ctx, host{r}, req.Name, r.Clock.Now())
	return ctrl.Result{RequeueAfter: requeueAfter}, err
}

// initialize evaluates every Node once before any Node is tainted.
func (r *Reconciler) initialize(ctx context.Context) error {
	r.initMu.Lock()
	defer r.initMu.Unlock()

	if r.replica.Store.Initialized.Load() {
		return nil
	}
	if err := r.replica.History.Load(ctx, r.live); err != nil {
		// Continue without the stored list of Nodes that have had a Ready agent. The list only affects Nodes that
		// are older than the agent DaemonSet.
		ctrl.LoggerFrom(ctx).Error(err, "Failed to load which Nodes have had a Ready agent; will retry")
	}

	nodes := lists.Map(r.allNodeRequests(ctx), func(request ctrl.Request) string { return request.Name })
	return r.replica.Initialize(ctx, host{r}, nodes, r.Clock.Now())
}

// Ready is a readiness check that passes once the guard has evaluated all Nodes. It keeps a rolling
// update from replacing a working replica with one that has no state yet.
func (r *Reconciler) Ready(*http.Request) error {
	if !r.replica.Store.Initialized.Load() {
		return errors.New("the guard has not finished its initial evaluation of the Nodes")
	}
	return nil
}
