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

package diagnosis

import (
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
)

// shortageCauses are the problems that explain missing Nodes. A problem that comes and goes with a failing Node or
// connection is not among them, because it may never last long enough for its alert.
var shortageCauses = sets.New(edgeMissed, hostNotDeleted, machineMissing, nodeHeld, nodeMissing, notReconciled, poolScheduleNotApplied, stalled, taintConflict)

// ExplainedShortages returns the hosts whose missing Nodes have an alert that names a cause. An alert about a
// ScheduledPool explains only the pools that have the problem, because a selector can match many others.
func (r Result) ExplainedShortages(hosts []*Hosts) sets.Set[Subject] {
	alerting := sets.New[Subject]()
	for p := range r.Problems {
		isCause := shortageCauses.Has(p.Alert) || p.Reason == v1alpha1.LastWindowFailedReason
		awaitsDeadline := p.Alert == nodeMissing && p.Kind == "MachineDeployment" // Only its alert has the deadline.
		if isCause && !awaitsDeadline {
			alerting.Insert(p.Subject)
		}
	}

	explained := sets.New[Subject]()
	for _, h := range hosts {
		sharesAlert := r.verdicts[h.Subject].hasLastingProblem() && alerting.HasAny(h.Owners()...)
		if sharesAlert || alerting.Has(h.Subject) {
			explained.Insert(h.Subject)
		}
	}
	return explained
}

// hasLastingProblem reports whether a pool has a problem that only a user can fix. A lost Node is no such problem before
// its deadline, although its verdict is already NodeMissing.
func (v *Verdict) hasLastingProblem() bool {
	needsUser := v.Stalls() && v.Reason != v1alpha1.NodeMissingReason
	return needsUser || v.hasMissedDeadline
}

// hasMissedDeadline reports whether a pool has overdue Nodes or hosts, or lacked Nodes in its last window.
func hasMissedDeadline(report v1alpha1.PoolStatus) bool {
	return health.IsShortage(report.LastFailedWindow) || outcome.Overdue(report.Outcome) != nil
}

// Owners returns the object and its schedules, which an alert about the hosts can name.
func (h *Hosts) Owners() []Subject {
	owners := []Subject{h.Subject}
	for _, sp := range h.Schedules {
		owners = append(owners, SubjectOf(sp, ""), SubjectOf(sp, h.ClusterName))
	}
	return owners
}
