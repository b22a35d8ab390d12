//go:build periodic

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
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// leftOn names a pool and its ScheduledPool.
const leftOn = "left-on"

// addPoolThatIsLeftOn stops a pool with an override, and then scales it up by hand.
func addPoolThatIsLeftOn() {
	GinkgoHelper()
	Expect(env.AddMachineTemplates(ctx, leftOn, infrav1.HostMachineSpec{})).To(Succeed())
	hours := &v1alpha1.SharedSchedule{ObjectMeta: inNamespace("hours"), Spec: environment.AlwaysOpen()}
	md, sp := environment.MachineDeployment("one", leftOn, leftOn, 0), environment.ScheduledPool("one", leftOn)
	sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: hours.Name}}
	nextWeek := environment.Booking("one", "next-week", time.Now().AddDate(0, 0, 7), time.Now().AddDate(0, 0, 8))
	for _, o := range []client.Object{hours, environment.Override(hours, v1alpha1.OverrideStopped, time.Now().Add(time.Hour)), md, sp, nextWeek} {
		Expect(env.Client.Create(ctx, o)).To(Succeed())
	}
	Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(1)) })
}

func poolLeftOn() {
	for _, query := range []string{
		`ALERTS{alertname="FiveSpotPoolLeftOn", cluster_name="one", name=%q}`,
		`caap5spot_object_machine_seconds_total{account="wasted", name=%q} > 0`,
		`caap5spot_object_machines{state="existing", name=%q} == 1`,
	} {
		Eventually(queryPrometheus).WithArguments(fmt.Sprintf(query, leftOn)).ShouldNot(BeEmpty(), query)
	}
}
