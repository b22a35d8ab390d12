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

package manifest

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestDecodeReportsOnlyTheLimitOfANumberThatOverflows(t *testing.T) {
	g := NewWithT(t)
	object := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(`{apiVersion: 5spot.finos.org/v1alpha1, kind: ScheduledPool, metadata: {namespace: default, name: days},
  spec: {clusterName: dev, machineDeployment: workers, schedule: {onDemand: true}, inside: {min: 1, max: 2147483648}}}`), object)).To(Succeed())

	_, err := decodeScheduledPool(object)
	g.Expect(err).To(MatchError("spec.inside.max: Invalid value: should be less than or equal to 2147483647"))
}
