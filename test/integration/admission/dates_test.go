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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func dateRules() rule {
	only := func(fields string) string { return "{schedule: {daysOfWeek: null, hoursOfDay: null, " + fields + "}}" }
	r := rule{name: "recurring dates and onDemand are consistent", accepts: []string{only(expectations.ValidDateRules), only("onDemand: true")}}
	for _, invalid := range expectations.InvalidDateRules() {
		r.refuses = append(r.refuses, refusal{only(invalid.Fields), []string{"spec.schedule" + invalid.Path, invalid.Message}})
	}
	return r
}

var _ = It("The controller rejects the same recurring dates as the API server", func() {
	for _, invalid := range expectations.InvalidDateRules() {
		var spec v1alpha1.Schedule
		Expect(yaml.UnmarshalStrict([]byte("{"+invalid.Fields+"}"), &spec)).To(Succeed())
		_, errs := schedule.NewPlan(schedule.Inputs{Own: spec}, nil)
		Expect(errs).To(ConsistOf(HaveField("Field", invalid.Path[1:])), invalid.Fields)
	}
})

var _ = Describe("The API server", func() {
	const withoutWindows = `"daysOfWeek": null, "hoursOfDay": null, "exceptions": [{"from": "2027-01-01", "active": false}]`
	merge := func(patch string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(patch)) }
	create := func(ctx context.Context, manifest string) client.Object {
		o := parse(manifest)
		o.SetName("removals")
		Expect(admin.Create(ctx, o)).To(Succeed())
		DeferCleanup(func(ctx context.Context) { Expect(admin.Delete(ctx, o)).To(Succeed()) })
		return o
	}
	warningsOf := func(request func(client.Client) error) ([]string, error) {
		c, warned := expectations.ClientWithWarnings(cluster.Config())
		err := request(client.NewDryRunClient(c))
		return *warned, err
	}

	It("rejects the removal of all windows, unless the schedule becomes onDemand or has an active exception", func(ctx context.Context) {
		for _, manifest := range []string{valid, validPool} {
			o := create(ctx, manifest)
			edit := func(fields string) func(client.Client) error {
				return func(c client.Client) error { return c.Patch(ctx, o, merge(`{"spec": {"schedule": {`+fields+`}}}`)) }
			}
			Eventually(edit(withoutWindows)).WithArguments(client.NewDryRunClient(admin)).
				Should(MatchError(ContainSubstring("this edit leaves the schedule without windows, so")))
			Expect(warningsOf(edit(strings.Replace(withoutWindows, "false", "true", 1)))).To(BeEmpty())
			Expect(warningsOf(edit(withoutWindows + `, "onDemand": true`))).To(BeEmpty())
			Expect(warningsOf(edit(`"hoursOfDay": ["8"]`))).To(BeEmpty())
		}
	})

	It("warns about the deletion of a SharedSchedule in use, and rejects a list of holidays in its place", func(ctx context.Context) {
		o := create(ctx, validSharedSchedule)
		remove := func(c client.Client) error { return c.Delete(ctx, o) }
		Expect(warningsOf(remove)).To(BeEmpty())
		Expect(admin.Status().Patch(ctx, o, merge(`{"status": {"users": 100}}`))).To(Succeed())
		Eventually(warningsOf).WithArguments(remove).Should(ConsistOf(ContainSubstring("SharedSchedule removals is still in use (users: 100)")))
		Eventually(func() error { return admin.Patch(ctx, o, merge(`{"spec": {`+withoutWindows+`}}`), client.DryRunAll) }).
			Should(MatchError(ContainSubstring("without windows (users: 100)")))
	})
})
