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
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestUninstallKeepsTheMachinesOfARunningPeak(t *testing.T) {
	const peakOfSix, advice = `inside: {replicas: 6}`, ". No Machine is removed: scale it down to "
	editPool := func(do func(*clusterv1.MachineDeployment)) func(*world) {
		return func(w *world) { change(w, deployment("a", 0), do) }
	}
	for name, test := range map[string]struct {
		// The pool starts with 2 replicas. peak holds the spec fields of a ScheduledPool with an open window and no outside
		// size. other holds the spec fields of a second ScheduledPool, whose window is closed.
		hasBounds   bool
		peak, other string
		// then runs after the peak has begun.
		then func(*world)
		// want is the start of the pool's line in the plan.
		want string
	}{
		"alone":                   {peak: peakOfSix, want: "6" + advice + "2"},
		"beside hibernation":      {peak: peakOfSix, other: `outside: {replicas: 0}`, want: "6" + advice + "2"},
		"beside both sizes":       {peak: peakOfSix, other: `inside: {replicas: 3}, outside: {replicas: 0}`, want: "6" + advice + "3"},
		"below the daytime size":  {peak: peakOfSix, other: `inside: {replicas: 8}, outside: {replicas: 0}`, want: "8, now 6"},
		"in a pool with takeOver": {peak: peakOfSix + `, takeOver: true`, want: "6. Its manifest can scale it down to 2 again"},
		"above the own maximum":   {hasBounds: true, peak: peakOfSix, want: "6 (autoscaler bounds 1-4), now 6 (autoscaler bounds 6-6)" + advice + "4"},
		"below the own maximum":   {hasBounds: true, peak: `inside: {min: 3, max: 9}`, want: "3 (autoscaler bounds 1-4), now 3"},
		"that is disabled": {peak: peakOfSix, want: "6", then: func(w *world) {
			change(w, open("peak", "", ""), func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule.Enabled = new(false) })
		}},
		"without a saved size": {peak: peakOfSix, want: "6",
			then: editPool(func(md *clusterv1.MachineDeployment) { delete(md.Annotations, sizing.SavedReplicasAnnotation) })},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				md := deployment("a", 2)
				if test.hasBounds {
					md = bounded(md, "1", "4")
				}
				objects := append(installation(), md, open("peak", "a", test.peak))
				if test.other != "" {
					objects = append(objects, closed("other", "a", test.other))
				}
				w := newWorld(t, objects...)
				w.runManager()
				if test.then != nil {
					test.then(w)
				}
				out, err := w.uninstall(Options{})
				w.Expect(err).NotTo(HaveOccurred(), out)
				w.Expect(out).To(ContainSubstring("MachineDeployment default/a: " + test.want))
				end := strings.IndexAny(test.want+".", ",.")
				w.Expect(w.sizes()).To(HaveKeyWithValue("a", test.want[:end]))
			})
		})
	}
}

func TestUninstallRemovesNoMachineOfAPeakThatBeganAfterThePlan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, append(installation(), deployment("a", 2), open("peak", "a", `inside: {replicas: 6}`))...)
		peakBegins := func() error {
			w.runManager()
			return nil
		}
		w.Expect(w.run(Options{}, peakBegins)).To(Succeed())
		w.Expect(w.sizes()).To(HaveKeyWithValue("a", "6"))
	})
}

func TestResizeKeepsReplicasThatWereAddedAfterThePlan(t *testing.T) {
	planned := poolPlan{pool: pool.Of(deployment("a", 7)), final: finalSize{Replicas: 2}}
	planned.resizeAndRecord()
	NewWithT(t).Expect(planned.pool.Replicas()).To(BeEquivalentTo(7))
}

func TestUninstallChangesNothingWhileATopologyWouldEndAPeak(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, append(installation(), inTopology(deployment("a", 2)), open("peak", "a", `takeOver: true, inside: {replicas: 6}`))...)
		declare := func(replicas int) {
			change(w, cluster(reachable), func(c *clusterv1.Cluster) {
				parse(&c.Spec.Topology, `{classRef: {name: class}, workers: {machineDeployments: [{name: a, replicas: %d}]}}`, replicas)
			})
		}
		declare(2)
		w.runManager()
		out, err := w.uninstall(Options{})
		w.Expect(err).To(MatchError(errBlocked), out)
		w.Expect(out).To(ContainSubstring("set spec.topology.workers.machineDeployments[a].replicas of Cluster default/shop to 6"))

		declare(6)
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.sizes()).To(HaveKeyWithValue("a", "6"))
	})
}
