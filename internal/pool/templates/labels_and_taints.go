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

package templates

import (
	"encoding/json"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	capilabels "sigs.k8s.io/cluster-api/util/labels"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// LabelsAndTaints holds the labels and taints that templatesFrom.labelsAndTaints copies from a pool to a Machine.
type LabelsAndTaints struct {
	Labels map[string]string        `json:"labels,omitempty"`
	Taints []clusterv1.MachineTaint `json:"taints,omitempty"`
	// Pool is the name in templatesFrom. The Node gets the declared taints of that pool, instead of those of the Cluster.
	// It is empty for a Machine that v0.1.9 has created.
	Pool string `json:"pool,omitempty"`
}

// LabelsAndTaintsOf returns the labels and taints that Cluster API passes to the Nodes of a pool. If the pool's selector
// would then match the Machine, it leaves out the labels in that selector. No MachineSet would adopt such a Machine, but
// the conditions of the pool and Cluster Autoscaler would count it.
func LabelsAndTaintsOf(sm *v1alpha1.ScheduledMachine, md *clusterv1.MachineDeployment) LabelsAndTaints {
	copied := LabelsAndTaints{Labels: capilabels.GetManagedLabels(md.Spec.Template.Labels), Taints: md.Spec.Template.Spec.Taints}
	fixed := map[string]string{clusterv1.ClusterNameLabel: sm.Spec.ClusterName, clusterv1.WatchLabel: sm.Labels[clusterv1.WatchLabel]}
	// The pool's values come first, because they return if the spec stops overriding them.
	ofMachine := util.MergeMap(copied.Labels, fixed, ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{}).Labels)
	selector, err := metav1.LabelSelectorAsSelector(&md.Spec.Selector)
	if err == nil && selector.Matches(labels.Set(ofMachine)) {
		requirements, _ := selector.Requirements()
		for _, requirement := range requirements {
			delete(copied.Labels, requirement.Key())
		}
	}
	return copied
}

// RecordOn stores the labels and taints on a new Machine, so that it keeps them if the pool changes.
func (c LabelsAndTaints) RecordOn(machine *metav1.ObjectMeta) {
	if !reflect.ValueOf(c).IsZero() {
		metav1.SetMetaDataAnnotation(machine, v1alpha1.FromPoolAnnotation, codec.Encode(c))
	}
}

// RecordedOn returns the labels and taints that [LabelsAndTaints.RecordOn] has stored. The Machine may be nil.
func RecordedOn(machine *clusterv1.Machine) (c LabelsAndTaints) {
	if machine != nil {
		_ = json.Unmarshal([]byte(machine.Annotations[v1alpha1.FromPoolAnnotation]), &c) // Most Machines have no record.
	}
	return c
}

// NodeTaints returns the taints without their propagation.
func (c LabelsAndTaints) NodeTaints() []v1alpha1.NodeTaint {
	return lists.Map(c.Taints, nodeTaint)
}

// WithValues returns a copy of a Machine's taints in which each taint of the pool has its declared value, or else the
// value of the pool. A declared taint stays on the Machine, because Cluster API applies it before Pods can arrive.
func (c LabelsAndTaints) WithValues(ofMachine []clusterv1.MachineTaint, declared []v1alpha1.NodeTaint) []clusterv1.MachineTaint {
	ofPool := c.NodeTaints()
	values := slices.Concat(declared, ofPool)
	updated := slices.Clone(ofMachine)
	for i, taint := range updated {
		if taints.Index(ofPool, nodeTaint(taint)) >= 0 {
			updated[i].Value = values[taints.Index(values, nodeTaint(taint))].Value
		}
	}
	return updated
}

// CopiedTaints returns the taints of a Machine that has copied those of a pool, with the values that the Machine has or
// is about to get. The Machine may be nil.
func CopiedTaints(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) []v1alpha1.NodeTaint {
	copied := RecordedOn(machine)
	if len(copied.Taints) > 0 {
		copied.Taints = copied.WithValues(machine.Spec.Taints, sm.Spec.NodeTaints)
	}
	return copied.NodeTaints()
}

func nodeTaint(taint clusterv1.MachineTaint) v1alpha1.NodeTaint {
	return v1alpha1.NodeTaint{Key: taint.Key, Value: taint.Value, Effect: v1alpha1.TaintEffect(taint.Effect)}
}
