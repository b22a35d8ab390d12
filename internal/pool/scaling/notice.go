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

package scaling

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
)

// planNotices gives the shutdown notice to the Machines that the coming scale-downs remove.
func (o *observed) planNotices(d *decision) {
	switch {
	case d.Replicas < o.current.Replicas:
		o.markNotified(d)
	case d.IsSettling() || d.Replicas == 0: // A rename must not open the Nodes, and neither must the moment before their drain.
		for _, m := range o.members() {
			if len(m.Notices) > 0 {
				d.notify(m, m.Drain, m.Notices)
			}
		}
	case len(d.Removals) > 0:
		o.chooseNotified(d)
	}
}

// keepPendingNotices keeps each notice until its time, because an invalid schedule may be repaired before then.
func (o *observed) keepPendingNotices(d *decision) {
	for _, m := range o.members() {
		if m.Drain.After(o.now) {
			d.notify(m, m.Drain, m.Notices)
			d.noticeExpiry = requeue.Earliest(d.noticeExpiry, m.Drain)
		}
	}
}

// notify adds a notice to the stage that shutdownWhenIdle has chosen for a Machine, if any.
func (d *decision) notify(m member, drain time.Time, notices []string) {
	s := d.shutdowns[m.machine.Name]
	s.Stage, s.Drain, s.Notices = cmp.Or(s.Stage, pool.Notified), drain.UTC().Truncate(time.Second), notices
	d.shutdowns[m.machine.Name] = s
}

func (o *observed) chooseNotified(d *decision) {
	removals := d.Removals
	if o.pool.IsMachinePool() { // The provider chooses the instances, unless all of them are removed.
		if removals = removals[len(removals)-1:]; removals[0].Remaining > 0 {
			return
		}
	}
	var members []member
	for _, m := range o.members() {
		if m.Stage = d.shutdowns[m.machine.Name].Stage; m.Stage != pool.Removing {
			members = append(members, m)
		}
	}
	sortByRank(members)
	surplus := max(len(members)-int(removals[len(removals)-1].Remaining), 0)
	counting := needsCounting(members, surplus)
	for _, m := range members {
		if counting && m.Stage == "" && m.rank() >= 0 {
			d.shutdowns[m.machine.Name] = pool.Shutdown{Stage: pool.Counting}
		}
	}
	first := 0
	for _, r := range removals {
		// Jobs rely on the time that a Node was given, so a Node without a notice takes an earlier one if it can.
		order := func(m member) int {
			return slices.Index([]bool{m.Stage == pool.Closing, !m.Drain.IsZero() && !m.Drain.After(r.Drain), m.Drain.IsZero(), true}, true)
		}
		slices.SortStableFunc(members[first:surplus], func(a, b member) int { return order(a) - order(b) })
		for ; first < len(members)-int(r.Remaining); first++ {
			if m := members[first]; !counting || m.rank() < 0 {
				d.notify(m, r.Drain, r.Notices)
			}
		}
	}
}

// markNotified delays a scale-down until the notified Machines are marked for deletion. An earlier mark could make
// Cluster API delete a busy Machine in place of the one that the cluster-autoscaler has drained.
func (o *observed) markNotified(d *decision) {
	members := o.members()
	sortByRank(members)
	surplus := max(len(members)-int(d.Replicas), 0)
	isUnmarked := func(m member) bool { return len(m.Notices) > 0 && m.Stage != pool.Removing }
	if d.Replicas == 0 || o.pool.IsMachinePool() || !slices.ContainsFunc(members[:surplus], isUnmarked) {
		return
	}
	d.State, d.claim = o.current, false
	for i, m := range members {
		if i < surplus && isUnmarked(m) {
			m.Stage = pool.Removing
		}
		d.shutdowns[m.machine.Name] = m.Shutdown
	}
}

// noticeRisk explains why a Node may be removed without its notice.
func (o *observed) noticeRisk() string {
	if len(o.target.Notices()) == 0 {
		return ""
	}
	partial := slices.ContainsFunc(o.scheduled.Removals, func(r pool.Removal) bool { return r.Remaining > 0 })
	switch mp, isMachinePool := o.pool.Object.(*clusterv1.MachinePool); {
	case isMachinePool && (partial || !o.closesCompletely()):
		return "The provider chooses which instances of a MachinePool to remove, so shutdownNotice applies only to a scale-down to 0: use a separate pool for the Nodes that stay"
	case isMachinePool && len(o.machines) == 0 && len(mp.Status.NodeRefs) > 0:
		return "The MachinePool has no Machines, so its Nodes get no shutdown notice: enable MachinePool Machines in the provider, or remove shutdownNotice"
	case partial && conditions.IsTrue(o.pool, clusterv1.RollingOutCondition):
		return "During the rollout, Cluster API may remove Nodes that have no shutdown notice: finish the rollout first, or extend the window"
	}
	for _, m := range o.members() {
		if len(o.scheduled.Removals) > 0 && m.Problem != "" && (len(m.Notices) > 0 || m.Stage == pool.Counting) {
			return fmt.Sprintf("The Node of Machine %s cannot be given its shutdown notice: %s", m.machine.Name, m.Problem)
		}
	}
	return ""
}
