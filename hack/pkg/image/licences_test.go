//go:build extended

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

package image

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// The manager's dependencies include modules with several licences, with notices, and with vendored third-party code.
func TestLicencesListsEachLicenceOnce(t *testing.T) {
	g := NewWithT(t)
	files, err := licences(t.Context(), source.Dir, amd64, ".")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(files).To(HaveExactElements(HaveField("Name", "LICENSE"), HaveField("Name", "THIRD-PARTY-LICENSES")))
	texts := string(files[1].Data)
	g.Expect(texts).To(And(
		MatchRegexp(`(?m)^sigs\.k8s\.io/controller-runtime@v[^/]+/LICENSE$`),
		MatchRegexp(`(?m)^github\.com/prometheus/client_golang@v[^/]+/NOTICE$`),
		MatchRegexp(`(?m)^k8s\.io/apimachinery@v[^/]+/third_party/forked/golang/LICENSE$`),
		MatchRegexp(`(?m)^Go/.*LICENSE$`),
		Not(ContainSubstring("\n"+"github.com/5spot/")),
	))
	seen := map[string]bool{}
	for entry := range strings.SplitSeq(texts, separator) {
		names, text, _ := strings.Cut(entry, "\n\n")
		g.Expect(seen).NotTo(HaveKey(text), names)
		seen[text] = true
	}
	g.Expect(len(seen)).To(BeNumerically(">", 20))
	again, err := licences(t.Context(), source.Dir, amd64, ".")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(again).To(Equal(files))
}
