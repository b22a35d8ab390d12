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

package health_test

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

func TestPublishedAcceptsTheVerdictsOfARelease(t *testing.T) {
	for file, row := range map[string]struct {
		object conditions.Getter
		want   string
	}{
		"v0.1.5/scheduledmachine":     {&v1alpha1.ScheduledMachine{}, "OK Ready"},
		"v0.1.5/sharedschedule":       {&v1alpha1.SharedSchedule{}, "OK InWindow"},
		"v0.1.5/booking":              {&v1alpha1.Booking{}, "OK Upcoming"},
		"v0.1.5/asleep-scheduledpool": {&v1alpha1.ScheduledPool{}, "OK AtDesiredSize"},
		"v0.1.5/nodegate":             {&v1alpha1.NodeGate{}, "OK Active"},

		"v0.1.6/failed-scheduledmachine": {&v1alpha1.ScheduledMachine{}, "Warning LastWindowFailed"},
		"v0.1.6/failed-scheduledpool":    {&v1alpha1.ScheduledPool{}, "Warning LastWindowFailed"},

		"v0.1.7/timed-out-scheduledmachine": {&v1alpha1.ScheduledMachine{}, "Warning LastWindowFailed"},
		"v0.1.7/timed-out-scheduledpool":    {&v1alpha1.ScheduledPool{}, "Warning LastWindowFailed"},
		"v0.1.7/missed-booking":             {&v1alpha1.Booking{}, "Warning LastWindowFailed"},
		"v0.1.7/contested-scheduledmachine": {&v1alpha1.ScheduledMachine{}, "Problem TaintOwnershipConflict"},

		"v0.1.8/running-scheduledmachine":  {&v1alpha1.ScheduledMachine{}, "OK Ready"},
		"v0.1.8/sleeping-scheduledmachine": {&v1alpha1.ScheduledMachine{}, "OK OutOfWindow"},
		"v0.1.8/timed-out-scheduledpool":   {&v1alpha1.ScheduledPool{}, "Progressing ScalingDown"},
	} {
		t.Run(file, func(t *testing.T) {
			g := NewWithT(t)
			data, err := os.ReadFile("../../hack/compatibility/released/stored/" + file + ".yaml")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(yaml.UnmarshalStrict(data, row.object)).To(Succeed())
			verdict, _ := health.Published(row.object)
			g.Expect(health.Basis(row.object.GetConditions())).To(Equal(health.Stored(row.object).Basis), "the checksum of the conditions must not change")
			g.Expect(verdict.Health.String() + " " + verdict.Reason).To(Equal(row.want))
		})
	}
}
