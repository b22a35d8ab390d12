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

package override

import (
	"fmt"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
)

// checkUntil reads the time zones of the selected schedules, and returns an error unless --until means the same for all
// of them. It runs before the first change, so that the command does not stop halfway.
func (o *overrideOptions) checkUntil(run *overrideRun, found selection.Resolved) error {
	if o.until == "" || len(found.Refs) < 2 {
		return nil
	}

	err := found.ForEach(run.cmd, &run.selection, func(ref selection.Ref) error {
		target, err := scheduled.ReadTarget(run.cmd.Context(), found.Management, ref)
		if err == nil {
			o.zones.Add(target.Ref.Describe(found.Namespace), target.PlanWith(nil))
		}
		return err
	})
	if cli.IsUnreachable(err) { // Other errors concern one object, and are reported when it is changed.
		return err
	}

	if _, err := o.zones.Instant(o.until, run.now); err != nil {
		return fmt.Errorf("--until: %w", err)
	}
	return nil
}
