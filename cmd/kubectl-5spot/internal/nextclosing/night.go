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

package nextclosing

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// controlPlaneRole is the label of a control plane Node, and the key of its usual taint.
const controlPlaneRole = "node-role.kubernetes.io/control-plane"

// night holds the Nodes of a Cluster after all closings up to some time.
type night struct {
	gone    sets.Set[string]
	staying []*corev1.Node
	pods    []corev1.Pod
	// stranded counts the Pods of each budget that are gone without a replacement.
	stranded memo.Cache[client.ObjectKey, int32]
}

func (f *Forecaster) nightAt(ctx context.Context, t time.Time) (*night, error) {
	return f.nights.Get(t.Unix(), func() (_ *night, err error) {
		n := &night{gone: sets.New[string]()}
		for _, plan := range f.source.Plans() {
			if !plan.keepsOffAt(t) {
				continue
			}
			leaving, err := f.choose(ctx, plan)
			if err != nil {
				return nil, err
			}
			for _, machine := range leaving {
				n.gone.Insert(machine.Status.NodeRef.Name)
			}
		}

		nodes, err := f.readNodes(ctx)
		if err != nil {
			return nil, err
		}
		for name, node := range nodes {
			if !n.gone.Has(name) && util.IsNodeReady(node) {
				n.staying = append(n.staying, node)
			}
		}

		n.pods, err = f.source.AllPods()
		return n, err
	})
}

// strands reports whether a Pod loses its Node, and no Node stays that its replacement selects and tolerates.
func (n *night) strands(pod *corev1.Pod) bool {
	isReplaced := metav1.GetControllerOfNoCopy(pod) != nil && workloadOf(pod).kind != "DaemonSet"
	hasRoom := func(node *corev1.Node) bool { return eviction.Accepts(node, pod) }
	if !n.gone.Has(pod.Spec.NodeName) {
		return false
	}
	return !isReplaced || !slices.ContainsFunc(n.staying, hasRoom)
}

// running returns the Pods of a namespace that match a selector, have a Node, and have not ended.
func (n *night) running(namespace string, selector labels.Selector) (found []*corev1.Pod) {
	for i := range n.pods {
		pod := &n.pods[i]
		if pod.Namespace == namespace && pod.Spec.NodeName != "" && !eviction.HasEnded(pod) && selector.Matches(labels.Set(pod.Labels)) {
			found = append(found, pod)
		}
	}
	return found
}

// stopsAll reports whether some Pods exist, and neither they nor their replacements run at night.
func (n *night) stopsAll(pods []*corev1.Pod) bool {
	return len(pods) > 0 && !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return !n.strands(pod) })
}

func (n *night) hasControlPlaneNode() bool {
	return slices.ContainsFunc(n.staying, func(node *corev1.Node) bool { return metav1.HasLabel(node.ObjectMeta, controlPlaneRole) })
}
