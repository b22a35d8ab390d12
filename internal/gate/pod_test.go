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
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

func TestTerminationMessageShortensOnlyALogLineThatItUnderstands(t *testing.T) {
	for line, want := range map[string]string{
		`{"ts":1,"msg":"Failed","err":"no disk"}`: ": Failed: no disk",
		`{"msg":"Failed"}`:                        ": Failed",
		`{"message":"no disk"}`:                   `: {"message":"no disk"}`,
	} {
		NewWithT(t).Expect(terminationMessage("agent", &corev1.ContainerStateTerminated{Message: line})).To(HaveSuffix(want))
	}
}
