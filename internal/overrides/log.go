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

package overrides

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// LogChange logs the start, the change and the end of a Booking or override of the subject, such as "pool". It names the
// user of a request that creates or deletes no Machine, for example one that skips a window.
//
// stored and next are the versions of the condition that reports the request. Both may be nil. values returns the keys
// and values of the line, which must include those of a [schedule.Cause].
func LogChange(ctx context.Context, subject string, stored, next *metav1.Condition, values func() []any) {
	if next == nil {
		return
	}

	previous := ptr.Deref(stored, metav1.Condition{})
	involvesRequest := schedule.IsRequested(previous.Reason) || schedule.IsRequested(next.Reason)
	changes := previous.Reason != next.Reason || previous.Message != status.Message(next.Message)
	if involvesRequest && changes {
		ctrl.LoggerFrom(ctx).Info("A Booking or override of the "+subject+" began, changed or ended", values()...)
	}
}
