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
	"regexp"
	"slices"
	"strings"
)

var (
	// presenceTest matches a CEL rule whose first alternative tests whether a field is set.
	presenceTest = regexp.MustCompile(`^(!?)has\(self\.(\w+)\) \|\| `)
	// enclosedText matches a string literal, or the innermost pair of parentheses.
	enclosedText = regexp.MustCompile(`'[^']*'|"[^"]*"|\([^()'"]*\)`)
)

// acceptsReleasedObjects reports whether a new CEL rule holds for every object that the released schema accepts.
// That is certain if the rule has the form "A || ...", and A is a released rule, tests that a required field is
// present, or tests that a new field is absent.
func acceptsReleasedObjects(rule string, released map[string]any) bool {
	if isConditional(rule) {
		return false
	}
	for _, old := range rules(released["x-kubernetes-validations"]).([]any) {
		if strings.HasPrefix(rule, old.(string)+" || ") {
			return true
		}
	}
	match := presenceTest.FindStringSubmatch(rule)
	if match == nil {
		return false
	}
	properties, _ := released["properties"].(map[string]any)
	required, _ := released["required"].([]any)
	if match[1] == "!" {
		return properties != nil && properties[match[2]] == nil && released["x-kubernetes-preserve-unknown-fields"] == nil
	}
	return slices.Contains(required, any(match[2]))
}

// isConditional reports whether the outermost operator of a rule is "? :", which binds more weakly than "||".
func isConditional(rule string) bool {
	for enclosedText.MatchString(rule) {
		rule = enclosedText.ReplaceAllString(rule, "")
	}
	return strings.Contains(strings.ReplaceAll(rule, ".?", "."), "?")
}
