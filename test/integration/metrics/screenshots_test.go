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

package metrics_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/dashboards"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
)

// pictures draws Aether's dashboard into a directory. test/alerts draws the Fleet dashboard, which needs a week of data.
func pictures(dir string) {
	live()
	now := time.Now()
	picture := dashboards.Picture{Name: "node-gate", Prometheus: server.URL, From: now.Add(-270 * time.Second), To: now, Step: time.Second}
	Expect(picture.Draw(ctx, GinkgoWriter, dir)).To(Succeed())
}

// live gives the dashboards something to show: minute by minute a Machine for the night goes, or
// one for the day comes. Aether closes their Nodes, which have no agent.
func live() {
	machines := []struct {
		name     string
		from, to time.Duration
		phase    v1alpha1.Phase
	}{
		{"night-1", -9 * time.Hour, 0, v1alpha1.PhaseInactive},
		{"night-2", -8 * time.Hour, 0, v1alpha1.PhaseInactive},
		{"day-1", 0, 9 * time.Hour, v1alpha1.PhaseActive},
		{"day-2", 0, 8 * time.Hour, v1alpha1.PhaseActive},
	}
	turn := time.Now().Add(lead).Truncate(time.Minute)
	for _, m := range machines {
		turn = turn.Add(time.Minute)
		Expect(env.Client.Create(ctx, environment.ScheduledMachine("one", m.name, environment.Taints("workload=batch:NoSchedule"),
			func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.Schedule = environment.Window(turn.Add(m.from), turn.Add(m.to))
			}))).To(Succeed())
	}
	for i, m := range machines {
		exerciseCNIPlugin()
		setAvailable(int32(i % 2))
		Eventually(func(g Gomega) v1alpha1.Phase {
			sm := &v1alpha1.ScheduledMachine{}
			g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: m.name}, sm)).To(Succeed())
			return sm.Status.Phase
		}).Should(Equal(m.phase))
	}
	Eventually(taintsOf).WithArguments("day-2").Should(ContainElement(HavePrefix(gate.TaintKey)))
}
