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

package decide_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
)

func markAsUser(f *Fixture, i int) {
	metav1.SetMetaDataAnnotation(&f.Machines[i].ObjectMeta, clusterv1.DeleteMachineAnnotation, "yes")
}

func TestPoolKeepsTheDrainedMachinesThatClusterAPIWouldDeleteAfterAnUndrainedOne(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	markAsUser(f, 1)
	f.Settle()
	reportAttempt(f, 0, drained)
	reportAttempt(f, 1, refused)
	reportAttempt(f, 2, drained)
	g.Expect(f.Settle()).To(Equal("2 a:Removing b:Draining c:Draining"))
	g.Expect(f.Step().Condition.Message).To(ContainSubstring("Cluster API would first delete Machine b"))

	reportAttempt(f, 1, drained)
	g.Expect(f.Settle()).To(HavePrefix("0"))
}

func TestPoolKeepsItsReplicasIfAUserMarksAMachineJustBeforeTheScaleDown(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Protected = []string{"a"}
	f.Settle()
	reportAttempt(f, 1, drained)
	f.Step()
	g.Expect(f.String()).To(Equal("3 b:Removing"))

	markAsUser(f, 0)
	g.Expect(f.Settle()).To(Equal("3 a:Draining b:Reopening"))
	g.Expect(f.Machines[1].Annotations).NotTo(HaveKey(clusterv1.DeleteMachineAnnotation))
}

func TestManagerDrainsMarkedMachinesInTheOrderOfClusterAPI(t *testing.T) {
	f := poolDrainedByManager(2)
	markAsUser(f, 1)
	markAsUser(f, 2)
	f.Cordoned = []string{"c"}
	NewWithT(t).Expect(f.Settle()).To(Equal("3 b:Draining"))
}
