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

package forecast

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

var now = time.Date(2026, 10, 22, 8, 0, 0, 0, time.UTC)

func officeHours() *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "batch"},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName:        "c",
			Schedule:           v1alpha1.Schedule{Timezone: "Europe/Berlin", DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
			BootstrapRef:       &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "workers"},
			InfrastructureSpec: &v1alpha1.EmbeddedObject{APIVersion: "infrastructure.cluster.x-k8s.io/v1beta2", Kind: "DockerMachine"},
			NodeTaints:         []v1alpha1.NodeTaint{{Key: "workload", Value: "batch", Effect: "NoSchedule"}},
		},
	}
}

func previewed(g Gomega, sm *v1alpha1.ScheduledMachine, at string, weeks int) *Preview {
	p, err := New(inputs.Objects{ScheduledMachine: sm}, nil, now, at, weeks)
	g.ExpectWithOffset(1, err).NotTo(HaveOccurred())
	return p
}

func asHTML(g Gomega, p *Preview) string {
	var out strings.Builder
	g.ExpectWithOffset(1, p.HTML(&out)).To(Succeed())
	return out.String()
}

func text(p *Preview, colour bool) string {
	var out strings.Builder
	p.Text(&out, colour)
	return out.String()
}

func TestSeeAddsClusterState(t *testing.T) {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}, Spec: corev1.NodeSpec{
		Taints: []corev1.Taint{{Key: "workload", Value: "web", Effect: corev1.TaintEffectNoSchedule}},
	}}
	foreign := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "batch"}}
	for _, row := range []struct {
		what  string
		now   situation.Situation
		says  []string
		never string
	}{
		{"nothing", situation.Situation{}, []string{"Taints of each new Node\n  workload=batch:NoSchedule will be added by 5-Spot once the Node is Ready."}, "Not checked"},
		{"a Node whose taint an administrator owns", situation.Situation{Node: node},
			[]string{"Taints of the existing Node node-1\n  Conflict: Taint workload:NoSchedule should have the value \"batch\", but another user or controller set it to \"web\"."}, "new Node"},
		{"a Machine with another owner", situation.Situation{Machine: foreign}, []string{"Machine batch already exists and is not owned by this ScheduledMachine"}, "Not checked"},
		{"a reclaim", situation.Situation{Override: &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}},
			[]string{"would run after `kubectl 5spot resume`", "on for 45"}, "Not checked"},
		{"a Node that cannot be read", situation.Situation{NodeProblem: errors.New("no answer")}, []string{"Not checked\n  Node : no answer"}, "existing Node"},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			p := previewed(g, officeHours(), "", 1)
			p.See(row.now, nil)
			for _, says := range row.says {
				g.Expect(text(p, false)).To(ContainSubstring(says))
			}
			g.Expect(text(p, false)).NotTo(ContainSubstring(row.never))
		})
	}
}

func TestNewAdvisesAgainstDeclaringAStartupTaint(t *testing.T) {
	g := NewWithT(t)
	sm := officeHours()
	advise := ContainSubstring("belongs in the bootstrap configuration or in a NodeGate")
	g.Expect(text(previewed(g, sm, "", 1), false)).NotTo(advise)
	sm.Spec.NodeTaints[0].Key = "node.cilium.io/agent-not-ready"
	g.Expect(text(previewed(g, sm, "", 1), false)).To(advise)
}

func TestNewNotesKillSwitchAndDisabledSchedule(t *testing.T) {
	killed, disabled := officeHours(), officeHours()
	killed.Spec.KillSwitch, disabled.Spec.Schedule.Enabled = true, new(false)
	for field, sm := range map[string]*v1alpha1.ScheduledMachine{"spec.killSwitch is true": killed, "spec.schedule.enabled is false": disabled} {
		g := NewWithT(t)
		p := previewed(g, sm, "", 1)
		g.Expect(p.Notes).To(ConsistOf(HavePrefix(field)))
		g.Expect(p.On).To(HaveLen(5), "what it would do is shown all the same")
	}
}

func TestTextWithColorOnlyAddsEscapeCodes(t *testing.T) {
	g := NewWithT(t)
	p := previewed(g, officeHours(), "", 2)
	painted := text(p, true)
	g.Expect(painted).To(ContainSubstring("\x1b[32m█\x1b[0m"))
	for _, code := range []string{"0", "2", "32", "33", "35", "1;31"} {
		painted = strings.ReplaceAll(painted, "\x1b["+code+"m", "")
	}
	g.Expect(painted).To(Equal(text(p, false)))
}

func TestPreviewOmitsUTCColumnForUTCSchedule(t *testing.T) {
	for zone, times := range map[string]int{"UTC": 1, "Africa/Abidjan": 2} { // Abidjan has the same time as UTC, but its name does not show that.
		g, sm := NewWithT(t), officeHours()
		sm.Spec.Schedule.Timezone = zone
		p := previewed(g, sm, "", 1)
		g.Expect(text(p, false)).To(MatchRegexp(`Thu 2026-10-22  \S+(  09:00-18:00 *){%d}\n`, times))
		g.Expect(strings.Count(asHTML(g, p), "<td>09:00-18:00</td>")).To(Equal(5*times), zone)
	}
}

func TestTextOmitsUTCColumnThatExceeds80Columns(t *testing.T) {
	g := NewWithT(t)
	sm := officeHours()
	sm.Spec.Schedule.DaysOfWeek = nil
	sm.Spec.Schedule.HoursOfDay = nil
	sm.Spec.Schedule.Windows = fleetfixture.Weekdays("20:00", "06:00").Windows
	p := previewed(g, sm, "", 1)
	g.Expect(text(p, false)).To(MatchRegexp(`Thu 2026-10-22  \S{24}  00:00-06:00, 20:00-24:00\n`))
	g.Expect(asHTML(g, p)).To(ContainSubstring("<td>Wed 22:00-04:00, 18:00-22:00</td>"))
}

// The preview shows the override only from now on, because a different override may have applied earlier.
func TestPreviewShowsOverrideFromNowOn(t *testing.T) {
	for _, row := range []struct {
		state v1alpha1.OverrideState
		at    string
		says  string
		days  []string
	}{
		{v1alpha1.OverrideStarted, "", "Thu 2026-10-22 10:00 CEST: active until Thu 2026-10-22 22:00 CEST (Europe/Berlin): started by anna.", []string{"09:00-22:00", "09:00-18:00"}},
		{v1alpha1.OverrideStopped, "", "Thu 2026-10-22 10:00 CEST: inactive until Fri 2026-10-23 09:00 CEST (Europe/Berlin): stopped by anna until Thu 2026-10-22 22:00 CEST.", []string{"09:00-10:00", "09:00-18:00"}},
		{v1alpha1.OverrideStarted, "2026-10-20", "Tue 2026-10-20 00:00 CEST: inactive until Tue 2026-10-20 09:00 CEST (Europe/Berlin): outside daysOfWeek mon-fri with hoursOfDay 9-17.", []string{"09:00-18:00", "09:00-18:00", "09:00-22:00"}},
	} {
		t.Run(string(row.state)+row.at, func(t *testing.T) {
			g := NewWithT(t)
			p := previewed(g, officeHours(), row.at, 1)
			p.See(situation.Situation{Override: &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{
				State: row.state, Until: metav1.NewTime(now.Add(12 * time.Hour)), By: "anna",
			}}}, nil)
			g.Expect(p.Now()).To(Equal(row.says))
			for i, day := range row.days {
				g.Expect(p.Days[i].Local()).To(Equal(day))
			}
		})
	}
}

func TestPreviewNamesThePauseOfTheLiveObject(t *testing.T) {
	g := NewWithT(t)
	stored := officeHours()
	pause.Set(stored, pause.Record{By: "anna", Reason: "audit", Since: metav1.NewTime(now)})
	p := previewed(g, officeHours(), "", 1)
	p.See(situation.Situation{ScheduledMachine: stored}, nil)
	g.Expect(text(p, false)).To(ContainSubstring("Paused by anna since Thu 2026-10-22 10:00 CEST (audit). This preview shows the schedule without the pause."))
}

func TestPreviewShowsEarlyStart(t *testing.T) {
	g, file := NewWithT(t), officeHours()
	file.Spec.StartEarly = "auto"
	p := previewed(g, file, "", 1)
	g.Expect(text(p, false)).To(And(ContainSubstring("········░█████████······  08:50-18:00"), ContainSubstring("░ started 10m early")))
	there := officeHours()
	there.Status.LastStarts = []v1alpha1.MachineStart{{Created: metav1.NewTime(now), Ready: metav1.NewTime(now.Add(7 * time.Minute))}}
	p.See(situation.Situation{ScheduledMachine: there}, nil)
	g.Expect(text(p, false)).To(And(ContainSubstring("········░█████████······  08:53-18:00"), ContainSubstring("░ started 7m early")))
	g.Expect(asHTML(g, p)).To(And(ContainSubstring(`"On for 9 h 7 min"`), ContainSubstring(`<span class="early"></span><span class="on">`), ContainSubstring("started 7m early")))
}

func TestErrorsNameTheRemedy(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	_, err := New(inputs.Objects{ScheduledMachine: sm}, nil, now, "someday", 1)
	g.Expect(err).To(MatchError(HavePrefix(`"someday" is not a valid time: use a format such as 22:00`)))
	_, err = New(inputs.Objects{ScheduledMachine: sm}, nil, now, "", 54)
	g.Expect(err).To(MatchError("the calendar must have 1 to 53 weeks, not 54"))
	sm.Spec.Schedule.Timezone = "Berlin"
	_, err = New(inputs.Objects{ScheduledMachine: sm}, nil, now, "", 1)
	g.Expect(err).To(MatchError(And(HavePrefix("ScheduledMachine batch: spec.schedule.timezone: "), ContainSubstring("Europe/Berlin"))))
}

func TestSharedShowsOnlyCalendar(t *testing.T) {
	g := NewWithT(t)
	shared := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office"}, Spec: officeHours().Spec.Schedule}
	stopped := &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(now.Add(2 * time.Hour)), By: "anna"}}
	p, err := Shared(inputs.SharedObjects{SharedSchedule: shared, Override: stopped}, nil, now, "", 1)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(text(p, false)).To(And(HavePrefix("team/office, SharedSchedule\n"), ContainSubstring("  09:00-10:00, 12:00-18:00\n"), Not(ContainSubstring("Objects created"))))
	g.Expect(asHTML(g, p)).To(And(ContainSubstring("<p>SharedSchedule in namespace team.<br>"), Not(ContainSubstring("reated"))))
	g.Expect(json.Marshal(p)).NotTo(ContainSubstring("creates"))

	shared.Spec.Enabled = new(false)
	p, err = Shared(inputs.SharedObjects{SharedSchedule: shared}, nil, now, "", 1)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(p.Notes).To(ConsistOf(HavePrefix("spec.enabled is false")))
	g.Expect(p.On).To(HaveLen(5), "what it would do is shown all the same")
}

func TestPreviewShowsTheLimitOfTheDrain(t *testing.T) {
	for timeout, want := range map[string]string{"": "has no time limit", "0s": "has no time limit", "10m": "lasts at most 10m."} {
		sm := officeHours()
		sm.Spec.NodeDrainTimeout = timeout
		g := NewWithT(t)
		g.Expect(previewed(g, sm, "", 1).DrainLimit()).To(ContainSubstring(want))
	}
}
