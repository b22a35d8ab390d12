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

package explain

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestPrintExplanationsGivesTheSameAdviceOnlyOnce(t *testing.T) {
	host := func(name, advice string) explanation {
		return explanation{Name: name, Sections: []explanationSection{{Summary: "Workloads:", Reasons: []string{advice}, isOfCluster: true}}}
	}

	var out strings.Builder
	printExplanations(&out, []explanation{host("a", "cni"), host("b", "cni"), host("c", "plugin")}, false)
	NewWithT(t).Expect(out.String()).To(Equal("Workloads:\n  cni\n\nWorkloads: the same as for a.\n\nWorkloads:\n  plugin\n"))
}
