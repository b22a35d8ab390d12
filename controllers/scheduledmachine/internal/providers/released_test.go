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
	"os"
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The manager replaces a Machine without a host if its hash differs from that of the spec.
func TestMachineHashMatchesTheMachinesOfAReleaseAfterAnUpgrade(t *testing.T) {
	const impact = "an upgrade would delete Machines: add a field to MachineHash only if the field is set"
	read := func(g Gomega, file string, into any) {
		data, err := os.ReadFile("../../../../hack/compatibility/released/stored/" + file)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(yaml.Unmarshal(data, into)).To(Succeed())
	}
	for _, prefix := range []string{"v0.1.4/", "v0.1.6/draining-", "v0.1.7/hostless-"} {
		t.Run(prefix, func(t *testing.T) {
			g := NewWithT(t)
			sm := &v1alpha1.ScheduledMachine{}
			machine := &clusterv1.Machine{}
			read(g, prefix+"scheduledmachine.yaml", sm)
			read(g, prefix+"machine.yaml", machine)
			g.Expect(MachineHash(sm.Spec)).To(Equal(HashOf(machine)), impact)
		})
	}
}
