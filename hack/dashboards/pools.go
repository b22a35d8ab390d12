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

package main

import (
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

// withPoolPanels adds a row about ScheduledPools and their pools to the fleet dashboard.
func withPoolPanels(fleet *dashboard.DashboardBuilder) *dashboard.DashboardBuilder {
	return fleet.WithRow(dashboard.NewRowBuilder("Pools" + unfiltered)).
		WithPanel(timeSeriesPanel("ScheduledPools", "Number of ScheduledPools by state. NotApplied means that the schedule is not being applied to the pools.",
			`sum by (state) (`+deduplicated(`caap5spot_scheduledpools{cluster=~"$cluster"}`, "state")+`)`, "{{state}}")).
		WithPanel(timeSeriesPanel("Replicas in scheduled pools", "Desired and ready replicas of all MachineDeployments and MachinePools that have a schedule.",
			`sum by (state) (`+deduplicated(`caap5spot_pool_replicas{cluster=~"$cluster"}`, "state")+`)`, "{{state}}"))
}
