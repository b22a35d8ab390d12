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
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestStatusGroupsTheOmittedPoolsByTheirState(t *testing.T) {
	f := newFixture(t)
	f.sp.Spec.MachineDeployment = ""
	f.sp.Spec.Selector = &metav1.LabelSelector{}
	for i := range maxListedPools + 2 {
		empty := f.md.DeepCopy()
		empty.Name = fmt.Sprintf("empty-%03d", i)
		f.others = append(f.others, empty)
	}
	f.update()
	next := metav1.NewTime(evening)
	f.g.Expect(f.sp.Status.OmittedPoolGroups).To(BeComparableTo([]v1alpha1.PoolGroup{
		{Kind: "MachineDeployment", Names: []string{"empty-100", "empty-101"}, WantedNodes: 2, NextChange: next, Ready: "False", Reason: "ScalingUp"},
		{Kind: "MachineDeployment", Names: []string{"office"}, WantedNodes: 2, ReadyNodes: 2, NextChange: next, Ready: "True", Reason: "AtDesiredSize"},
	}))
}

func TestGroupPoolsStaysWithinTheLimitOfTheCRD(t *testing.T) {
	groups := groupPools(make([]v1alpha1.PoolStatus, 2001))
	NewWithT(t).Expect(groups).To(ConsistOf(HaveField("Names", HaveLen(2000))))
}
