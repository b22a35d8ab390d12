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

package targets_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// saturday is outside all windows.
var saturday = time.Date(2026, 12, 5, 12, 0, 0, 0, time.UTC)

// scene is a Cluster with a pool, a ScheduledMachine and a running Booking, for a test case to change.
type scene struct {
	*fleetfixture.Fleet
	cluster *clusterv1.Cluster
	workers *clusterv1.MachineDeployment
	days    *v1alpha1.ScheduledPool
	gpu     *v1alpha1.ScheduledMachine
	booking *v1alpha1.Booking
}

func officeHours() v1alpha1.Schedule { return fleetfixture.Weekdays("08:00", "18:00") }

func newScene() *scene {
	s := &scene{Fleet: &fleetfixture.Fleet{Now: saturday}}
	s.cluster = s.Cluster("dev")
	s.workers = s.Deployment("dev", "workers", 0)
	s.days = s.Schedule(s.workers, "days", officeHours(), 3)
	s.gpu = s.Machine("dev", "gpu", officeHours(), false)
	s.booking = s.Book("dev", "demo", 0, 2*time.Hour)
	return s
}

func (s *scene) addPool(name string) *v1alpha1.ScheduledPool {
	return s.Schedule(s.Deployment("dev", name, 0), name, officeHours(), 2)
}

func (s *scene) find(t *testing.T) targets.Result {
	t.Helper()
	result, err := targets.Find(t.Context(), &schedules.Evaluator{Reader: s.Client(), Now: s.Now}, s.booking)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return result
}

func TestFindReturnsWhatABookingSelects(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*scene)
		want   []string
	}{
		"all scheduled pools, and no ScheduledMachine": {
			func(s *scene) { s.addPool("batch") },
			[]string{"MachineDeployment workers", "MachineDeployment batch"},
		},
		"no pool without a schedule": {func(s *scene) { s.Deployment("dev", "system", 1) }, []string{"MachineDeployment workers"}},
		"no pool of another Cluster": {func(s *scene) {
			s.Cluster("prod")
			s.Schedule(s.Deployment("prod", "web", 0), "web", officeHours(), 2)
		}, []string{"MachineDeployment workers"}},
		"no pool whose schedule is disabled": {
			func(s *scene) { s.addPool("batch").Spec.Schedule.Enabled = new(false) },
			[]string{"MachineDeployment workers"},
		},
		"only the pool of the named ScheduledPool": {
			func(s *scene) { s.booking.Spec.ScheduledPool = s.addPool("batch").Name },
			[]string{"MachineDeployment batch"},
		},
		"only the named ScheduledMachine": {func(s *scene) { s.booking.Spec.ScheduledMachine = "gpu" }, []string{"ScheduledMachine gpu"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := newScene()
			row.change(s)
			result := s.find(t)
			g.Expect(result.Mismatch).To(BeNil())
			var names []string
			for _, target := range result.Targets {
				names = append(names, target.String())
				g.Expect(target.ObstacleAt(saturday)).To(BeNil())
			}
			g.Expect(names).To(ConsistOf(row.want))
		})
	}
}

func TestFindNamesTheFieldThatMatchesNothing(t *testing.T) {
	const nothing = v1alpha1.BookingNothingMatchesReason
	for name, row := range map[string]struct {
		change          func(*scene)
		reason, message string
	}{
		"a missing Cluster": {
			func(s *scene) { s.booking.Spec.ClusterName = "test" },
			v1alpha1.ClusterNotFoundReason, "spec.clusterName: there is no Cluster test",
		},
		"a Cluster without scheduled pools": {
			func(s *scene) { s.booking.Spec.ClusterName = s.Cluster("prod").Name },
			nothing, "no schedule scales the pools of Cluster prod down",
		},
		"a missing ScheduledPool": {
			func(s *scene) { s.booking.Spec.ScheduledPool = "nights" },
			nothing, "spec.scheduledPool: no pool of Cluster dev has a ScheduledPool nights",
		},
		"a ScheduledPool that shrinks in its window": {func(s *scene) {
			s.days.Spec.Outside.Replicas = new(int32(5))
			s.booking.Spec.ScheduledPool = "days"
		}, nothing, "spec.scheduledPool: ScheduledPool days is smaller inside its windows"},
		"a missing ScheduledMachine": {
			func(s *scene) { s.booking.Spec.ScheduledMachine = "arm" },
			nothing, "spec.scheduledMachine: Cluster dev has no ScheduledMachine arm",
		},
		"a ScheduledMachine of another Cluster": {
			func(s *scene) { s.booking.Spec.ScheduledMachine = s.Machine("prod", "arm", officeHours(), false).Name },
			nothing, "spec.scheduledMachine: Cluster dev has no ScheduledMachine arm",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := newScene()
			row.change(s)
			result := s.find(t)
			g.Expect(result.Targets).To(BeEmpty())
			g.Expect(result.Mismatch).To(And(HaveField("Reason", row.reason), HaveField("Message", HavePrefix(row.message))))
		})
	}
}

func TestObstacleAtNamesWhatOutranksABooking(t *testing.T) {
	pause := func(s *scene) { s.cluster.Spec.Paused = new(true) }
	for name, row := range map[string]struct {
		scheduledMachine string
		change           func(*scene)
		// now and later are the reasons at the start of the Booking and 90 minutes later.
		now, later string
	}{
		"the Cluster of a pool is paused": {"", pause, sizing.SchedulePausedReason, sizing.SchedulePausedReason},
		"the only schedule is disabled":   {"", func(s *scene) { s.days.Spec.Schedule.Enabled = new(false) }, v1alpha1.DisabledReason, v1alpha1.DisabledReason},
		"the schedule is invalid":         {"", func(s *scene) { s.days.Spec.Schedule.Timezone = "Mars" }, sizing.InvalidScheduleReason, sizing.InvalidScheduleReason},
		"the pool is stopped for an hour": {"", func(s *scene) { s.Start(s.days, time.Hour).Spec.State = v1alpha1.OverrideStopped }, v1alpha1.OverriddenOffReason, ""},

		"the Cluster of a ScheduledMachine is paused": {"gpu", pause, sizing.SchedulePausedReason, sizing.SchedulePausedReason},
		"killSwitch is set":                           {"gpu", func(s *scene) { s.gpu.Spec.KillSwitch = true }, v1alpha1.KillSwitchReason, v1alpha1.KillSwitchReason},
		"the Machine is stopped for an hour":          {"gpu", func(s *scene) { s.Start(s.gpu, time.Hour).Spec.State = v1alpha1.OverrideStopped }, v1alpha1.OverriddenOffReason, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := newScene()
			s.booking.Spec.ScheduledMachine = row.scheduledMachine
			row.change(s)
			found := s.find(t).Targets
			g.Expect(found).To(HaveLen(1))
			g.Expect(reasonOf(found[0].ObstacleAt(saturday))).To(Equal(row.now))
			g.Expect(reasonOf(found[0].ObstacleAt(saturday.Add(90 * time.Minute)))).To(Equal(row.later))
		})
	}
}

func reasonOf(obstacle *sizing.Obstacle) string {
	if obstacle == nil {
		return ""
	}
	return obstacle.Reason
}
