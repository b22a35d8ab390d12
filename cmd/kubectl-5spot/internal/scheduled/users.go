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

package scheduled

import (
	"cmp"
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// FindUsers lists the objects that reference a SharedSchedule in ref (members), or only in exceptionsFrom (importers).
// If it returns an error, the lists may be incomplete.
func FindUsers(ctx context.Context, management live.Reader, shared client.ObjectKey) (members, importers []selection.Ref, incomplete error) {
	management.Prefetch(ctx, metav1.NamespaceAll, kinds.Schedules...)
	for _, kind := range kinds.Schedules {
		objects, err := management.List(ctx, kind, metav1.NamespaceAll, labels.Everything())
		if apierrors.IsForbidden(err) {
			incomplete = cmp.Or(incomplete, errors.New("you may not list objects in other namespaces"))
			objects, err = management.List(ctx, kind, shared.Namespace, labels.Everything())
		}
		if err != nil && !meta.IsNoMatchError(err) { // A missing CRD stops only its own feature.
			incomplete = err
		}
		for _, o := range objects {
			switch spec := inputs.ScheduleOf(o); {
			case spec.Ref != nil && kind != kinds.SharedSchedule && schedule.ReferenceKey(*spec.Ref, o.GetNamespace()) == shared:
				members = append(members, selection.RefTo(kind, o))
			case slices.Contains(schedule.References(spec, o.GetNamespace()), shared):
				importers = append(importers, selection.RefTo(kind, o))
			}
		}
	}

	if slices.ContainsFunc(members, func(member selection.Ref) bool { return member.Namespace != shared.Namespace }) {
		management.Prefetch(ctx, metav1.NamespaceAll, kinds.Cluster, kinds.ScheduleOverride, kinds.Booking) // Most callers read the members next.
	}
	return members, importers, incomplete
}
