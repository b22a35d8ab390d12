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

package overview

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// This file dates a change on which the manager has not acted: it is the latest transition, or edit of an input.

// changes collects times.
type changes []time.Time

func (c *changes) addEdit(o metav1.Object) { *c = append(*c, fields.EditedAt(o)) }

func (c *changes) addInputs(shared schedule.Shared, bookings []*v1alpha1.Booking, overrides ...*v1alpha1.ScheduleOverride) {
	for _, s := range shared {
		if s != nil {
			c.addEdit(s)
		}
	}

	for _, b := range bookings {
		c.addEdit(b)
	}
	for _, o := range overrides {
		if o != nil {
			*c = append(*c, fields.WrittenAt(o)) // Repeating an override changes only an annotation.
		}
	}
}

func lastChangeOfMachine(objects inputs.Objects, state schedule.State) time.Time {
	all := changes{state.Since}
	all.addEdit(objects.ScheduledMachine)
	all.addInputs(objects.Shared, objects.Bookings, objects.Override, objects.SharedOverride)
	return instants.Latest(all...)
}

func (b *builder) lastChangeOfPool(ctx context.Context, p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision, schedules []*v1alpha1.ScheduledPool) time.Time {
	all := changes{d.LastChange()}
	all.addEdit(p)
	all.addEdit(cluster)
	all.addInputs(nil, d.Bookings())
	for _, sp := range schedules {
		objects, _ := inputs.ReadPool(ctx, b.reader, sp) // The decision has read the same objects.
		all.addEdit(sp)
		all.addInputs(objects.Shared, nil, objects.Override, objects.SharedOverride)
	}
	return instants.Latest(all...)
}
