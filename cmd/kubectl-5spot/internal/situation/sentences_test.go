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
	"testing"

	. "github.com/onsi/gomega"
)

func TestWithoutRemovesOnlyKnownSentences(t *testing.T) {
	const known = "No capacity. 0 of 12 Nodes are Ready\n* NodeHealthy: no Node yet"
	for message, want := range map[string]string{
		"No capacity.":                                 "",
		"No capacity. The deadline is 08:20.":          "The deadline is 08:20.",
		"Machine a: No capacity\n* Check its logs":     "* Check its logs",
		"Not Ready: * NodeHealthy: no Node yet.":       "",
		"2 Nodes are Ready. Scheduled replicas: 12.":   "2 Nodes are Ready. Scheduled replicas: 12.",
		"The last window failed at 08:00: No capacity": "The last window failed at 08:00: No capacity",
		"Drain:\n  * NodeHealthy: no Node yet":         "",
		"Drain:\n  * Pod a":                            "Drain:\n  * Pod a",
	} {
		NewWithT(t).Expect(WithoutSentences(message, known)).To(Equal(want), message)
	}
}

func TestWithoutKeepsTheSameCauseForAnotherPod(t *testing.T) {
	const message = "* Pod shop/job: cannot evict pod"
	NewWithT(t).Expect(WithoutSentences(message, "* Pod shop/db: cannot evict pod")).To(Equal(message))
}

func TestWithoutRecognizesACompletedSentence(t *testing.T) {
	const message = "a rollout waits for Machine a: no image"
	NewWithT(t).Expect(WithoutSentences(message, CompleteSentences(message))).To(BeEmpty())
}

func TestCompleteKeepsTheSpellingOfNames(t *testing.T) {
	g := NewWithT(t)
	g.Expect(CompleteSentences("a user set the replicas")).To(Equal("A user set the replicas."))
	g.Expect(CompleteSentences("helm applies the size.")).To(Equal("helm applies the size."))
}
