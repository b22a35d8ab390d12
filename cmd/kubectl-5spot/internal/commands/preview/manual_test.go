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

package preview

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestPreviewShowsThatTheDocumentedExceptionSkipsExactlyOneNight(t *testing.T) {
	const file = "skip-a-night.yaml"
	g := NewWithT(t)
	section, err := doctest.ReadSection("docs/api/schedules.md", "Exceptions")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(section.Commands).To(HaveLen(1))
	documented := section.Commands[0]

	line := strings.TrimPrefix(documented.Line, "kubectl 5spot ")
	line = strings.Replace(line, file, plugintest.WriteFile(t, section.Manifests[file]), 1)
	out, err := plugin.ExecuteOffline(t, plugintest.Arguments(line)...)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(MatchRegexp(documented.Pattern()))
	g.Expect(out).NotTo(ContainSubstring("onDayOff"), "the warning about a night that is cut at midnight")
}
