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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

func TestUninstallGivesEachPoolTheSizeOfItsPlan(t *testing.T) {
	const bothSizes, hibernation = `inside: {replicas: 3}, outside: {replicas: 0}`, `outside: {replicas: 0}`
	editSchedule := func(do func(*v1alpha1.ScheduledPool)) func(*world) {
		return func(w *world) { change(w, closed("a", "", ""), do) }
	}
	editPool := func(text string) func(*world) {
		return func(w *world) {
			change(w, deployment("a", 0), func(md *clusterv1.MachineDeployment) { parse(md, "%s", text) })
		}
	}
	create := func(o func() client.Object) func(*world) {
		return func(w *world) { w.Expect(w.management.Create(w.ctx, o())).To(Succeed()) }
	}
	for name, test := range map[string]struct {
		fields string
		// then runs after the schedule has scaled the pool down.
		then       func(*world)
		size, note string
	}{
		"a paused schedule": {fields: bothSizes, then: editSchedule(pauseByPlugin), size: "3"},
		"a stopped schedule": {fields: bothSizes, size: "3", then: create(func() client.Object {
			return environment.Override(closed("a", "", ""), v1alpha1.OverrideStopped, time.Now().Add(24*time.Hour))
		})},
		"a missing SharedSchedule": {fields: bothSizes, size: "3", then: editSchedule(func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "missing"}}
		})},
		"a peak that is not running":            {fields: hibernation, size: "2", then: create(func() client.Object { return closed("peak", "a", `inside: {replicas: 9}`) })},
		"an inside size below the outside size": {fields: `inside: {replicas: 1}, outside: {replicas: 4}`, size: "4"},
		"a pool that may scale from zero":       {fields: `inside: {min: 0, max: 4}, outside: {replicas: 0}`, size: "0 (autoscaler bounds 0-4)"},
		"a pool that a user has scaled up":      {fields: bothSizes, then: editPool(`{spec: {replicas: 6}}`), size: "6", note: "scale it down to 3"},
		"a pool that another user has paused": {fields: bothSizes, then: editPool(`{metadata: {annotations: {cluster.x-k8s.io/paused: ""}}}`),
			size: "3", note: "It stays paused"},
		"a deleted schedule and a saved size of 0": {fields: bothSizes, size: "0", note: "scale it up if it needs any", then: func(w *world) {
			w.Expect(w.management.Delete(w.ctx, closed("a", "", ""))).To(Succeed())
			editPool(`{metadata: {annotations: {5spot.finos.org/saved-replicas: "0"}}}`)(w)
		}},
		"a disabled schedule": {fields: bothSizes, size: "2",
			then: editSchedule(func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule.Enabled = new(false) })},
		"a schedule that was deleted without a manager": {fields: hibernation, size: "2", then: func(w *world) {
			w.Expect(w.management.Delete(w.ctx, closed("a", "", ""))).To(Succeed())
		}},
		"the record of a run that was abandoned": {fields: bothSizes, size: "3",
			then: editPool(`{metadata: {annotations: {5spot.finos.org/final-size: '{"replicas":8}'}}}`)},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, append(installation(), deployment("a", 2), closed("a", "a", test.fields))...)
				w.runManager()
				if test.then != nil {
					test.then(w)
				}
				w.Expect(w.uninstall(Options{})).To(And(ContainSubstring("MachineDeployment default/a: "+test.size), ContainSubstring(test.note)))
				w.Expect(w.sizes()).To(HaveKeyWithValue("a", test.size))
			})
		})
	}
}

func TestUninstallWakesAMachinePool(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mp := parse(&clusterv1.MachinePool{ObjectMeta: named("a")}, `{spec: {clusterName: %s, replicas: 0}}`, reachable)
		w := newWorld(t, append(installation(), mp, closed("a", "", `machinePool: a, inside: {replicas: 3}, outside: {replicas: 0}`))...)
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.sizes()).To(HaveKeyWithValue("a", "3"))
	})
}

func TestPlanPoolLeavesTheSizeToAnotherOwner(t *testing.T) {
	md := deployment("a", 1)
	md.ManagedFields = []metav1.ManagedFieldsEntry{
		{Manager: "kustomize-controller", Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)},
	}
	w := newWorld(t, closed("a", "a", `inside: {min: 3, max: 5}, outside: {replicas: 0}`))
	sources, err := (&schedules.Evaluator{Reader: w.management, Now: time.Now()}).Sources(w.ctx, pool.Of(md))
	w.Expect(err).NotTo(HaveOccurred())
	planned := planPool(cluster(reachable), pool.Of(md), sources)
	w.Expect(planned.final).To(Equal(finalSize{Replicas: 1}))
	w.Expect(planned.note).To(Equal("Another controller sets its size"))
}
