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

// Package alerts_test tests the Prometheus files in templates/ without a cluster. It uses promtool to run the
// alerting rules' unit tests, evaluate the dashboard queries and check target discovery.
package alerts_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/prometheus"
)

func TestAlertRulesPassPromtoolTests(t *testing.T) {
	g := NewWithT(t)
	tests, err := filepath.Glob("*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	promtool(g, t, append([]string{"test", "rules"}, tests...)...)
}

// The documented configuration must define every receiver that it uses, because it cannot rely on the defaults of a
// Helm chart.
func TestDocumentedRoutingIsValidAndDeliversOnlyTheProvidersAlerts(t *testing.T) {
	g := NewWithT(t)
	configuration, err := prometheus.DocumentedRouting()
	g.Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(t.TempDir(), "alertmanager.yaml")
	g.Expect(os.WriteFile(file, configuration, 0o600)).To(Succeed())
	for _, args := range [][]string{
		{"check-config", file},
		{"config", "routes", "test", "--config.file=" + file, "--verify.receivers=5spot", "alertname=FiveSpotNodeMissing"},
		{"config", "routes", "test", "--config.file=" + file, "--verify.receivers=null", "alertname=Watchdog"},
	} {
		command, err := prometheus.Amtool(t.Context(), t.Output(), args...)
		g.Expect(err).NotTo(HaveOccurred())
		out, err := command.CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), string(out))
	}
}

func promtool(g Gomega, t *testing.T, args ...string) (stdout []byte) {
	t.Helper()
	programs, err := prometheus.Ensure(t.Context(), t.Output())
	g.Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(t.Context(), programs.Promtool, args...)
	var stderr bytes.Buffer
	command.Stderr = &stderr
	out, err := command.Output()
	g.Expect(err).NotTo(HaveOccurred(), "%s%s", out, &stderr)
	return out
}

// writeYAML writes content to a temporary YAML file and returns its path.
func writeYAML(g Gomega, t *testing.T, content any) string {
	t.Helper()
	data, err := yaml.Marshal(content)
	g.Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(t.TempDir(), "file.yaml")
	g.Expect(os.WriteFile(path, data, 0o600)).To(Succeed())
	return path
}

// metricName matches this project's metric names, without the suffixes of histogram series.
var metricName = regexp.MustCompile(`\b((?:aether|caap5spot)_[a-z_]+?)(?:_bucket|_count|_sum)?\b`)

func metricNamesIn(g Gomega, path string) []string {
	text, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	var found []string
	for _, match := range metricName.FindAllStringSubmatch(string(text), -1) {
		found = append(found, match[1])
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func TestAlertsAndDashboardsUseOnlyDocumentedMetrics(t *testing.T) {
	g := NewWithT(t)
	known := metricNamesIn(g, "../../docs/reference/metrics.md")
	for _, pattern := range []string{"../../templates/alerts/*.yaml", "../../templates/dashboards/*.json"} {
		paths, err := filepath.Glob(pattern)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(paths).NotTo(BeEmpty(), pattern)
		for _, path := range paths {
			g.Expect(known).To(ContainElements(metricNamesIn(g, path)), path)
		}
	}
}

func TestEachAlertLinksToAnExistingSection(t *testing.T) {
	g := NewWithT(t)
	expectRunbooksExist(g, "../../templates/alerts/5spot.yaml")
	expectRunbooksExist(g, "../../templates/alerts/sleep.yaml")
}

// expectRunbooksExist checks that each alert in a file links to a page of the documentation.
func expectRunbooksExist(g Gomega, path string) {
	rules, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	links := regexp.MustCompile(`runbook_url: \S+/blob/main/(\S+\.md\S*)`).FindAllStringSubmatch(string(rules), -1)
	g.Expect(links).To(HaveLen(bytes.Count(rules, []byte("- alert:"))))
	for _, link := range links {
		expectAddressExists(g, link[1])
	}
}

// Users have installed the alerts of the latest release, so their link targets must stay even if no current alert uses them.
// After a release, replace the list with the output of:
//
//	git grep -ohE 'docs/[a-zA-Z/-]+\.md(#[a-z-]+)?' COMMIT -- templates/alerts templates/dashboards
func TestReleasedAlertsLinkToExistingSections(t *testing.T) {
	g := NewWithT(t)
	for _, address := range []string{
		"docs/api/aetheraddon.md#status",
		"docs/api/node-taints.md#resolve-a-conflict",
		"docs/api/nodegate.md#troubleshooting",
		"docs/api/scheduledpool.md#troubleshooting",
		"docs/api/schedules.md#changing-or-deleting-a-sharedschedule",
		"docs/api/schedules.md#when-a-holiday-list-runs-out",
		"docs/debugging-aether.md",
		"docs/how-to/lend-hosts.md#set-up-the-agent",
		"docs/monitoring.md",
		"docs/monitoring.md#alerts",
		"docs/monitoring.md#warn-before-a-cluster-sleeps",
		"docs/operations/configuration.md#missing-crds-and-permissions",
		"docs/reference/alerts.md",
		"docs/security.md#authorization-during-upgrades",
		"docs/troubleshooting.md",
		"docs/troubleshooting.md#a-cluster-is-unreachable",
		"docs/troubleshooting.md#a-drain-timed-out",
		"docs/troubleshooting.md#a-host-is-past-its-deletion-deadline",
		"docs/troubleshooting.md#a-node-is-missing",
		"docs/troubleshooting.md#a-node-keeps-the-pending-taint",
		"docs/troubleshooting.md#a-pause-delays-the-schedule",
		"docs/troubleshooting.md#a-pool-was-left-on",
		"docs/troubleshooting.md#a-transition-is-late",
		"docs/troubleshooting.md#an-object-has-no-status",
		"docs/troubleshooting.md#most-nodes-are-unusable",
		"docs/troubleshooting.md#no-machine-is-created",
	} {
		expectAddressExists(g, address)
	}
}

// expectAddressExists checks that a page exists. If the address has an anchor, a whole heading must match it.
func expectAddressExists(g Gomega, address string) {
	page, anchor, hasAnchor := strings.Cut(address, "#")
	text, err := os.ReadFile("../../" + page)
	g.Expect(err).NotTo(HaveOccurred())
	if hasAnchor {
		g.Expect(string(text)).To(MatchRegexp(`(?im)^#+ `+strings.ReplaceAll(anchor, "-", "[ -]")+`$`), address)
	}
}
