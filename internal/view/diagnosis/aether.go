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
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

func (e *examiner) checkAddon(a *v1alpha1.AetherAddon) {
	e.judge(SubjectOf(a, ""), a, a.Status.ObservedGeneration, time.Time{}, nil)
	e.report(SubjectOf(a, ""), a, a.Status.ObservedGeneration, nil)
}

func (e *examiner) checkInstallation(i *v1alpha1.AetherInstallation) {
	who := SubjectOf(i, i.Name)
	e.judge(who, i, i.Status.ObservedGeneration, time.Time{}, nil)
	reason := conditions.GetReason(i, v1alpha1.ReadyCondition)
	var found []Problem
	if !health.WaitsToStart(i, reason) && !conditions.IsTrue(i, v1alpha1.ReadyCondition) && !health.RuleOf(reason).Elsewhere {
		found = []Problem{{who, installationStuck, reason}}
	}
	e.report(who, i, i.Status.ObservedGeneration, found)
}
