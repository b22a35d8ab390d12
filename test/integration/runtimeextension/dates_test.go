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

package runtimeextension_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func init() {
	for _, invalid := range expectations.InvalidDateRules() {
		refusals = append(refusals, struct{ name, value, at, message string }{"schedule", "{" + invalid.Fields + ", " + replicas + "}", invalid.Path, invalid.Message})
	}
}

var _ = It("The schedule variable accepts recurring dates", func() {
	tried, err := dryRunCluster(expectations.Variable("schedule", "{"+expectations.ValidDateRules+", "+replicas+"}"))
	Expect(err).NotTo(HaveOccurred())
	Expect(string(tried.Spec.Topology.Variables[0].Value.Raw)).To(ContainSubstring(`"businessDaysOfMonth":[1,-1]`))
})
