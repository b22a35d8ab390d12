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

package tolerations

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxNamesLength limits the names of Pods in one sentence, in bytes. The structured output has all of them.
const maxNamesLength = 1000

// Title returns the heading of [Report.Lines]. It does not name a Machine's Node, so that similar hosts can share it.
func (r Report) Title() string {
	const prefix = "Workloads that do not tolerate the taints of "
	switch {
	case r.Pool != "":
		return prefix + r.Pool + " in Cluster " + r.Cluster
	case r.Node == "":
		return prefix + "a new Node"
	}
	return prefix + "the Node"
}

// Lines describes the DaemonSets and the Pods. Each toleration is a YAML list item, after a line break and an indent.
func (r Report) Lines(indent string) (lines []string) {
	for _, ds := range r.DaemonSets {
		lines = append(lines, ds.describe(indent))
	}

	switch {
	case len(r.DaemonSets) == 0:
	case r.Node == "":
		lines = append(lines, "Until a Node exists, only the labels from its Machine are known, and Linux is assumed.")
	case r.Pool != "":
		lines = append(lines, "The DaemonSets were matched against the labels of Node "+r.Node+".")
	}
	return slices.Concat(lines, describePods(r.Pods, Pod.describeEffect), describePods(r.PendingPods, Pod.describeWait))
}

func (ds DaemonSet) describe(indent string) string {
	selects := "selects the Node"
	if len(ds.UnknownLabels) > 0 {
		selects = "may select the Node, depending on " + strings.Join(ds.UnknownLabels, " and ")
	}

	where := "its tolerations"
	if ds.MustComeFirst {
		where = "the start of its tolerations, because one of them expires"
	}

	var text strings.Builder
	fmt.Fprintf(&text, "DaemonSet %s/%s %s. If it should run there, add to %s:", ds.Namespace, ds.Name, selects, where)
	for _, t := range ds.Tolerations {
		key, _ := yaml.Marshal(t.Key) // It quotes a key such as "on", and cannot fail for a string.
		fmt.Fprintf(&text, "\n%s- {key: %s, operator: %s, effect: %s}", indent, strings.TrimSpace(string(key)), t.Operator, t.Effect)
	}
	return text.String()
}

// describePods returns one sentence for all Pods on which a taint has the same effect. Deletions sort first.
func describePods(pods []Pod, describe func(Pod) string) (lines []string) {
	namesByEffect := map[string][]string{}
	for _, pod := range pods {
		effect := describe(pod)
		namesByEffect[effect] = append(namesByEffect[effect], pod.Namespace+"/"+pod.Name)
	}

	for _, effect := range slices.Sorted(maps.Keys(namesByEffect)) {
		lines = append(lines, effect+": "+status.JoinWithin(namesByEffect[effect], maxNamesLength)+".")
	}
	return lines
}

func (p Pod) describeWait() string {
	return "These Pending Pods select the Node, but do not tolerate " + p.Taint
}

func (p Pod) describeEffect() string {
	switch {
	case p.DeletedAfterSeconds == nil:
		return "These running Pods do not tolerate " + p.Taint + ", but stay"
	case *p.DeletedAfterSeconds == 0:
		return "Kubernetes deletes these running Pods as soon as their Node gets " + p.Taint
	}
	return fmt.Sprintf("Kubernetes deletes these running Pods %ds after their Node gets %s", *p.DeletedAfterSeconds, p.Taint)
}

// DescribeFailures returns one line for each cause that has prevented a check in a Cluster.
func DescribeFailures(reports []Report) (lines []string) {
	for _, r := range reports {
		if r.NotChecked != "" {
			lines = append(lines, fmt.Sprintf("The tolerations in Cluster %s are unknown: %s", r.Cluster, r.NotChecked))
		}
	}
	return distinct.Values(lines)
}
