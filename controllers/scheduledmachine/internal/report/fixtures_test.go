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

package report

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
)

// builderFor returns a status builder for a reconcile that ended with the given step and error. The ObjectsValid
// condition keeps its stored value.
func builderFor(s state.Snapshot, last decide.Step, err error) *builder {
	return newBuilder(Input{Snapshot: s, Result: decide.Result{Step: last, Err: err}, Findings: state.Findings{ObjectsValid: preflight.Current(s.ScheduledMachine)}})
}
