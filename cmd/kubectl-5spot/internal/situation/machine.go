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

package situation

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

const notReconciledMessage = "The ScheduledMachine has not been reconciled yet. Check that the manager is running (kubectl -n caap5spot-system get pods,leases) " +
	"and that its --namespace and --watch-filter flags include this object."

// Machine explains why a Machine does or does not exist. The Machine belongs either to a ScheduledMachine
// or to a Cluster's topology.
func Machine(s Situation) Answer {
	sm := s.ScheduledMachine
	a := Answer{Says: machineSummary(s)}
	if sm != nil && !sm.DeletionTimestamp.IsZero() {
		a.addReason(fmt.Sprintf("The ScheduledMachine is being deleted (since %s).", sm.DeletionTimestamp.UTC().Format(time.RFC3339)))
	}

	isPaused := conditions.IsTrue(s.conditionSource(), v1alpha1.PausedCondition)
	if s.isInPool() {
		if isPaused {
			a.addReason("Reconciliation is paused: " + withPeriod(conditions.GetMessage(s.Machine, v1alpha1.PausedCondition)))
		}
		return explainPoolMachine(s, a)
	}

	a.addFact(health.PauseMessage(sm))
	active := conditions.Get(sm, v1alpha1.ScheduleActiveCondition)
	if active == nil {
		if len(a.Because) == 0 {
			a.addReason(notReconciledMessage)
		}
		return a
	}
	if active.ObservedGeneration < sm.Generation {
		a.addReason("The controller has not processed the latest edit yet. The following describes the previous spec.")
	}
	if !isPaused { // A pause freezes the times in this message.
		a.addReason(scheduleMessage(active))
	}

	ready := conditions.Get(sm, v1alpha1.MachineReadyCondition)
	for _, t := range []string{v1alpha1.ScheduleValidCondition, v1alpha1.ObjectsValidCondition, v1alpha1.MachineUpToDateCondition} {
		if conditions.IsFalse(sm, t) && conditions.GetReason(sm, t) != conditions.GetReason(sm, v1alpha1.MachineReadyCondition) {
			a.addReason(withPeriod(conditions.GetMessage(sm, t)))
		}
	}

	switch owned := s.Machine != nil && !s.Foreign(); {
	case ready == nil || ready.Reason == v1alpha1.NoMachineReason: // It repeats the state of the schedule.
	case ready.Status == metav1.ConditionTrue:
		a.addReason(s.readyMessage())
	case isPaused:
		a.addReason("Before the pause: " + withPeriod(ready.Message))
	case owned && conditions.GetReason(sm, v1alpha1.ReadyCondition) == v1alpha1.MachineStartingReason:
		a.addReason("The Machine is starting: " + withPeriod(ready.Message))
	case owned && s.Machine.DeletionTimestamp.IsZero() && !conditions.IsTrue(sm, v1alpha1.ReadyCondition):
		a.addReason("The Machine is not Ready: " + withPeriod(ready.Message))
	default: // Includes expected states, such as the grace period, in which the ScheduledMachine is still Ready.
		a.addFact(ready.Message)
	}

	if !isPaused {
		a.Because = append(a.Because, describeOutcome(sm.Status.Outcome)...)
	}
	if sm.Spec.TemplatesFrom != nil && conditions.IsTrue(sm, v1alpha1.ObjectsValidCondition) {
		supplied, _ := templates.Describe(sm.Spec)
		a.addReason(supplied)
	}
	if conditions.GetReason(sm, v1alpha1.ObjectsValidCondition) == v1alpha1.ControlPlaneNotStableReason {
		a.addFact(conditions.GetMessage(sm, v1alpha1.ObjectsValidCondition))
	}

	a.addFact(describeLastRun(s))
	a.addFailedWindow(sm.Status.LastFailedWindow)
	a.addFaults(sm, v1alpha1.PausedCondition)
	a.addFact(conditions.GetMessage(sm, v1alpha1.NodeGatedCondition))
	return a
}

// describeLastRun reports when a ScheduledMachine without a Machine last ran. It returns "" if its last window failed.
func describeLastRun(s Situation) string {
	st := s.ScheduledMachine.Status
	if s.Machine != nil || st.LastScheduledTime == nil || st.LastFailedWindow != nil {
		return ""
	}
	return fmt.Sprintf("The last Machine was created at %s, and no failed window is recorded", st.LastScheduledTime.UTC().Format(time.RFC3339))
}

// addFailedWindow adds the time of a failure, which may be nil, and its cause unless that would be a repetition.
func (a *Answer) addFailedWindow(stored *v1alpha1.FailedWindow) {
	if stored == nil {
		return
	}
	failed := *stored
	if a.mentions(failed.Message) {
		failed.Message = ""
	}
	a.addFact(health.OfFailedWindow(failed).Message)
}

// describeOutcome describes missing Nodes and unwanted hosts, with their deadlines.
func describeOutcome(o *v1alpha1.Outcome) []string {
	var sentences []string
	for _, finding := range outcome.Findings(o) {
		deadline := "The deadline is"
		switch {
		case finding.Overdue:
			deadline = "The deadline passed at"
		case finding.Reason == v1alpha1.HostNotDeletedReason: // No host is deleted at that time.
			deadline = "That counts as a problem from"
		}
		sentences = append(sentences, fmt.Sprintf("%s. %s %s.", finding.Message, deadline, finding.Deadline.UTC().Format(time.RFC3339)))
	}
	return sentences
}

// scheduleMessage turns the ScheduleActive condition into a sentence.
func scheduleMessage(active *metav1.Condition) string {
	if active.Message == "" {
		return describeCondition(active)
	}
	switch {
	case schedule.Overridden(active.Reason):
		return "A ScheduleOverride makes the schedule " + lowerFirst(active.Message)
	case schedule.IsScheduleReason(active.Reason):
		return "The schedule is " + lowerFirst(active.Message)
	}
	return withPeriod(active.Message)
}

// lowerFirst converts the first letter of a message to lower case.
func lowerFirst(message string) string {
	end := min(1, len(message))
	return strings.ToLower(message[:end]) + message[end:]
}

// readyMessage describes a Machine whose Ready condition is True. The condition may be stale while reconciliation
// is paused or the workload cluster is unreachable.
func (s Situation) readyMessage() string {
	if conditions.IsTrue(s.conditionSource(), v1alpha1.PausedCondition) || conditions.GetReason(s.conditionSource(), v1alpha1.NodeTaintedCondition) == v1alpha1.ClusterUnreachableReason {
		return "The Machine was Ready when it was last checked."
	}
	return "The Machine is Ready."
}

func machineSummary(s Situation) string {
	if s.Machine == nil {
		return fmt.Sprintf("Machine %s does not exist.", s.ScheduledMachine.Name)
	}

	name := "Machine " + s.Machine.Name
	switch {
	case s.Foreign():
		return name + " exists, but this ScheduledMachine does not own it."
	case !s.Machine.DeletionTimestamp.IsZero():
		return fmt.Sprintf("%s is being deleted (since %s).", name, s.Machine.DeletionTimestamp.UTC().Format(time.RFC3339))
	}
	return name + " exists."
}

// withPeriod trims a condition message and appends a period, unless it is empty or already ends a sentence.
func withPeriod(message string) string {
	message = strings.TrimSpace(message)
	if message == "" || strings.HasSuffix(message, ".") || strings.HasSuffix(message, "?") {
		return message
	}
	return message + "."
}
