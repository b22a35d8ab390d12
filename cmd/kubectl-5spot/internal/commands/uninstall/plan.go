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

package uninstall

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// plan holds what the uninstall will do with a fleet.
type plan struct {
	*fleet
	keepMachines bool
	givenUp      sets.Set[client.ObjectKey]
	workloads    []*workloadCluster
	// unchecked holds the unreachable Clusters that do not block the uninstall.
	unchecked sets.Set[client.ObjectKey]

	sizes    []poolPlan
	blockers []string
	// lastCommands tells the user how to delete the provider.
	lastCommands string
}

func (c *Command) readPlan(ctx context.Context) (*plan, error) {
	f, err := readFleet(ctx, c.Management)
	if err != nil {
		return nil, err
	}

	p := &plan{fleet: f, keepMachines: c.KeepMachines}
	if p.givenUp, err = f.findClusters(c.GiveUp); err != nil {
		return nil, err
	}

	p.workloads = c.readWorkloads(ctx, f, p.givenUp)
	if p.sizes, err = planPools(ctx, c.Management, f); err != nil {
		return nil, err
	}

	p.unchecked = p.findUnchecked()
	if p.blockers, err = c.findBlockers(ctx, p); err != nil {
		return nil, err
	}
	if p.lastCommands, err = describeLastCommands(ctx, c.Management, f); err != nil {
		return nil, err
	}
	return p, nil
}

// skipped returns the Clusters whose Nodes the steps do not read.
func (p *plan) skipped() sets.Set[client.ObjectKey] { return p.givenUp.Union(p.unchecked) }

// orphans reports whether a ScheduledMachine is deleted without its Machine. In a Cluster that is given up, a Node could
// not be drained.
func (p *plan) orphans(sm *v1alpha1.ScheduledMachine) bool {
	if isTerminating(sm) { // An earlier run or another user has decided.
		return slices.Contains(sm.Finalizers, metav1.FinalizerOrphanDependents)
	}
	machine := p.machineOf(sm)
	isRunning := machine != nil && !isTerminating(machine)
	return isRunning && (p.keepMachines || p.givenUp.Has(clusterOf(sm)))
}

func (p *plan) deletedMachines() []*clusterv1.Machine { return p.machinesOfSchedules(false) }

func (p *plan) keptMachines() []*clusterv1.Machine { return p.machinesOfSchedules(true) }

func (p *plan) machinesOfSchedules(orphaned bool) (machines []*clusterv1.Machine) {
	for _, sm := range p.scheduledMachines {
		machine := p.machineOf(sm)
		if machine != nil && p.orphans(sm) == orphaned {
			machines = append(machines, machine)
		}
	}
	return machines
}

// includesRemovalsOf reports whether this plan lists every Machine, taint and gate that another plan removes.
func (p *plan) includesRemovalsOf(other *plan) bool {
	removals := func(p *plan) []string {
		return slices.Concat(describeAll(p.deletedMachines()), p.describeTaints(), p.describeGates())
	}
	return sets.New(removals(p)...).HasAll(removals(other)...)
}

func (p *plan) print(w io.Writer) {
	sections := []struct {
		title string
		lines []string
	}{
		{"Final sizes of the pools", p.describeSizes()},
		{"Machines that are drained and deleted", describeAll(p.deletedMachines())},
		{"Machines that keep running without a schedule", describeAll(p.keptMachines())},
		{"Taints that new Nodes will lack, unless you add them to the pool's bootstrap template", p.describeTaints()},
		{"Gates that are removed", p.describeGates()},
		{"Clusters that lose the variable schedule", describeAll(p.clustersWithScheduleVariable())},
		{"Clusters that are given up, so their Machines and Nodes can keep taints and annotations", p.describeClusters(p.givenUp)},
		{"Clusters that this command cannot reach, so their Nodes are not checked for leftover taints and annotations", p.describeClusters(p.unchecked)},
		{"Clusters that keep a variable on which the manager may report, so run the command again after you have deleted the provider", p.describeStillMarked()},
		{"Objects that are deleted", countByKind(p.ownObjects())},
		{"Writers of these objects. Stop any that applies them automatically, or pools can return to their night size", p.describeWriters()},
		{"Problems that block the uninstall", p.blockers},
	}

	fmt.Fprintln(w, "The uninstall removes this provider's objects in all namespaces. Nodes keep the nodeTaints that they have.")
	for _, section := range sections {
		if len(section.lines) > 0 {
			fmt.Fprintf(w, "\n%s:\n  %s\n", section.title, strings.Join(section.lines, "\n  "))
		}
	}
	fmt.Fprintln(w)
}

func describeAll[T client.Object](objects []T) []string {
	return lists.Map(objects, func(o T) string { return describe(o) })
}

func (p *plan) describeSizes() (lines []string) {
	for _, planned := range p.sizes {
		if planned.problem != "" {
			continue
		}
		line := describe(planned.pool.Object) + ": " + planned.final.String()
		current := planned.pool.State().Describe()
		if current != planned.final.String() {
			line += ", now " + current
		}
		if planned.note != "" {
			line += ". " + planned.note
		}
		lines = append(lines, line)
	}
	return lines
}

// describeTaints lists the declared taints of pools, even of those without Nodes.
func (p *plan) describeTaints() (lines []string) {
	for _, pool := range p.pools {
		stored, _ := pool.Taints() // An invalid annotation declares no taints.
		for _, taint := range stored.All() {
			line := describe(pool.Object) + ": " + taints.Format(taint)
			if p.givenUp.Has(pool.ClusterKey()) {
				line += ". Its Cluster is given up, so its current Nodes lose the taint too if the manager can reach them"
			}
			lines = append(lines, line)
		}
	}
	return lines
}

func (p *plan) describeGates() []string {
	return lists.Map(p.gates, func(gate *v1alpha1.NodeGate) string {
		return describe(gate) + ", with its taint " + gate.Spec.Taint.Key
	})
}

func (p *plan) describeClusters(keys sets.Set[client.ObjectKey]) []string {
	return describeAll(slices.DeleteFunc(p.sortedClusters(), func(cluster *clusterv1.Cluster) bool { return !keys.Has(clusterOf(cluster)) }))
}

func (p *plan) describeStillMarked() []string {
	return describeAll(slices.DeleteFunc(p.sortedClusters(), func(cluster *clusterv1.Cluster) bool { return !staysMarked(cluster) }))
}

func countByKind(objects []client.Object) (lines []string) {
	counts := map[string]int{}
	for _, o := range objects {
		counts[kindOf(o)]++
	}
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		lines = append(lines, fmt.Sprintf("%ss: %d", kind, counts[kind]))
	}
	return lines
}
