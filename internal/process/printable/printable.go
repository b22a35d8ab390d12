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

// Package printable replaces the characters that a terminal or a browser would interpret. Messages need that, because
// they quote users, files and objects.
package printable

import (
	"strings"
	"unicode"
)

// Text keeps line feeds and tabs, and shows each other such character as U+FFFD.
func Text(text string) string {
	return strings.Map(func(r rune) rune {
		if isInterpreted(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// Lines keeps line feeds, and replaces each other such character with a space.
func Lines(text string) string {
	return strings.Map(func(r rune) rune {
		if isInterpreted(r) && r != '\n' {
			return ' '
		}
		return r
	}, text)
}

// Line returns the words of a text on one line, separated by single spaces.
func Line(text string) string {
	isSeparator := func(r rune) bool { return isInterpreted(r) || unicode.IsSpace(r) }
	return strings.Join(strings.FieldsFunc(text, isSeparator), " ")
}

func isInterpreted(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Bidi_Control) }
