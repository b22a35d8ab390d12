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

import "testing"

func TestAcceptsReleasedObjects(t *testing.T) {
	released := map[string]any{
		"properties":               map[string]any{"from": map[string]any{}, "end": map[string]any{}},
		"required":                 []any{"from"},
		"x-kubernetes-validations": []any{map[string]any{"rule": "self.from != ''"}},
	}
	for rule, want := range map[string]bool{
		"self.from != '' || has(self.repeat)":                true,
		"has(self.from) || (has(self.end) ? 'a' : '') == ''": true,
		"!has(self.repeat) || !has(self.end)":                true,
		"self.from != '' && has(self.repeat)":                false,
		"has(self.end) || has(self.repeat)":                  false,
		"!has(self.end) || has(self.repeat)":                 false,
		"has(self.from) || has(self.end) ? false : true":     false,
	} {
		if got := acceptsReleasedObjects(rule, released); got != want {
			t.Errorf("%s: got %t, want %t", rule, got, want)
		}
	}
}
