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

package preflight

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestPreflightReusesAcceptedResultAfterTaintEdit(t *testing.T) {
	for name, row := range map[string]struct {
		errs   []error
		hold   bool
		reused bool
	}{
		"only the taints changed":   {reused: true},
		"another field changed too": {hold: true},
		"the last check failed":     {errs: []error{errors.New("rejected")}},
	} {
		t.Run(name, func(t *testing.T) {
			p, o := &Checker{}, newSubject(checked(row.errs...))
			p.record(o, nil)
			sm := o.ScheduledMachine
			sm.Generation++
			sm.Spec.NodeTaints, sm.Spec.HoldUntilTainted = []v1alpha1.NodeTaint{{Key: "a", Effect: "NoSchedule"}}, row.hold
			NewWithT(t).Expect(p.lastResult(sm) != nil).To(Equal(row.reused))
		})
	}
}

func TestPreflightRepeatsSuccessfulCheck(t *testing.T) {
	g, r := NewWithT(t), &Checker{}
	s := newSubject(checked())
	last := r.restore(s)
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeFalse(), "after a restart")
	g.Expect(last.isDue(t.Context(), s, []error{errors.New("skew")})).To(BeTrue(), "after the Cluster changed")
	later := s
	later.Now = noon.Add(15 * time.Minute)
	g.Expect(last.isDue(t.Context(), later, nil)).To(BeTrue(), "at the first poll after a restart")

	r.ReportFailedCreation(s, status.NewProblem(v1alpha1.TemplateNotFoundReason, "no template"))
	g.Expect(Current(s.ScheduledMachine).Reason).To(Equal(v1alpha1.TemplateNotFoundReason))
	g.Expect(r.restore(s).isDue(t.Context(), s, nil)).To(BeTrue(), "after a failed creation")
}

func TestReportFailedCreationReplacesAnEarlierFailureThatHasEnded(t *testing.T) {
	rejected := errors.New("exceeded quota")
	for name, row := range map[string]struct {
		stored string
		err    error
		want   string
	}{
		"the pool has returned":                    {v1alpha1.PoolNotFoundReason, rejected, v1alpha1.CreateFailedReason},
		"the pool has returned, and a write fails": {v1alpha1.PoolNotFoundReason, context.DeadlineExceeded, v1alpha1.ObjectsNotCheckedReason},
		"the template has returned":                {v1alpha1.TemplateNotFoundReason, rejected, v1alpha1.CreateFailedReason},
		"a timeout disproves nothing":              {v1alpha1.TemplateNotFoundReason, context.DeadlineExceeded, v1alpha1.TemplateNotFoundReason},
	} {
		s := newSubject(checked(status.NewProblem(row.stored, "missing")))
		(&Checker{}).ReportFailedCreation(s, row.err)
		NewWithT(t).Expect(Current(s.ScheduledMachine).Reason).To(Equal(row.want), name)
	}
}

func TestPreflightRepeatsACheckWithATemplateWarningAtTheNextPoll(t *testing.T) {
	g, r := NewWithT(t), &Checker{}
	s := newSubject(checked(warning{status.NewProblem(v1alpha1.TemplateWillGoReason, "remove its label")}))
	last := r.record(s, nil)
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeFalse())
	s.Now = last.pollAt
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeTrue())
}

func TestSuccessfulCheckExpiresOnceBeforeEachWindow(t *testing.T) {
	expiry := func(untilWindow time.Duration) time.Duration {
		s := newSubject()
		s.NextWindow = noon.Add(untilWindow)
		return s.expiryOf(noon).Sub(noon)
	}
	g := NewWithT(t)
	g.Expect(expiry(7*time.Hour)).To(BeNumerically("~", 270*time.Minute, 30*time.Minute), "2 to 3 hours before the window")
	g.Expect(expiry(time.Hour)).To(Equal(24*time.Hour), "the check was recent enough for this window")
	g.Expect(expiry(72*time.Hour)).To(Equal(24*time.Hour), "a weekend")
	g.Expect(newSubject().expiryOf(noon)).To(Equal(noon.Add(24*time.Hour)), "no window")
}

func TestAcceptsEditsOnlyAfterTheEditedTemplateHasPassedACheck(t *testing.T) {
	g, r, s := NewWithT(t), &Checker{}, newSubject(checked())
	s.EditedTemplates.Infrastructure = "a/2"
	last := r.record(s, nil)
	last.templates.Infrastructure = "a/1"
	g.Expect(r.AcceptsEdits(s)).To(BeFalse())
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeTrue())

	last.templates = s.EditedTemplates
	g.Expect(r.AcceptsEdits(s)).To(BeTrue())
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeFalse())

	checked(errors.New("rejected"))(&s)
	r.record(s, nil).templates = s.EditedTemplates
	g.Expect(r.AcceptsEdits(s)).To(BeFalse())
}
