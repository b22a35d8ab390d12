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

package inputs

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// SharedObjects holds a SharedSchedule and the other objects that determine when it is active.
type SharedObjects struct {
	SharedSchedule *v1alpha1.SharedSchedule
	// Others holds the SharedSchedules listed in spec.exceptionsFrom.
	Others schedule.Shared
	// Override is the ScheduleOverride of the SharedSchedule, or nil if there is none.
	Override *v1alpha1.ScheduleOverride
	// unreadable explains why overrides or SharedSchedules may be missing from these objects. It is usually empty.
	unreadable string
}

// ReadSharedSchedule fetches the ScheduleOverride of s and the SharedSchedules that s references.
func ReadSharedSchedule(ctx context.Context, c client.Reader, s *v1alpha1.SharedSchedule) (SharedObjects, error) {
	o := SharedObjects{SharedSchedule: s, Others: schedule.Shared{}}
	err := ReadShared(ctx, c, s.Spec, s.Namespace, o.Others)
	if err == nil {
		o.Override, err = ReadOverride(ctx, c, s)
	}
	o.unreadable, err = availability.Split(err)
	return o, err
}

// Plan returns the compiled SharedSchedule and all validation errors in its spec. An object that
// references the SharedSchedule follows this compiled schedule, unless it adds its own exceptions or
// ScheduleOverride.
func (o SharedObjects) Plan() (*schedule.Plan, field.ErrorList) {
	return schedule.NewPlan(schedule.Inputs{
		Own: o.SharedSchedule.Spec, Namespace: o.SharedSchedule.Namespace, Shared: o.Others, Override: o.Override, Halt: unreadableState(o.unreadable),
	}, field.NewPath("spec"))
}

// ReadShared fetches the SharedSchedules that spec references, directly or indirectly, and adds them to
// the "known" map. It skips those that are already in the map or do not exist. A reference without a
// namespace uses the given namespace.
func ReadShared(ctx context.Context, c client.Reader, spec v1alpha1.Schedule, namespace string, known schedule.Shared) error {
	for _, key := range schedule.References(spec, namespace) {
		if known[key] != nil {
			continue
		}
		shared := &v1alpha1.SharedSchedule{}
		switch err := c.Get(ctx, key, shared); {
		case err == nil:
			known[key] = shared
		case !apierrors.IsNotFound(err) && !isUnwatchedNamespace(err):
			return fmt.Errorf("reading SharedSchedule %s: %w", key, err)
		}
	}

	if spec.Ref == nil {
		return nil
	}

	shared := known[schedule.ReferenceKey(*spec.Ref, namespace)]
	if shared == nil {
		return nil
	}
	return ReadShared(ctx, c, v1alpha1.Schedule{ExceptionsFrom: shared.Spec.ExceptionsFrom}, shared.Namespace, known)
}

// isUnwatchedNamespace reports whether err comes from reading a namespace that the manager does not watch. It
// matches the error text, because the controller-runtime cache has no error type for this case.
func isUnwatchedNamespace(err error) bool {
	return strings.Contains(err.Error(), "unknown namespace for the cache")
}
