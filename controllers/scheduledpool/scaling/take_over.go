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
	"sync"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
)

// With takeOver, the schedule sets the size of a pool even if a tool writes it, as long as the admission policy in
// config/take-over is in effect. Without the policy, the pool is scheduled as if takeOver were not set.

// policyInterval is the manager's [Reconciler.PolicyInterval].
const policyInterval = 30 * time.Second

// isOrWasTakenOver reports whether the pool is taken over before or after a write, which must then leave the fields to their owners.
func isOrWasTakenOver(o *decide.Observed, d decide.Step) bool {
	return d.TakenOver || o.Current.TakenOver
}

// lastProbe holds the latest result of [ownership.PolicyApplies] for any pool.
type lastProbe struct {
	mu      sync.Mutex
	applies bool
	at      time.Time
}

// confirms reports whether the result is the given one, and younger than maxAge.
func (l *lastProbe) confirms(applies bool, now time.Time, maxAge time.Duration) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.applies == applies && now.Sub(l.at).Abs() < maxAge
}

func (l *lastProbe) record(applies bool, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.applies = applies
	l.at = now
}

// isTakeOverPolicyMissing reports whether the policy has no effect on a pool that needs it. Pools share a recent result, but only
// if it leaves them as they are, because a binding may cover only some of them. A failed check also leaves them as they are.
func (r *Reconciler) isTakeOverPolicyMissing(ctx context.Context, o *decide.Observed) bool {
	if !o.DependsOnPolicy() {
		return false
	}

	expected := o.Current.TakenOver || !o.Pool.WasScheduled()
	if r.lastProbe.confirms(expected, r.Clock.Now(), r.PolicyInterval/2) {
		return !expected
	}

	applies, err := r.probePolicy(ctx, o.Pool)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Could not check the admission policy for takeOver", "error", err.Error())
		return !expected
	}
	return !applies
}

// confirmPolicy precedes the writes that a tool would undo without the policy. It returns errStale if that is missing.
func (r *Reconciler) confirmPolicy(ctx context.Context, o *decide.Observed, d decide.Step) error {
	begins := d.TakenOver && !o.Current.TakenOver
	shrinks := d.TakenOver && (d.Replicas < o.Current.Replicas || !d.Size().Covers(o.Current.Size()))
	if !begins && !shrinks {
		return nil
	}
	applies, err := r.probePolicy(ctx, o.Pool)
	if err == nil && !applies {
		return errStale
	}
	return err
}

func (r *Reconciler) probePolicy(ctx context.Context, p pool.Pool) (bool, error) {
	applies, err := ownership.PolicyApplies(ctx, r.Client, p)
	if err == nil {
		r.lastProbe.record(applies, r.Clock.Now())
	}
	return applies, err
}
