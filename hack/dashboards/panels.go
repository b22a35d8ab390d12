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
	"fmt"
	"strings"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/table"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
)

// Panel widths and heights in Grafana's grid, which has 24 columns.
const (
	sixth   = 4
	quarter = 6
	third   = 8
	half    = 12
	full    = 24

	low  = 5
	high = 8
	tall = 13
)

// datasource refers to the Prometheus selected at the top of the dashboard. The variable has no braces,
// because Flux would substitute it as one of its own.
var datasource = common.DataSourceRef{Type: cog.ToPtr("prometheus"), Uid: cog.ToPtr("$datasource")}

// newDashboard returns a dashboard without panels. Its cluster variable lists the values of the metric's
// cluster label.
func newDashboard(uid, title, description, clusterTitle, metric string) *dashboard.DashboardBuilder {
	return dashboard.NewDashboardBuilder(title).Uid(uid).Description(description).
		Tags([]string{"5spot", "cluster-api"}).Timezone("browser").Time("now-6h", "now").Refresh("1m").
		WithVariable(dashboard.NewDatasourceVariableBuilder("datasource").Label("Prometheus").Type("prometheus")).
		WithVariable(filterVariable("cluster", clusterTitle, metric, "cluster"))
}

// filterVariable lists the values of a label. The default, All, also matches series without that label.
func filterVariable(name, title, metric, label string) *dashboard.QueryVariableBuilder {
	return dashboard.NewQueryVariableBuilder(name).Label(title).Datasource(datasource).
		Query(dashboard.StringOrMap{String: cog.ToPtr(fmt.Sprintf("label_values(%s, %s)", metric, label))}).
		Refresh(dashboard.VariableRefreshOnDashboardLoad).Sort(dashboard.VariableSortAlphabeticalAsc).
		Multi(true).IncludeAll(true).AllValue(".*").
		Current(dashboard.VariableOption{
			Selected: cog.ToPtr(true),
			Text:     dashboard.StringOrArrayOfString{String: cog.ToPtr("All")},
			Value:    dashboard.StringOrArrayOfString{String: cog.ToPtr("$__all")},
		})
}

func query(expr, legend string) *prometheus.DataqueryBuilder {
	return prometheus.NewDataqueryBuilder().Datasource(datasource).RefId("A").Expr(expr).LegendFormat(legend)
}

// deduplicated reduces an expression to one series for each cluster and combination of the labels, so that a
// Pod scraped by several jobs is counted once.
func deduplicated(expr string, labels ...string) string {
	return fmt.Sprintf("max by (%s) (%s)", strings.Join(append([]string{"cluster"}, labels...), ", "), expr)
}

// threshold colors values that are at or above from.
func threshold(from float64, color string) *dashboard.ThresholdsConfigBuilder {
	return dashboard.NewThresholdsConfigBuilder().Mode(dashboard.ThresholdsModeAbsolute).Steps([]dashboard.Threshold{
		{Color: "green"}, {Value: &from, Color: color},
	})
}

// statPanel shows the latest value of each series. If legend is set, it always shows the series name, which
// Grafana would otherwise hide for a single series.
func statPanel(title, description, expr, legend string) *stat.PanelBuilder {
	text := common.BigValueTextModeValueAndName
	if legend == "" {
		text = common.BigValueTextModeValue
	}
	return stat.NewPanelBuilder().Title(title).Description(description).Datasource(datasource).Height(low).Span(quarter).
		WithTarget(query(expr, legend).Instant()).
		ReduceOptions(common.NewReduceDataOptionsBuilder().Calcs([]string{"lastNotNull"})).
		GraphMode(common.BigValueGraphModeNone).Orientation(common.VizOrientationAuto).TextMode(text).
		Thresholds(dashboard.NewThresholdsConfigBuilder().Mode(dashboard.ThresholdsModeAbsolute).Steps([]dashboard.Threshold{{Color: "text"}}))
}

// timeSeriesPanel plots each series over time.
func timeSeriesPanel(title, description, expr, legend string) *timeseries.PanelBuilder {
	return timeseries.NewPanelBuilder().Title(title).Description(description).Datasource(datasource).Height(high).Span(half).
		Min(0).FillOpacity(10).
		Legend(common.NewVizLegendOptionsBuilder().ShowLegend(true).DisplayMode(common.LegendDisplayModeList).Placement(common.LegendPlacementBottom)).
		Tooltip(common.NewVizTooltipOptionsBuilder().Mode(common.TooltipDisplayModeMulti).Sort(common.SortOrderDescending)).
		WithTarget(query(expr, legend).Range())
}

// tablePanel shows one row for each series. The columns are the cluster label (if present), the given labels
// in order, and the sample value if value gives its column a title.
func tablePanel(title, description, expr, value string, labels ...string) *table.PanelBuilder {
	labels = append([]string{"cluster"}, labels...)
	include, order := map[string]bool{}, map[string]int{}
	for i, label := range labels {
		include[label], order[label] = true, i
	}
	rename := map[string]string{"object_namespace": "namespace", "cluster_name": "Cluster", "cluster": "management cluster"}
	if value != "" {
		include["Value"], order["Value"], rename["Value"] = true, len(labels), value
	}
	return table.NewPanelBuilder().Title(title).Description(description).Datasource(datasource).Height(high).Span(half).
		WithTarget(query(expr, "").Instant().Format(prometheus.PromQueryFormatTable)).
		WithTransformation(dashboard.DataTransformerConfig{Id: "organize", Options: map[string]any{
			"includeByName": include, "indexByName": order, "renameByName": rename,
		}})
}
