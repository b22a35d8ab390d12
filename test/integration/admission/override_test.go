//go:build integration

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

package admission

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const validOverride = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  name: batch.scheduledmachine
  namespace: default
spec:
  state: Started
  until: "2026-12-21T21:00:00Z"
  by: anna
`

var overrideRules = []rule{
	{
		name:    "state is Started, Stopped or Reclaimed",
		accepts: []string{"{state: Started}", "{state: Stopped}", "{state: Reclaimed, until: null}"},
		refuses: []refusal{
			{"null", []string{"spec: Required value"}},
			{"{state: null}", []string{"spec.state: Required value"}},
			{"{state: on}", []string{"spec.state"}}, // YAML parses "on" as a boolean.
			{"{state: Paused}", []string{"spec.state: Unsupported value", `supported values: "Started", "Stopped"`}},
		},
	},
	{
		name:    "until is a required timestamp",
		accepts: []string{"{until: '2026-12-21T22:00:00+01:00'}"},
		refuses: []refusal{
			{"{until: null}", []string{"spec.until", "until is required: set it to the time at which the override expires, such as 2026-12-21T21:00:00Z"}},
			{"{until: '22:00'}", []string{"spec.until", "must be of type date-time"}},
			{"{until: '2026-12-21T21:00:00z'}", []string{"until"}}, // Go cannot decode a lowercase z.
			{"{until: '2026-12-21T21:00:00+25:00'}", []string{"spec.until"}},
			{"{until: []}", []string{"spec.until"}},
		},
	},
	{
		name:    "nodeDrainTimeout is a duration from 1s to 24h, and needs the state Stopped",
		accepts: []string{"{state: Stopped, nodeDrainTimeout: 1s}", "{state: Stopped, nodeDrainTimeout: 24h}"},
		refuses: []refusal{
			{"{state: Stopped, nodeDrainTimeout: 0s}", []string{"spec.nodeDrainTimeout", "must be a duration from 1s to 24h in hours, minutes and seconds, such as 10m"}},
			{"{state: Stopped, nodeDrainTimeout: 24h1s}", []string{"spec.nodeDrainTimeout", "from 1s to 24h"}},
			{"{state: Started, nodeDrainTimeout: 1m}", []string{"spec.nodeDrainTimeout", "nodeDrainTimeout needs the state Stopped: remove the field, or change the state"}},
		},
	},
	{
		name:    "by and reason have a maximum length",
		accepts: []string{"{by: " + x(1024) + ", reason: " + x(256) + "}"},
		refuses: []refusal{
			{"{by: " + x(1025) + "}", []string{"spec.by: Too long"}},
			{"{reason: " + x(257) + "}", []string{"spec.reason: Too long"}},
		},
	},
}

var _ = Describe("The policy for overrides", func() {
	It("requires spec.by to be the requesting user, or a user that they may impersonate", func(ctx context.Context) {
		anna := user(ctx, "anna", may("*", "5spot.finos.org", "scheduleoverrides"), may("impersonate", "", "serviceaccounts", "robot"))
		by := func(name string) string { return fmt.Sprintf("{by: %q}", name) }
		refused := MatchError(ContainSubstring("spec.by: must be your username, 'anna', or a user that you may impersonate; kubectl 5spot start sets it for you"))
		Eventually(try).WithContext(ctx).WithArguments(anna, changed(validOverride, by("ben"))).Should(refused)
		Expect(try(ctx, anna, changed(validOverride, "{by: null}"))).To(refused)
		Expect(try(ctx, anna, changed(validOverride, by("system:serviceaccount:default:other")))).To(refused)
		Expect(try(ctx, anna, changed(validOverride, by("system:serviceaccount:default:robot")))).To(Succeed())
		Expect(try(ctx, anna, changed(validOverride, by("anna")))).To(Succeed())

		object := expectations.Create(ctx, admin, changed(validOverride, by("ben"))) // An administrator may name another user, as clusterctl move does.
		Expect(dryRunPatch(ctx, anna, object, `{"metadata":{"labels":{"a":"b"}}}`)).To(Succeed())
		Expect(dryRunPatch(ctx, anna, object, `{"spec":{"state":"Stopped"}}`)).To(refused)
		Expect(dryRunPatch(ctx, anna, object, `{"spec":{"state":"Stopped","by":"anna"}}`)).To(Succeed())
	})

	It("rejects an override name without a kind suffix", func(ctx context.Context) {
		object := changed(validOverride, "{}")
		object.SetName("batch")
		Eventually(try).WithContext(ctx).WithArguments(admin, object).Should(MatchError(ContainSubstring("metadata.name: must be the name and kind of the override's target, such as batch.scheduledmachine or office-hours.sharedschedule")))
	})
})
