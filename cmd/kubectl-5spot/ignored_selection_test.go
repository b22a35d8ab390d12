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

func TestCommandsWarnAboutAnIgnoredSelectionAndAskAtATerminal(t *testing.T) {
	for _, row := range []struct{ line, ignored, changes string }{
		{"stop --for 1h cluster -l env!=prod -l env!=dev", `--selector "env!=prod"`, "hub-host"},
		{"stop --for 1h sm,sp --all --cluster=", "--cluster", "dev-host dev-pool hub-host test-host test-pool"},
		{"start sp --for 1h --all --selector=", "--selector", "dev-pool test-pool"},
		{"pause sm,sp --all --cluster dev --cluster test", `--cluster "dev"`, "test-host test-pool"},
		{"unpause sm --all -n other -n team", `--namespace "other"`, "remote-host"},
		{"resume sp --all --namespace=", "--namespace", "dev-pool test-pool"},
		{"book dev --for 1h --name x-dev --schedule sm/dev-host --schedule sp/dev-pool", `--schedule "sm/dev-host"`, "dev-pool"},
	} {
		for name, answer := range map[string]string{"in a script": "", "after yes": "yes", "after no": "no"} {
			t.Run(row.line+" "+name, func(t *testing.T) {
				g := NewWithT(t)
				changed := logInToLabelledFleet(t, strings.Fields(row.line)[0])
				user := inScript(t)
				if answer != "" {
					user = plugin.WithInput(strings.NewReader(answer))
				}

				_, messages, err := user.ExecuteLine(t, row.line)
				g.Expect(messages).To(HavePrefix("Warning: " + row.ignored + " is ignored"))
				g.Expect(strings.Contains(messages, "Type yes")).To(Equal(answer != ""))
				if answer == "no" {
					g.Expect(err).To(MatchError(HavePrefix("nothing was changed")))
					g.Expect(changed).To(BeEmpty())
					return
				}
				g.Expect(sets.List(changed), err).To(Equal(strings.Fields(row.changes)))
			})
		}
	}
}

func TestCommandsDoNotAskIfTheyChangeNothingOrIgnoreNothing(t *testing.T) {
	for line, warns := range map[string]bool{
		"status --cluster dev --cluster test":        true,
		"preview sp -l team=dev -l team=test":        true,
		"pause sp --all -n team -A --dry-run":        true,
		"pause sp --all --cluster= --dry-run":        true,
		"pause sp --all --cluster dev --cluster dev": false,
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			logInToLabelledFleet(t, "pause")
			_, messages, err := plugin.WithInput(strings.NewReader("no")).ExecuteLine(t, line)
			g.Expect(strings.Contains(messages, "is ignored"), err).To(Equal(warns), messages)
		})
	}
}
