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
)

func TestUninstallEndsARunningPeak(t *testing.T) {
	const peakOfSix, keeps = `inside: {replicas: 6}`, "6. It keeps the Machines of its peak, because "
	editPool := func(do func(*clusterv1.MachineDeployment)) func(*world) {
		return func(w *world) { change(w, deployment("a", 0), do) }
	}
	scaleTo := func(replicas int32) func(*world) {
		return editPool(func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = &replicas })
	}
	for name, test := range map[string]struct {
		// The pool has 2 replicas of its own. other holds the fields of a second schedule, whose window is closed.
		hasBounds   bool
		peak, other string
		// then runs after the peak has begun.
		then    func(*world)
		options Options
		// want is the start of the pool's line in the plan, and removed its number of removed Machines.
		want, removed string
	}{
		"alone":                    {peak: peakOfSix, want: "2, now 6", removed: "4"},
		"beside hibernation":       {peak: peakOfSix, other: `outside: {replicas: 0}`, want: "2, now 6", removed: "4"},
		"beside both sizes":        {peak: peakOfSix, other: `inside: {replicas: 3}, outside: {replicas: 0}`, want: "3, now 6", removed: "3"},
		"below the daytime size":   {peak: peakOfSix, other: `inside: {replicas: 8}, outside: {replicas: 0}`, want: "8, now 6"},
		"in a pool with takeOver":  {peak: peakOfSix + `, takeOver: true`, other: `inside: {replicas: 1}, outside: {replicas: 0}`, want: "2, now 6", removed: "4"},
		"above the own maximum":    {hasBounds: true, peak: peakOfSix, want: "4 (autoscaler bounds 1-4), now 6", removed: "2"},
		"below the own maximum":    {hasBounds: true, peak: `inside: {min: 3, max: 9}`, want: "3 (autoscaler bounds 1-4), now 3"},
		"that a user has exceeded": {peak: peakOfSix, then: scaleTo(7), want: "7. No Machine is removed: scale it down to 2"},
		"that a user has exceeded despite bounds": {hasBounds: true, peak: peakOfSix, then: scaleTo(7),
			want: "7 (autoscaler bounds 1-4), now 7 (autoscaler bounds 6-6). No Machine is removed: scale it down to 4"},
		"but not a disabled one": {peak: peakOfSix, want: "6", then: func(w *world) {
			change(w, open("peak", "", ""), func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule.Enabled = new(false) })
		}},
		"but not without a saved size": {peak: peakOfSix, want: keeps + "its size without the peak is unknown",
			then: editPool(func(md *clusterv1.MachineDeployment) { delete(md.Annotations, pool.SavedReplicasAnnotation) })},
		"but not in a Cluster that is given up": {peak: peakOfSix, options: Options{GiveUp: []string{reachable}},
			want: keeps + "its Cluster is given up: scale it down to 2 later"},
		"but not in a paused pool": {peak: peakOfSix, want: keeps + "it stays paused",
			then: editPool(func(md *clusterv1.MachineDeployment) { md.Annotations[clusterv1.PausedAnnotation] = "" })},
		"but not without a drain": {peak: peakOfSix, want: keeps + "Cluster API has not found all its Nodes", then: func(w *world) {
			change(w, cluster(reachable), func(c *clusterv1.Cluster) { parse(c, `{spec: {controlPlaneRef: {name: a}}}`) })
			restored := parse(&clusterv1.Machine{ObjectMeta: named("a")}, `{metadata: {labels: {%s: a}}, spec: {providerID: a}}`, clusterv1.MachineDeploymentNameLabel)
			w.Expect(w.management.Create(w.ctx, restored)).To(Succeed())
		}},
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
				out, err := w.uninstall(test.options)
				w.Expect(err).NotTo(HaveOccurred(), out)
				w.Expect(out).To(ContainSubstring("MachineDeployment default/a: " + test.want))
				if test.removed == "" {
					w.Expect(out).NotTo(ContainSubstring("Machines of peaks"))
				} else {
					w.Expect(out).To(ContainSubstring("grace period:\n  " + test.removed + " of MachineDeployment default/a\n"))
				}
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
		w.Expect(w.run(Options{}, peakBegins)).To(MatchError(ContainSubstring("the plan has changed")))
		w.Expect(w.writes).To(BeZero())
	})
}

func TestResizeKeepsReplicasThatWereAddedAfterThePlan(t *testing.T) {
	planned := poolPlan{pool: pool.Of(deployment("a", 7)), final: finalSize{Replicas: 2}, removed: 4}
	planned.resizeAndRecord()
	NewWithT(t).Expect(planned.pool.Replicas()).To(BeEquivalentTo(7))
}
