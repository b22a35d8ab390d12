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

package holidays

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestHolidaysUsesNameAndNamespaceFlags(t *testing.T) {
	g := NewWithT(t)
	out, err := plugin.ExecuteOffline(t, "holidays", "testdata/public.ics", "--years", "1", "--name", "2027", "-n", "platform")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("\nkind: SharedSchedule\nmetadata:\n  name: \"2027\"\n  namespace: platform\nspec:\n"),
		MatchRegexp(`(?m)^  - \{from: "\d{4}-12-25", to: "\d{4}-12-25", active: false, name: "Christmas Day"\}$`)))
}

func TestHolidaysStrictFailsIfAnEventIsSkipped(t *testing.T) {
	g := NewWithT(t)
	file := plugintest.WriteFile(t, "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Party\nDTSTART:20200716T140000\nDURATION:PT4H\nRRULE:FREQ=YEARLY\nEND:VEVENT\nEND:VCALENDAR\n")
	_, err := plugin.ExecuteOffline(t, "holidays", file, "--strict")
	g.Expect(err).To(MatchError(ContainSubstring("some events were skipped")))
	g.Expect(plugin.ExecuteOffline(t, "holidays", file, "--strict", "--short-events", "-o", "json")).To(ContainSubstring(`"end": "18:00"`))
}

func TestHolidaysRepeatsItsFlagsInTheCommandThatItSuggests(t *testing.T) {
	const file = "testdata/observances.ics"
	calendar, err := os.ReadFile(file)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	yearly := strings.ReplaceAll(string(calendar), "BEGIN:VEVENT", "BEGIN:VEVENT\nRRULE:FREQ=YEARLY")

	_, err = plugin.WithInput(strings.NewReader(yearly)).ExecuteOffline(t, "holidays", "-", "-n", "team", "--active", "", "--token", "secret")
	NewWithT(t).Expect(err).To(MatchError(HaveSuffix(
		"\n    kubectl 5spot holidays - --active='' --namespace=team --only 'label:public holiday'")))
}
