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

package expectations

import (
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var readOnlyCommand = regexp.MustCompile(`^kubectl (--kubeconfig \S+ )?(get|describe|5spot explain|5spot nodes)\b`)

// ExpectCommandOutput runs a command from the documentation and expects its output to match the pattern. It
// retries read-only commands, because a test can get ahead of the controllers.
func ExpectCommandOutput(command, pattern string, run func() (string, error)) {
	GinkgoHelper()
	check := func(g Gomega) {
		out, err := run()
		g.Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", command, out)
		g.Expect(out).To(MatchRegexp(pattern), "$ %s", command)
	}
	if readOnlyCommand.MatchString(command) {
		Eventually(check).Should(Succeed())
	} else {
		check(Default)
	}
}
