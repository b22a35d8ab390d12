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
)

// notePause takes the result of [Fleet.PausedBy].
func (e *examiner) notePause(pause *Subject) {
	if pause != nil {
		e.pauses.Insert(*pause)
	}
}

// blamePause reports that a pause delays a start or a stop of an object.
func (e *examiner) blamePause(who, pause Subject, f health.Finding) {
	e.Problems.Insert(Problem{pause, pausedTooLong, ""})
	v := e.verdict(who)
	v.Cause = ""
	v.Finding = f
}

// reportPauses adds a warning for each pause that delays nothing. It raises no alert, but shows the rule of
// FiveSpotPausedTooLong when the pause began.
func (e *examiner) reportPauses() {
	delaying := sets.New[Subject]()
	for p := range e.Problems {
		if p.Alert == pausedTooLong {
			delaying.Insert(p.inAnyCluster())
		}
	}
	for pause := range e.pauses {
		if !delaying.Has(pause.inAnyCluster()) {
			e.Problems.Insert(Problem{pause, needsAttention, v1alpha1.PausedCondition})
		}
	}
}
