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

package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
)

// WarnIfManagerIsDown runs the check of status for a command whose effect needs the manager. It prints nothing if the
// Lease cannot be read. Call it only after the cluster has answered, so that an outage costs no second timeout.
func WarnIfManagerIsDown(cmd *cobra.Command, management live.Reader) {
	if problem := management.ManagerProblem(cmd.Context(), time.Now()); problem != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "Warning: "+problem)
	}
}
