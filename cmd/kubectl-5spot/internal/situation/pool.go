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
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-base/featuregate"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Pool is a group of Machines that has a ScheduledPool or the pending taint, or for which the nodeTaints or schedule variable is set.
type Pool struct {
	variables.Pool
	// Taints is the value of the ClusterClass variable nodeTaints.
	Taints []v1alpha1.NodeTaint
	// ScheduledTaints holds the merged nodeTaints of the ScheduledPools named in TaintedBy.
	ScheduledTaints []v1alpha1.NodeTaint
	TaintedBy       []string
	// ScheduledBy names all ScheduledPools that match the pool.
	ScheduledBy []string
	// Scheduled is true if the ClusterClass variable named schedule controls the number of replicas.
	Scheduled bool
	// Timezone is the time zone in the ClusterClass variable named schedule. It is empty if none is set.
	Timezone string
	// Replicas is the ReplicasScheduled condition of the MachineDeployment. It is nil if the condition is absent
	// or was not read.
	Replicas *metav1.Condition
}

// PoolOf returns the part of the Cluster's topology, such as a MachineDeployment, that a Machine belongs
// to. It returns nil if neither of the ClusterClass variables nodeTaints and schedule applies to the
// Machine. An invalid variable is not an error here, because the controllers report it in conditions.
func PoolOf(cluster *clusterv1.Cluster, machine *clusterv1.Machine) *Pool {
	topologyPool, found := variables.PoolOf(machine)
	if !found {
		return nil
	}

	ofVariable, hasTaints, _ := variables.NodeTaintsOf(cluster, topologyPool)
	schedule, err := variables.ScheduleOf(cluster, topologyPool)
	scheduled := topologyPool.Kind == variables.MachineDeployment && (schedule != nil || err != nil)
	if !hasTaints && !scheduled {
		return nil
	}

	allowed, _ := pool.TaintsAllowedOn(machine.Labels, ofVariable) // The Machine's NodeTainted condition names the others.
	p := &Pool{Pool: topologyPool, Taints: allowed, Scheduled: scheduled}
	if schedule != nil {
		p.Timezone = schedule.Timezone
	}
	return p
}

// declaration merges the taints of the ScheduledPools and the variable, as the manager does.
func (p *Pool) declaration() Declaration {
	var places []string
	for _, name := range p.TaintedBy {
		places = append(places, specNodeTaintsPath+" of ScheduledPool "+name)
	}
	if len(p.Taints) > 0 || (len(places) == 0 && p.Replicas == nil) {
		places = append(places, fmt.Sprintf("variable %s of %s", variables.NodeTaints, p))
	}
	merged, clashes := taints.Merge(p.ScheduledTaints, p.Taints)
	return Declaration{Taints: merged, In: cmp.Or(strings.Join(places, " or "), fmt.Sprintf("the nodeTaints of %s", p)), clashes: clashes}
}

// explainPoolMachine completes the explain output for a Machine of a Cluster's topology. It adds the
// Machine's pool (such as a MachineDeployment), the pool's schedule, and whether the Machine is Ready.
func explainPoolMachine(s Situation, a Answer) Answer {
	a.addReason(fmt.Sprintf("The Machine belongs to %s of Cluster %s.", s.Pool, s.Machine.Spec.ClusterName))
	switch {
	case s.Pool.Replicas != nil:
		a.addReason(withPeriod(s.Pool.Replicas.Message))
	case s.Pool.Scheduled:
		a.addReason(featureGateHint(variables.Schedule, feature.ScheduledPools))
	}

	switch ready := conditions.Get(s.Machine, clusterv1.ReadyCondition); {
	case conditions.IsTrue(s.Machine, clusterv1.MachineDeletingCondition):
		a.addReason("Cluster API is deleting the Machine: " + withPeriod(conditions.GetMessage(s.Machine, clusterv1.MachineDeletingCondition)))
	case ready == nil:
	case ready.Status == metav1.ConditionTrue:
		a.addReason(s.readyMessage())
	default:
		a.addReason("The Machine is not Ready: " + withPeriod(ready.Message))
	}
	return a
}

// VariableTaints returns a section with the taints that the ClusterClass variable gives a pool, if there are any.
func VariableTaints(t declared.Taints) []Answer {
	if len(t.OfVariable) == 0 {
		return nil
	}

	a := Answer{Says: "The ClusterClass variable " + variables.NodeTaints + " applies to it."}
	for _, taint := range t.OfVariable {
		if slices.Contains(t.List, taint) { // Otherwise, a ScheduledPool sets another value.
			a.addDeclaredTaint(taint)
		}
	}
	return []Answer{a}
}

func (a *Answer) addDeclaredTaint(taint v1alpha1.NodeTaint) {
	a.addReason("Each Node should have the taint " + taints.Format(taint) + ".")
}

// featureGateHint returns the message for a ClusterClass variable that is set but that no controller has
// processed.
func featureGateHint(variable string, gate featuregate.Feature) string {
	return fmt.Sprintf("No controller has processed the %s variable yet. Check that the manager is running with the %s feature gate enabled.", variable, gate)
}
