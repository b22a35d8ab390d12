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

// Package sentences builds a message from parts that may be missing.
package sentences

import (
	"slices"
	"strings"
)

// Join puts a period between sentences, unless they have one. It omits empty and repeated ones.
func Join(sentences ...string) string { return JoinWith(". ", sentences...) }

// JoinWith is like [Join], with another separator.
func JoinWith(separator string, parts ...string) string {
	var kept []string
	for _, part := range parts {
		if part != "" && !slices.Contains(kept, part) {
			kept = append(kept, part)
		}
	}

	for i := range len(kept) - 1 {
		kept[i] = strings.TrimSuffix(kept[i], ".")
	}
	return strings.Join(kept, separator)
}
