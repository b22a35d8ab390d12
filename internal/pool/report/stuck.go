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
	"context"
	"time"

	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
)

// ExplainMachines asks the providers about Machines that do not start or do not go away. It returns the time after
// which to ask again, or zero.
func (o Observation) ExplainMachines(ctx context.Context, explainer *stuck.Explainer) time.Duration {
	var next ctrl.Result
	for i := range o.pools {
		p := &o.pools[i]
		p.Explain(ctx, explainer)
		next = util.LowestNonZeroResult(next, ctrl.Result{RequeueAfter: p.RecheckAfter})
	}
	return next.RequeueAfter
}
