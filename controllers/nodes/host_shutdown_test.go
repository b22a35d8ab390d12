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

package nodes

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func onSundays() *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName:       "workload",
			Schedule:          v1alpha1.Schedule{DaysOfWeek: []string{"sun"}, HoursOfDay: []string{"0-23"}},
			BootstrapRef:      &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "t"},
			InfrastructureRef: &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DevMachineTemplate", Name: "t"},
		},
	}
}

func TestIdleCheckRunsOnlyDuringTheGracePeriod(t *testing.T) {
	since := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC) // A Tuesday.
	for name, row := range map[string]struct {
		is     func(inputs.Objects)
		closes bool
	}{
		"the grace period is running":          {func(inputs.Objects) {}, true},
		"shutdownWhenIdle is false":            {func(objects inputs.Objects) { objects.ScheduledMachine.Spec.ShutdownWhenIdle = false }, false},
		"the grace period is not recorded yet": {func(objects inputs.Objects) { objects.Machine.Annotations = nil }, false},
		"the window is open":                   {func(objects inputs.Objects) { objects.ScheduledMachine.Spec.Schedule.DaysOfWeek = []string{"tue"} }, false},
		"killSwitch":                           {func(objects inputs.Objects) { objects.ScheduledMachine.Spec.KillSwitch = true }, false},
		"the Machine is terminating":           {func(objects inputs.Objects) { objects.Machine.DeletionTimestamp = &metav1.Time{Time: since} }, false},
	} {
		t.Run(name, func(t *testing.T) {
			sm := onSundays()
			sm.Spec.ShutdownWhenIdle = true
			objects := inputs.Objects{ScheduledMachine: sm, Cluster: &clusterv1.Cluster{}, Machine: &clusterv1.Machine{Spec: clusterv1.MachineSpec{ClusterName: "workload"}}}
			objects.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: since.Format(time.RFC3339Nano)}
			row.is(objects)
			if got := idleShutdownSince(objects, since.Add(time.Minute)); got.Equal(since) != row.closes || got.IsZero() == row.closes {
				t.Errorf("got %s", got)
			}
		})
	}
}
