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
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const validSharedSchedule = `
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata:
  name: office-hours
  namespace: default
spec:
  daysOfWeek: [mon-fri]
  hoursOfDay: ["9-17"]
`

// sharedScheduleRules are the rules of a ScheduledMachine's schedule, except that ref is not allowed.
func sharedScheduleRules() []rule {
	inSpec := func(text string) string {
		return strings.TrimSuffix(strings.TrimPrefix(text, "{schedule: "), "}")
	}
	all := []rule{{
		name:    "ref is not allowed",
		accepts: []string{"{}"},
		refuses: []refusal{{"{ref: {name: other}}", []string{"spec.ref", "a SharedSchedule cannot use ref: set daysOfWeek with hoursOfDay, or windows"}}},
	}}
	for _, of := range rules {
		if !strings.HasPrefix(of.accepts[0], "{schedule: ") {
			continue
		}
		r := rule{name: of.name}
		for _, spec := range of.accepts {
			if !strings.Contains(spec, "ref: ") {
				r.accepts = append(r.accepts, inSpec(spec))
			}
		}
		for _, bad := range of.refuses {
			message := slices.Clone(bad.message)
			for i := range message {
				message[i] = strings.ReplaceAll(message[i], "spec.schedule", "spec")
			}
			r.refuses = append(r.refuses, refusal{inSpec(bad.spec), message})
		}
		all = append(all, r)
	}
	return all
}

var _ = It("A reference to a SharedSchedule in another namespace requires permission to read it", func(ctx context.Context) {
	const elsewhere = "{name: office-hours, namespace: kube-public}"
	mine := "{schedule: {exceptionsFrom: [{name: anything}]}}"
	refers := "{schedule: {daysOfWeek: null, hoursOfDay: null, ref: " + elsewhere + "}}"
	c := user(ctx, "takes", createMachines, createKubeadmConfigs, createHostMachines, may("*", "5spot.finos.org", "sharedschedules"))
	refused := And(MatchError(ContainSubstring("user takes may not get at least one of these SharedSchedules: kube-public/office-hours. Refer only to SharedSchedules that you may read, or ask an administrator for this permission")))
	Expect(try(ctx, c, with(mine))).To(Succeed())
	Expect(try(ctx, c, with(refers))).To(refused)
	Expect(try(ctx, c, with("{schedule: {exceptionsFrom: [{name: holidays}, "+elsewhere+"]}}"))).To(refused)
	Expect(try(ctx, c, changed(validSharedSchedule, "{exceptionsFrom: ["+elsewhere+"]}"))).To(refused)

	stored := with(refers)
	stored.SetName("takes")
	expectations.Create(ctx, admin, stored)
	Expect(dryRunPatch(ctx, c, stored, `{"spec":{"killSwitch":true}}`)).To(Succeed(), "an unchanged reference needs no permission")
	Expect(dryRunPatch(ctx, c, stored, `{"spec":{"schedule":{"ref":{"name":"other"}}}}`)).To(MatchError(ContainSubstring("SharedSchedules: kube-public/other")))

	grant(ctx, "kube-public", "takes", may("get", "5spot.finos.org", "sharedschedules", "office-hours"))
	Eventually(try).WithContext(ctx).WithArguments(c, with(refers)).Should(Succeed())
	Expect(try(ctx, c, changed(validSharedSchedule, "{exceptionsFrom: ["+elsewhere+"]}"))).To(Succeed())
})
