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

package providers

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestContractVersion(t *testing.T) {
	const old, recent = "cluster.x-k8s.io/v1beta1", "cluster.x-k8s.io/v1beta2"
	for name, row := range map[string]struct {
		labels map[string]string
		want   string
	}{
		"prefers the newest contract":              {map[string]string{old: "v1beta1", recent: "v1beta2"}, "v1beta2"},
		"prefers the newest version of a contract": {map[string]string{old: "v1beta2_v1_v1alpha3"}, "v1"},
		"is empty without contract labels":         {nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(ContractVersion(row.labels)).To(Equal(row.want))
		})
	}
}
