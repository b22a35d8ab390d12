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

package explain

import (
	"context"
	"fmt"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// addWorkloads adds what each explanation says about the Pods of its Clusters. It returns the next closing of each Cluster,
// which the text shows once for all objects.
func addWorkloads(ctx context.Context, management live.Reader, all []explanation) []nextclosing.Report {
	groups := lists.Map(all, func(e explanation) []client.Object { return e.closes })
	var closings live.Forecast
	var reads sync.WaitGroup
	reads.Go(func() { closings = management.Foresee(ctx, groups, time.Now()) })
	addUntolerated(ctx, management, all)
	reads.Wait()

	for i := range all {
		all[i].NextClosing = closings.ByGroup[i]
	}
	return closings.ByCluster
}

// addUntolerated adds the workloads that do not tolerate declared taints to each explanation, as its last sections.
func addUntolerated(ctx context.Context, management live.Reader, all []explanation) {
	targets := lists.Map(all, func(e explanation) []tolerations.Target { return e.taintTargets })
	for i, reports := range management.CheckTolerations(ctx, targets) {
		e := &all[i]
		e.Untolerated = reports
		for _, report := range reports {
			if report.NotChecked == "" {
				e.Sections = append(e.Sections, explanationSection{Summary: report.Title() + ":", Reasons: report.Lines(""), isOfCluster: true})
			}
		}
		for _, failure := range tolerations.DescribeFailures(reports) {
			e.Sections = append(e.Sections, explanationSection{Summary: failure, isOfCluster: true})
		}
	}
}

// printedSections maps the text of each section about a Cluster's workloads to the object for which it was printed.
type printedSections map[string]string

// withoutRepetition shortens a section that an earlier object has had too. isNeeded is false if nothing remains of it.
func (printed printedSections) withoutRepetition(e explanation, section explanationSection) (_ explanationSection, isNeeded bool) {
	if !section.isOfCluster {
		return section, true
	}

	text := fmt.Sprint(e.Namespace, section.Summary, section.Reasons)
	first, isRepeated := printed[text]
	if !isRepeated {
		printed[text] = e.Name
		return section, true
	}
	return explanationSection{Summary: section.Summary + " the same as for " + first + "."}, len(section.Reasons) > 0
}
