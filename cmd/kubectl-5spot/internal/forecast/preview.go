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

// Package forecast computes what a schedule will do: when a Machine or pool runs, which objects it gets, and which
// taints apply. It makes no API calls; callers add the cluster state with [Preview.See].
package forecast

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/money"
)

// MaxWeeks is the maximum length of a calendar, which covers one year.
const MaxWeeks = 53

// Preview describes what a ScheduledMachine or ScheduledPool will do, or when a SharedSchedule is active. Only a
// ScheduledMachine has Creates. All times are in the time zone of the schedule.
type Preview struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Cluster   string `json:"cluster,omitempty"`
	Timezone  string `json:"timezone"`
	// Rules is the version of the IANA time zone database that was used.
	Rules string `json:"timezoneRules"`

	At     time.Time `json:"at"`
	Active bool      `json:"active"`
	State  string    `json:"state"`
	// Notes are warnings: reasons why the schedule will not be followed, and likely mistakes in it.
	Notes []string `json:"notes,omitempty"`

	From time.Time `json:"from"`
	To   time.Time `json:"to"`
	// On lists the active periods, clipped to the range between From and To.
	On           []Span        `json:"on"`
	ClockChanges []ClockChange `json:"clockChanges,omitempty"`
	// Exceptions describes the schedule exceptions, such as holidays, in the previewed period, and where each
	// is declared.
	Exceptions []string `json:"exceptions,omitempty"`
	Days       []Day    `json:"-"`

	Creates []Object `json:"creates,omitempty"`
	// Grace is the grace period between the end of a window and the drain of the Node.
	Grace string `json:"grace,omitempty"`
	// WhenIdle is true if the Machine is deleted as soon as its Node is idle, without waiting for the whole grace
	// period.
	WhenIdle bool `json:"whenIdle,omitempty"`

	// Node is the name of the Machine's current Node. If it is empty, the Taints field describes the taints
	// that a new Node would get.
	Node   string            `json:"node,omitempty"`
	Taints []situation.Taint `json:"taints,omitempty"`
	// Untolerated names the workloads that do not tolerate the declared taints of the Node, or of each pool.
	Untolerated []tolerations.Report `json:"untolerated,omitempty"`
	// NextClosing has a report for each Cluster in which the object has a running Node that closes.
	NextClosing []nextclosing.Report `json:"nextClosing,omitempty"`
	// Unseen names the objects that could not be read from the cluster, and gives the error.
	Unseen string `json:"notLookedAt,omitempty"`
	// StartsEarly is how long before each window the Machine is created, such as 10m. It is empty if there is no
	// early start.
	StartsEarly string `json:"startsEarly,omitempty"`

	// Kind is ScheduledMachine, ScheduledPool or SharedSchedule.
	Kind string `json:"kind"`
	// GracePeriods lists the periods between From and To in which the schedule is inactive, but Machines still exist.
	GracePeriods []Span `json:"gracePeriods,omitempty"`
	Totals       Totals `json:"totals"`
	// Pool is set only for a ScheduledPool.
	Pool *PoolSizes `json:"pool,omitempty"`
	// Pools lists the pools that a ScheduledPool matches, if the cluster could be read. For the manifest of a
	// SharedSchedule, it lists the pools and ScheduledMachines that use it. A Cluster in another namespace then has
	// that namespace as a prefix.
	Pools []PoolChange `json:"pools,omitempty"`
	// Notices describes each taint of shutdownNotice.
	Notices []string `json:"shutdownNotices,omitempty"`
	// Bookings describes the running and upcoming Bookings.
	Bookings []string `json:"bookings,omitempty"`
	// Money is nil unless the user gave a price.
	Money *money.Estimate `json:"money,omitempty"`

	declared situation.Situation
	// planInputs holds the inputs from which the calendar is computed.
	planInputs schedule.Inputs
	// startEarly is the value of spec.startEarly.
	startEarly string
	// gracePeriod is the parsed value of Grace.
	gracePeriod time.Duration
	// drainTimeout is the nodeDrainTimeout of a ScheduledMachine, or empty if its drain has no limit.
	drainTimeout string
}

// DrainLimit describes how long the drain can delay the deletion of the created objects.
func (p *Preview) DrainLimit() string {
	if p.drainTimeout == "" {
		return "The drain has no time limit, so a Pod that cannot be evicted keeps the host running."
	}
	return "The drain lasts at most " + p.drainTimeout + ". " + shutdown.DescribeTimeout(p.drainTimeout)
}

// DrainStart describes when the drain of the Node starts, such as "5m after the window closes".
func (p *Preview) DrainStart() string {
	text := p.Grace + " after the window closes"
	if p.WhenIdle {
		text = "when it becomes idle during shutdown or " + text + ", whichever comes first"
	}
	return text
}

// Object is a Kubernetes object that the controller creates each time the schedule becomes active.
type Object struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Detail is the field or template from which the object is created. For a Machine, it is the Kubernetes
	// version.
	Detail string `json:"detail,omitempty"`
}

func (o Object) String() string {
	if o.Detail == "" {
		return o.Kind + " " + o.Name
	}
	return o.Kind + " " + o.Name + ", " + o.Detail
}

// New returns a preview of a ScheduledMachine for the given number of weeks. The "at" argument is the
// start time, which is parsed in the time zone of the schedule. If it is empty, the preview starts now.
//
// objects also holds the SharedSchedules that the schedule references, and readErr is the error from reading them, if
// any. If objects has the Cluster, the preview includes its taints.
func New(objects inputs.Objects, readErr error, now time.Time, at string, weeks int) (*Preview, error) {
	sm := objects.ScheduledMachine
	inherited, invalid := declared.Inherited(cmp.Or(objects.Cluster, &clusterv1.Cluster{}))
	objects.Cluster = &clusterv1.Cluster{} // Assume that the Cluster exists. The caller checks that separately.
	actualPlan, errs := objects.Plan()
	if len(errs) > 0 {
		return nil, fmt.Errorf("ScheduledMachine %s: %w", sm.Name, errs.ToAggregate())
	}

	p := &Preview{
		Kind: "ScheduledMachine", Name: sm.Name, Cluster: sm.Spec.ClusterName, Creates: createdObjects(sm), startEarly: sm.Spec.StartEarly,
		Grace: cmp.Or(sm.Spec.GracefulShutdownTimeout, fmt.Sprintf("%.0fm", shutdown.DefaultTimeout.Minutes())), gracePeriod: shutdown.ForMachine(sm.Spec).GracePeriod, WhenIdle: sm.Spec.ShutdownWhenIdle,
	}
	if shutdown.TimeoutsOf(sm.Spec).Pods > 0 {
		p.drainTimeout = sm.Spec.NodeDrainTimeout
	}

	planInputs := schedule.Inputs{
		Own: sm.Spec.Schedule, Shared: objects.Shared, Namespace: sm.Namespace, Early: inputs.EarlyStart(sm.Spec.StartEarly, sm.Status.LastStarts),
	}
	err := p.addCalendar(calendarRequest{inputs: planInputs, actual: actualPlan, readErr: readErr, now: now, at: at, weeks: weeks})
	if err != nil {
		return nil, err
	}
	if len(invalid) > 0 {
		p.Notes = append(p.Notes, fmt.Sprintf("No taints are applied until you fix Cluster %s: %v.", p.Cluster, invalid.ToAggregate()))
	}

	p.declared = situation.Situation{ScheduledMachine: sm, Pool: &situation.Pool{Taints: inherited}}
	p.listTaintsOfNewNode()
	p.addNotice(sm.Spec.ShutdownNotice, shutdown.ForMachine(sm.Spec))
	p.noteUncopiedLabels(sm.Spec.MachineTemplate)
	return p, nil
}

func (p *Preview) listTaintsOfNewNode() {
	p.Taints = situation.Taints(&corev1.Node{}, p.declared.Declared())
	if p.declared.ScheduledMachine.Spec.HoldUntilTainted {
		p.Taints = append(p.Taints, situation.Taint{Text: DescribeHold(p.declared.ScheduledMachine.Spec)})
	}
}

func (p *Preview) addNotice(entries []string, policy shutdown.Policy) {
	p.Notices = situation.Notices(entries)
	plan, _ := schedule.NewPlan(p.planInputs, nil) // The schedule has already been validated.
	if warning := closing.ParseNotices(entries).WholeWindowWarning(policy, plan, p.At); warning != "" {
		p.Notes = append(p.Notes, warning+".")
	}
}

// calendarRequest is the schedule and the period that a calendar shows.
type calendarRequest struct {
	inputs schedule.Inputs
	// actual is what the manager really does. It differs from inputs if the schedule is ignored, for example with killSwitch.
	actual *schedule.Plan
	// readErr is the error from reading related objects from the cluster, if any.
	readErr error

	now time.Time
	// at is the user's text for the start of the calendar, or empty for now.
	at    string
	weeks int
}

// addCalendar completes the preview with the calendar of a schedule, and with notes about it.
func (p *Preview) addCalendar(r calendarRequest) error {
	if r.weeks < 1 || r.weeks > MaxWeeks {
		return fmt.Errorf("the calendar must have 1 to %d weeks, not %d", MaxWeeks, r.weeks)
	}

	r.inputs.Since = r.now
	shown, omitted := previewableInputs(r.inputs)
	plan, err := r.newPlan(shown, p.schedulePath())
	if err != nil {
		return err
	}

	start, err := r.startIn(plan)
	if err != nil {
		return err
	}

	p.Namespace = shown.Namespace
	p.Timezone = plan.Zone().String()
	p.Rules = timezone.Version()
	p.At = start
	p.planInputs = shown
	if r.readErr != nil {
		p.Unseen = r.readErr.Error()
	}

	p.Notes = slices.Concat(p.Notes, r.notesOnActualPlan(start, omitted), plan.Oddities(start), p.gracePeriodWarnings(plan))
	p.fillCalendar(plan, 7*r.weeks)
	return nil
}

// schedulePath returns the field that errors in the schedule name.
func (p *Preview) schedulePath() *field.Path {
	if p.Kind == sharedScheduleKind {
		return field.NewPath("spec")
	}
	return field.NewPath("spec", "schedule")
}

// newPlan fails if the schedule is invalid, or refers to a SharedSchedule that is not available.
func (r calendarRequest) newPlan(shown schedule.Inputs, path *field.Path) (*schedule.Plan, error) {
	plan, errs := schedule.NewPlan(shown, path)
	if len(errs) > 0 {
		return nil, errs.ToAggregate()
	}

	missing := plan.At(r.now).Missing
	switch {
	case missing == "":
		return plan, nil
	case r.readErr != nil:
		return nil, fmt.Errorf("the referenced SharedSchedule %s could not be read from the cluster; pass the SharedSchedule's manifest with -f instead: %w",
			schedule.ReferenceKey(*shown.Own.Ref, shown.Namespace), r.readErr)
	default:
		return nil, errors.New(missing)
	}
}

// startIn returns the start of the calendar in the time zone of a plan.
func (r calendarRequest) startIn(plan *schedule.Plan) (time.Time, error) {
	now := r.now.In(plan.Zone())
	if r.at == "" {
		return now, nil
	}
	return plan.Instant(r.at, now)
}

// notesOnActualPlan explains why the manager will not do what the calendar shows. omitted names the SharedSchedules whose
// exceptions the calendar lacks.
func (r calendarRequest) notesOnActualPlan(at time.Time, omitted []string) []string {
	state := r.actual.At(at)
	switch {
	case state.Missing != "" && r.readErr != nil:
		return []string{fmt.Sprintf("The calendar omits the exceptions of SharedSchedule %s, which could not be read from the cluster. To include the exceptions, pass the SharedSchedule's manifest with -f.",
			strings.Join(omitted, ", "))}
	case !schedule.IsScheduleReason(state.Reason) || state.Missing != "":
		return []string{state.Message + ". The calendar shows when the Machine would run if the schedule were in effect."}
	default:
		return nil
	}
}

// fillCalendar computes the current state and the calendar days of the preview from plan.
func (p *Preview) fillCalendar(plan *schedule.Plan, dayCount int) {
	state := plan.At(p.At)
	p.Active = state.Wants == schedule.On
	p.State = state.Message
	p.Days = buildDays(plan, p.At, dayCount)
	p.From = p.Days[0].Start
	p.To = p.Days[dayCount-1].End
	p.On = activeSpans(plan, p.From, p.To)
	p.Exceptions = plan.Exceptions(p.From, p.To)
	if p.planInputs.Early > 0 {
		p.StartsEarly = duration.HumanDuration(p.planInputs.Early)
		p.markEarlyHours()
	}

	p.addGracePeriods(plan)
	p.addTotals()
	p.ClockChanges = nil
	for _, day := range p.Days {
		if day.ClockChange != nil {
			p.ClockChanges = append(p.ClockChanges, *day.ClockChange)
		}
	}
}

// createdObjects returns the objects that the controller creates for each window, in order of creation.
func createdObjects(sm *v1alpha1.ScheduledMachine) []Object {
	child := func(field string, embedded *v1alpha1.EmbeddedObject, template *v1alpha1.TemplateReference) Object {
		if embedded != nil {
			return Object{Kind: embedded.Kind, Name: sm.Name, Detail: "from spec." + field + "Spec"}
		}
		if template == nil { // The pool was not read, so the kind is unknown.
			return Object{Kind: "The " + field + " object", Name: sm.Name, Detail: "from MachineDeployment " + sm.Spec.TemplatesFrom.MachineDeployment}
		}
		return Object{Kind: strings.TrimSuffix(template.Kind, clusterv1.TemplateSuffix), Name: sm.Name, Detail: "from " + template.Kind + " " + template.Name}
	}

	machine := Object{Kind: "Machine", Name: sm.Name}
	if sm.Spec.Version != "" {
		machine.Detail = "Kubernetes " + sm.Spec.Version
	}
	return []Object{
		child("infrastructure", sm.Spec.InfrastructureSpec, sm.Spec.InfrastructureRef),
		child("bootstrap", sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef),
		machine,
	}
}

// See updates the preview with the live objects in s, which may differ from the previewed manifest. It
// also appends the given messages about missing prerequisites, such as the Cluster, to the preview's
// warnings.
func (p *Preview) See(s situation.Situation, missing []string) {
	p.Notes = append(p.Notes, missing...)
	if s.ScheduledMachine != nil { // Past startup times are in the status of the live object, not in the manifest.
		p.planInputs.Early = inputs.EarlyStart(p.startEarly, s.ScheduledMachine.Status.LastStarts)
	}

	p.planInputs.Override = s.Override
	p.planInputs.SharedOverride = s.SharedOverride
	if schedule.Reclaimed(s.Override, p.At) {
		p.planInputs.Override = nil
		p.Notes = append(p.Notes, "The host was reclaimed. The calendar shows when the Machine would run after `kubectl 5spot resume`.")
	}

	plan, _ := schedule.NewPlan(p.planInputs, nil) // The schedule has already been validated.
	p.fillCalendar(plan, len(p.Days))
	if s.ScheduledMachine != nil && health.PauseMessage(s.ScheduledMachine) != "" {
		paused := situation.LocalTimes(p.Timezone, health.PauseMessage(s.ScheduledMachine))
		p.Notes = append(p.Notes, paused+". This preview shows the schedule without the pause.")
	}
	if s.ScheduledMachine != nil && s.ScheduledMachine.Spec.ClusterName != p.Cluster {
		p.Notes = append(p.Notes, fmt.Sprintf("The manifest cannot be applied: spec.clusterName is %s and cannot be changed. Delete this ScheduledMachine and create another for the other Cluster.",
			s.ScheduledMachine.Spec.ClusterName))
	}
	if s.Foreign() {
		p.Notes = append(p.Notes, fmt.Sprintf("Machine %s already exists and is not owned by this ScheduledMachine. Nothing is created until that Machine is deleted or you choose another name.", p.Name))
	}

	p.declared.Pool = cmp.Or(s.Pool, p.declared.Pool)
	switch {
	case p.declared.ScheduledMachine == nil: // The preview is of another kind.
	case s.Node != nil:
		p.declared.Machine = s.Machine
		p.Node = s.Node.Name
		p.Taints = situation.Taints(s.Node, p.declared.Declared())
	case s.Pool != nil:
		p.listTaintsOfNewNode()
	}
	if s.NodeProblem != nil {
		p.Unseen = fmt.Sprintf("Node %s: %v", s.NodeName(), s.NodeProblem)
	}
}

// Weeks returns the days of the calendar in groups of seven.
func (p *Preview) Weeks() [][]Day {
	return slices.Collect(slices.Chunk(p.Days, 7))
}

// Now formats the start time of the preview and the state of the schedule at that time.
func (p *Preview) Now() string {
	return fmt.Sprintf("%s: %s", p.At.Format("Mon 2006-01-02 15:04 MST"), strings.ToLower(p.State[:1])+p.State[1:])
}

// InUTC reports whether the time zone of the schedule is UTC.
func (p *Preview) InUTC() bool { return p.Timezone == "UTC" }

// TaintsTitle returns the heading of the taints section, which names the Node if one exists.
func (p *Preview) TaintsTitle() string {
	if p.Pool != nil {
		return "Taints that this ScheduledPool adds to each Node, and to hosts with labelsAndTaints"
	}
	if p.Node == "" {
		return "Taints of each new Node"
	}
	return fmt.Sprintf("Taints of the existing Node %s", p.Node)
}
