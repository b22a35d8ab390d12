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
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/prometheus/common/model"
	"sigs.k8s.io/yaml"
)

// labels are the labels of a Prometheus target.
type labels map[string]string

// pod returns the target that Prometheus' Pod discovery creates for a container. If the container declares no
// port, the address has none.
func pod(address, container, port string) labels {
	return labels{
		model.AddressLabel: address, "__meta_kubernetes_pod_name": "pod", "__meta_kubernetes_pod_node_name": "node",
		"__meta_kubernetes_pod_container_name": container, "__meta_kubernetes_pod_container_port_name": port,
		"__meta_kubernetes_pod_label_cluster_x_k8s_io_provider": "addon-5spot", "__meta_kubernetes_pod_label_app_kubernetes_io_name": "aether-guard",
	}
}

func TestScrapeConfigsSupportIPv4AndIPv6(t *testing.T) {
	g := NewWithT(t)
	manager := scrapeRules(g, "caap5spot-manager")
	agents := map[string][]any{"Prometheus": scrapeRules(g, "aether-agent"), "its operator": monitorRules(g, "aether-agent")}
	for _, row := range []struct{ ip, v4or6 string }{{"10.0.0.1", "10.0.0.1"}, {"fd00::1", "[fd00::1]"}} {
		g.Expect(targets(g, t, manager, pod(row.v4or6+":8443", "manager", "metrics"), pod(row.v4or6+":9440", "manager", "healthz"))).
			To(ConsistOf(And(HaveKeyWithValue(model.AddressLabel, row.v4or6+":8443"), HaveKeyWithValue("pod", "pod"))))
		for by, rules := range agents {
			g.Expect(targets(g, t, rules, pod(row.ip, "aether-agent", ""), pod(row.ip, "cni-install", ""))).
				To(ConsistOf(And(HaveKeyWithValue(model.AddressLabel, row.v4or6+":9442"), HaveKeyWithValue("instance", "node"))), by)
		}
		g.Expect(targets(g, t, append(manager, documentedRule(g)), pod(row.v4or6+":8443", "manager", "metrics"))).
			To(ConsistOf(HaveKeyWithValue(model.AddressLabel, row.v4or6+":9999")))
	}
}

// scrapeRules returns the relabeling rules of a shipped scrape job.
func scrapeRules(g Gomega, job string) []any {
	data, err := os.ReadFile("../../templates/metrics/prometheus.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var given struct {
		Jobs []struct {
			Name  string `json:"job_name"`
			Rules []any  `json:"relabel_configs"`
		} `json:"scrape_configs"`
	}
	g.Expect(yaml.Unmarshal(data, &given)).To(Succeed())
	for _, j := range given.Jobs {
		if j.Name == job {
			return j.Rules
		}
	}
	g.Expect(given.Jobs).To(ContainElement(HaveField("Name", job)))
	return nil
}

// monitorRules returns the relabeling rules of a PodMonitor, converted to Prometheus' field names.
func monitorRules(g Gomega, name string) []any {
	data, err := os.ReadFile("../../templates/metrics/podmonitor-aether.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	text := strings.NewReplacer("sourceLabels", "source_labels", "targetLabel", "target_label").Replace(string(data))
	var rules []any
	for document := range strings.SplitSeq(text, "\n---\n") {
		var monitor struct {
			Metadata struct{ Name string }
			Spec     struct{ PodMetricsEndpoints []struct{ Relabelings []any } }
		}
		g.Expect(yaml.Unmarshal([]byte(document), &monitor)).To(Succeed())
		if monitor.Metadata.Name == name {
			rules = monitor.Spec.PodMetricsEndpoints[0].Relabelings
		}
	}
	g.Expect(rules).NotTo(BeEmpty())
	return rules
}

// documentedRule returns the relabeling rule that the docs give for a manager with metrics on port 9999.
func documentedRule(g Gomega) any {
	page, err := os.ReadFile("../../docs/monitoring.md")
	g.Expect(err).NotTo(HaveOccurred())
	var rule any
	g.Expect(yaml.Unmarshal(regexp.MustCompile("{source_labels.*9999'}").Find(page), &rule)).To(Succeed())
	g.Expect(rule).NotTo(BeNil())
	return rule
}

// targets applies the relabeling rules to discovered targets and returns those that Prometheus would scrape.
func targets(g Gomega, t *testing.T, rules []any, found ...labels) []labels {
	t.Helper()
	static := make([]any, len(found))
	for i, pod := range found {
		address := pod[model.AddressLabel]
		delete(pod, model.AddressLabel)
		static[i] = map[string]any{"targets": []string{address}, "labels": pod}
	}
	const job = "job"
	configuration := writeYAML(g, t, map[string]any{"scrape_configs": []any{map[string]any{"job_name": job, "static_configs": static, "relabel_configs": rules}}})
	var results []struct{ Labels labels }
	g.Expect(json.Unmarshal(promtool(g, t, "check", "service-discovery", "--timeout=1s", configuration, job), &results)).To(Succeed())
	var kept []labels
	for _, result := range results {
		if len(result.Labels) > 0 {
			kept = append(kept, result.Labels)
		}
	}
	return kept
}
