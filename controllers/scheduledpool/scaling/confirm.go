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

package scaling

import (
	"context"
	"errors"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// errStale means that a write was skipped because the cache lags behind the API server.
var errStale = errors.New("the cached objects are out of date")

func isStale(err error) bool { return errors.Is(err, errStale) }

// staleRetry is the requeue delay after errStale. Not every change triggers a reconcile.
const staleRetry = time.Second

// confirmInputs reads the Cluster and the schedules of a pool from the API server, and returns errStale if the cache
// has missed an edit of a spec, a pause, a start or a stop.
// It precedes each removal, because the timers of a manager that was frozen or has lost its
// connection fire before its cache catches up. The resourceVersion of each write protects the pool and its Machines.
func (r *Reconciler) confirmInputs(ctx context.Context, o *decide.Observed) error {
	live := inputs.Live(r.Client, r.confirmations.Reader(r.APIReader)) // Concurrent reconciles share their requests.
	cluster, err := inputs.ReadCluster(ctx, live, o.Cluster.Namespace, o.Cluster.Name)
	if err != nil {
		return err
	}
	if cluster == nil || cluster.Generation != o.Cluster.Generation {
		return errStale
	}

	sources, err := r.readSources(ctx, live, cluster, o.Pool, o.Now)
	if err != nil {
		return err
	}
	if !slices.EqualFunc(sources, o.Sources, hasSameSpecAndState) {
		return errStale
	}
	return nil
}

// plan is the next step for a pool, with its inputs. It is zero if the pool must not be changed.
type plan struct {
	observed *decide.Observed
	step     decide.Step
}

// ConfirmDrain returns the present limit of a Machine's requested drain, or nil if that drain is no longer due. It decides again,
// because the request and the limit on the Machine can be from last night, and their update can fail. With withoutCache, it also
// reads the schedules from the API server. The result must not be modified.
func (r *Reconciler) ConfirmDrain(ctx context.Context, machine *clusterv1.Machine, withoutCache bool) (*shutdown.DrainLimit, error) {
	key := client.ObjectKey{Namespace: machine.Namespace, Name: machine.Labels[clusterv1.MachineDeploymentNameLabel]}
	current, err := r.plans.Get(ctx, key, memo.Freshness{}, func() (plan, error) {
		o, err := r.observe(ctx, ctrl.Request{NamespacedName: key}, pool.Of(&clusterv1.MachineDeployment{}))
		if o == nil {
			return plan{}, client.IgnoreNotFound(err)
		}
		return plan{o, decide.Next(o, time.Now())}, nil
	})
	if err != nil || !current.step.WantsDrainOf(machine.Name) {
		return nil, err
	}

	if withoutCache {
		err = r.confirmInputs(ctx, current.observed)
	}
	switch {
	case isStale(err):
		return nil, nil
	case err != nil:
		return nil, err
	default:
		return current.step.Shutdowns[machine.Name].DrainLimit, nil
	}
}

// hasSameSpecAndState ignores a changed Booking or override unless it activates or deactivates the schedule, or changes its
// drain timeout.
func hasSameSpecAndState(a, b sizing.Source) bool {
	return a.Revision == b.Revision &&
		a.Paused == b.Paused &&
		a.RequestedDrainTimeout == b.RequestedDrainTimeout &&
		a.State.Wants == b.State.Wants
}
