//go:build integration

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

package kubectl_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("kubectl 5spot stop and resume of a SharedSchedule apply to the ScheduledMachines that reference it", func() {
	shared := expectations.Create(ctx, env.Client, &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "always"}, Spec: environment.AlwaysOpen(),
	})
	sm := create(cluster, "follows", v1alpha1.ScheduleActiveCondition, "True/InWindow", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}}
	})
	Expect(mustKubectl("5spot", "stop", "sharedschedule/always", "--for", "2h", "--reason", "the air conditioning")).To(MatchRegexp("^always: off until .* UTC, [0-9]+[hm] from now\n  ScheduledMachine follows is off until .*\n$"))
	eventually(sm, v1alpha1.ScheduleActiveCondition, "False/OverriddenOff")
	Expect(mustKubectl("5spot", "explain", sm.Name)).To(ContainSubstring(`, "the air conditioning" (SharedSchedule always).`))
	Expect(mustKubectl("5spot", "explain", "sharedschedule/always")).To(And(
		MatchRegexp(`^\w+\. SharedSchedule always is inactive\.\n`), HaveSuffix("\n  ScheduledMachine follows follows the schedule.\n")))
	Expect(mustKubectl("5spot", "preview", sm.Name)).To(ContainSubstring(`, "the air conditioning" (SharedSchedule always).`))
	Expect(mustKubectl("5spot", "resume", "sharedschedule/always")).To(HavePrefix("always: following the schedule. Active indefinitely (UTC): in the window, mon-sun 00:00 to 00:00 of the next day.\n"))
	eventually(sm, v1alpha1.ScheduleActiveCondition, "True/InWindow")
	_, err := kubectl(management, "5spot", "stop", "sharedschedule/nowhere")
	Expect(err).To(HaveOccurred())
})
