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

package report

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestReportsFindEachPoolOfAGroupWithUnsortedNames(t *testing.T) {
	g := NewWithT(t)
	sp := &v1alpha1.ScheduledPool{}
	sp.Status.OmittedPoolGroups = []v1alpha1.PoolGroup{{Kind: "MachineDeployment", Names: []string{"c", "a", "b"}}}

	reports := ReportsOf(sp)
	for name, isInGroup := range map[string]bool{"a": true, "b": true, "c": true, "d": false} {
		_, found := reports.Of(pool.Of(&clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: name}}))
		g.Expect(found).To(Equal(isInGroup), name)
	}
	g.Expect(sp.Status.OmittedPoolGroups[0].Names).To(Equal([]string{"c", "a", "b"}), "the cached object is unchanged")
}
