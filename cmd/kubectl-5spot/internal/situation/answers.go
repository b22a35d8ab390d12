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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Answers explains a Machine and its Node, with all times in the time zone of the schedule. machineErr is the error
// from reading the Machine of a ScheduledMachine, if any. The answers then rely on the ScheduledMachine's status.
func Answers(s Situation, machineErr error) []Answer {
	machine, node := Machine(s), Node(s)
	if machineErr != nil {
		sm := s.ScheduledMachine
		machine.Says = fmt.Sprintf("Machine %s does not exist, according to the ScheduledMachine's status.", sm.Name)
		if sm.Status.MachineRef != nil {
			machine.Says = fmt.Sprintf("Machine %s exists, according to the ScheduledMachine's status.", sm.Name)
		}
		if sm.Status.NodeRef != nil {
			node = Answer{Says: fmt.Sprintf("Node %s could not be read.", sm.Status.NodeRef.Name), Because: []string{withPeriod(machineErr.Error())}}
			for _, conditionType := range []string{v1alpha1.NodeTaintedCondition, v1alpha1.NodeHeldCondition} {
				if c := conditions.Get(sm, conditionType); c != nil {
					node.addReason(describeCondition(c))
				}
			}
		}
	}
	return InZone(s.timezone(), machine, node)
}

// InZone converts the UTC timestamps in answers to the named time zone.
func InZone(zone string, answers ...Answer) []Answer {
	converted := make([]Answer, len(answers))
	for i, a := range answers {
		converted[i].Says = LocalTimes(zone, a.Says)
		for _, reason := range a.Because {
			converted[i].addReason(LocalTimes(zone, reason))
		}
	}
	return converted
}

// explainReady adds the message of a Ready condition, which may be nil, to a summary. The summary does not repeat the
// condition's status, which can contradict the verdict. current is true if the condition describes the latest spec.
func explainReady(summary string, ready *metav1.Condition, current bool) Answer {
	a := Answer{Says: summary}
	if ready == nil {
		a.addReason("It has no status yet. Check that the manager is running and that it watches this namespace.")
		return a
	}
	if !current {
		a.addReason("The manager has not processed the latest change to the spec yet.")
	}
	a.addFact(ready.Message)
	return a
}
