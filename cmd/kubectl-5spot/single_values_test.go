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

package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
)

func TestCommandsRejectAnEmptyOrRepeatedFlagAndChangeNothing(t *testing.T) {
	for line, want := range map[string]string{
		"stop --for 1h cluster -l env!=prod -l env!=dev":                  `write -l "env!=prod,env!=dev"`,
		"stop --for 1h sm,sp --all --cluster=":                            "--cluster is empty",
		"stop --for 1h sm,sp --all --context=":                            "--context is empty",
		"stop --for 1h sm,sp --all --kubeconfig=":                         "--kubeconfig is empty",
		"stop sm,sp --all --until=":                                       "--until is empty",
		"stop sm,sp --all --for 1h --for 2d":                              "--for takes one value",
		"start sp --for 1h --all --selector=":                             "--selector is empty",
		"pause sm,sp --all --cluster dev --cluster test":                  "--cluster takes one value",
		"pause sp --all -n team -A":                                       "either --namespace or --all-namespaces",
		"unpause sm --all -n other -n team":                               "--namespace takes one value",
		"resume sp --all --namespace=":                                    "--namespace is empty",
		"book dev --for 1h --schedule sm/dev-host --schedule sp/dev-pool": "--schedule takes one value",
		"book dev --for 1h --from=":                                       "--from is empty",
		"book dev --for 1h --name=":                                       "--name is empty",
		"status --cluster dev --cluster test":                             "--cluster takes one value",
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			changed := logInToLabelledFleet(t, strings.Fields(line)[0])

			_, _, err := plugin.ExecuteLine(t, line)
			g.Expect(err).To(MatchError(ContainSubstring(want)))
			g.Expect(changed).To(BeEmpty())
		})
	}
}

func TestStopRejectsASelectorOfSpaces(t *testing.T) {
	logInToLabelledFleet(t, "stop")
	_, err := plugin.Execute(t, "stop", "--for", "1h", "-l", " ")
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("--selector is empty")))
}

func TestPauseAcceptsAnEmptyReasonAndTheSameValueTwice(t *testing.T) {
	changed := logInToLabelledFleet(t, "pause")
	_, _, err := plugin.ExecuteLine(t, "pause sp --all --cluster dev --cluster dev --reason=")
	NewWithT(t).Expect(sets.List(changed), err).To(ConsistOf("dev-pool"))
}
