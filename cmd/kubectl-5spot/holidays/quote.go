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
	"strings"
	"unicode"
	"unicode/utf8"
)

// suggestFlag returns a flag and its value, quoted so that a user can paste them into a shell. It returns "" for a
// value with control characters, which a terminal interprets, or with a backslash, on which shells disagree.
func suggestFlag(flag, value string) string {
	switch {
	case !utf8.ValidString(value) || strings.ContainsFunc(value, unicode.IsControl) || strings.Contains(value, `\`):
		return ""
	case strings.ContainsAny(value, "$`!\""):
		return flag + " '" + strings.ReplaceAll(value, "'", `'"'"'`) + "'"
	}
	return flag + ` "` + value + `"`
}
