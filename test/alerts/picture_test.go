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
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/dashboards"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/prometheus"
)

// With PICTURES set, this test also draws the dashboard for the documentation.
func TestFleetDashboardShowsAWorkingFleet(t *testing.T) {
	r := record(t, 11*time.Hour, 2*time.Minute+30*time.Second)
	dev, research := r.AddCluster("dev"), r.AddCluster("research")
	workers, builders, gpu := r.AddPool(dev, "workers", 12), r.AddPool(r.AddCluster("ci"), "builders", 8), r.AddMachine(research, "gpu")
	builders.Schedule.Spec.Outside.Replicas = new(int32(2))
	gpu.Object.Spec.Schedule.Windows[0].Days = []string{"mon-sun"}
	r.runUntil(7*day - 2*time.Hour)
	r.ScaleByHand(workers, 14)
	r.runUntil(7 * day)

	server, err := prometheus.Start(t.Context(), t.Output(), nil, r.writeOpenMetrics())
	r.g.Expect(err).NotTo(HaveOccurred())
	defer func() { r.g.Expect(server.Stop()).To(Succeed()) }()
	end, expressions := r.Clock.Now().Add(-r.interval), panelExpressions(r.g)
	for _, row := range []struct {
		panel, namespace, cluster string
		want                      float64
	}{
		{"Needs attention", ".*", ".*", 1},
		{"Needs attention", "team", "ci", 0},
		{"Wanted Nodes that are Ready", ".*", ".*", 1},
		{"Hosts left on", ".*", ".*", 2},
		{"Hosts left on", "team", "ci", 0},
		{"Money saved", "team", "research", 0.10 * 7 * 13.5},
	} {
		filtered := strings.NewReplacer("$namespace", row.namespace, "$workload", row.cluster).Replace(expressions[row.panel])
		answer, _, err := server.Query(t.Context(), dashboards.Substitute(filtered, 7*day), end)
		r.g.Expect(answer, err).To(ConsistOf(HaveField("Value", BeNumerically("~", row.want, 0.01))), "%v", row)
	}
	if dir := os.Getenv("PICTURES"); dir != "" {
		picture := dashboards.Picture{Name: "fleet", CropAt: "Objects", Prometheus: server.URL, From: r.start, To: end, Step: 5 * time.Minute}
		r.g.Expect(picture.Draw(t.Context(), t.Output(), dir)).To(Succeed())
	}
}

// writeOpenMetrics writes the recording to a temporary file, and returns its path.
func (r *recording) writeOpenMetrics() string {
	var text []byte
	for i, scraped := range r.scrapes {
		for name, value := range scraped {
			text = fmt.Appendln(text, name, value, r.start.Add(time.Duration(i)*r.interval).Unix())
		}
	}
	path := filepath.Join(r.t.TempDir(), "history")
	r.g.Expect(os.WriteFile(path, append(text, "# EOF\n"...), 0o600)).To(Succeed())
	return path
}
