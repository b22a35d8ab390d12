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
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Events expire and Bookings are deleted, so only the log can explain an earlier size. docs/monitoring.md has the query.

// causeOf completes the cause of a decision with the stops, the edit and the ended request that led to it.
func causeOf(o *decide.Observed, d decide.Step) schedule.Cause {
	cause := schedule.Cause{Text: d.Cause}
	deciding := o.Target.Deciding
	if d.FollowsSchedule {
		cause.Request = deciding.Plan().RequestAt(o.Now, deciding.State)
	}

	for _, s := range o.Target.Sources {
		isOtherStop := s.Name != deciding.Name && s.State.Reason == v1alpha1.OverriddenOffReason
		if isOtherStop && d.Replicas <= o.Current.Replicas {
			cause = cause.And(s.String() + ": " + s.State.Message)
			cause.Request = cmp.Or(cause.Request, s.Plan().RequestAt(o.Now, s.State))
		}
	}

	edit := d.LastEdit()
	if edit != "" {
		cause = cause.And("Last edit: " + edit)
	}

	return cause.After(conditions.Get(o.Pool, pool.ReplicasScheduledCondition), deciding.State.Message)
}

// logWrite logs a write to the pool. It adds the cause if the size changes. It also does so after an edit and when a
// grace period begins, because an edit or a cancelled Booking is no longer known when the pool shrinks later.
func logWrite(ctx context.Context, o *decide.Observed, d decide.Step) {
	values := []any{"before", o.Current.Replicas, "now", d.Replicas}
	resizes := d.Replicas != o.Current.Replicas || d.Bounds != o.Current.Bounds
	message := "Updated the pool"
	switch {
	case startsGracePeriod(o.Current, d.State):
		message = "Started the grace period of the pool"
		values = append(values, causeOf(o, d).LogValues()...)
	case resizes || d.NewEdit() != "":
		values = append(values, causeOf(o, d).LogValues()...)
	}
	ctrl.LoggerFrom(ctx).Info(message, append(values, "annotations", d.Annotations())...)
}

func startsGracePeriod(before, after sizing.State) bool {
	if after.GracePeriod == nil || after.GracePeriod.Start.IsZero() {
		return false
	}
	return before.GracePeriod == nil || !before.GracePeriod.Start.Equal(after.GracePeriod.Start)
}

// logRequestChange logs a change of the Booking or override that decides the size.
func logRequestChange(ctx context.Context, o *decide.Observed, d decide.Step, next *metav1.Condition) {
	overrides.LogChange(ctx, "pool", conditions.Get(o.Pool, pool.ReplicasScheduledCondition), next, func() []any {
		return append([]any{"now", d.Replicas}, causeOf(o, d).LogValues()...)
	})
}
