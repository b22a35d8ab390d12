//go:build extended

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

package alerts_test

import (
	"fmt"
	"maps"
	"strings"
)

// promtool cannot skip an evaluation. To imitate a gap for one Cluster, its samples are dropped, and no rule returns
// anything about it while it has the series prometheusDown.
const prometheusDown = "prometheus_down"

// loseLastScrape makes the last scrape of a Cluster part of a gap.
func (r *recording) loseLastScrape(cluster string) {
	label := fmt.Sprintf("cluster_name=%q", cluster)
	scraped := r.scrapes[len(r.scrapes)-1]
	maps.DeleteFunc(scraped, func(name string, _ float64) bool { return strings.Contains(name, label) })
	scraped[prometheusDown+"{"+label+"}"] = 1
}

// stopRulesDuringGaps replaces the rules with a copy that returns nothing during a gap.
func (r *recording) stopRulesDuringGaps() {
	file := readRules(r.g, r.rules)
	for _, group := range file.Groups {
		for i, rule := range group.Rules {
			group.Rules[i].Expr = "(" + rule.Expr + ") unless on (cluster_name) " + prometheusDown
		}
	}
	r.rules = writeYAML(r.g, r.t, file)
}
