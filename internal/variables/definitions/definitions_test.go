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

package definitions

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"
)

// without removes the given keywords from all levels of a schema.
func without(schema any, words ...string) any {
	switch s := schema.(type) {
	case map[string]any:
		for _, word := range words {
			delete(s, word)
		}
		for key := range s {
			s[key] = without(s[key], words...)
		}
	case []any:
		for i := range s {
			s[i] = without(s[i], words...)
		}
	}
	return schema
}

func TestToVariableSchemaKeepsAllSupportedKeywords(t *testing.T) {
	for name, field := range specOfScheduledMachine() {
		if name != "nodeTaints" && name != "schedule" {
			continue
		}
		g := NewWithT(t)
		text, err := json.Marshal(field)
		g.Expect(err).NotTo(HaveOccurred())
		var schema any
		g.Expect(json.Unmarshal(text, &schema)).To(Succeed())
		want, err := json.Marshal(without(schema, "nullable", "x-kubernetes-list-type", "x-kubernetes-list-map-keys"))
		g.Expect(err).NotTo(HaveOccurred())

		g.Expect(json.Marshal(toVariableSchema(field))).To(MatchJSON(want), name)
	}
}
