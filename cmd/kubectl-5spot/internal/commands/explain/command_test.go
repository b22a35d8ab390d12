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
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestExplainWaitsForTheFirstStatusOfANewScheduledMachine(t *testing.T) {
	for _, row := range []struct {
		name  string
		age   time.Duration
		waits bool
	}{{"desk", 0, true}, {"dev", 0, true}, {"desk", time.Minute, false}} {
		g := NewWithT(t)
		f := &fleetfixture.Fleet{Now: time.Now()}
		desk := f.Machine(f.Cluster("dev").Name, "desk", v1alpha1.Schedule{OnDemand: true}, false)
		desk.CreationTimestamp = metav1.NewTime(f.Now.Add(-row.age))
		conditions.Set(desk, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: "Inactive"})
		f.Publish()
		reconciled := desk.DeepCopy()
		desk.Status = v1alpha1.ScheduledMachineStatus{}

		server := plugintest.LogInToFleet(t, f)
		var reads atomic.Int32
		server.BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
			if strings.Contains(r.URL.Path, "/scheduledmachines") && reads.Add(1) == 2 {
				server.Put(reconciled)
			}
			return true
		}

		out, _, err := plugin.ExecuteLine(t, "explain "+row.name)
		g.Expect(strings.HasPrefix(out, "OK"), err).To(Equal(row.waits), out)
		g.Expect(reads.Load() > 1).To(Equal(row.waits))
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
