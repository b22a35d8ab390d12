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

package scheduledmachine_test

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// runExample runs steps at 00:50, ten minutes before the window of a SharedSchedule closes.
func runExample(t *testing.T, steps func(Gomega, *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(v1alpha1.ScheduledMachineSpec{
			Schedule:                v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}},
			GracefulShutdownTimeout: "0s",
			NodeDrainTimeout:        "1h",
			ShutdownNotice:          []string{notice},
		})
		w.management.put(&v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: "office"}, Spec: everyOtherHour("even")})
		w.run(50 * time.Minute)
		steps(NewWithT(t), w)
	})
}

func (w *world) overrideForAnHour(name string, state v1alpha1.OverrideState) {
	w.management.remove("ScheduleOverride")
	w.management.put(&v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: name},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(time.Now().Add(time.Hour))},
	})
}

func TestFrozenManagerKeepsAMachineThatIsWantedAgain(t *testing.T) {
	for name, change := range map[string]func(*world){
		"an override":                       func(w *world) { w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted) },
		"an override of the SharedSchedule": func(w *world) { w.overrideForAnHour("office.sharedschedule", v1alpha1.OverrideStarted) },
		"a Booking":                         func(w *world) { w.book(bookingNames[0], worker.Name, 0, time.Hour) },
		"an edit of the SharedSchedule": func(w *world) {
			edit(w.management, func(s *v1alpha1.SharedSchedule) { s.Spec = everyOtherHour("odd") })
		},
		"a longer grace period": func(w *world) {
			edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = "1h" })
		},
		"a pause of the Cluster": func(w *world) {
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
		},
	} {
		t.Run(name, func(t *testing.T) {
			runExample(t, func(g Gomega, w *world) {
				uid := w.machine().UID
				w.freeze()
				change(w)
				w.run(11 * time.Minute)
				w.thaw()
				w.run(time.Minute)
				g.Expect(w.machine()).To(HaveField("UID", uid))
			})
		})
	}
}

func TestNoticeStaysUntilItsTimeWhileTheScheduleIsMissing(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		w.management.remove("SharedSchedule")
		w.run(time.Minute)
		w.startManager()
		w.run(9*time.Minute - time.Second)
		g.Expect(w.hasTaint(v1alpha1.NoticeTaintPrefix + notice)).To(BeTrue())
		w.run(time.Minute)
		g.Expect(w.hasTaint(v1alpha1.NoticeTaintPrefix + notice)).To(BeFalse())
	})
}

func TestExtensionEndsTheNoticeWhileTheScheduleIsMissing(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		w.management.remove("SharedSchedule")
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted)
		w.run(time.Minute)
		g.Expect(w.hasTaint(v1alpha1.NoticeTaintPrefix + notice)).To(BeFalse())
	})
}

func TestCordonOfAFailedReclaimIsRemovedWithoutKillIfCommands(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		w.rejectsDeletions = true
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideReclaimed)
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillIfCommands = []string{"game"} })
		w.run(time.Minute)
		g.Expect(w.node().Spec.Unschedulable).To(BeTrue())

		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillIfCommands = nil })
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted)
		w.run(time.Minute)
		g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
	})
}

func TestJobGetsTheWholeGracePeriodAfterAnOutageOfTheManager(t *testing.T) {
	for name, outage := range map[string]time.Duration{
		"the window closes":               45 * time.Minute,
		"another window opens and closes": 2*time.Hour + 45*time.Minute,
	} {
		t.Run(name, func(t *testing.T) {
			runExample(t, func(g Gomega, w *world) {
				edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
					sm.Spec.GracefulShutdownTimeout = "20m"
					sm.Spec.ShutdownWhenIdle = true
				})
				w.run(time.Second)
				w.managerDown = true
				w.run(outage)
				w.startManager()
				w.run(20*time.Minute - time.Second)
				g.Expect(w.machine()).NotTo(BeNil())
				g.Expect(w.hasTaint(v1alpha1.ClosingTaint)).To(BeTrue())
				g.Expect(w.hasDrainCordon()).To(BeFalse())
				w.run(2 * time.Second)
				g.Expect(w.hasDrainCordon()).To(BeTrue())
			})
		})
	}
}

func TestStoredGracePeriodContinuesDuringAnOutageOfTheManager(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = "20m" })
		w.run(11 * time.Minute)
		w.managerDown = true
		w.run(30 * time.Minute)
		w.startManager()
		w.run(time.Second)
		g.Expect(w.hasDrainCordon()).To(BeTrue())
	})
}

// restoreWithoutMachine restores a backup that was taken during a drain, at 01:05. The next window opens at 02:00.
func (w *world) restoreWithoutMachine(hostIsGone bool) {
	w.loseMachine(hostIsGone)
	w.restore(managementKinds, 15*time.Minute)
}

func (w *world) expectHostLeftBehind(g Gomega) {
	g.Expect(w.hasHostWithoutMachine()).To(BeTrue())
	g.Expect(w.management.objects).To(HaveKey("HostConfig"))
	for _, conditionType := range []string{v1alpha1.NodeLeftBehindCondition, v1alpha1.StalledCondition} {
		g.Expect(conditions.Get(w.sm(), conditionType)).To(And(
			HaveField("Status", metav1.ConditionTrue), HaveField("Reason", v1alpha1.NodeWithoutMachineReason),
			HaveField("Message", ContainSubstring("HostMachine worker was restored without its Machine, so host host://1 may still be running"))))
	}
	g.Expect(w.sm().Status.Outcome).To(Or(BeNil(), HaveField("UnwantedHosts", BeNil())), "the host may not exist")
}

func TestRestoredHostIsReportedUntilTheNextWindowAdoptsIt(t *testing.T) {
	for name, row := range map[string]struct {
		hostIsGone bool
		change     func(*v1alpha1.ScheduledMachineSpec)
		lasts      time.Duration
	}{
		"the host is gone":         {true, func(*v1alpha1.ScheduledMachineSpec) {}, 50 * time.Minute},
		"the host still runs":      {false, func(*v1alpha1.ScheduledMachineSpec) {}, 50 * time.Minute},
		"killSwitch is set":        {true, func(s *v1alpha1.ScheduledMachineSpec) { s.KillSwitch = true }, 80 * time.Minute},
		"the schedule is disabled": {false, func(s *v1alpha1.ScheduledMachineSpec) { s.Schedule.Enabled = new(false) }, 80 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			runExample(t, func(g Gomega, w *world) {
				original := *w.sm().Spec.DeepCopy()
				edit(w.management, func(sm *v1alpha1.ScheduledMachine) { row.change(&sm.Spec) })
				w.restoreWithoutMachine(row.hostIsGone)
				host := w.management.objects["HostMachine"].GetUID()
				w.run(row.lasts)
				w.expectHostLeftBehind(g)
				g.Expect(w.node() == nil).To(Equal(row.hostIsGone))

				edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec = original })
				w.run(10 * time.Minute)
				g.Expect(w.machine()).To(HaveField("Spec.ProviderID", "host://1"))
				g.Expect(w.management.objects["HostMachine"].GetUID()).To(Equal(host))
				g.Expect(conditions.IsTrue(w.sm(), v1alpha1.ReadyCondition)).To(BeTrue())
				g.Expect(conditions.Has(w.sm(), v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
			})
		})
	}
}

func TestRestoredMachineWithoutAHostIsDeletedAlthoughClusterAPICannotTell(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "10m" })
		w.disconnected = true
		w.hostsFail = true
		w.removeHost()
		w.restore(managementKinds, 15*time.Minute)
		w.run(time.Second)
		g.Expect(w.machine()).To(BeNil())
	})
}

func TestDeletionOfAScheduledMachineWaitsUntilItsRestoredHostIsRemoved(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		w.restoreWithoutMachine(false)
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.DeletionTimestamp = new(metav1.Now()) })
		w.run(3 * time.Hour)
		w.expectHostLeftBehind(g)
		g.Expect(conditions.GetMessage(w.sm(), v1alpha1.ReadyCondition)).To(ContainSubstring("To finish the deletion of the ScheduledMachine, drain its Node"))
		g.Expect(w.sm().Finalizers).NotTo(BeEmpty())

		w.management.remove("HostMachine")
		w.run(time.Second)
		g.Expect(w.management.objects).NotTo(HaveKey("HostConfig"))
		g.Expect(w.sm().Finalizers).To(BeEmpty())
	})
}
