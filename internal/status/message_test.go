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

package status

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestShortenTruncatesAtACharacterBoundary(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Shorten("as it is", 8)).To(Equal("as it is"))
	g.Expect(Shorten("too long", 3)).To(Equal("too …"))
	g.Expect(Shorten("Zürich", 2)).To(Equal("Z …"), "a multi-byte character must not be split")
}

func TestMessageOmitsTextThatChangesBetweenRetries(t *testing.T) {
	for input, message := range map[string]string{
		"x509: certificate has expired or is not yet valid: current time 2026-12-01T09:12:44Z is after 2026-11-30T00:00:00Z": "x509: certificate has expired or is not yet valid: is after 2026-11-30T00:00:00Z",
		"read tcp 10.0.0.1:43210->10.96.0.5:443: connection reset by peer":                                                   "read tcp 10.96.0.5:443: connection reset by peer",
		"read tcp [fd00::1]:43210->[fd00::5]:443: connection reset by peer":                                                  "read tcp [fd00::5]:443: connection reset by peer",
		"2 of 8 nodes have the new agent":                                                                                    "2 of 8 nodes have the new agent",
	} {
		NewWithT(t).Expect(Message(input)).To(Equal(message))
	}
}

func TestMessageReplacesControlCharactersExceptLineBreaks(t *testing.T) {
	NewWithT(t).Expect(Message("a\x1b[2J\r\n* b\u009b\u202ec")).To(Equal("a [2J \n* b  c"))
}
