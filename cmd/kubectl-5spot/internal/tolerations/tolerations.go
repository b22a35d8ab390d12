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

// Package tolerations finds the DaemonSets and the Pods that do not tolerate declared taints. It makes no API
// calls. Its findings are no warnings, because keeping workloads off a Node is the purpose of a taint.
package tolerations

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Target describes the Node of one Machine, or the Nodes of one pool. They need not exist yet.
type Target struct {
	Cluster client.ObjectKey
	// Pool names the pool, such as "MachineDeployment gpu". It is empty for one Machine.
	Pool     string
	Declared []v1alpha1.NodeTaint
	// MachineLabels and MachineTaints are those of the Machine, from which Cluster API copies to the Node.
	MachineLabels map[string]string
	MachineTaints []clusterv1.MachineTaint
	// Node is the Node against which DaemonSets are matched, or nil if there is none.
	Node *corev1.Node
	// SampleNode names the Node that stands for a pool, and has yet to be read into Node.
	SampleNode string
	// DeclaredByNode holds the declared taints of each Node whose Pods are checked.
	DeclaredByNode map[string][]v1alpha1.NodeTaint
	// Problem is the error from reading any of these fields.
	Problem error
}

// NeedsCheck reports whether any declared taint can keep a Pod off a Node.
func (t Target) NeedsCheck() bool { return len(blocking(t.Declared)) > 0 }

// Report names the workloads that do not tolerate the declared taints of a [Target].
type Report struct {
	Cluster string `json:"cluster"`
	Pool    string `json:"pool,omitempty"`
	// Node is the Node against which the DaemonSets were matched. It is empty for a Node that does not exist yet.
	Node       string      `json:"node,omitempty"`
	DaemonSets []DaemonSet `json:"daemonSets,omitempty"`
	Pods       []Pod       `json:"pods,omitempty"`
	// PendingPods holds the Pods without a Node whose own selector or required affinity matches the Node.
	PendingPods []Pod `json:"pendingPods,omitempty"`
	// NotChecked is the error that has prevented the check.
	NotChecked string `json:"notChecked,omitempty"`
}

// IsEmpty reports whether the check has succeeded, and has found nothing.
func (r Report) IsEmpty() bool {
	return len(r.DaemonSets) == 0 && len(r.Pods) == 0 && len(r.PendingPods) == 0 && r.NotChecked == ""
}

// Check compares the target with the DaemonSets and Pods of its Cluster, and keeps their order.
func Check(t Target, daemonSets []appsv1.DaemonSet, pods []corev1.Pod) Report {
	report := Report{Cluster: t.Cluster.Name, Pool: t.Pool}
	if t.Problem != nil {
		report.NotChecked = t.Problem.Error()
		return report
	}

	if t.Node != nil {
		report.Node = t.Node.Name
	}
	report.DaemonSets = t.findDaemonSets(daemonSets)
	report.Pods = t.findPods(pods)
	report.PendingPods = t.findPendingPods(pods)
	return report
}

// blocking returns the declared taints that the manager applies, and that a Pod without a toleration cannot pass.
func blocking(declared []v1alpha1.NodeTaint) (found []corev1.Taint) {
	for _, t := range taints.WithoutStartupKeys(declared) {
		taint := corev1.Taint{Key: t.Key, Value: t.Value, Effect: corev1.TaintEffect(t.Effect)}
		if !tolerates(nil, taint) {
			found = append(found, taint)
		}
	}
	return found
}

func tolerates(tolerations []corev1.Toleration, taint corev1.Taint) bool {
	return gate.ToleratesAll(tolerations, []corev1.Taint{taint})
}
