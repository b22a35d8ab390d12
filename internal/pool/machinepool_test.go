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

package pool

import (
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestWithProviderHintNamesTheCloudAutoscalerOnlyForMachinePools(t *testing.T) {
	g := NewWithT(t)
	const description = "scaling down from 1 to 0"
	mp := &clusterv1.MachinePool{}
	mp.Spec.Template.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{Kind: "GCPManagedMachinePool", Name: "gke"}
	g.Expect(Of(mp).WithProviderHint(description)).To(MatchRegexp("GCPManagedMachinePool gke.* the cloud's own autoscaler"))
	g.Expect(Of(&clusterv1.MachineDeployment{}).WithProviderHint(description)).To(Equal(description))
}
