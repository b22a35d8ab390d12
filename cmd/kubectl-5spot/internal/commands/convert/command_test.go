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

package convert

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
)

// runConvert passes the documents to convert on standard input.
func runConvert(t *testing.T, documents ...string) (stdout, stderr string, err error) {
	t.Helper()
	var out, warnings bytes.Buffer
	cmd := cli.NewRoot(NewCommand)
	cmd.SetIn(strings.NewReader("---\n" + strings.Join(documents, "\n---\n")))
	cmd.SetOut(&out)
	cmd.SetErr(&warnings)
	cmd.SetArgs([]string{"convert", "-f", "-"})
	err = cmd.ExecuteContext(t.Context())
	return out.String(), warnings.String(), err
}

func deskManifest(apiVersion, kind, spec string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: desk, namespace: lab}, spec: {%s}}", apiVersion, kind, spec)
}

func deskMachine(version, spec string) string {
	return deskManifest("5spot.finos.org/"+version, "ScheduledMachine", spec+`, clusterName: c,
  bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: K0sWorkerConfig, spec: {args: [a b], id: 9007199254740993}},
  infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: RemoteMachine, spec: {}}`)
}

func deskHours(spec string) string {
	return deskManifest("spotschedules.5spot.finos.org/v1alpha1", "TimeBasedSpotSchedule", spec)
}

func deskMarket(spec string) string {
	return deskManifest("spotschedules.5spot.finos.org/v1alpha1", "CapitalMarketsSchedule", spec)
}

func deskShared(spec string) string {
	return deskManifest("5spot.finos.org/v1alpha1", "SharedSchedule", "whenDisabled: Stop, "+spec)
}

const (
	deskInline    = "schedule: {daysOfWeek: [mon], hoursOfDay: ['9']}"
	deskConverted = "schedule: {daysOfWeek: [mon], hoursOfDay: ['9'], whenDisabled: Stop}, nodeDrainTimeout: 5m"
	deskReference = "schedule: {apiVersion: spotschedules.5spot.finos.org/v1alpha1, kind: TimeBasedSpotSchedule, name: desk}"
)

var conversions = []struct{ name, in, out, warning string }{
	{"inline schedule", deskMachine("v1alpha1", deskInline+", kata: null, killIfCommands: [java]"), deskMachine("v1alpha1", deskConverted+", killIfCommands: [java]"), ""},
	{"reference", deskMachine("v1beta1", deskReference+", enabled: false"), deskMachine("v1alpha1", "schedule: {ref: {name: desk}, enabled: false, whenDisabled: Stop}, nodeDrainTimeout: 5m"),
		"ScheduledMachine lab/desk: TimeBasedSpotSchedule desk is not in the input"},
	{"null drain timeout", deskMachine("v1alpha1", deskInline+", nodeDrainTimeout: null"), deskMachine("v1alpha1", deskConverted), ""},
	{"drain timeout", deskMachine("v1alpha1", deskInline+", nodeDrainTimeout: 1h"), deskMachine("v1alpha1", strings.Replace(deskConverted, "5m", "1h", 1)), ""},
	{"no wait for the drain", deskMachine("v1alpha1", deskInline+", nodeDrainTimeout: 0m"), deskMachine("v1alpha1", strings.Replace(deskConverted, "5m", "1s", 1)), ""},
	{"standard kubeconfig", deskMachine("v1alpha1", deskInline+", kubeconfigSecretRef: {name: c-kubeconfig, key: value}"), deskMachine("v1alpha1", deskConverted), ""},
	{"other kubeconfig", deskMachine("v1alpha1", deskInline+", kubeconfigSecretRef: {name: other}"), deskMachine("v1alpha1", deskConverted), "Secret c-kubeconfig"},
	{"long process name", deskMachine("v1alpha1", deskInline+", killIfCommands: [jetbrains-toolbox]"),
		deskMachine("v1alpha1", deskConverted+", killIfCommands: [jetbrains-toolbox]"), `use "jetbrains-toolb"`},
	{"exported list", "{apiVersion: v1, kind: List, items: [" + strings.Replace(deskMachine("v1alpha1", deskInline), "metadata: {",
		"status: {ready: true}, metadata: {uid: a, resourceVersion: '1', finalizers: [5spot.finos.org/scheduledmachine, example.com/audit], ", 1) + "]}",
		deskMachine("v1alpha1", deskConverted), "removed the finalizer example.com/audit"},
	{"control character", strings.Replace(deskMachine("v1alpha1", deskInline), "metadata: {", `metadata: {finalizers: ["a\e[2J"], `, 1),
		deskMachine("v1alpha1", deskConverted), "removed the finalizer a\uFFFD[2J"},
	{"spaces", deskHours("daysOfWeek: [' mon - wed, fri'], hoursOfDay: ['1, 3'], timezone: Asia/Tokyo"),
		deskShared("daysOfWeek: ['mon-wed,fri'], hoursOfDay: ['1,3'], timezone: Asia/Tokyo"), ""},
	{"no hours", deskHours("daysOfWeek: [mon], hoursOfDay: [], enabled: true"), deskShared("enabled: false"), "never active"},
	{"no sessions", deskMarket("sessions: [{daysOfWeek: [mon]}]"), deskShared("enabled: false"), "never active"},
	{"exchange calendar", deskMarket(`sessions: [{daysOfWeek: [mon-fri], hoursOfDay: [9-15]}], holidays: ['2026-12-25'],
  earlyCloses: [{date: '2026-12-24', closeHour: 13}, {date: '2026-12-31', closeHour: 23}]`),
		deskShared(`windows: [{days: [mon-fri], start: '09:00', end: '16:00'}],
  exceptions: [{from: '2026-12-25', to: '2026-12-25', active: false}, {from: '2026-12-24', to: '2026-12-24', start: '14:00', active: false}]`), ""},
	{"unrelated object", deskManifest("example.com/v1", "Widget", "kata: 1"), deskManifest("example.com/v1", "Widget", "kata: 1"), ""},
}

func TestConvertTranslatesFiveSpotManifests(t *testing.T) {
	for _, row := range conversions {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			out, warnings, err := runConvert(t, row.in)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).To(MatchYAML(row.out))
			g.Expect(warnings).To(ContainSubstring(row.warning))
			g.Expect(warnings == "").To(Equal(row.warning == ""), warnings)
		})
	}
}

func TestConvertRejectsInputWithoutCounterpart(t *testing.T) {
	for pattern, documents := range map[string][]string{
		"ScheduledMachine lab/desk: spec.kata .* files":            {deskMachine("v1beta1", deskReference+", kata: {name: a}")},
		"spec.schedule.cron .* windows":                            {deskMachine("v1alpha1", "schedule: {cron: '0 9 * * *'}")},
		"kind Weather .* ScheduleOverrides":                        {deskMachine("v1beta1", "schedule: {apiVersion: example.com/v1, kind: Weather, name: a}")},
		"spec.spotSchedule cannot be combined":                     {deskMachine("v1beta1", deskInline+", spotSchedule: {kind: a}")},
		"spec.bootstrapSpec.namespace":                             {strings.Replace(deskMachine("v1alpha1", deskInline), "bootstrapSpec: {", "bootstrapSpec: {namespace: a, ", 1)},
		"use the API group 5spot.finos.org":                        {deskManifest("5spot.io/v1alpha1", "ScheduledMachine", "")},
		"use the API group spotschedules":                          {deskManifest("5spot.finos.org/v1alpha1", "TimeBasedSpotSchedule", "")},
		`sessions(\.0)?\.hoursOfDay(\.0)? .* a string in quotes`:   {deskMarket("sessions: [{daysOfWeek: [mon], hoursOfDay: [9]}]")},
		`earlyCloses(\.0)?\.closeHour .* a whole number`:           {deskMarket("earlyCloses: [{date: '2026-12-24', closeHour: '13'}]")},
		"API version v2":                                           {deskMachine("v2", deskInline)},
		"is invalid: .*spec.surprise":                              {deskMachine("v1alpha1", deskInline+", surprise: 1")},
		"is being deleted":                                         {strings.Replace(deskHours(""), "metadata: {", "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z', ", 1)},
		"ScheduledCapacity lab/desk: .* ScheduledPool":             {deskManifest("5spot.finos.org/v1alpha1", "ScheduledCapacity", "")},
		"Tides lab/desk: .* SharedSchedule":                        {deskManifest("spotschedules.5spot.finos.org/v1alpha1", "Tides", "")},
		"also has a TimeBasedSpotSchedule named desk":              {deskHours(""), deskMarket("")},
		"also has a CapitalMarketsSchedule named desk":             {deskMachine("v1beta1", deskReference), deskMarket("")},
		`spec.hoursOfDay\[0\]`:                                     {deskHours("daysOfWeek: [mon], hoursOfDay: ['1 2']")},
		`spec.sessions\[0\].hoursOfDay\[0\]`:                       {deskMarket("sessions: [{daysOfWeek: [mon], hoursOfDay: ['24']}]")},
		`spec.holidays\[0\].*spec.earlyCloses\[0\].closeHour`:      {deskMarket("holidays: ['2026-02-30'], earlyCloses: [{date: '2026-01-01'}]")},
		"201 holidays .* exceptionsFrom":                           {deskMarket("holidays: [" + strings.Repeat("'2026-01-01',", 201) + "]")},
		`unknown field "lunch"\nScheduledMachine .* spec.schedule`: {deskMarket("lunch: 12"), deskMachine("v1beta1", "enabled: true")},
		"no objects": {""},
	} {
		t.Run(pattern, func(t *testing.T) {
			g := NewWithT(t)
			out, _, err := runConvert(t, documents...)
			g.Expect(err).To(MatchError(MatchRegexp(pattern)))
			g.Expect(out).To(BeEmpty())
		})
	}
}

// FuzzConvert checks that no input causes a panic, and that converting a result again changes nothing.
func FuzzConvert(f *testing.F) {
	for _, row := range conversions {
		f.Add(row.in)
	}
	f.Fuzz(func(t *testing.T, in string) {
		once, _, err := runConvert(t, in)
		if err != nil {
			return
		}
		if twice, _, err := runConvert(t, once); err != nil || twice != once {
			t.Errorf("converting\n%s\nagain returned %v and\n%s", once, err, twice)
		}
	})
}
