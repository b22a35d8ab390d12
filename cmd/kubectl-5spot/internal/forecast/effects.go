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

	"k8s.io/apimachinery/pkg/api/equality"
)

// section is a list with a title.
type section struct {
	Title string
	Lines []string
}

// effects returns the sections about the pools and the ScheduledMachines that the schedule applies to.
func (p *Preview) effects() (sections []section) {
	var pools, machines []PoolChange
	for _, c := range p.Pools {
		if c.Kind == "ScheduledMachine" {
			machines = append(machines, c)
		} else {
			pools = append(pools, c)
		}
	}

	if len(pools) > 0 {
		sections = append(sections, section{"Effect on the pools now", p.describeChanges(pools)})
	}
	if len(machines) > 0 {
		sections = append(sections, section{"Effect on the ScheduledMachines now", p.describeChanges(machines)})
	}
	return sections
}

// describeChanges returns a line for each change. A SharedSchedule can have hundreds of users, so it only counts those
// that keep their size.
func (p *Preview) describeChanges(changes []PoolChange) (lines []string) {
	unchanged := 0
	for _, c := range changes {
		if p.Kind == sharedScheduleKind && equality.Semantic.DeepEqual(c.Current, c.Resulting) {
			unchanged++
		} else {
			lines = append(lines, c.String())
		}
	}

	if unchanged > 0 {
		lines = append(lines, fmt.Sprintf("Unchanged: %d of %d", unchanged, len(changes)))
	}
	return lines
}
