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
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// PoolSizes describes how a ScheduledPool scales each of its pools.
type PoolSizes struct {
	// Target describes the pools, such as "MachineDeployment office".
	Target string `json:"target"`
	// Inside is nil if each pool returns to its previous size.
	Inside  *v1alpha1.PoolSize `json:"inside,omitempty"`
	Outside v1alpha1.PoolSize  `json:"outside"`
	// MachineHours is the running time of all Machines of one pool within the calendar, under all its schedules. For
	// several pools, it is the average. UnscheduledMachineHours is that time if the schedules were always active.
	// Both are nil if no pool matches, or if they depend on the size of a pool that could not be read.
	MachineHours            *HourRange `json:"machineHours,omitempty"`
	UnscheduledMachineHours *HourRange `json:"unscheduledMachineHours,omitempty"`
	// SavedMachineHours is the difference between these two times.
	SavedMachineHours *HourRange `json:"savedMachineHours,omitempty"`
	// SavedHoursPerMachine is the time saved for each Machine that hibernation removes, under all schedules of its
	// pool. It is nil if Inside is set, or if another schedule keeps every pool from hibernating.
	SavedHoursPerMachine *HourRange `json:"savedHoursPerMachine,omitempty"`

	// basis is nil if the hours were not computed for any pool.
	basis *hoursBasis
}

// HourRange is a number of hours that depends on the cluster-autoscaler, or on when Nodes become idle.
type HourRange struct {
	Min float64 `json:"min"`
	Max float64 `json:"max"`
}

func (r HourRange) String() string {
	if r.Min == r.Max {
		return fmt.Sprintf("%.0f", r.Min)
	}
	return fmt.Sprintf("%.0f to %.0f", r.Min, r.Max)
}

// Pool returns a preview of a ScheduledPool, as if no other ScheduledPool matched its pools. readErr is the error from
// reading related objects from the cluster, if any.
func Pool(objects inputs.PoolObjects, readErr error, now time.Time, at string, weeks int) (*Preview, error) {
	sp, spec := objects.ScheduledPool, objects.ScheduledPool.Spec
	actualPlan, errs := objects.Plan()
	if len(errs) > 0 {
		return nil, fmt.Errorf("ScheduledPool %s: %w", sp.Name, errs.ToAggregate())
	}

	p := &Preview{
		Kind: "ScheduledPool", Name: sp.Name, Cluster: spec.ClusterName,
		Grace: spec.GracefulShutdownTimeout, gracePeriod: shutdown.ForPool(spec).GracePeriod, WhenIdle: spec.ShutdownWhenIdle && spec.MachinePool == "",
		Pool: &PoolSizes{Target: poolTarget(spec), Inside: spec.Inside, Outside: spec.Outside},
	}

	planInputs := schedule.Inputs{
		Own: spec.Schedule, Namespace: sp.Namespace, Shared: objects.Shared, Override: objects.Override, SharedOverride: objects.SharedOverride,
		Early: inputs.EarlyStart(spec.StartEarly, sp.Status.LastStarts),
	}
	err := p.addCalendar(calendarRequest{inputs: planInputs, actual: actualPlan, readErr: readErr, now: now, at: at, weeks: weeks})
	if err != nil {
		return nil, err
	}
	if spec.Inside == nil {
		p.addHibernationSavings()
	}
	if hasSwappedSizes(spec) {
		p.Notes = append(p.Notes, "spec.inside is smaller than spec.outside, so start, stop, holidays and savings work the wrong way round. "+
			"List the hours in which the pool runs in spec.schedule, and swap the two sizes.")
	}

	p.SeeManifests(objects, nil)
	p.addNotice(spec.ShutdownNotice, shutdown.ForPool(spec))
	p.Taints = situation.Taints(&corev1.Node{}, situation.Declaration{Taints: spec.NodeTaints})
	return p, nil
}

// hasSwappedSizes reports whether a window lowers a bound and raises none. config/admission/sizes.yaml has the same rule.
func hasSwappedSizes(spec v1alpha1.ScheduledPoolSpec) bool {
	if spec.Inside == nil {
		return false
	}
	inside := sizing.SizeOf(*spec.Inside)
	outside := sizing.SizeOf(spec.Outside)
	lowers := inside.Min < outside.Min || inside.Max < outside.Max
	raises := inside.Min > outside.Min || inside.Max > outside.Max
	return lowers && !raises
}

func poolTarget(spec v1alpha1.ScheduledPoolSpec) string {
	switch {
	case spec.MachineDeployment != "":
		return "MachineDeployment " + spec.MachineDeployment
	case spec.MachinePool != "":
		return "MachinePool " + spec.MachinePool
	case spec.ClusterSelector != nil && inputs.IsEmptySelector(spec.PoolSelector):
		return "each pool of the Clusters with the labels " + metav1.FormatLabelSelector(spec.ClusterSelector)
	case spec.ClusterSelector != nil:
		return fmt.Sprintf("each pool with the labels %s of the Clusters with the labels %s",
			metav1.FormatLabelSelector(spec.PoolSelector), metav1.FormatLabelSelector(spec.ClusterSelector))
	case inputs.IsEmptySelector(spec.Selector):
		return "each pool of the Cluster"
	}
	return "each pool with the labels " + metav1.FormatLabelSelector(spec.Selector)
}

func (p *Preview) addHibernationSavings() {
	_, grace, off := p.durations()
	longest := off
	if p.WhenIdle {
		longest += grace
	}
	p.Pool.SavedHoursPerMachine = &HourRange{Min: roundHours(off.Hours()), Max: roundHours(longest.Hours())}
}

// FormatSize describes a valid size, such as "2 to 20 Machines". A nil size stands for hibernation.
func FormatSize(size *v1alpha1.PoolSize) string {
	if size == nil {
		return "the size that it had before the scale-down"
	}
	switch s := sizing.SizeOf(*size); {
	case *size == v1alpha1.PoolSize{}:
		return "the size that it has without this schedule"
	case s.Min != s.Max:
		return fmt.Sprintf("%d to %d Machines", s.Min, s.Max)
	default:
		return status.Count(s.Min, "Machine")
	}
}

// Lines returns the sizes and machine-hours as lines of text.
func (s *PoolSizes) Lines() []string {
	lines := []string{"On: " + FormatSize(s.Inside), "Off: " + FormatSize(&s.Outside) + sizing.CeilingSuffix(s.Inside, s.Outside)}
	if s.Outside == (v1alpha1.PoolSize{}) {
		lines[0] += ", or more if the pool is larger: inside alone only raises a pool"
	}

	basis := s.hoursBasis()
	if len(basis.schedules) > 1 {
		lines = append(lines, "The machine-hours result from "+strings.Join(basis.schedules, " and ")+" together")
	}

	var scope string
	if len(basis.pools) > 1 {
		scope = fmt.Sprintf(" (average of %d pools)", len(basis.pools))
	}

	switch {
	case s.MachineHours != nil:
		return append(lines,
			fmt.Sprintf("Machine-hours%s: %s, compared with %s if always on", scope, s.MachineHours, s.UnscheduledMachineHours),
			fmt.Sprintf("Machine-hours saved%s: %s", scope, s.SavedMachineHours))
	case s.SavedHoursPerMachine != nil && s.basis == nil: // Otherwise no pool matches.
		return append(lines, fmt.Sprintf("Machine-hours saved: %s for each Machine that is removed", s.SavedHoursPerMachine))
	}
	return lines
}
