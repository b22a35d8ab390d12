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

package live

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
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// ReadFollowedPool returns the named MachineDeployment of a ScheduledMachine's Cluster, or nil if it does not exist.
func ReadFollowedPool(ctx context.Context, management Reader, sm *v1alpha1.ScheduledMachine, name string) (*clusterv1.MachineDeployment, error) {
	objects, err := management.List(ctx, kinds.MachineDeployment, sm.Namespace, labels.Everything())
	return templates.Find(sm, name, lists.Map(objects, pool.Of)), err
}

// FollowedTaints returns the declared taints that a Node gets from the named pool. md and cluster may be nil. If the taints are
// unknown or invalid, it returns those that the Node keeps instead.
func FollowedTaints(name string, md *clusterv1.MachineDeployment, cluster *clusterv1.Cluster, applied []v1alpha1.NodeTaint) *situation.Pool {
	ofPool := declared.TaintsOf(declared.Followed(cmp.Or(cluster, &clusterv1.Cluster{}), md))
	ref := variables.Pool{Kind: variables.MachineDeployment, Name: name}
	if ofPool.Incomplete != "" || len(ofPool.Invalid) > 0 {
		return &situation.Pool{Pool: ref, ScheduledTaints: applied}
	}

	scheduled := ptr.Deref(ofPool.Scheduled, pool.Taints{})
	return &situation.Pool{Pool: ref, Taints: ofPool.OfVariable, ScheduledTaints: scheduled.List, TaintedBy: scheduled.From}
}

// CompareWithFollowed returns a sentence about the labels and taints of the pool that a new Node gets, or "", and warnings about
// those that it lacks. The Cluster and the current Machine may be nil.
func CompareWithFollowed(sm *v1alpha1.ScheduledMachine, md *clusterv1.MachineDeployment, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (copied string, warnings []string) {
	cluster = cmp.Or(cluster, &clusterv1.Cluster{})
	inherited, _ := declared.Inherited(cluster)
	ownLabels := ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{}).Labels
	ofTemplate := templates.LabelsAndTaintsOf(sm, md)
	ofPool := declared.TaintsOf(declared.Followed(cluster, md))
	warn := func(format string, lacking []string) {
		if len(lacking) > 0 {
			warnings = append(warnings, fmt.Sprintf(format, md.Name, strings.Join(lacking, ", ")))
		}
	}

	labels := labelsExcept(ofTemplate.Labels, ownLabels)
	copyable := slices.Concat(labels, taintsExcept(ofTemplate.NodeTaints(), sm.Spec.NodeTaints, nil))
	switch {
	case !sm.Spec.TemplatesFrom.LabelsAndTaints:
		copyable = nil
		lasting := slices.DeleteFunc(ofTemplate.NodeTaints(), func(t v1alpha1.NodeTaint) bool { return t.Key == v1alpha1.PendingTaint })
		warn("The Node does not get these labels and taints of MachineDeployment %s unless you set spec.templatesFrom.labelsAndTaints: %s.",
			slices.Concat(labels, taintsExcept(slices.Concat(lasting, ofPool.List), sm.Spec.NodeTaints, inherited)))
	case len(ofPool.Invalid) > 0:
		warn("No taints are applied until you fix those of MachineDeployment %s: %s.", []string{ofPool.Invalid.ToAggregate().Error()})
	case machine != nil && templates.RecordedOn(machine).Pool == "":
		warn("These taints of MachineDeployment %s apply only from the next Machine on: %s. To taint the running Node now, add them to spec.nodeTaints.",
			taintsExcept(slices.Concat(ofPool.List, declarableTaints(ofTemplate, machine)), sm.Spec.NodeTaints, inherited))
	}

	warn("The Node cannot get these labels of MachineDeployment %s, because that pool would then select the Machine: %s.",
		labelsExcept(capilabels.GetManagedLabels(md.Spec.Template.Labels), util.MergeMap(ofTemplate.Labels, ownLabels)))

	if len(copyable) > 0 {
		copied = fmt.Sprintf("Cluster API gives each new Node these labels and taints of MachineDeployment %s: %s.", md.Name, strings.Join(copyable, ", "))
	}
	return copied, warnings
}

// declarableTaints returns the taints of a pool's Machine template that a Machine lacks, and that nodeTaints can replace.
func declarableTaints(ofTemplate templates.LabelsAndTaints, machine *clusterv1.Machine) []v1alpha1.NodeTaint {
	ofTemplate.Taints = slices.DeleteFunc(slices.Clone(ofTemplate.Taints), func(t clusterv1.MachineTaint) bool {
		isLasting := t.Propagation == clusterv1.MachineTaintPropagationAlways
		return !isLasting || taints.ReservedKey(t.Key) || slices.Contains(machine.Spec.Taints, t)
	})
	return ofTemplate.NodeTaints()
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

// taintsExcept formats and sorts the taints that the spec does not override, and that the Node does not inherit anyway.
func taintsExcept(all, own, inherited []v1alpha1.NodeTaint) (texts []string) {
	for _, taint := range all {
		if taints.Index(own, taint) < 0 && !slices.Contains(inherited, taint) {
			texts = append(texts, taints.Format(taint))
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}
