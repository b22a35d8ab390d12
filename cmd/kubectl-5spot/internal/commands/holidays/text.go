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

package holidays

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

const (
	// maxNameLength is the longest name of an exception that the SharedSchedule CRD allows.
	maxNameLength = 100
	maxNoteLength = 500
)

// shorten cuts text to at most limit characters.
func shorten(text string, limit int) string {
	const ellipsis = "..."
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return string([]rune(text)[:limit-len(ellipsis)]) + ellipsis
}

// listNames returns the distinct names in alphabetical order, shortened for a note.
func listNames(names []string) string {
	return shorten(strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), ", "), maxNoteLength)
}

// indentedList returns the first items, each on a new line.
func indentedList(items []string) string {
	if len(items) > maxListed {
		items = append(items[:maxListed:maxListed], fmt.Sprintf("and %d more", len(items)-maxListed))
	}
	return "\n  " + strings.Join(items, "\n  ")
}

var plainPunctuation = strings.NewReplacer("’", "'", "‘", "'", "ʼ", "'", "“", `"`, "”", `"`, "–", "-", "—", "-", "‐", "-")

// normalize removes the differences that a filter ignores: case, white space, typographic punctuation and the
// Unicode encoding of accents.
func normalize(text string) string {
	return strings.ToLower(printable.Line(plainPunctuation.Replace(norm.NFKC.String(text))))
}
