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
	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

// selected matches the series that the variables of the fleet dashboard select.
const selected = `cluster=~"$cluster", object_namespace=~"$namespace", cluster_name=~"$workload"`

// alertsReference is the page that has the remedy of each problem.
const alertsReference = "https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/reference/alerts.md"

// objectLabels identify an object within a management cluster.
const objectLabels = "object_namespace, cluster_name, kind, name"

// enteredPrice is the price that the user has entered. It has no value while the field is empty, and "+ 0" keeps the
// query valid in that case.
const enteredPrice = `(vector($price + 0) > 0)`

// machineHours returns a query for the machine-hours in the selected time range, summed by the labels. accounts is a
// regular expression for the label "account", such as "saved".
func machineHours(accounts, labels string) string {
	increase := `increase(caap5spot_object_machine_seconds_total{` + selected + `, account=~"` + accounts + `"}[$__range])`
	return `sum by (` + labels + `) (` + deduplicated(increase, "pod", objectLabels, "account") + `) / 3600`
}

func hosts(states string) string {
	return deduplicated(`caap5spot_object_machines{`+selected+`, state=~"`+states+`"}`, objectLabels, "state")
}

// withOverviewPanels adds the rows that show what needs attention, what was left on, and what was saved.
func withOverviewPanels(fleet *dashboard.DashboardBuilder) *dashboard.DashboardBuilder {
	wastedNow := deduplicated(`rate(caap5spot_object_machine_seconds_total{`+selected+`, account="wasted"}[5m])`, "pod", objectLabels)
	// The manager reports no problem for this alert, which only the rules can find.
	unusable := `label_replace(ALERTS{` + selected + `, alertname="FiveSpotNodesUnusable"}, "problem", "NodesUnusable", "", "")`
	// A sample during any normal transition can have this problem.
	late := `caap5spot_object_problem{` + selected + `, problem="EdgeMissed"}`
	problems := `caap5spot_object_problem{` + selected + `, problem!="EdgeMissed"} or (` + late + ` and ` + late + ` offset 2m) or ` + unusable
	remedies := dashboard.NewDashboardLinkBuilder("Remedies").Type(dashboard.DashboardLinkTypeLink).Url(alertsReference).TargetBlank(true)
	// Warnings other than failed windows get a higher value, which sorts them below the failures. They often apply to all
	// hosts of a fleet.
	otherWarnings := `2 * caap5spot_object_problem{` + selected + `, problem="NeedsAttention", reason!~"LastWindowFailed|VolumeDetachTimedOut"}`
	zeroIfMeasured := `0 * count(caap5spot_observed_seconds_total{cluster=~"$cluster"})`
	return fleet.WithRow(dashboard.NewRowBuilder("Overview")).
		WithPanel(statPanel("Needs attention", "Number of objects in the table Problems, including the hosts and pools whose last window failed.",
			`count(`+deduplicated(problems, objectLabels)+`) or `+zeroIfMeasured, "").Thresholds(threshold(1, "red")).Span(sixth)).
		WithPanel(statPanel("Wanted Nodes that are Ready", "Share of the Nodes that the schedules want now and that accept Pods. It is 100% if no Node is wanted.",
			`1 - sum(clamp_min(`+hosts("wanted")+` - ignoring (state) `+hosts("ready")+`, 0)) / clamp_min(sum(`+hosts("wanted")+`), 1)`, "").Unit("percentunit").
			Thresholds(dashboard.NewThresholdsConfigBuilder().Mode(dashboard.ThresholdsModeAbsolute).Steps([]dashboard.Threshold{{Color: "orange"}, {Value: new(1.0), Color: "green"}}))).
		WithPanel(statPanel("Hosts left on", "Hosts above their scheduled number in the last 5 minutes. Rollouts, grace periods and timely drains are not counted.",
			`round(sum(`+wastedNow+`))`, "").Thresholds(threshold(1, "orange")).Span(sixth)).
		WithPanel(statPanel("Machine-hours saved", "Hours in the selected range for which a schedule kept hosts off. Failures, pauses and gaps in the data save nothing.",
			machineHours("saved", ""), "").Decimals(0)).
		WithPanel(statPanel("Money saved", "The saved machine-hours times the price at the top of the dashboard, in the currency of that price.",
			machineHours("saved", "")+" * "+enteredPrice, "").NoValue("Enter a price").Decimals(2).Span(sixth)).
		WithPanel(tablePanel("Problems", "Current problems and failed windows, followed by other Warnings. Each raises an alert if it lasts, except for the reasons Paused and ScaledByOthers.",
			`sort(`+deduplicated(otherWarnings+` or `+problems, objectLabels, "problem", "reason")+`)`, "", "problem", "kind", "object_namespace", "name", "cluster_name", "reason").
			Links([]cog.Builder[dashboard.DashboardLink]{remedies}).NoValue("None reported").Height(tall).Span(full)).
		WithRow(dashboard.NewRowBuilder("Machine time")).
		WithPanel(statPanel("Machine-hours", "Used: a Machine existed, even if its start failed. Saved: a schedule kept it off. Missed: a wanted Node was not Ready. Wasted: the part of the used hours above the scheduled size.",
			machineHours(".*", "account"), "{{account}}").Decimals(0).Span(full - quarter)).
		WithPanel(statPanel("Unmeasured time", "Share of the selected range in which no manager measured the fleet. It is in none of the accounts.",
			`clamp_min(1 - min(sum by (cluster) (`+deduplicated(`increase(caap5spot_observed_seconds_total{cluster=~"$cluster"}[$__range])`, "pod")+`)) / $__range_s, 0)`, "").
			Unit("percentunit").Decimals(1)).
		WithPanel(timeSeriesPanel("Hosts", "The baseline is the number of hosts that would run without schedules.", `sum by (state) (`+hosts(".*")+`)`, "{{state}}")).
		WithPanel(tablePanel("Savings, by Cluster", "Machine-hours saved in the selected range.",
			`sort_desc(round(`+machineHours("saved", "cluster, object_namespace, cluster_name")+`))`, "hours", "object_namespace", "cluster_name"))
}

// withObjectPanels adds a row of tables that list individual ScheduledMachines and pools.
func withObjectPanels(fleet *dashboard.DashboardBuilder) *dashboard.DashboardBuilder {
	nextSize := deduplicated(`caap5spot_object_next_size_timestamp_seconds{`+selected+`}`, objectLabels, "size")
	return fleet.WithRow(dashboard.NewRowBuilder("Objects")).
		WithPanel(tablePanel("Machine-hours, by name", "The 20 largest entries of each account in the selected range.",
			`topk by (account) (20, `+machineHours(".*", "cluster, account, "+objectLabels)+` > 0)`, "hours", "account", "kind", "object_namespace", "name", "cluster_name").Decimals(1).Span(full)).
		WithPanel(tablePanel("Next changes of size, by name", "The 20 next changes, with Bookings and overrides.",
			`1000 * bottomk(20, `+nextSize+`)`, "next change", "kind", "object_namespace", "name", "cluster_name", "size").
			OverrideByName("next change", []dashboard.DynamicConfigValue{{Id: "unit", Value: "dateTimeFromNow"}}).Span(full))
}
