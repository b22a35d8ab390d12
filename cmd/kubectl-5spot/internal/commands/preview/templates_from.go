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

package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/topology"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// fillFromPool returns the ScheduledMachine with the values that the pool in templatesFrom supplies, and the warnings
// about that pool. After an error, it returns the ScheduledMachine as it is. The Cluster may be nil.
func (r *previewRun) fillFromPool(ctx context.Context, sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster) (_ *v1alpha1.ScheduledMachine, notes []string, err error) {
	if sm.Spec.TemplatesFrom == nil {
		return sm, nil, nil
	}
	var candidates []pool.Pool
	err = r.read(func() error {
		objects, err := r.management.List(ctx, kinds.MachineDeployment, sm.Namespace, labels.Everything())
		for _, o := range objects {
			candidates = append(candidates, pool.Of(o))
		}
		return err
	})
	if err != nil {
		return sm, nil, err
	}
	md := templates.Find(sm, candidates)
	supplied := templates.Resolve(sm, md)
	if supplied.Problem != nil {
		return sm, []string{supplied.Problem.Message + ". Until then, no Machine is created."}, nil
	}
	missed := taintsOnlyOfPool(sm, md, cluster)
	if len(missed) > 0 {
		notes = append(notes, fmt.Sprintf("The Node does not get these taints of MachineDeployment %s unless you add them to spec.nodeTaints: %s.", md.Name, strings.Join(missed, ", ")))
	}
	filled := sm.DeepCopy()
	filled.Spec = supplied.Fill(filled.Spec)
	return filled, notes, nil
}

// taintsOnlyOfPool returns the taints that the Nodes of the pool get, and the Node of the ScheduledMachine does not.
// It skips invalid declarations, which the status of their own objects reports.
func taintsOnlyOfPool(sm *v1alpha1.ScheduledMachine, md *clusterv1.MachineDeployment, cluster *clusterv1.Cluster) (missed []string) {
	scheduled, _ := pool.Of(md).Taints()
	ofPool := slices.Clone(scheduled.All())
	for _, taint := range md.Spec.Template.Spec.Taints {
		ofPool = append(ofPool, v1alpha1.NodeTaint{Key: taint.Key, Value: taint.Value, Effect: v1alpha1.TaintEffect(taint.Effect)})
	}
	own := sm.Spec.NodeTaints
	if cluster != nil {
		inherited, _ := topology.Inherited(cluster)
		own = slices.Concat(own, inherited)
		topologyPool, _ := variables.PoolOf(md)
		ofVariable, _, _ := variables.NodeTaintsOf(cluster, topologyPool)
		ofPool = append(ofPool, ofVariable...)
	}
	for _, taint := range ofPool {
		if taints.Index(own, taint) < 0 {
			missed = append(missed, taints.Format(taint))
		}
	}
	slices.Sort(missed)
	return slices.Compact(missed)
}
