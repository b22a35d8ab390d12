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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

func TestStatusNamesTheFailureOfTheManagersOwnConnection(t *testing.T) {
	namesFailure := HaveSuffix("Cluster fleet is unreachable for the manager: there is no answer")
	for probe, want := range map[metav1.ConditionStatus]string{
		metav1.ConditionTrue:  "True/AtDesiredSize",
		metav1.ConditionFalse: "Unknown/ClusterUnreachable",
	} {
		t.Run("Cluster API's probe is "+string(probe), func(t *testing.T) {
			f := newFixture(t)
			f.disconnected = true
			f.outage = "there is no answer"
			f.g.Expect(f.update()).NotTo(namesFailure, "the control plane is still starting")

			f.cluster.Status.Initialization.ControlPlaneInitialized = new(true)
			setCondition(f.cluster, clusterv1.ClusterRemoteConnectionProbeCondition, probe, "Probed", "")
			f.g.Expect(f.update()).To(And(HavePrefix(want), namesFailure))
			f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict).To(And(HaveField("Reason", "ClusterUnreachable"), HaveField("Message", namesFailure)))

			f.outage = ""
			f.g.Expect(f.update()).To(And(HavePrefix(want), Not(ContainSubstring("for the manager"))))

			f.outage = "there is no answer"
			f.sp.Spec.MachineDeployment = "other"
			f.setVariable(variables.Schedule, `{"daysOfWeek": ["mon-sun"], "hoursOfDay": ["8-17"], "replicas": {"inside": 2, "outside": 0}}`)
			reader := Reader{
				Evaluator: &schedules.Evaluator{Reader: f.client(), Now: f.now}, VariableEnabled: true, WhyUnschedulable: f.whyUnschedulable, KnownOutage: f.knownOutage,
			}
			found, err := reader.ReadVariables(t.Context(), pool.Of(f.md), f.cluster, History{})
			f.g.Expect(err).NotTo(HaveOccurred())
			f.g.Expect(pool.VerdictCondition(found.Finding).Message).To(namesFailure)
		})
	}
}
