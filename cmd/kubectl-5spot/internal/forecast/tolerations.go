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

import "github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"

// untolerated returns a section for each Node or pool with workloads that do not tolerate its taints.
func (p *Preview) untolerated() (sections []section) {
	for _, report := range p.Untolerated {
		if report.NotChecked == "" {
			sections = append(sections, section{report.Title(), report.Lines("    ")})
		}
	}
	return sections
}

// notChecked returns a line for each part of the preview that is missing because of an error.
func (p *Preview) notChecked() (lines []string) {
	if p.Unseen != "" {
		lines = append(lines, p.Unseen)
	}
	return append(lines, tolerations.DescribeFailures(p.Untolerated)...)
}
