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

// Package situation describes the present state of Machines, pools, Nodes and their taints in sentences.
// It makes no API calls; the caller passes in all objects.
package situation

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels/format"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Situation is a snapshot of the objects related to one ScheduledMachine, or to one Machine of a Cluster's
// topology.
type Situation struct {
	// ScheduledMachine is nil if it does not exist, or if the Machine belongs to a Cluster's topology instead.
	ScheduledMachine *v1alpha1.ScheduledMachine
	// Override is the ScheduleOverride of the ScheduledMachine, and SharedOverride is the ScheduleOverride of the
	// SharedSchedule that it references. Each is nil if it does not exist or was not read.
	Override, SharedOverride *v1alpha1.ScheduleOverride
	// Machine is the Machine being explained, or nil if it does not exist. The Machine of a ScheduledMachine
	// has the same name as the ScheduledMachine.
	Machine *clusterv1.Machine
	// Pool is set instead of ScheduledMachine if the Machine belongs to a pool in a Cluster's topology. If both are set,
	// Pool holds only the taints that the ScheduledMachine inherits. Without a Kind, it stands for the whole Cluster.
	Pool *Pool
	// Node is the Node of the Machine. It is nil if the Node does not exist or could not be read. It is also
	// nil if the Machine has the ScheduledMachine's name but is not owned by it.
	Node *corev1.Node
	// NodeProblem is the error from reading the Node in the Machine's status.nodeRef, if any.
	NodeProblem error
	// Timezone is the time zone of the referenced SharedSchedule. If it is empty, the time zone of the
	// ScheduledMachine applies.
	Timezone string
}

// isInPool reports whether the Machine belongs to a pool instead of a ScheduledMachine.
func (s Situation) isInPool() bool { return s.Pool != nil && s.ScheduledMachine == nil }

// Foreign reports whether a Machine has the ScheduledMachine's name but is not owned by it. The controller
// never changes such a Machine.
func (s Situation) Foreign() bool {
	return s.Machine != nil && !s.isInPool() && (s.ScheduledMachine == nil || !owns(s.ScheduledMachine, s.Machine))
}

// owns reports whether a Machine belongs to the ScheduledMachine of the same name. A foreground deletion removes the
// Machine's owner reference, but not its label.
func owns(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	hasLabel := machine.Labels[v1alpha1.ScheduledMachineLabel] == format.MustFormatValue(sm.Name)
	return metav1.IsControlledBy(machine, sm) || (hasLabel && !sm.DeletionTimestamp.IsZero() && metav1.GetControllerOf(machine) == nil)
}

// ClusterName returns the name of the Cluster that the ScheduledMachine or the Machine belongs to.
func (s Situation) ClusterName() string {
	if s.ScheduledMachine != nil {
		return s.ScheduledMachine.Spec.ClusterName
	}
	return s.Machine.Spec.ClusterName
}

// NodeName returns the name in the Machine's status.nodeRef. It returns "" if there is no Machine, or if
// the Machine has the ScheduledMachine's name but is not owned by it.
func (s Situation) NodeName() string {
	if s.Machine == nil || s.Foreign() {
		return ""
	}
	return s.Machine.Status.NodeRef.Name
}

// Declaration holds the desired taints of a Node. Its In field specifies where they are declared, such as
// "spec.nodeTaints".
type Declaration struct {
	Taints []v1alpha1.NodeTaint
	In     string
	// cluster and namespace identify the Node's Cluster, if it is known.
	cluster, namespace string
	// inherited holds the taints that only the Cluster or the pool of a ScheduledMachine declares, and from has their sources.
	inherited []v1alpha1.NodeTaint
	from      Pool
	// copied holds the taints that the Machine of a ScheduledMachine has from the Machine template of a pool.
	copied []v1alpha1.NodeTaint
	// clashes holds the taints to which the object and the variable give different values.
	clashes []taints.Conflict
}

func (d Declaration) inherits(taint v1alpha1.NodeTaint) bool {
	return taints.Index(d.inherited, taint) >= 0
}

// sourceOf returns the place that declares a taint.
func (d Declaration) sourceOf(taint v1alpha1.NodeTaint) string {
	switch {
	case !d.inherits(taint):
		return d.In
	case d.from.Kind == "":
		return "the Cluster's nodeTaints variable"
	case taints.Index(d.from.ScheduledTaints, taint) < 0:
		return "the nodeTaints variable of " + d.from.String()
	case len(d.from.TaintedBy) > 0:
		return "ScheduledPool " + strings.Join(d.from.TaintedBy, " or ")
	}
	return "an earlier declaration, which stays while the taints of " + d.from.String() + " are unknown"
}

// specNodeTaintsPath is the field in which a ScheduledMachine declares taints.
const specNodeTaintsPath = "spec.nodeTaints"

// Declared returns the taints that the Node should have.
func (s Situation) Declared() Declaration {
	if s.isInPool() {
		d := s.Pool.declaration()
		if s.Machine != nil {
			d.cluster = s.Machine.Spec.ClusterName
			d.namespace = s.Machine.Namespace
		}
		return d
	}

	sm := s.ScheduledMachine
	from := ptr.Deref(s.Pool, Pool{})
	merged, clashes := taints.Merge(sm.Spec.NodeTaints, from.declaration().Taints)
	if from.Kind != "" {
		clashes = nil // The spec may override the taints of a pool.
	}

	allowed, _ := pool.TaintsAllowedOn(decide.MachineLabels(sm, s.Machine), merged) // NodeTainted names the others.
	return Declaration{
		Taints: allowed, In: specNodeTaintsPath, cluster: sm.Spec.ClusterName, namespace: sm.Namespace,
		inherited: merged[len(sm.Spec.NodeTaints):], from: from, copied: templates.CopiedTaints(sm, s.Machine), clashes: clashes,
	}
}

// conditionSource returns the object on which this provider reports conditions. That is the
// ScheduledMachine, or the Machine itself if it belongs to a Cluster's topology.
func (s Situation) conditionSource() conditions.Getter {
	if s.isInPool() {
		return s.Machine
	}
	return s.ScheduledMachine
}

// Unseen reports whether the ScheduledMachine exists but has not been reconciled yet.
func (s Situation) Unseen() bool {
	return s.ScheduledMachine != nil && conditions.Get(s.ScheduledMachine, v1alpha1.ScheduleActiveCondition) == nil &&
		!conditions.IsTrue(s.ScheduledMachine, v1alpha1.PausedCondition)
}

// isShuttingDown reports whether the Machine is in its shutdown grace period, is being deleted, or belongs
// to a ScheduledMachine that is being deleted.
func (s Situation) isShuttingDown() bool {
	if s.isInPool() {
		return !s.Machine.DeletionTimestamp.IsZero()
	}
	return shutdown.HasBegun(s.ScheduledMachine, s.Machine)
}

// LocalTimes converts the UTC timestamps in text to the named time zone. Messages about a schedule already use its
// zone, and output that mixes two time zones is easy to misread.
func LocalTimes(zoneName, text string) string {
	zone, err := timezone.Load(zoneName)
	if err != nil {
		return text // The controller reports an invalid time zone in a condition.
	}
	return timezone.ConvertTimestamps(text, zone)
}

func (s Situation) timezone() string {
	if s.isInPool() {
		return s.Pool.Timezone
	}
	return cmp.Or(s.Timezone, s.ScheduledMachine.Spec.Schedule.Timezone)
}

// Answer is one section of the explain output: a summary (Says) and the reasons for it (Because).
type Answer struct {
	Says    string
	Because []string
}

func (a *Answer) addReason(sentence string) { a.Because = append(a.Because, sentence) }

func (a *Answer) mentions(fact string) bool {
	return strings.Contains(strings.Join(a.Because, "\n"), fact)
}

// addFact adds a message unless it is empty or would be a repetition.
func (a *Answer) addFact(message string) {
	if !a.mentions(message) {
		a.addReason(withPeriod(message))
	}
}

// addFaults adds a cordon, and each condition for which `kubectl 5spot status` would show a warning or a problem. It omits
// the given types, and a conflict or a hold, which the sections about taints describe.
func (a *Answer) addFaults(o conditions.Getter, omitted ...string) {
	for _, c := range o.GetConditions() {
		isOmitted := c.Type == v1alpha1.TaintOwnershipConflictCondition || c.Type == v1alpha1.NodeHeldCondition || slices.Contains(omitted, c.Type)
		isFault := c.Type == v1alpha1.NodeCordonedCondition || health.JudgeFaults([]metav1.Condition{c}).NeedsAttention()
		if !isOmitted && isFault {
			a.addFact(c.Message)
		}
	}
}
