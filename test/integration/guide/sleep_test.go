//go:build extended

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

package guide_test

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("Prometheus warns 15 minutes before booked Machines stop, with a command that keeps them and wakes no pool", expectations.Periodic, func() {
	const notice = 15 * time.Minute
	server, messages := startMonitoredManager("sleep.yaml")
	alerts := func(g Gomega) []promv1.Alert {
		result, err := server.Alerts(ctx)
		g.Expect(err).NotTo(HaveOccurred())
		return result.Alerts
	}
	start := time.Now().UTC().Truncate(time.Minute)
	booking := expectations.Create(ctx, env.Client, environment.Booking("workload-1", "late", start, start.Add(time.Hour)), func(b *v1alpha1.Booking) {
		b.Spec.ScheduledPool = "evening"
	})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "evening", "demo", 1))
	sp := environment.ScheduledPool("workload-1", workers.Name)
	sp.Spec.Schedule = environment.Window(start.Add(-time.Hour), start.Add(10*time.Minute))
	expectations.Create(ctx, env.Client, sp)
	morning := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "morning", "demo", 0))
	asleep := environment.ScheduledPool("workload-1", "morning")
	asleep.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
	expectations.Create(ctx, env.Client, asleep)
	DeferCleanup(func() { admin.Runs("kubectl delete bookings --all") })

	By("staying silent before the regular closing time")
	end := booking.Spec.Until.UTC()
	Eventually(admin.Tries).WithArguments("kubectl get sp").Should(MatchRegexp(`workload-1 +OK +AtDesiredSize +\d+ +\d+ +%s +0 `, end.Format(time.RFC3339)))
	Eventually(func(g Gomega) {
		gauge := fmt.Sprintf(`caap5spot_object_next_size_timestamp_seconds{name=%q, size="0"} offset 3s == %d`, workers.Name, end.Unix())
		found, _, err := server.Query(ctx, gauge, time.Now())
		g.Expect(found, err).To(HaveLen(1))
	}).Should(Succeed())
	Expect(alerts(Default)).To(BeEmpty())

	By("firing when the Booking has 15 minutes left")
	end = time.Now().UTC().Add(notice + 15*time.Second).Truncate(time.Second)
	expectations.Edit(ctx, env.Client, booking, func(b *v1alpha1.Booking) { b.Spec.Until.Time = end })
	Eventually(alerts).Should(ConsistOf(HaveField("State", promv1.AlertStateFiring)))
	alert := alerts(Default)[0]
	Expect(alert.ActiveAt).To(BeTemporally(">=", end.Add(-notice)))
	Eventually(messages).Should(Receive(HaveField("Text", And(
		HavePrefix("Machines of Cluster default/workload-1 stop within 15 minutes."), ContainSubstring(end.Format(time.DateTime))))))

	By("naming a host that stops too")
	host := environment.ScheduledMachine("workload-1", "lent")
	host.Spec.Schedule = sp.Spec.Schedule
	expectations.Create(ctx, env.Client, host)
	expectations.WaitForPhase(ctx, env.Client, host, v1alpha1.PhaseActive)
	Eventually(alerts).Should(ConsistOf(HaveField("Annotations", ContainElement(
		WithTransform(func(text model.LabelValue) string { return string(text) }, ContainSubstring("MachineDeployment evening, ScheduledMachine lent."))))))

	By("resolving after the command in the description")
	admin.Runs(strings.Split(string(alert.Annotations["description"]), "`")[1] + " --wait")
	Eventually(alerts).Should(BeEmpty())
	Expect(expectations.Get(ctx, env.Client, morning)(Default).Spec.Replicas).To(HaveValue(BeZero()))
})
