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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// stage is a part of a ScheduledMachine's life.
type stage struct {
	name string
	// begin is the user's action that starts the stage.
	begin func(*v1alpha1.ScheduledMachine)
	// done reports whether the stage has finished.
	done func(*v1alpha1.ScheduledMachine) func() bool
	// writes are regular expressions for the writes after which a crash must be tried.
	writes []string
	// trials is the number of ScheduledMachines in the first round, about one for each write. On a busy test host, the manager writes
	// status more often, so more rounds follow.
	trials int
	// makes is the number of Machines that the stage creates. Each Node is tainted once.
	makes int
	// check is an optional assertion for the end of the stage. made is the number of Machines created so far.
	check func(sm *v1alpha1.ScheduledMachine, made int)
}

var life = []stage{
	{
		name:  "the window is open from the start",
		begin: func(sm *v1alpha1.ScheduledMachine) { create(sm) },
		done:  isActive,
		writes: []string{
			"patch scheduledmachines", "create hostmachines", "create hostconfigs", "create machines",
			"patch scheduledmachines/status", tainting, "patch hostmachinetemplates", "patch hostconfigtemplates",
		},
		trials: 14,
		makes:  1,
		check:  expectRunning,
	},
	{
		name:   "the window closes",
		begin:  func(sm *v1alpha1.ScheduledMachine) { edit(sm, closeWindow) },
		done:   isInactive,
		writes: []string{recordingShutdown, "delete machines", "patch scheduledmachines/status"},
		trials: 12,
		check: func(sm *v1alpha1.ScheduledMachine, _ int) {
			Expect(sm.Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation))
			Expect(sm.Status.MachineRef).To(BeNil())
		},
	},
	{
		name:   "the window opens again",
		begin:  func(sm *v1alpha1.ScheduledMachine) { edit(sm, openWindow) },
		done:   isActive,
		writes: []string{"create hostmachines", "create hostconfigs", "create machines", "patch scheduledmachines/status", tainting},
		trials: 10,
		makes:  1,
		check:  expectRunning,
	},
	{
		name:   "the ScheduledMachine is deleted",
		begin:  func(sm *v1alpha1.ScheduledMachine) { Expect(env.Client.Delete(ctx, sm)).To(Succeed()) },
		done:   isGone,
		writes: []string{"delete machines", "patch scheduledmachines", "patch scheduledmachines/status"},
		trials: 8,
	},
}

// recordingShutdown matches the write that stores the start of the grace period on the Machine. Earlier releases store
// it on the ScheduledMachine.
const recordingShutdown = "patch (scheduled)?machines"

// tainting is the write to a Node. The status reports the taints afterwards.
const tainting = "patch nodes"

// drain is a stage that ends while the Machine is still terminating.
var drain = stage{
	name:   "the window closes, and the Machine's deletion is slow",
	begin:  func(sm *v1alpha1.ScheduledMachine) { edit(sm, closeWindow) },
	done:   isTerminating,
	writes: []string{"delete machines", "patch scheduledmachines/status"},
	trials: 6,
	check:  expectMade,
}

// hook is a Machine annotation that blocks Cluster API's drain until it is removed.
const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test"

// isTerminating reports whether the status shows that the Machine is terminating.
func isTerminating(sm *v1alpha1.ScheduledMachine) func() bool {
	return func() bool {
		return get(sm) && sm.Status.Phase == v1alpha1.PhaseShuttingDown &&
			environment.Condition(sm, v1alpha1.MachineReadyCondition) == "False/"+v1alpha1.MachineDeletingReason
	}
}

func expectRunning(sm *v1alpha1.ScheduledMachine, made int) {
	GinkgoHelper()
	expectMade(sm, made)
	expectTainted(sm)
}

// place is a stage under test. Several ScheduledMachines go through it, and the manager crashes after a different write
// for each.
type place struct {
	*stage
	// before lists the stages that each ScheduledMachine completes first.
	before []stage
	// change adapts each ScheduledMachine to the stage before it is created.
	change func(*v1alpha1.ScheduledMachine)
	// crashes holds the writes before the crash, by ScheduledMachine name. It omits those that finished the stage.
	crashes map[string][]string
	// whole holds the writes of a ScheduledMachine that finished the stage. The key is true if it uses templates.
	whole map[bool][]string
}

// exhausted reports whether every write has been tried, both with and without templates.
func (p *place) exhausted() bool { return len(p.whole) == 2 }

// made returns the number of Machines created by the end of the stage.
func (p *place) made() int {
	n := p.makes
	for _, s := range p.before {
		n += s.makes
	}
	return n
}

// last chooses a ScheduledMachine's crash point: the first write whose position or kind no other crash has covered. The order of
// writes varies, but a ScheduledMachine that finishes the stage proves that none is left to try.
func (p *place) last(name string) func(made []string) bool {
	return func(made []string) bool {
		number, kind := false, false
		for _, tried := range p.crashes {
			number = number || len(tried) == len(made)
			kind = kind || tried[len(tried)-1] == made[len(made)-1]
		}
		if number && kind {
			return false
		}
		p.crashes[name] = made
		return true
	}
}

// allPlaces returns the places for a ScheduledMachine's whole life.
func allPlaces() (all []*place) {
	add := func(s *stage, before []stage, change func(*v1alpha1.ScheduledMachine)) {
		all = append(all, &place{s, before, change, map[string][]string{}, map[bool][]string{}})
	}
	for i := range life {
		before := life[:i]
		if i == len(life)-1 {
			before = life[:1] // A deletion does not need the other stages first.
		}
		add(&life[i], before, gracefully("1s"))
	}
	add(&drain, life[:1], func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{hook: "test"}}
	})
	return all
}

const (
	// rounds limits how often the manager is killed. An idle test host needs about half as many rounds.
	rounds = 8
	// furtherTrials is the number of ScheduledMachines for each place in later rounds. Each costs a second of CPU time.
	furtherTrials = 4
)

// occupy returns ScheduledMachines for the places that have untried writes. Half of them use templates.
func occupy(prefix string, all []*place) map[*v1alpha1.ScheduledMachine]*place {
	places := map[*v1alpha1.ScheduledMachine]*place{}
	for _, p := range all {
		trials := p.trials
		if p.exhausted() {
			continue
		} else if len(p.crashes) > 0 {
			trials = furtherTrials
		}
		for range trials {
			sm := environment.ScheduledMachine(clusterName, fmt.Sprintf("%s-%02d", prefix, len(places)), p.change,
				environment.Taints("workload=batch:NoSchedule", "dedicated=ml:NoExecute"))
			if len(places)%2 == 0 {
				fromTemplates(sm)
			}
			places[sm] = p
		}
	}
	return places
}

// fromTemplates makes a ScheduledMachine refer to templates with its own name.
func fromTemplates(sm *v1alpha1.ScheduledMachine) {
	const infrastructure, bootstrap = "infrastructure.cluster.x-k8s.io", "bootstrap.cluster.x-k8s.io"
	sm.Spec.InfrastructureSpec, sm.Spec.BootstrapSpec = nil, nil
	sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: infrastructure, Kind: "HostMachineTemplate", Name: sm.Name}
	sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: bootstrap, Kind: "HostConfigTemplate", Name: sm.Name}
}

// createTemplates creates the templates that a ScheduledMachine refers to.
func createTemplates(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	if sm.Spec.InfrastructureRef == nil {
		return
	}
	named := metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}
	expectations.Create(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: named})
	expectations.Create(ctx, env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: named})
}
