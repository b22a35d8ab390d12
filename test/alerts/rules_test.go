//go:build extended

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

package alerts_test

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

// groupOrder keeps promtool from evaluating the groups in a random order. The last one belongs to the tests.
var groupOrder = []string{"5spot", "5spot-problems", "5spot-manager", "pager"}

// ruleFile is a file of Prometheus rules without their annotations.
type ruleFile struct {
	Groups []struct {
		Name  string `json:"name"`
		Rules []struct {
			Alert  string            `json:"alert,omitempty"`
			Record string            `json:"record,omitempty"`
			Expr   string            `json:"expr"`
			For    string            `json:"for,omitempty"`
			Labels map[string]string `json:"labels,omitempty"`
		} `json:"rules"`
	} `json:"groups"`
}

func readRules(g Gomega, path string) (file ruleFile) {
	data, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.Unmarshal(data, &file)).To(Succeed())
	return file
}

func TestRulesPassTheLinterAndStayShort(t *testing.T) {
	const maxRulesInMimir, maxCharacters = 20, 700
	g := NewWithT(t)
	paths, err := filepath.Glob("../../templates/alerts/*.yaml")
	g.Expect(paths, err).NotTo(BeEmpty())

	for _, path := range paths {
		promtool(g, t, "check", "rules", "--lint-fatal", path)
		for _, group := range readRules(g, path).Groups {
			g.Expect(len(group.Rules)).To(BeNumerically("<=", maxRulesInMimir), group.Name)
			for _, rule := range group.Rules {
				g.Expect(len(rule.Expr)).To(BeNumerically("<=", maxCharacters), rule.Expr)
			}
		}
	}
}
