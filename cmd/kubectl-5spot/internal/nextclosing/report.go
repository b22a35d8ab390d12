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

// Package nextclosing foresees what the next closing of a schedule does to the Pods that run now. It uses the manager's own
// filter for a drain, its judgment of a Pod and its choice of Nodes. It does not simulate how the scheduler packs Pods.
package nextclosing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Report describes the next closings of some ScheduledMachines and pools of one Cluster.
type Report struct {
	Cluster string `json:"cluster"`
	Nodes   []Node `json:"nodes,omitempty"`
	// Undecided describes the pools whose surplus Nodes are unknown.
	Undecided []Undecided `json:"undecided,omitempty"`
	Findings  []Finding   `json:"findings,omitempty"`
	// HarmlessPods is the number of evicted Pods that lose nothing.
	HarmlessPods int `json:"harmlessPods"`
	// NotChecked is the error that has left the findings incomplete.
	NotChecked string `json:"notChecked,omitempty"`
}

// Node is a Node that a closing removes.
type Node struct {
	Name      string    `json:"name"`
	Machine   string    `json:"machine"`
	DrainTime time.Time `json:"drainTime"`
	// DeletedBy is the latest time for the deletion of the Machine. It is zero if the drain has no limit.
	DeletedBy time.Time `json:"deletedBy,omitzero"`
}

// Undecided is the closing of a pool whose provider chooses the hosts, or whose Pods cannot be read.
type Undecided struct {
	Pool      string    `json:"pool"`
	Nodes     int       `json:"nodes"`
	DrainTime time.Time `json:"drainTime"`
}

// FindingKind is the effect that a [Finding] has on the night.
type FindingKind string

// The effects of a closing.
const (
	LosesData    FindingKind = "LosesData"
	Blocks       FindingKind = "Blocks"
	KeepsVolumes FindingKind = "KeepsVolumes"
	PreventsWake FindingKind = "PreventsWake"
	LosesWork    FindingKind = "LosesWork"
)

// effects is the order in which findings are shown.
var effects = []FindingKind{LosesData, Blocks, KeepsVolumes, PreventsWake, LosesWork}

// Finding is one effect of a closing on one workload.
type Finding struct {
	Effect FindingKind `json:"effect"`
	// Workload is the kind, the namespace and the name of the Pods' controller. It can also be a webhook, or a namespace for
	// Pods without a controller.
	Workload string `json:"workload"`
	// Pods holds NAMESPACE/NAME.
	Pods  []string `json:"pods"`
	Cause string   `json:"cause"`
	// Remedy says when to run Command in the workload cluster. If Command is empty, it says what to do instead.
	Remedy  string `json:"remedy"`
	Command string `json:"command"`
}

// verdict is a finding about one Pod. remedy is called with all Pods that share the finding.
type verdict struct {
	effect FindingKind
	pod    *corev1.Pod
	cause  string
	remedy func([]*corev1.Pod) remedy
}

// groupByWorkload returns one finding for the Pods of each workload that have the same effect and cause.
func groupByWorkload(verdicts []verdict) (findings []Finding) {
	type key struct {
		effect   FindingKind
		workload workload
		cause    string
	}
	groups := map[key][]verdict{}
	for _, v := range verdicts {
		k := key{v.effect, workloadOf(v.pod), v.cause}
		groups[k] = append(groups[k], v)
	}

	for k, group := range groups {
		pods := lists.Map(group, func(v verdict) *corev1.Pod { return v.pod })
		findings = append(findings, newFinding(k.effect, k.workload.String(), pods, k.cause, group[0].remedy(pods)))
	}
	return findings
}

func newFinding(effect FindingKind, subject string, pods []*corev1.Pod, cause string, r remedy) Finding {
	names := lists.Map(pods, func(pod *corev1.Pod) string { return client.ObjectKeyFromObject(pod).String() })
	slices.Sort(names)
	return Finding{Effect: effect, Workload: subject, Pods: names, Cause: cause, Remedy: r.condition, Command: r.command}
}

func compareFindings(a, b Finding) int {
	return cmp.Or(slices.Index(effects, a.Effect)-slices.Index(effects, b.Effect), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Cause, b.Cause))
}

// workload is the object that a user edits to change a Pod. Its kind and name are empty for a Pod without a controller.
type workload struct{ kind, namespace, name string }

func workloadOf(pod *corev1.Pod) workload {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return workload{namespace: pod.Namespace}
	}

	hash := pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	if name, hasHash := strings.CutSuffix(owner.Name, "-"+hash); owner.Kind == "ReplicaSet" && hasHash {
		return workload{"Deployment", pod.Namespace, name}
	}
	return workload{owner.Kind, pod.Namespace, owner.Name}
}

func (w workload) String() string {
	if w.kind == "" {
		return "no controller, in namespace " + w.namespace
	}
	return w.kind + " " + w.namespace + "/" + w.name
}
