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

package report_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
)

func TestOfRequeuesWhenTheReportCanChangeWithoutAnEvent(t *testing.T) {
	polled := decide.Decision{Hold: decide.Hold{NeedsPolling: true}}
	contested := decide.Decision{Contest: decide.Contest{ChangesAt: now.Add(4 * time.Second)}}
	for name, row := range map[string]struct {
		change  func(*decide.Input)
		outcome report.Outcome
		want    time.Duration
	}{
		"nothing is pending":              {func(*decide.Input) {}, report.Outcome{Result: done}, 0},
		"the cluster is busy":             {func(*decide.Input) {}, report.Outcome{Result: busy}, busy.RetryAfter},
		"a hold needs polling":            {func(*decide.Input) {}, report.Outcome{First: polled, Result: busy}, time.Second},
		"the second read shows that hold": {func(*decide.Input) {}, report.Outcome{Last: polled, Result: done}, time.Second},
		"a backoff ends":                  {func(*decide.Input) {}, report.Outcome{Last: contested, Result: done}, 4 * time.Second},
		"an error replaces both":          {func(*decide.Input) {}, report.Outcome{First: polled, Last: contested, Result: refused}, 0},
		"an error keeps the next recheck": {func(in *decide.Input) { in.RecheckAfter = time.Hour }, report.Outcome{Result: refused}, time.Hour},
		"the Machine has no Node yet":     {func(in *decide.Input) { in.Machine.Status.NodeRef.Name = "" }, report.Outcome{Result: done}, time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			in := fixtures.Input()
			in.Machine.Status.NodeRef.Name = "a"
			row.change(&in)
			NewWithT(t).Expect(report.Of(in, row.outcome, now).RequeueAfter).To(Equal(row.want))
		})
	}
}
