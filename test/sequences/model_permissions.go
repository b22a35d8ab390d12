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

package sequences

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
)

// unreadable marks the kinds for which the manager has lost its permissions.
type unreadable struct{ bookings, overrides bool }

func (s *Sequence) toggleBookingPermission() {
	s.toggle("forbid the manager to read Bookings", "let the manager read Bookings", func(s *Setup) *bool { return &s.unreadable.bookings })
}

func (s *Sequence) toggleOverridePermission() {
	s.toggle("forbid the manager to read overrides", "let the manager read overrides", func(s *Setup) *bool { return &s.unreadable.overrides })
}

// lacksInputs reports whether the manager cannot read objects that may keep the pool running. The override of a
// disabled schedule has no effect.
func (s Setup) lacksInputs() bool {
	enabled := s.enabled()
	hasScheduledPool := [variableSlot]spec(enabled[:variableSlot]) != [variableSlot]spec{}
	lacksOverrides := s.unreadable.overrides && hasScheduledPool
	return !s.controlPlane && (s.unreadable.bookings || lacksOverrides)
}

// managerClient is the store with the manager's current permissions.
type managerClient struct {
	*store
	unreadable *unreadable
}

func (c managerClient) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	_, isOverride := into.(*v1alpha1.ScheduleOverride)
	if isOverride && c.unreadable.overrides {
		return availability.Forbidden(into)
	}
	return c.store.Get(ctx, key, into, options...)
}

func (c managerClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	_, isBookings := list.(*v1alpha1.BookingList)
	if isBookings && c.unreadable.bookings {
		return availability.Forbidden(list)
	}
	return c.store.List(ctx, list, options...)
}
