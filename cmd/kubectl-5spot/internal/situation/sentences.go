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

package situation

import (
	"slices"
	"strings"
)

// maxLabelWords tells a label from a clause that states a fact of its own.
const maxLabelWords = 5

// WithoutSentences returns the message without the sentences that a known text already has, and without the lines that this
// leaves empty. A sentence also counts as known if it differs only in a label, such as "Machine a: ".
func WithoutSentences(message, known string) string {
	var repeated []string
	for line := range strings.Lines(known) {
		for _, sentence := range split(line) {
			repeated = append(repeated, formsOf(sentence)...)
		}
	}

	isRepeated := func(sentence string) bool {
		return slices.ContainsFunc(formsOf(sentence), func(form string) bool { return slices.Contains(repeated, form) })
	}

	var lines []string
	for line := range strings.Lines(message) {
		kept := slices.DeleteFunc(split(line), isRepeated)
		if len(kept) > 0 {
			lines = append(lines, strings.TrimRight(strings.Join(kept, ""), " \n"))
		}
	}

	hasOnlyHeading := len(lines) == 1 && strings.HasSuffix(lines[0], ":")
	if hasOnlyHeading { // Its whole list is known.
		return ""
	}
	return strings.Join(lines, "\n")
}

// CompleteSentences ends a message with a period, and capitalizes a leading article. Other words may be names.
func CompleteSentences(message string) string {
	for _, article := range []string{"a ", "an ", "the "} {
		if strings.HasPrefix(message, article) {
			message = strings.ToUpper(message[:1]) + message[1:]
		}
	}
	return withPeriod(message)
}

func split(line string) []string { return strings.SplitAfter(line, ". ") }

// formsOf returns a sentence as [Complete] spells it, without its bullet, and with and without its label.
func formsOf(sentence string) []string {
	const decoration = "*. \n"
	forms := []string{CompleteSentences(strings.Trim(sentence, decoration))}
	label, rest, hasLabel := strings.Cut(forms[0], ": ")
	namesPods := strings.HasPrefix(label, "Pod ") || strings.HasPrefix(label, "Pods ") // The same cause is news for another Pod.
	if hasLabel && !namesPods && len(strings.Fields(label)) <= maxLabelWords {
		forms = append(forms, CompleteSentences(strings.Trim(rest, decoration)))
	}
	return forms
}
