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
	"net/http"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// releasedManager returns a function that starts the manager of a release behind the proxy.
func releasedManager(version string) program {
	return func() *process.Process {
		GinkgoHelper()
		path, err := released.Manager(ctx, GinkgoWriter, version)
		Expect(err).NotTo(HaveOccurred())
		return stopAfterTest(env.StartManagerBinary(ctx, path, toManagement.Config(), manyAtOnce()...))
	}
}

var _ = Describe("A manager killed between any two writes of a ScheduledMachine's life", expectations.Periodic, func() {
	It("recovers without duplicates, orphans or the phase Error", func() {
		killAnywhere("again", ofThisTree, ofThisTree, expectUntouched)
	})
})

var _ = It("An upgrade from v0.1.0 recovers from any crash without replacing or orphaning a Machine", expectations.Periodic, func() {
	killAnywhere("migrate", releasedManager("v0.1.0"), ofThisTree, expectRenewed)
})

// killAnywhere kills a manager after each write in each stage of a ScheduledMachine's life, and lets the next manager recover. It
// calls check for each remaining Machine.
func killAnywhere(prefix string, first, next program, check func(*clusterv1.Machine)) {
	all := allPlaces()
	for round := range rounds {
		if places := occupy(fmt.Sprint(prefix, round), all); len(places) > 0 {
			killOnce(places, first, next, check)
		}
	}
	for _, p := range all {
		var tried []string
		for _, made := range p.crashes {
			tried = append(tried, fmt.Sprintf("%2d: %s", len(made), made[len(made)-1]))
		}
		slices.Sort(tried)
		AddReportEntry(p.name, fmt.Sprintf("crashes after write %s; one without a crash makes %s", strings.Join(tried, ", "), strings.Join(p.whole[true], ", ")))
		Expect(p.exhausted()).To(BeTrue(), "%s: some writes were still untried after the last round: %s", p.name, tried)
		for _, write := range p.writes {
			Expect(tried).To(ContainElement(MatchRegexp(": "+write+"$")), p.name)
		}
	}
}

// killOnce tests all given ScheduledMachines with a single crash. It then deletes them and stops the manager.
func killOnce(places map[*v1alpha1.ScheduledMachine]*place, first, next program, check func(*clusterv1.Machine)) {
	GinkgoHelper()
	for sm := range places {
		createTemplates(sm)
	}
	manager := first()
	prepare(places)
	crash(manager, places)
	By("starting the next manager")
	manager = next()
	expectRecovered(places)
	for sm := range places {
		if get(sm) { // Force a reconcile, even if nothing was left to do after the crash.
			edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Priority = ptr.To[int32](1) })
		}
	}
	expectRecovered(places)
	for sm := range places {
		if get(sm) && sm.Status.MachineRef != nil {
			check(expectations.Get(ctx, env.Client, machineOf(sm))(Default))
		}
	}
	removeAll(places)
	Expect(manager.Stop()).To(Succeed())
}

// prepare takes each ScheduledMachine through the stages before its crash.
func prepare(places map[*v1alpha1.ScheduledMachine]*place) {
	GinkgoHelper()
	for i, s := range life {
		By(s.name)
		var on []*v1alpha1.ScheduledMachine
		for sm, p := range places {
			if i < len(p.before) {
				s.begin(sm)
				on = append(on, sm)
			}
		}
		for _, sm := range on {
			Eventually(s.done(sm)).Should(BeTrue(), func() string { return s.name + "\n" + describe(sm) })
		}
	}
}

// crash starts the stage of each ScheduledMachine, and kills the manager once all have reached their crash point.
func crash(manager *process.Process, places map[*v1alpha1.ScheduledMachine]*place) {
	GinkgoHelper()
	last := map[string]func([]string) bool{}
	for sm, p := range places {
		last[sm.Name] = p.last(sm.Name)
	}
	By("running each ScheduledMachine up to its crash point")
	g := setGate(last)
	for sm, p := range places {
		p.begin(sm)
	}
	for sm, p := range places {
		Eventually(func() bool { return g.stopped(sm) || p.done(sm)() }).Should(BeTrue(), func() string {
			return fmt.Sprintf("%s: %s is neither at its crash nor at the end after %s\n%s", p.name, sm.Name, g.made(sm), describe(sm))
		})
	}
	Eventually(g.quiet).WithArguments(2 * time.Second).Should(BeTrue())
	g.kill(manager)
	for sm, p := range places {
		switch made := g.made(sm); {
		case !g.stopped(sm):
			p.whole[sm.Spec.InfrastructureRef != nil] = made
		case p.makes > 0 && made[len(made)-1] == tainting:
			Expect(node(sm).Annotations).To(HaveKey(v1alpha1.AppliedTaintsAnnotation), "Node %s", sm.Name)
			Expect(get(sm)).To(BeTrue())
			Expect(sm.Status.AppliedNodeTaints).To(BeEmpty(), "the taints of Node %s were in the status before the crash", sm.Name)
		}
	}
	g.lift()
}

// expectRecovered waits until each ScheduledMachine has finished its stage, and checks that no object was created twice.
func expectRecovered(places map[*v1alpha1.ScheduledMachine]*place) {
	GinkgoHelper()
	for sm, p := range places {
		Eventually(p.done(sm)).Should(BeTrue(), func() string {
			return fmt.Sprintf("%s: %s did not recover from a crash after %s\n%s", p.name, sm.Name, p.crashes[sm.Name], describe(sm))
		})
	}
	for sm, p := range places {
		expectNoError(sm)
		Expect(past.uidsOf(machines, sm)).To(HaveLen(p.made()), "Machines %s", sm.Name)
		taintedOnce(sm, p.made())
		if p.check != nil {
			p.check(sm, p.made())
		}
	}
	expectNoOrphans()
}

// removeAll deletes the ScheduledMachines, and checks that all their objects are deleted too.
func removeAll(places map[*v1alpha1.ScheduledMachine]*place) {
	GinkgoHelper()
	By("deleting all ScheduledMachines")
	for sm, p := range places {
		Expect(client.IgnoreNotFound(env.Client.Delete(ctx, sm))).To(Succeed())
		if p.stage == &drain {
			expectations.Edit(ctx, env.Client, machineOf(sm), func(m *clusterv1.Machine) { delete(m.Annotations, hook) })
		}
	}
	for sm, p := range places {
		Eventually(isGone(sm)).Should(BeTrue(), func() string { return describe(sm) })
		Expect(past.uidsOf(machines, sm)).To(HaveLen(p.made()), "Machines %s", sm.Name)
	}
	expectNoOrphans()
}

// machineOf returns an empty Machine with the name of the ScheduledMachine, for use with Get.
func machineOf(sm *v1alpha1.ScheduledMachine) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
}

// taintedOnce checks that the manager tainted each of the ScheduledMachine's successive Nodes once. times is the number of
// those Nodes. A write that timed out may count or not, because the audit log does not show whether it succeeded.
func taintedOnce(sm *v1alpha1.ScheduledMachine, times int) {
	GinkgoHelper()
	appliesTaints := func(e controlplane.AuditEvent) bool { // A cordon is no server-side apply.
		return expectations.ByManagerExceptForNewNodes(e) && strings.Contains(e.RequestURI, "force=true")
	}
	answered := expectations.Writes(workload.ControlPlane, appliesTaints, "nodes", client.ObjectKey{Name: sm.Name})
	late, err := workload.Audit(func(e controlplane.AuditEvent) bool {
		return e.Write() && e.Code == http.StatusGatewayTimeout && e.Resource == "nodes" && e.Name == sm.Name && appliesTaints(e)
	})
	Expect(err).NotTo(HaveOccurred())
	Expect(times).To(And(BeNumerically(">=", len(answered)), BeNumerically("<=", len(answered)+len(late))),
		"writes to Nodes %s: %+v, and those that timed out: %+v", sm.Name, answered, late)
}

// expectRenewed checks that a Machine has the fields that the current version adds: deletion timeouts and, unless the Machine is
// terminating, its Cluster as an owner.
func expectRenewed(machine *clusterv1.Machine) {
	GinkgoHelper()
	Expect(machine.Spec.Deletion.NodeDrainTimeoutSeconds).To(HaveValue(BeEquivalentTo(30)), "Machine %s", machine.Name)
	Expect(machine.Spec.Deletion.NodeVolumeDetachTimeoutSeconds).To(HaveValue(BeEquivalentTo(30*60)), "Machine %s", machine.Name)
	kinds, want := []string{}, []string{"ScheduledMachine", "Cluster"}
	for _, owner := range machine.OwnerReferences {
		kinds = append(kinds, owner.Kind)
	}
	if !machine.DeletionTimestamp.IsZero() {
		want = want[:1]
	}
	Expect(kinds).To(Equal(want), "owners of Machine %s", machine.Name)
}

// expectUntouched checks that no manager has changed a Machine since its creation, except for its status.
func expectUntouched(machine *clusterv1.Machine) {
	GinkgoHelper()
	Expect(updatesOf(machine)).To(BeZero(), "Machine %s", machine.Name)
}

// updatesOf counts the managers' writes to the metadata or spec of the latest Machine with this name.
func updatesOf(machine *clusterv1.Machine) (n int) {
	for _, write := range expectations.Writes(env.Management, expectations.ByManagerExceptForNewNodes, "machines", client.ObjectKeyFromObject(machine)) {
		switch {
		case write.Verb == "create":
			n = 0
		case write.Verb != "delete" && write.Subresource == "":
			n++
		}
	}
	return n
}
