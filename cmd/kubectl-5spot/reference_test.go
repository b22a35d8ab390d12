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
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// referenceFleet returns the objects of the examples on the plugin's reference page.
func referenceFleet() *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now().Truncate(time.Second)}
	for _, name := range []string{"dev-1", "dev-2"} {
		f.Cluster(name)
		addTopologyDeployment(f, name, "training")
	}

	onDemand := v1alpha1.Schedule{OnDemand: true}
	f.Cluster("ci")
	f.Schedule(f.Deployment("ci", "runners", 3), "runners", onDemand, 3)
	f.Book("ci", "release", -time.Hour, 3*time.Hour)
	f.Book("ci", "soak", 48*time.Hour, 8*time.Hour)
	f.Start(f.Machine("ci", "gpu", onDemand, true), 5*time.Hour)
	return f
}

func TestCommandsPrintTheOutputOnTheReferencePage(t *testing.T) {
	page, err := doctest.Read("docs/reference/kubectl.md")
	NewWithT(t).Expect(page.Commands, err).NotTo(BeEmpty())
	expectOutputs(t, page.Commands)
}

func TestErrorsAboutASelectionGiveTheRemedy(t *testing.T) {
	expectOutputs(t, []doctest.Command{{
		Line: "kubectl 5spot stop md/training",
		Output: `error: training is a pool's name in a Cluster's topology, but the command needs the name of its object:
			in Cluster dev-1, use md/dev-1-training-x7k2p
			in Cluster dev-2, use md/dev-2-training-x7k2p`,
	}, {
		Line:   "kubectl 5spot stop cluster -l env=dev -l team=a",
		Output: `error: --selector takes one value: to require all labels, write -l "env=dev,team=a"`,
	}})
}

// expectOutputs runs each command against referenceFleet, and compares its whole output.
func expectOutputs(t *testing.T, commands []doctest.Command) {
	t.Helper()
	plugintest.LogInToFleet(t, referenceFleet())
	for _, command := range commands {
		t.Run(command.Line, func(t *testing.T) {
			args := strings.Fields(strings.TrimPrefix(command.Line, "kubectl 5spot"))
			out, err := plugin.WithInput(strings.NewReader("no")).Execute(t, args...)
			isAtPrompt := strings.HasSuffix(out, "Type yes to continue: ") // The page ends there, before the answer.
			if err != nil && !isAtPrompt {
				out += "error: " + err.Error()
			}
			withinLines := strings.ReplaceAll(command.Pattern(), `[\s\S]*?`, `.*`)
			NewWithT(t).Expect(out).To(MatchRegexp(`^` + withinLines + `\s*$`))
		})
	}
}
