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

package doctest_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// listings are the reference pages that are generated from the code, or that a test compares with it.
var listings = []string{
	"docs/reference/alerts.md", "docs/reference/api.md", "docs/reference/conditions.md", "docs/reference/flags.md",
	"docs/reference/metrics.md", "docs/reference/rbac.md", "docs/reference/taint-ownership.md",
}

// releaseNotes grow with each release. If they counted, each release would displace a part of another page.
const releaseNotes = "docs/reference/releases.md"

func isInManual(page string) bool {
	isForUsers := strings.HasPrefix(page, "docs/") && !strings.HasPrefix(page, "docs/development/")
	return isForUsers && page != releaseNotes && !slices.Contains(listings, page)
}

// The limit is on the total, because a limit for each page only moves text to other pages.
func TestHandwrittenManualHasAtMost30000Words(t *testing.T) {
	g := NewWithT(t)
	pages, err := doctest.All()
	g.Expect(err).NotTo(HaveOccurred())
	words := 0
	for _, page := range pages {
		if isInManual(page.Name) {
			text, err := os.ReadFile("../../" + page.Name)
			g.Expect(err).NotTo(HaveOccurred())
			words += len(strings.Fields(string(text)))
		}
	}
	g.Expect(words).To(BeNumerically(">", 0))
	g.Expect(words).To(BeNumerically("<=", 30000), `delete a paragraph that no reader can act on: see "Write documentation" in docs/development/README.md`)
}
