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

package gate

import (
	"errors"
	"os"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// v0.1.16 has opened this Node for a webhook that rejects the Pod of Aether's agent.
func TestIsOpenRecognizesANodeThatAReleaseOpened(t *testing.T) {
	g, node := NewWithT(t), &corev1.Node{}
	data, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.16/open-node.yaml")
	g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, node))).To(Succeed())

	g.Expect(IsOpen(node)).To(BeTrue(), "during an upgrade, a gate would keep out the Pod that the Node needs")
}
