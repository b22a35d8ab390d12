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

package crash_test

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// halfway is a crash during creation, followed by a change before the next manager starts.
type halfway struct {
	name string
	// after is the last write before the crash.
	after string
	// meanwhile is the user's change while no manager runs.
	meanwhile func(*v1alpha1.ScheduledMachine)
	// done is the state that the next manager must reach.
	done func(*v1alpha1.ScheduledMachine) func() bool
	// machines is how many Machines may be created in total.
	machines int
}

var halfways = []halfway{
	{"closed-at-infrastructure", "create hostmachines", closed, isInactive, 0},
	{"closed-at-bootstrap", "create hostconfigs", closed, isInactive, 0},
	{"closed-at-machine", "create machines", closed, isInactive, 1},
	{"deleted-at-infrastructure", "create hostmachines", deleted, isGone, 0},
	{"deleted-at-bootstrap", "create hostconfigs", deleted, isGone, 0},
	{"deleted-at-machine", "create machines", deleted, isGone, 1},
	{"killed-at-bootstrap", "create hostconfigs", killed, isTerminated, 0},
	// Partly created objects are adopted even if the status is lost too.
	{"lost-at-infrastructure", "create hostmachines", statusLost, isActive, 1},
	{"lost-at-bootstrap", "create hostconfigs", statusLost, isActive, 1},
	{"lost-at-machine", "create machines", statusLost, isActive, 1},
	{"lost-at-node", tainting, statusLost, isActive, 1},
}

func closed(sm *v1alpha1.ScheduledMachine)  { edit(sm, closeWindow) }
func deleted(sm *v1alpha1.ScheduledMachine) { Expect(env.Client.Delete(ctx, sm)).To(Succeed()) }
func killed(sm *v1alpha1.ScheduledMachine) {
	edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true })
}

// statusLost clears the status, as clusterctl move does.
func statusLost(sm *v1alpha1.ScheduledMachine) {
	Expect(get(sm)).To(BeTrue())
	sm.Status = v1alpha1.ScheduledMachineStatus{}
	Expect(env.Client.Status().Update(ctx, sm)).To(Succeed())
}

func isTerminated(sm *v1alpha1.ScheduledMachine) func() bool {
	return func() bool { return get(sm) && sm.Status.Phase == v1alpha1.PhaseTerminated && len(leftOf(sm)) == 0 }
}

var _ = Describe("A manager killed halfway through creation", func() {
	DescribeTable("adopts the partly created objects, or deletes them if they are no longer wanted", func(prefix string, first, next program) {
		row, last := map[string]halfway{}, map[string]func([]string) bool{}
		var sms []*v1alpha1.ScheduledMachine
		for _, h := range halfways {
			h.name = prefix + "-" + h.name
			row[h.name] = h
			last[h.name] = func(made []string) bool { return made[len(made)-1] == h.after }
			sms = append(sms, environment.ScheduledMachine(clusterName, h.name, environment.Taints("workload=batch:NoSchedule")))
		}
		manager := first()
		g := setGate(last)
		create(sms...)
		for _, sm := range sms {
			Eventually(g.stopped).WithArguments(sm).Should(BeTrue(), "%s did not reach its crash point", sm.Name)
		}
		g.kill(manager)
		for _, sm := range sms {
			if row[sm.Name].after == "create hostconfigs" {
				Expect(leftOf(sm)).To(Equal([]string{hostConfigs}), "objects of %s after the crash", sm.Name)
			}
			row[sm.Name].meanwhile(sm)
		}

		g.lift()
		next()
		for _, sm := range sms {
			h := row[sm.Name]
			Eventually(h.done(sm)).Should(BeTrue(), func() string { return fmt.Sprintf("%s did not recover:\n%s", sm.Name, describe(sm)) })
			expectNoError(sm)
			Expect(past.uidsOf(machines, sm)).To(HaveLen(h.machines), "Machines %s", sm.Name)
			Expect(past.uidsOf(hostConfigs, sm)).To(HaveLen(1), "HostConfigs %s", sm.Name)
			Expect(len(past.uidsOf(hostMachines, sm))).To(BeNumerically("<=", 1), "HostMachines %s", sm.Name)
			if h.machines == 1 && get(sm) && sm.Status.Phase == v1alpha1.PhaseActive {
				expectMade(sm, 1)
				expectTainted(sm)
				taintedOnce(sm, 1)
				expectUntouched(machineOf(sm))
			}
		}
		expectNoOrphans()

		By("checking that another reconcile creates nothing")
		for _, sm := range sms {
			if get(sm) {
				edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Priority = ptr.To[int32](1) })
				Eventually(row[sm.Name].done(sm)).Should(BeTrue(), func() string { return describe(sm) })
			}
			Expect(past.uidsOf(machines, sm)).To(HaveLen(row[sm.Name].machines), "Machines %s", sm.Name)
		}
	},
		Entry("after a restart", "restart", ofThisTree, ofThisTree),
		Entry("after an upgrade from the latest release", "upgrade", releasedManager(released.Latest), ofThisTree),
		Entry("after a rollback to the latest release", "rollback", ofThisTree, releasedManager(released.Latest)),
	)
})
