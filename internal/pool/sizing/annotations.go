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

package sizing

import (
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// Annotations in which the manager keeps the state of a pool. They are written in the same request as the
// size, so they survive a crash, and `clusterctl move` copies them.
const (
	// RecordAnnotation holds the last scheduled size that was applied and the time of its transition, such as
	// "2-20 since 2026-12-17T08:00:00Z".
	RecordAnnotation = "5spot.finos.org/scheduled-replicas"
	// SavedReplicasAnnotation holds the replicas to which a lowered or raised pool returns.
	SavedReplicasAnnotation = "5spot.finos.org/saved-replicas"
	// SavedBoundsAnnotation holds the autoscaler bounds from before a schedule changed them, such as
	// {"min":"1","max":"4"}. It is {} if there were none.
	SavedBoundsAnnotation = "5spot.finos.org/saved-bounds"
	// GracePeriodAnnotation is present during the grace period. It holds a [GracePeriod].
	GracePeriodAnnotation = "5spot.finos.org/grace-period"
	// ScaleDownAnnotation identifies the Machines to which nodeDrainTimeout applies. It holds a [ScaleDown].
	ScaleDownAnnotation = "5spot.finos.org/scale-down"
	// ScaleDownExcludesAnnotation holds [ScaleDown.Excluded], separated by commas. It is a separate annotation because
	// earlier releases reject any addition to ScaleDownAnnotation.
	ScaleDownExcludesAnnotation = "5spot.finos.org/scale-down-excludes"
	// SchedulesAnnotation describes the schedules that the manager last saw, and when they will have settled.
	SchedulesAnnotation = "5spot.finos.org/schedules"
	// OpeningAnnotation is present while the autoscaler maximum is held for starting Nodes.
	OpeningAnnotation = "5spot.finos.org/opening"
	// NoticeAnnotation is present while the autoscaler bounds are held for a shutdown notice.
	NoticeAnnotation = "5spot.finos.org/notice"
	// TakeOverAnnotation is present while the pool is taken over. It tells the admission policy what to keep, for
	// example [HoldsSize].
	TakeOverAnnotation = "5spot.finos.org/take-over"
)

// RequestedAnnotation holds the time at which a user repeated a ScheduleOverride without changing its spec. The
// size is then applied again.
const RequestedAnnotation = "5spot.finos.org/requested"

// The annotations of a [State]: the autoscaler's, this provider's, and both.
var (
	BoundKeys = []string{clusterv1.AutoscalerMinSizeAnnotation, clusterv1.AutoscalerMaxSizeAnnotation}
	OwnKeys   = []string{
		RecordAnnotation, SavedReplicasAnnotation, SavedBoundsAnnotation, GracePeriodAnnotation, ScaleDownAnnotation, ScaleDownExcludesAnnotation,
		SchedulesAnnotation, OpeningAnnotation, NoticeAnnotation, TakeOverAnnotation,
	}
	Keys = slices.Concat(BoundKeys, OwnKeys)
)
