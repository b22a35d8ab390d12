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
	_ "embed"
	"io"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview/webpage"
)

//go:embed page.html
var page string

var pageTemplate = webpage.MustParse(page)

// HTML writes the preview as a self-contained HTML page.
func (p *Preview) HTML(w io.Writer) error {
	return pageTemplate.Execute(w, struct {
		*Preview
		ShowsBookedHours bool
		Effects          []section
		Workloads        []section
		NotChecked       []string
	}{p, p.showsBookedHours(), p.effects(), append(p.untolerated(), p.closings()...), p.notChecked()})
}

func (p *Preview) closings() []section {
	return lists.Map(p.NextClosing, func(report nextclosing.Report) section {
		heading, lines := report.Text()
		return section{"Next closing", append([]string{heading}, lines...)}
	})
}
