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

package live

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestExplanationOfAPoolNamesItsProblemAndAnOutage(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	cluster := f.Cluster("dev")
	cluster.Status.Initialization.ControlPlaneInitialized = new(true)
	conditions.Set(cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse})
	md := f.Deployment("dev", "workers", 0)
	sp := f.Schedule(md, "office", v1alpha1.Schedule{OnDemand: true}, 3)
	conditions.Set(sp, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse})
	conditions.Set(sp, metav1.Condition{Type: pool.ScheduleAtRiskCondition, Status: metav1.ConditionTrue, Reason: pool.PoolTemplateMissingReason, Message: "No template"})
	r := NewReader(f.Client(), "")

	ofSchedule, err := r.ExplainPool(t.Context(), sp)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(ofSchedule[0].Because).To(ContainElement("No template."))
	g.Expect(ofSchedule[1].Says).To(HavePrefix("Cluster default/dev is unreachable"))

	ofPool, _, err := r.ExplainSchedulesOf(t.Context(), md)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(ofPool[1]).To(Equal(ofSchedule[1]))
}
