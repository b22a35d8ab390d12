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

package agent_test

import (
	"os/exec"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/testcache"
)

// Container runtimes execute these binaries for every Pod, so they must stay small and start quickly.
func TestCNIBinariesDoNotLinkAPIClients(t *testing.T) {
	g := NewWithT(t)
	g.Expect(testcache.DependOn(".", "../internal", "../go.mod")).To(Succeed())
	deps, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "./cmd/aether-cni", "./cmd/cni-install").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(deps))
	g.Expect(string(deps)).NotTo(Or(ContainSubstring("google.golang.org/grpc"), ContainSubstring("k8s.io/client-go")))
}
