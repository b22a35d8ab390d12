//go:build periodic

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

package metrics_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/dashboards"
)

// queryAllPanels checks that each query of each panel returns data.
func queryAllPanels() {
	paths, err := filepath.Glob(template("dashboards", "*.json"))
	Expect(err).NotTo(HaveOccurred())
	Expect(paths).To(HaveLen(2))
	unanswered := map[string]string{}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		Expect(err).NotTo(HaveOccurred())
		var dashboard struct {
			Panels []struct {
				Title   string
				Targets []struct{ Expr string }
			}
		}
		Expect(json.Unmarshal(data, &dashboard)).To(Succeed())
		for _, panel := range dashboard.Panels {
			for _, target := range panel.Targets {
				unanswered[dashboards.Substitute(target.Expr, 5*time.Minute)] = panel.Title
			}
		}
	}
	Expect(len(unanswered)).To(BeNumerically(">", 20))
	Eventually(func(g Gomega) map[string]string {
		for query, panel := range unanswered {
			if answer := queryPrometheus(g, query); len(answer) > 0 {
				GinkgoWriter.Printf("%s: %s\n%s\n", panel, query, answer)
				delete(unanswered, query)
			}
		}
		return unanswered
	}).WithPolling(time.Second).Should(BeEmpty())
}
