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
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"
)

const alertsIntro = "# Alerts\n\n" +
	"[Monitoring](../monitoring.md#alerts) explains how to load and route these alerts. The dashboard's table Problems omits the prefix `FiveSpot`.\n" +
	"If it shows the reason `LastWindowFailed`, the alert is `FiveSpotNodeMissing`, except for a Booking.\n\n" +
	"The delay is the rule's `for`. It comes after any deadline of the problem itself, such as the 20 minutes that a Node has to start.\n" +
	"Words in capitals stand for the labels and the value of an alert. Each summary links to its runbook, and the alert's own description has the remedy.\n"

// alertRule is a Prometheus rule. Alert is empty for a recording rule.
type alertRule struct {
	Alert, For          string
	Labels, Annotations map[string]string
}

// alertsPage returns docs/reference/alerts.md.
func alertsPage() (string, error) {
	paths, err := filepath.Glob("templates/alerts/*.yaml")
	if err != nil {
		return "", err
	}

	var page strings.Builder
	page.WriteString(alertsIntro)
	for _, path := range paths {
		table, err := alertsTable(path)
		if err != nil {
			return "", fmt.Errorf("%s: %w", path, err)
		}
		fmt.Fprintf(&page, "\n## %s\n\n%s", filepath.Base(path), table)
	}
	return page.String(), nil
}

func alertsTable(path string) (string, error) {
	alerts, err := readAlerts(path)
	if err != nil {
		return "", err
	}

	var table strings.Builder
	table.WriteString(header("Alert", "Severity", "Delay", "Summary"))
	for _, a := range alerts {
		summary, err := withPlaceholders(a.Annotations["summary"], a.Labels)
		if err != nil {
			return "", fmt.Errorf("%s: %w", a.Alert, err)
		}

		_, runbook, isInManual := strings.Cut(a.Annotations["runbook_url"], "/docs/")
		if !isInManual {
			return "", fmt.Errorf("%s: runbook_url must name a page in docs", a.Alert)
		}
		text := "[" + strings.Join(strings.Fields(summary), " ") + "](../" + runbook + ")"
		table.WriteString(row("`"+a.Alert+"`", a.Labels["severity"], cmp.Or(a.For, "None"), text))
	}
	return table.String(), nil
}

// readAlerts returns the alerting rules of a file, sorted by name.
func readAlerts(path string) ([]alertRule, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var file struct{ Groups []struct{ Rules []alertRule } }
	if err := yaml.Unmarshal(data, &file); err != nil {
		return nil, err
	}

	var alerts []alertRule
	for _, group := range file.Groups {
		alerts = append(alerts, group.Rules...)
	}
	alerts = slices.DeleteFunc(alerts, func(r alertRule) bool { return r.Alert == "" })
	slices.SortStableFunc(alerts, func(a, b alertRule) int { return strings.Compare(a.Alert, b.Alert) })
	return alerts, nil
}

// withPlaceholders expands an annotation as Prometheus does, with a word in capitals for each label that the rule does not set.
func withPlaceholders(annotation string, ruleLabels map[string]string) (string, error) {
	labels := map[string]string{"object_namespace": "NAMESPACE", "cluster_name": "CLUSTER", "instance": "NODE"}
	for _, name := range []string{"cause", "cluster", "command", "edge", "kind", "name", "nodegate", "reason", "resource", "state"} {
		labels[name] = cmp.Or(ruleLabels[name], strings.ToUpper(name))
	}

	parsed, err := template.New("").Option("missingkey=error").Funcs(template.FuncMap{
		"humanizeDuration": func(string) string { return "DURATION" },
	}).Parse(`{{ $labels := . }}{{ $value := "N" }}` + annotation)
	if err != nil {
		return "", err
	}

	var text strings.Builder
	err = parsed.Execute(&text, labels)
	return strings.TrimPrefix(text.String(), "Cluster CLUSTER: "), err
}
