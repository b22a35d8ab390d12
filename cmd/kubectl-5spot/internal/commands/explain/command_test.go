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

package explain

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestExplainWaitsForFirstStatus(t *testing.T) {
	for _, row := range []struct {
		what  string
		age   time.Duration
		looks int
	}{
		{"created just now", 0, 3},
		{"without status for a long time", time.Minute, 1},
	} {
		t.Run(row.what, func(t *testing.T) {
			g, looks := NewWithT(t), 0
			s, err := waitForFirstStatus(t.Context(), func() (situation.Situation, error) {
				looks++
				sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(time.Now().Add(-row.age))}}
				if looks == 3 {
					sm.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ScheduleActiveCondition}}
				}
				return situation.Situation{ScheduledMachine: sm}, nil
			})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(looks).To(Equal(row.looks))
			g.Expect(s.Unseen()).To(Equal(row.looks == 1))
		})
	}
}

func TestExplainSaysWhatThePoolSuppliesAndWhatTheNodeLacks(t *testing.T) {
	f := &fleetfixture.Fleet{}
	f.Cluster("ci")
	md := f.Deployment("ci", "gpu", 0)
	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: "node-role.kubernetes.io/infra", Effect: "NoSchedule"}}
	sm := f.Machine("ci", "night", fleetfixture.Weekdays("20:00", "06:00"), false)
	sm.Spec.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: "gpu"}
	sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{}
	sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: "Inactive"})
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.ObjectsValidCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.ObjectsAcceptedReason})
	plugintest.LogInToFleet(t, f)
	NewWithT(t).Expect(plugin.Execute(t, "explain", "night")).To(And(
		ContainSubstring("MachineDeployment gpu supplies no template"),
		ContainSubstring("unless you set spec.templatesFrom.labelsAndTaints: node-role.kubernetes.io/infra:NoSchedule."),
		Not(ContainSubstring("follows MachineDeployment"))))
}
