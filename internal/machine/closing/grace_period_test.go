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

package closing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestNextDrainsOnlyASurplusMachineThatHasWaited(t *testing.T) {
	notices := []string{Notice(time.Hour).Key()}
	for name, row := range map[string]struct {
		facts Facts
		want  shutdown.Stage
	}{
		"an idle Node that is wanted":           {Facts{WaitsForIdle: true, IsIdle: true}, shutdown.Running},
		"a notice":                              {Facts{Notices: notices}, shutdown.Notified},
		"the grace period":                      {Facts{Notices: notices, IsSurplus: true}, shutdown.GracePeriod},
		"an idle Node without shutdownWhenIdle": {Facts{IsSurplus: true, IsIdle: true}, shutdown.GracePeriod},
		"a busy Node with shutdownWhenIdle":     {Facts{IsSurplus: true, WaitsForIdle: true}, shutdown.WaitingForIdle},
		"an idle Node with shutdownWhenIdle":    {Facts{IsSurplus: true, WaitsForIdle: true, IsIdle: true}, shutdown.Draining},
		"a busy Node after the grace period":    {Facts{IsSurplus: true, WaitsForIdle: true, GracePeriodIsOver: true}, shutdown.Draining},
	} {
		NewWithT(t).Expect(Next(row.facts)).To(Equal(row.want), name)
	}
}
