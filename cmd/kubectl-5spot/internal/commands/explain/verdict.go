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

package explain

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	poolreport "github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// explainRun is one execution of the explain command.
type explainRun struct {
	selection *selection.Selection
	// fleet returns the report of `kubectl 5spot status`. It is empty if it cannot be read.
	fleet func() *overview.Report
}

// newExplainRun starts to read the report, whose check of the manager can overlap with the other requests.
func newExplainRun(ctx context.Context, s *selection.Selection, selected selection.Resolved) *explainRun {
	options := overview.Options{CheckManager: true, Now: time.Now().Truncate(time.Second)}
	options.Namespace, _ = s.Scope(selected.Namespace)
	host := s.Host()
	fleet := sync.OnceValue(func() *overview.Report {
		report, _ := selected.Management.OverviewFor(ctx, host, options) // The status of each object stands in for it.
		return cmp.Or(report, &overview.Report{At: options.Now})
	})

	go fleet()
	return &explainRun{selection: s, fleet: fleet}
}

// clusterOf returns the only Cluster through which the user has selected an object, or "".
func (r *explainRun) clusterOf(ref selection.Ref) string {
	s := r.selection
	spansClusters := ref.Kind == kinds.ScheduledPool || ref.Kind == kinds.NodeGate
	if len(s.Refs) == 1 && s.Refs[0].Kind == kinds.Cluster && spansClusters {
		return s.Refs[0].Name
	}
	return s.Cluster
}

// verdictOn returns the least healthy row that `kubectl 5spot status` prints for an object. If there is none, as for a
// user who may not list the object, it returns the verdict in the status of that object, if it has one.
func (r *explainRun) verdictOn(ctx context.Context, management live.Reader, ref selection.Ref) (overview.Item, bool) {
	cluster := r.clusterOf(ref)
	row, found := r.fleet().Worst(func(item overview.Item) bool {
		inCluster := cluster == "" || item.Cluster == cluster
		return item.Namespace == ref.Namespace && inCluster && ref.IncludesItem(item)
	})
	// The rows of a Booking are those of its pools, which are OK if a stop outranks the Booking.
	isComplete := found && ref.Kind != kinds.Booking
	if isComplete || ref.Kind.Group != v1alpha1.GroupVersion.Group {
		return row, found
	}

	o, err := management.Get(ctx, ref.Kind, ref.Key())
	if err != nil || !conditions.Has(o.(conditions.Getter), v1alpha1.ReadyCondition) {
		return row, found
	}

	own, _ := health.Published(o.(conditions.Getter))
	own.Message = timezone.ConvertTimestamps(own.Message, r.zoneOf(ctx, management, ref))
	row.Raise(own)
	return row, true
}

// zoneOf returns the time zone of the schedules that apply to an object.
func (r *explainRun) zoneOf(ctx context.Context, management live.Reader, ref selection.Ref) *time.Location {
	o, err := management.Get(ctx, ref.Kind, ref.Key())
	if err != nil {
		return time.UTC
	}
	booking, isBooking := o.(*v1alpha1.Booking)
	if !isBooking {
		return management.ZoneOf(ctx, o)
	}
	found, _ := management.TargetsWith(ctx, booking, time.Now()) // UTC applies after an error.
	return scheduled.ZoneOfTargets(found)
}

// poolOfMachine returns the reference to the MachineDeployment or MachinePool of a Machine.
func poolOfMachine(m *clusterv1.Machine) selection.Ref {
	deployment := m.Labels[clusterv1.MachineDeploymentNameLabel]
	if deployment != "" {
		return selection.Ref{Kind: kinds.MachineDeployment, Namespace: m.Namespace, Name: deployment}
	}
	return selection.Ref{Kind: kinds.MachinePool, Namespace: m.Namespace, Name: m.Labels[clusterv1.MachinePoolNameLabel]}
}

// addVerdict adds the verdict on the object whose rows stand for the explained one.
func (r *explainRun) addVerdict(ctx context.Context, management live.Reader, e *explanation) {
	row, found := r.verdictOn(ctx, management, e.judgedBy)
	if !found {
		return
	}
	if row.Message == poolreport.GroupMessage { // It refers to this command.
		row.Message = ""
	}

	row.Message = cmp.Or(row.Message, row.Cause)
	e.Verdict = &row.Finding
	e.causes = []string{r.fleet().Manager}
	if row.Health != health.OK {
		e.causes = append(e.causes, row.Message)
	}
	if row.Reason == v1alpha1.ClusterUnreachableReason {
		e.causes = append(e.causes, row.Cause)
	}
}

// severity returns the health in the verdict, or OK if there is none.
func (e explanation) severity() health.Health {
	return ptr.Deref(e.Verdict, health.Finding{Health: health.OK}).Health
}

// sectionsForPeople returns the sections with the verdict and its causes first, and without repetitions of these.
func (e explanation) sectionsForPeople() []explanationSection {
	if e.Verdict == nil {
		return e.Sections
	}

	causes := e.distinctCauses()
	known := strings.Join(causes, "\n")
	first := e.Sections[0].without(known)
	first.Summary = overview.Item{Finding: *e.Verdict}.State() + ". " + first.Summary
	first.Reasons = slices.Concat(causes, first.Reasons)
	sections := []explanationSection{first}
	// The remedies in the section about a Node would be unclear without their problems.
	hasNodeSection := e.Kind == kinds.ScheduledMachine.Kind || e.Kind == kinds.Machine.Kind
	for _, section := range e.Sections[1:] {
		if !hasNodeSection {
			section = section.without(known)
		}
		if len(section.Reasons) > 0 || situation.WithoutSentences(section.Summary, known) != "" {
			sections = append(sections, section)
		}
	}
	return sections
}

// distinctCauses returns the causes as complete sentences, each of them once.
func (e explanation) distinctCauses() (causes []string) {
	for _, cause := range e.causes {
		cause = situation.WithoutSentences(cause, strings.Join(causes, "\n"))
		if cause != "" {
			causes = append(causes, situation.CompleteSentences(cause))
		}
	}
	return causes
}

// without removes the known sentences from the reasons. What remains of a reason continues them, so it comes first.
func (s explanationSection) without(known string) explanationSection {
	var remains, others []string
	for _, reason := range s.Reasons {
		rest := situation.WithoutSentences(reason, known)
		switch rest {
		case "":
		case reason:
			others = append(others, reason)
		default:
			remains = append(remains, rest)
		}
	}
	s.Reasons = slices.Concat(remains, others)
	return s
}
