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

package risks

import (
	"context"
	"fmt"
	"sync"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// The admission policy for takeOver saves a tool's size before any validation sees it. This file checks that size, so
// that a pool reports in the evening that it cannot wake with it.

// ownSizeRisk explains why the pool's own size cannot work, or returns "".
func ownSizeRisk(o *decide.Observed) string {
	own := o.Scheduled.Own
	_, hasValidBounds := own.Bounds.Size()
	switch {
	case !returnsToOwnSize(o):
		return ""
	case own.Bounds.Exist() && !hasValidBounds:
		return fmt.Sprintf("The pool's own autoscaler bounds have the minimum %q and the maximum %q, which the cluster-autoscaler rejects: %s",
			own.Bounds.Min, own.Bounds.Max, howToSetOwnBounds(o))
	case o.Rejection != "":
		return fmt.Sprintf("The pool cannot return to its own size of %s: change that size in the pool's manifest, or allow it. "+
			"The API server rejects it with this error: %s", own.Describe(), o.Rejection)
	default:
		return ""
	}
}

// returnsToOwnSize reports whether the schedules give the pool its own size at some times.
func returnsToOwnSize(o *decide.Observed) bool { return o.Target.Hibernates || o.Target.Own }

// howToSetOwnBounds names annotations, and not the manifest, because Helm 3 does not send an unchanged bound again.
func howToSetOwnBounds(o *decide.Observed) string {
	if o.Current.Saved.Bounds != nil {
		return fmt.Sprintf(`set the annotation %s to the bounds that the pool should have, such as {"min":"1","max":"4"}`, sizing.SavedBoundsAnnotation)
	}
	return fmt.Sprintf("correct the annotations %s and %s on the pool", clusterv1.AutoscalerMinSizeAnnotation, clusterv1.AutoscalerMaxSizeAnnotation)
}

// hasUnvalidatedSize reports whether the policy may have saved a size that the pool will return to.
func hasUnvalidatedSize(o *decide.Observed) bool {
	own := o.Scheduled.Own
	isHeld := own.Replicas != o.Current.Replicas || own.Bounds != o.Current.Bounds
	return o.Current.TakenOver && returnsToOwnSize(o) && isHeld
}

// sizeCheck is the result of [ownership.CheckSize] for a size.
type sizeCheck struct {
	replicas  int32
	bounds    sizing.Bounds
	rejection string
	// repeatAt is zero if the API server has accepted the size.
	repeatAt time.Time
}

func (c sizeCheck) isOf(size sizing.State) bool {
	return c.replicas == size.Replicas && c.bounds == size.Bounds
}

// PoolKey identifies a pool of either kind.
type PoolKey struct {
	Kind string
	client.ObjectKey
}

// SizeChecks holds the latest check of each pool that a schedule holds at another size.
type SizeChecks struct {
	Client client.Writer
	latest sync.Map // From PoolKey to sizeCheck.
}

// Rejection returns the error with which the API server would reject the pool's own size, or "". It sends one dry run
// for each size, and repeats it every LookupInterval until the size is accepted.
func (s *SizeChecks) Rejection(ctx context.Context, o *decide.Observed) string {
	key := PoolKey{o.Pool.Kind(), client.ObjectKeyFromObject(o.Pool)}
	if !hasUnvalidatedSize(o) {
		s.Forget(key)
		return ""
	}

	own := o.Scheduled.Own
	stored, _ := s.latest.Load(key)
	check, found := stored.(sizeCheck)
	if !found || !check.isOf(own) {
		check = sizeCheck{replicas: own.Replicas, bounds: own.Bounds, repeatAt: o.Now}
	}
	if check.repeatAt.IsZero() || o.Now.Before(check.repeatAt) {
		return check.rejection
	}

	check = s.repeat(ctx, o, check)
	s.latest.Store(key, check)
	return check.rejection
}

// repeat sends the dry run. If that fails for another reason than the size, the previous result stays.
func (s *SizeChecks) repeat(ctx context.Context, o *decide.Observed, check sizeCheck) sizeCheck {
	rejection, err := ownership.CheckSize(ctx, s.Client, o.Pool, o.Scheduled.Own)
	check.repeatAt = o.Now.Add(LookupInterval)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Could not check the size to which the pool returns", "error", err.Error())
		return check
	}

	check.rejection = rejection
	if rejection == "" {
		check.repeatAt = time.Time{}
	}
	return check
}

// Forget drops the check of a pool.
func (s *SizeChecks) Forget(key PoolKey) {
	s.latest.Delete(key)
}
