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
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
)

func TestWaitPrintsEachChangeOfOneObjectAndFewListsOfSeveral(t *testing.T) {
	for want, attempts := range map[string][][]string{
		"":                                   {{"a"}, nil},
		"  Waiting for a\n  Waiting for b\n": {{"stale"}, {"a"}, {"a"}, {"b"}, nil},
		"  Waiting for c\n  Waiting for d\n": {{"c", "d"}, {"c", "d"}, {"c", "e"}, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			err := Wait(t.Context(), &out, time.Now().Add(time.Minute), func() (pending []string, _ error) {
				pending, attempts = attempts[0], attempts[1:]
				return pending, nil
			})
			NewWithT(t).Expect(out.String(), err).To(Equal(want))
		})
	}
}

func TestWaitForEachReturnsTheOutcomeOfEachObject(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		failure := errors.New("failed")
		checks := map[string]int{}
		errs := WaitForEach(t.Context(), io.Discard, time.Now().Add(3*time.Second), live.Reader{}, []string{"blocked", "done", "failed"},
			func(_ live.Reader, name string) (string, error) {
				checks[name]++
				return map[string]string{"blocked": "a template"}[name], map[string]error{"failed": failure}[name]
			})
		NewWithT(t).Expect(errs).To(Equal([]error{TimeoutError("  Waiting for a template"), nil, failure}))
		NewWithT(t).Expect(checks).To(Equal(map[string]int{"blocked": 4, "done": 1, "failed": 1}))
	})
}
