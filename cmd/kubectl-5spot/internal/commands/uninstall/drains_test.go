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

package uninstall

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

const drainedByManager = `metadata: {annotations: {5spot.finos.org/shutdown-since.drain-start: "2000-01-01T00:00:00Z"}}`

func TestUninstallNamesTheDrainThatBlocksIt(t *testing.T) {
	const remedy = `(?s)^--timeout has expired, because a drain has not ended:.*budget web.*\n  kubectl 5spot stop scheduledmachine/desk -n default --drain-timeout 1m\n`
	const drainedByClusterAPI = `{metadata: {deletionTimestamp: "2000-01-01T00:00:00Z", finalizers: [a.example/b]}, status: {conditions: [{type: Deleting, reason: DrainingNode}]}}`
	for name, row := range map[string]struct {
		machine            string
		observedGeneration int
		want               string
	}{
		"the manager drains":  {drainedByManager, 2, remedy},
		"Cluster API drains":  {drainedByClusterAPI, 2, remedy},
		"the manager is down": {drainedByManager, 1, "Check that the manager is running"},
		"no drain is running": {"{}", 2, "Check that the manager is running"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				sm, machine := runningMachine(reachable, "desk")
				parse(sm, `{metadata: {generation: 2}, status: {conditions: [{type: MachineReady, status: "False", observedGeneration: %d, message: budget web}]}}`, row.observedGeneration)
				w := newWorld(t, append(installation(), sm, parse(machine, "%s", row.machine))...)
				w.managerIsStopped = true
				w.Expect(w.run(Options{})).To(MatchError(MatchRegexp(row.want)))
			})
		})
	}
}

func TestUninstallCancelsTheDrainOfAKeptMachine(t *testing.T) {
	for _, isLinked := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			sm, machine := runningMachine(reachable, "desk")
			shutdown.SetSkipsAfterOwnDrain(&parse(machine, drainedByManager).ObjectMeta, true)
			cordoned := parse(node("desk"), `{metadata: {annotations: {5spot.finos.org/drain-cordon: a}}, spec: {unschedulable: true}}`)
			if !isLinked {
				machine.Status.NodeRef = clusterv1.MachineNodeReference{}
				delete(cordoned.Annotations, clusterv1.MachineAnnotation)
			}

			w := newWorld(t, append(installation(), sm, machine, cordoned)...)
			w.Expect(w.run(Options{KeepMachines: true})).To(Succeed())
			w.Expect(all[*clusterv1.Machine](w, w.management, &clusterv1.MachineList{})).To(ConsistOf(HaveField("Annotations", BeEmpty())))
			w.Expect(all[*corev1.Node](w, w.workload, &corev1.NodeList{})).To(ConsistOf(HaveField("Spec.Unschedulable", false)))
		})
	}
}
