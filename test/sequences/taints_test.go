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

package sequences

import (
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// taintedPool is a pool with one Node, whose taints are decided and applied by the production code.
type taintedPool struct {
	pool        pool.Pool
	node        corev1.Node
	schedules   map[string]*v1alpha1.ScheduledPool
	now, edited time.Time
	managerDown bool
	// runningSince is the time since which the manager has seen the current objects.
	runningSince time.Time
}

var (
	adminTaint = corev1.Taint{Key: "admin", Effect: corev1.TaintEffectNoSchedule}
	anyName    = rapid.SampledFrom([]string{"a", "b", "c"})
	anyTaints  = rapid.MapOfN(rapid.SampledFrom([]string{"gpu", "ci", adminTaint.Key}), rapid.SampledFrom([]string{"1", "2"}), 0, 3)
)

func TestSequencesOfTaints(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(t *rapid.T) {
		md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: modelName, Annotations: map[string]string{}}}
		p := &taintedPool{pool: pool.Of(md), schedules: map[string]*v1alpha1.ScheduledPool{}, now: Start, runningSince: Start}
		p.node.Spec.Taints = []corev1.Taint{adminTaint}
		for range 6 {
			t.Repeat(map[string]func(*rapid.T){
				"apply": p.apply,
				"delete": func(t *rapid.T) {
					if name := anyName.Draw(t, "name"); p.schedules[name] != nil {
						delete(p.schedules, name)
						p.noteEdit()
					}
				},
				"wait": func(t *rapid.T) {
					p.now = p.now.Add(rapid.SampledFrom([]time.Duration{20 * time.Second, time.Hour}).Draw(t, "time"))
				},
				"stop or start the manager": func(*rapid.T) { p.managerDown, p.runningSince = !p.managerDown, p.now },
				"remove taints by hand":     func(*rapid.T) { p.node.Spec.Taints = []corev1.Taint{adminTaint} },
				"edit a taint by hand":      p.editByHand,
				"":                          p.reconcileAndCheck,
			})
		}
	})
}

// adminValue is the value that an administrator gives to one of the provider's taints.
const adminValue = "edited"

func (p *taintedPool) editByHand(t *rapid.T) {
	i := rapid.IntRange(0, len(p.node.Spec.Taints)-1).Draw(t, "taint")
	if p.node.Spec.Taints[i] != adminTaint {
		p.node.Spec.Taints[i].Value = adminValue
	}
}

func (p *taintedPool) noteEdit() {
	if p.runningSince = p.now; !p.managerDown { // The manager cannot see an edit that is undone while it is down.
		p.edited = p.now
	}
}

func (p *taintedPool) apply(t *rapid.T) {
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: anyName.Draw(t, "name"), UID: uuid.NewUUID()}}
	sp.Spec.MachineDeployment = modelName
	for key, value := range anyTaints.Draw(t, "taints") {
		sp.Spec.NodeTaints = append(sp.Spec.NodeTaints, v1alpha1.NodeTaint{Key: key, Value: value, Effect: "NoSchedule"})
	}
	if sometimes.Draw(t, "paused") {
		sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	}
	p.schedules[sp.Name] = sp
	p.noteEdit()
}

func (p *taintedPool) reconcileAndCheck(t *rapid.T) {
	if p.managerDown {
		return
	}
	var schedules []*v1alpha1.ScheduledPool
	declared, paused, conflict := map[string][]string{}, false, false
	for _, name := range slices.Sorted(maps.Keys(p.schedules)) {
		sp := p.schedules[name]
		if schedules = append(schedules, sp); sp.Annotations != nil {
			paused = true
			continue
		}
		for _, taint := range sp.Spec.NodeTaints {
			declared[taint.Key] = append(declared[taint.Key], taint.Value)
			conflict = conflict || taint.Value != declared[taint.Key][0]
		}
	}
	d := p.pool.DecideTaints(schedules, p.now, SettlingTime)
	d.SetOn(p.pool.GetAnnotations())
	edited := slices.DeleteFunc(slices.Clone(p.node.Spec.Taints), func(taint corev1.Taint) bool { return taint.Value != adminValue })
	plan := taints.For(&p.node, d.All())
	p.node.Spec.Taints, p.node.Annotations = plan.Taints, map[string]string{v1alpha1.AppliedTaintsAnnotation: taints.EncodeRecord(plan.Owned)}

	g := NewWithT(t)
	g.Expect(p.pool.DecideTaints(schedules, p.now, SettlingTime).Taints).To(Equal(d.Taints), "it converges")
	g.Expect(d.Conflict != "").To(Equal(conflict), "status is true")
	g.Expect(plan.Taints[0]).To(Equal(adminTaint), "taints have one owner")
	g.Expect(plan.Taints).To(ContainElements(edited), "a taint that a user has changed stays")
	if paused || p.now.Sub(p.edited) < SettlingTime {
		g.Expect(plan.Removed).To(BeEmpty(), "a taint is removed only after the settling time")
	}
	for key := range declared {
		g.Expect(plan.Taints).To(ContainElement(HaveField("Key", key)), "a new taint does not wait")
	}
	for _, taint := range plan.Taints[1:] {
		if !paused && taint.Value != adminValue && p.now.Sub(p.runningSince) >= SettlingTime {
			g.Expect(declared[taint.Key]).To(ContainElement(taint.Value), "a taint goes with its cause")
		}
	}
}

func TestRenamingTheWinnerOfAConflictKeepsItsValue(t *testing.T) {
	p := pool.Of(&clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: modelName, Annotations: map[string]string{}}})
	declaring := func(name, value string) *v1alpha1.ScheduledPool {
		return &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{
			MachineDeployment: modelName, NodeTaints: []v1alpha1.NodeTaint{{Key: "team", Value: value, Effect: "NoExecute"}},
		}}
	}
	a, b, c := declaring("a", "kept"), declaring("b", "other"), declaring("c", "kept")
	for i, schedules := range [][]*v1alpha1.ScheduledPool{{a, b}, {b}, {b, c}, {b, c}} {
		d := p.DecideTaints(schedules, Start.Add(time.Duration(i)*SettlingTime), SettlingTime)
		d.SetOn(p.GetAnnotations())
		NewWithT(t).Expect(d.List).To(Equal(a.Spec.NodeTaints))
	}
}
