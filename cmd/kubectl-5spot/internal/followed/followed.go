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

// Package followed reads the pool in the templatesFrom of a ScheduledMachine, and compares the labels and taints of their Nodes.
package followed

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	capilabels "sigs.k8s.io/cluster-api/util/labels"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/topology"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// ReadPool returns the MachineDeployment that templatesFrom names, or nil if it does not exist.
func ReadPool(ctx context.Context, management live.Reader, sm *v1alpha1.ScheduledMachine) (*clusterv1.MachineDeployment, error) {
	objects, err := management.List(ctx, kinds.MachineDeployment, sm.Namespace, labels.Everything())
	var candidates []pool.Pool
	for _, o := range objects {
		candidates = append(candidates, pool.Of(o))
	}
	return templates.Find(sm, sm.Spec.TemplatesFrom.MachineDeployment, candidates), err
}

// Compare returns a sentence about the labels and taints of the pool that a new Node gets, or "", and warnings about
// those that it lacks. It skips invalid declarations, which the status of their own objects reports. The Cluster may be nil.
func Compare(sm *v1alpha1.ScheduledMachine, md *clusterv1.MachineDeployment, cluster *clusterv1.Cluster) (copied string, warnings []string) {
	cluster = cmp.Or(cluster, &clusterv1.Cluster{})
	inherited, _ := topology.Inherited(cluster)
	ownTaints := slices.Concat(sm.Spec.NodeTaints, inherited)
	ownLabels := ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{}).Labels
	scheduled, _ := pool.Of(md).Taints()
	topologyPool, _ := variables.PoolOf(md)
	ofVariable, _, _ := variables.NodeTaintsOf(cluster, topologyPool)
	ofPool := templates.LabelsAndTaintsOf(sm, md)
	warn := func(format string, lacking []string) {
		if len(lacking) > 0 {
			warnings = append(warnings, fmt.Sprintf(format, md.Name, strings.Join(lacking, ", ")))
		}
	}

	copyable := slices.Concat(labelsExcept(ofPool.Labels, ownLabels), taintsExcept(ofPool.NodeTaints(), ownTaints))
	switch {
	case !sm.Spec.TemplatesFrom.LabelsAndTaints:
		warn("The Node does not get these labels and taints of MachineDeployment %s unless you set spec.templatesFrom.labelsAndTaints: %s.", copyable)
	case len(copyable) > 0:
		copied = fmt.Sprintf("Cluster API adds these labels and taints of MachineDeployment %s: %s.", md.Name, strings.Join(copyable, ", "))
	}
	warn("The Node cannot get these labels of MachineDeployment %s, because that pool would then select the Machine: %s.",
		labelsExcept(capilabels.GetManagedLabels(md.Spec.Template.Labels), util.MergeMap(ofPool.Labels, ownLabels)))
	warn("The Node does not get these taints of MachineDeployment %s unless you add them to spec.nodeTaints: %s.",
		taintsExcept(slices.Concat(scheduled.All(), ofVariable), slices.Concat(ownTaints, ofPool.NodeTaints())))
	return copied, warnings
}

// labelsExcept formats and sorts the labels whose keys are not in known.
func labelsExcept(all, known map[string]string) (texts []string) {
	for key, value := range all {
		if _, isKnown := known[key]; !isKnown {
			texts = append(texts, key+"="+value)
		}
	}
	slices.Sort(texts)
	return texts
}

// taintsExcept formats and sorts the taints whose key and effect are not in known.
func taintsExcept(all, known []v1alpha1.NodeTaint) (texts []string) {
	for _, taint := range all {
		if taints.Index(known, taint) < 0 {
			texts = append(texts, taints.Format(taint))
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}
