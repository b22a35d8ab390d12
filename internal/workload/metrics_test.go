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

package workload

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	clientmetrics "k8s.io/client-go/tools/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

func TestCountRequestsTogetherKeepsOnlyTheAddressOfTheManagementCluster(t *testing.T) {
	g := NewWithT(t)
	original := clientmetrics.RequestResult
	t.Cleanup(func() { clientmetrics.RequestResult = original })
	g.Expect(CountRequestsTogether(&rest.Config{Host: "https://management.example:6443"})).To(Succeed())
	for _, host := range []string{"management.example:6443", "ci-1.example:6443", "ci-2.example:6443"} {
		clientmetrics.RequestResult.Increment(t.Context(), "200", "GET", host)
	}

	families, err := metrics.Registry.Gather()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(fmt.Sprint(families)).To(And(ContainSubstring("management.example:6443"), ContainSubstring("workload-clusters"), Not(ContainSubstring("ci-1.example"))))
}
