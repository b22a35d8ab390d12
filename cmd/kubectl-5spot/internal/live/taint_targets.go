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

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// MachineTarget describes the current Node of a Machine, or else its next one, for [Reader.CheckTolerations].
func (r Reader) MachineTarget(ctx context.Context, s situation.Situation) tolerations.Target {
	target := tolerations.Target{Declared: s.Declared().Taints, Node: s.Node, Problem: s.NodeProblem}
	if s.Node != nil {
		target.DeclaredByNode = map[string][]v1alpha1.NodeTaint{s.Node.Name: target.Declared}
	}

	sm := s.ScheduledMachine
	switch {
	case s.Machine != nil && !s.Foreign():
		target.MachineLabels, target.MachineTaints = s.Machine.Labels, s.Machine.Spec.Taints
	case sm.Spec.TemplatesFrom != nil && sm.Spec.TemplatesFrom.LabelsAndTaints:
		var md *clusterv1.MachineDeployment
		md, target.Problem = ReadFollowedPool(ctx, r, sm, sm.Spec.TemplatesFrom.MachineDeployment)
		if md != nil {
			copied := templates.LabelsAndTaintsOf(sm, md)
			target.MachineLabels, target.MachineTaints = copied.Labels, copied.Taints
		}
	}

	if sm == nil {
		target.Cluster = capi.ClusterKey(s.Machine)
		return target
	}

	target.Cluster = client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}
	target.MachineLabels = util.MergeMap(ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{}).Labels, target.MachineLabels)
	return target
}

// TaintsOfPool returns the declared taints of a pool. They lack the variable if the user may not read the Cluster.
func (r Reader) TaintsOfPool(ctx context.Context, p pool.Pool) declared.Taints {
	cluster, _ := inputs.ReadCluster(ctx, r.management, p.GetNamespace(), p.ClusterName())
	return declared.TaintsOf(declared.Sources{Cluster: cmp.Or(cluster, &clusterv1.Cluster{}), Member: p.Object, Pool: p})
}

// PoolTarget describes the Nodes of a pool for [Reader.CheckTolerations].
func (r Reader) PoolTarget(ctx context.Context, p pool.Pool) tolerations.Target {
	allowed, _ := pool.TaintsAllowedOn(p.MachineLabels(), r.TaintsOfPool(ctx, p).List)
	target := tolerations.Target{
		Cluster: p.ClusterKey(), Pool: p.String(), Declared: allowed, DeclaredByNode: map[string][]v1alpha1.NodeTaint{},
		MachineLabels: p.MachineLabels(), MachineTaints: p.MachineSpec().Taints,
	}
	if !target.NeedsCheck() {
		return target
	}

	var machines []clusterv1.Machine
	machines, target.Problem = p.Machines(ctx, r.management)
	for _, m := range machines {
		if m.Status.NodeRef.IsDefined() && m.DeletionTimestamp.IsZero() {
			target.SampleNode = cmp.Or(target.SampleNode, m.Status.NodeRef.Name)
			target.DeclaredByNode[m.Status.NodeRef.Name] = allowed
		}
	}
	return target
}

// PoolTargetWithFollowers is like [Reader.PoolTarget], and adds the Nodes of the ScheduledMachines that get the pool's taints.
func (r Reader) PoolTargetWithFollowers(ctx context.Context, p pool.Pool) tolerations.Target {
	target := r.PoolTarget(ctx, p)
	if !target.NeedsCheck() || target.Problem != nil {
		return target
	}

	var hosts []situation.Situation
	hosts, target.Problem = r.listScheduledMachines(ctx, p.GetNamespace())
	for _, s := range hosts {
		followed := templates.RecordedOn(s.Machine).Pool
		follows := followed != "" && templates.Find(s.ScheduledMachine, followed, []pool.Pool{p}) != nil
		if follows && s.NodeName() != "" {
			merged, _ := taints.Merge(s.ScheduledMachine.Spec.NodeTaints, target.Declared)
			target.DeclaredByNode[s.NodeName()], _ = pool.TaintsAllowedOn(s.Machine.Labels, merged)
		}
	}
	return target
}
