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

package overview

import (
	"context"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

func (b *builder) addMachine(ctx context.Context, sm *v1alpha1.ScheduledMachine) {
	item, st := newItem("ScheduledMachine", sm, sm.Spec.ClusterName), &sm.Status
	measured := ptr.Deref(st.Outcome, v1alpha1.Outcome{})
	wanted := measured.WantedNodes
	item.Nodes = &Nodes{Wanted: wanted, Max: wanted, Ready: health.UsableNodes(sm), Baseline: 1}
	isShuttingDown := conditions.GetReason(sm, v1alpha1.MachineReadyCondition) == v1alpha1.WaitingForShutdownGraceReason
	inGracePeriod := isShuttingDown && measured.UnwantedHosts == nil // As in a pool, a Node that is being drained does not count.
	if wanted == 0 && ((inGracePeriod && hasReadyNode(sm)) || conditions.IsTrue(sm, v1alpha1.MachineReadyCondition)) {
		item.Nodes.Ready = 1
	}
	if ref := sm.Spec.Schedule.Ref; ref != nil {
		item.Schedules = []string{"sharedschedule/" + ref.Name}
	}
	if objects, err := inputs.Read(ctx, b.reader, sm); err != nil {
		item.Raise(unreadable(err))
	} else {
		item.addOverride(b.Now, objects.Override, objects.SharedOverride)
		item.addBookings(b.Now, objects.Bookings)
		state := b.forecastMachine(&item, objects)
		hosts := compareMachine(sm, state, max(item.Nodes.Ready, outcome.ReadyNodes(st.Outcome)))
		if hosts.LateEdge != "" {
			hosts.LateSince = lastChangeOfMachine(objects, state)
		}
		b.allowForHiddenBooking(&item, hosts, conditions.GetReason(sm, v1alpha1.ScheduleActiveCondition))
		b.hosts = append(b.hosts, hosts)
	}
	b.add(item, sm.Labels)
}

// hasReadyNode reports whether the manager last saw the Node as Ready. During a shutdown, MachineReady does not show that.
func hasReadyNode(sm *v1alpha1.ScheduledMachine) bool {
	reason := conditions.GetReason(sm, v1alpha1.NodeTaintedCondition)
	return sm.Status.NodeRef != nil && reason != v1alpha1.NodeNotReadyReason && reason != v1alpha1.NoNodeYetReason
}

// compareMachine compares the status with the current state of the schedule, because the plugin reads no Machines.
func compareMachine(sm *v1alpha1.ScheduledMachine, state schedule.State, readyNodes int32) *diagnosis.Hosts {
	h := &diagnosis.Hosts{Subject: diagnosis.SubjectOf(sm, sm.Spec.ClusterName), Object: sm}
	on := state.Wants == schedule.On
	h.LacksNodes = on && readyNodes == 0
	h.Behind = h.LacksNodes || (state.Wants.Leaving() && sm.Status.MachineRef != nil)
	switch {
	case !schedule.IsScheduleReason(state.Reason) || ptr.Deref(sm.Status.InSchedule, on) == on:
	case on:
		h.LateEdge = lateness.Activation
	default:
		h.LateEdge = lateness.Cleanup
	}
	return h
}

// forecastMachine adds the coming week of a ScheduledMachine to the item, and returns the current state.
func (b *builder) forecastMachine(item *Item, objects inputs.Objects) schedule.State {
	plan, _ := objects.Plan() // The status reports an invalid spec.
	item.zone = plan.Zone()
	sm, current := objects.ScheduledMachine, plan.At(b.Now)
	var machines int32
	if sm.Status.MachineRef != nil {
		machines = 1
	}
	if schedule.IsScheduleReason(current.Reason) {
		item.Nodes.Wanted = machinesIn(current, machines)
		item.Nodes.Max = item.Nodes.Wanted
	}
	if objects.Cluster != nil && annotations.IsPaused(objects.Cluster, sm) {
		item.addStep(step{from: b.Now, min: machines, max: machines}, false)
		return current
	}

	for at, state := b.Now, current; ; at, state = state.Until, plan.At(state.Until) {
		machines = machinesIn(state, machines)
		next := step{from: at, min: machines, max: machines}
		if schedule.IsScheduleReason(current.Reason) {
			next.saved = item.Nodes.Baseline - machines
		}
		item.addStep(next, false)
		if !state.Until.After(at) || at.Sub(b.Now) >= week {
			break
		}
	}
	return current
}

// machinesIn returns the number of Machines in a state, given their number before it.
func machinesIn(state schedule.State, before int32) int32 {
	switch state.Wants {
	case schedule.Keep:
		return before
	case schedule.On:
		return 1
	}
	return 0
}

func (b *builder) addSharedSchedule(ctx context.Context, shared *v1alpha1.SharedSchedule) {
	item, st := newItem("SharedSchedule", shared, ""), &shared.Status
	item.zone, _ = timezone.Load(shared.Spec.Timezone) // The status reports an invalid zone.
	next := st.NextTransitionTime.Time
	override, err := inputs.ReadOverride(ctx, b.reader, shared)
	if err != nil {
		item.Raise(unreadable(err))
	}
	if item.addOverride(b.Now, override); next.After(b.Now) {
		item.NextChange = &Change{At: next.In(b.Now.Location()), To: "on"}
		if ptr.Deref(st.Active, false) {
			item.NextChange.To = "off"
		}
	}
	b.add(item, shared.Labels)
}
