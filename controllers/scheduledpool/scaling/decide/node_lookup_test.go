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

package decide

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestPoolWithoutAControlPlaneDoesNotWaitForANodeLookup(t *testing.T) {
	g := NewWithT(t)
	o := &Observed{Cluster: &clusterv1.Cluster{}}
	o.Machines = []clusterv1.Machine{{ObjectMeta: metav1.ObjectMeta{Name: "never-joined"}, Spec: clusterv1.MachineSpec{ProviderID: "host://1"}}}
	g.Expect(o.machineWithUnknownNode()).To(Equal("never-joined"))
	o.Cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.NoReplicasReason},
		{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionFalse},
	}
	g.Expect(o.machineWithUnknownNode()).To(BeEmpty())
}
