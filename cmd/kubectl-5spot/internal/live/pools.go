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
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// Named finds the Machines that `kubectl 5spot explain` can describe by matching key.Name against Machine
// names and Node names. If a Machine's MachineDeployment is scaled on a schedule, Named also reads the
// ReplicasScheduled condition of that MachineDeployment.
func (r Reader) Named(ctx context.Context, key client.ObjectKey) ([]situation.Situation, error) {
	found, err := r.listMachines(ctx, key.Namespace, func(s situation.Situation) bool {
		return s.Machine.Name == key.Name || s.NodeName() == key.Name
	})
	for i := range found {
		s := &found[i]
		if s.ScheduledMachine != nil {
			s.Timezone = r.sharedTimezone(ctx, s.ScheduledMachine)
		}
		if s.Pool == nil || !s.Pool.Scheduled {
			continue
		}
		md := &clusterv1.MachineDeployment{}
		name := s.Machine.Labels[clusterv1.MachineDeploymentNameLabel]
		if err := r.management.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: name}, md); err != nil {
			return nil, wrapReadError("MachineDeployment "+name, err)
		}
		s.Pool.Replicas = conditions.Get(md, pool.ReplicasScheduledCondition)
	}
	return found, err
}

// listPoolMachines returns the Machines to which the ClusterClass variable nodeTaints or schedule applies.
func (r Reader) listPoolMachines(ctx context.Context, namespace string) ([]situation.Situation, error) {
	clusters, machines := &clusterv1.ClusterList{}, &clusterv1.MachineList{}
	if err := r.management.List(ctx, clusters, client.InNamespace(namespace)); err != nil {
		return nil, wrapReadError("Clusters", err)
	}
	if err := r.management.List(ctx, machines, client.InNamespace(namespace), client.HasLabels{clusterv1.ClusterTopologyOwnedLabel}); err != nil {
		return nil, wrapReadError("Machines", err)
	}

	byKey := index.ByKey(clusters.Items)
	var situations []situation.Situation
	for i := range machines.Items {
		machine := &machines.Items[i]
		cluster := byKey[capi.ClusterKey(machine)]
		if cluster == nil { // Clusters and Machines are listed at different times, so a Machine's Cluster may be absent.
			continue
		}
		if pool := situation.PoolOf(cluster, machine); pool != nil {
			situations = append(situations, situation.Situation{Machine: machine, Pool: pool})
		}
	}
	return situations, nil
}

// ExplainPool describes a ScheduledPool and each of its pools, with times in the zone of its schedule. If the
// user may not read the pools or their Machines, it still describes the ScheduledPool.
func (r Reader) ExplainPool(ctx context.Context, sp *v1alpha1.ScheduledPool) ([]situation.Answer, error) {
	summary := situation.ScheduledPool(sp)
	details, clusters, err := r.explainPoolSizes(ctx, sp, summary)
	switch {
	case apierrors.IsForbidden(err):
		details = []situation.Answer{{Says: "The individual pools cannot be shown.", Because: []string{err.Error()}}}
		details[0].Because = append(details[0].Because, "The manager reports: "+conditions.GetMessage(sp, v1alpha1.ReadyCondition))
	case err != nil:
		return nil, wrapReadError("the pools of ScheduledPool "+sp.Name, err)
	}

	zone := cmp.Or(r.sharedTimezone(ctx, sp), sp.Spec.Schedule.Timezone)
	outages := r.ExplainOutages(ctx, sp.Namespace, append(clusters, sp.Spec.ClusterName)...)
	return situation.InZone(zone, slices.Concat([]situation.Answer{summary}, outages, details)...), nil
}

// ExplainOutages returns a section for each of the Clusters that is unreachable.
func (r Reader) ExplainOutages(ctx context.Context, namespace string, clusters ...string) (answers []situation.Answer) {
	for _, name := range sets.List(sets.New(clusters...).Delete("")) {
		cluster, _ := inputs.ReadCluster(ctx, r.management, namespace, name) // The other sections need no permission for Clusters.
		if capi.IsUnreachable(cluster) {
			answers = append(answers, situation.Answer{Says: capi.DescribeOutage(namespace+"/"+name) + "."})
		}
	}
	return answers
}

// explainPoolSizes describes the pools of a ScheduledPool, the least healthy first, and returns their Clusters.
func (r Reader) explainPoolSizes(ctx context.Context, sp *v1alpha1.ScheduledPool, summary situation.Answer) (answers []situation.Answer, clusters []string, err error) {
	matching, controlPlanes, err := schedules.Selected(ctx, r.management, sp)
	if err != nil {
		return nil, nil, err
	}

	for _, p := range matching {
		clusters = append(clusters, p.ClusterName())
	}

	verdicts := report.VerdictsOf(sp)
	slices.SortStableFunc(matching, func(a, b pool.Pool) int { return cmp.Compare(verdicts[b.String()].Health, verdicts[a.String()].Health) })
	for _, p := range matching {
		progress, err := r.readProgress(ctx, p, sp)
		if err != nil {
			return nil, clusters, err
		}
		a := situation.PoolSize(p, progress, summary, sp)
		verdict := verdicts[p.String()]
		if len(matching) > 1 && verdict.NeedsAttention() {
			a.Says = overview.Item{Finding: verdict}.State() + ". " + a.Says
		}
		answers = append(answers, a)
	}

	if len(controlPlanes) > 0 && len(matching) > 0 { // Otherwise the summary names them.
		answers = append(answers, situation.Answer{Says: pool.DescribeControlPlanes(controlPlanes...) + "."})
	}
	return answers, clusters, nil
}

// readProgress compares a pool with its Machines. The status of a ScheduledPool has no messages for the pools that it
// only counts, so for these it also reads the provider's error, if the user may.
func (r Reader) readProgress(ctx context.Context, p pool.Pool, schedules ...*v1alpha1.ScheduledPool) (pool.Progress, error) {
	machines, err := p.Machines(ctx, r.management)
	if err != nil {
		return pool.Progress{}, err
	}

	progress, err := p.ProgressOf(ctx, r.management, machines)
	cluster, _ := inputs.ReadCluster(ctx, r.management, p.GetNamespace(), p.ClusterName()) // The rest needs no permission for Clusters.
	if capi.HasNoControlPlane(cluster) && len(schedules) > 0 {
		progress.Shortfall = "" // Only the manager knows which Nodes are Ready.
	}

	lacksMessage := slices.ContainsFunc(schedules, func(sp *v1alpha1.ScheduledPool) bool {
		report, _ := report.ReportsOf(sp).Of(p)
		return sp.Status.OmittedPools > 0 && report.Message == ""
	})
	if progress.Shortfall != "" && lacksMessage && !progress.Blocked {
		progress.Shortfall = cmp.Or(p.ExplainStart(ctx, stuck.NewExplainer(r.management, r.management), machines).Cause, progress.Shortfall)
	}
	return progress, err
}

// ExplainSchedulesOf describes a MachineDeployment or MachinePool and its ScheduledPools, which it also returns.
func (r Reader) ExplainSchedulesOf(ctx context.Context, o client.Object) ([]situation.Answer, []*v1alpha1.ScheduledPool, error) {
	p := pool.Of(o)
	schedules, err := schedules.Schedules(ctx, r.management, p)
	if err != nil {
		return nil, nil, wrapReadError("the schedules of "+p.String(), err)
	}

	progress, err := r.readProgress(ctx, p, schedules...)
	if apierrors.IsForbidden(err) {
		progress = pool.Progress{ReadyNodes: p.ReadyReplicas(), Shortfall: "Its Machines cannot be shown: " + err.Error()}
	} else if err != nil {
		return nil, nil, wrapReadError("the Machines of "+p.String(), err)
	}

	answers := []situation.Answer{situation.PoolSize(p, progress, situation.Answer{}, schedules...)}
	answers = append(answers, r.ExplainOutages(ctx, p.GetNamespace(), p.ClusterName())...)
	zone := ""
	for _, sp := range schedules {
		answers, zone = append(answers, situation.ScheduledPool(sp)), cmp.Or(zone, r.sharedTimezone(ctx, sp), sp.Spec.Schedule.Timezone)
	}

	switch {
	case p.IsControlPlane():
		answers = append(answers, situation.Answer{Says: pool.DescribeControlPlanes(p) + "."})
	case len(schedules) == 0:
		answers = append(answers, situation.Answer{Says: "No ScheduledPool matches it."})
	}
	return situation.InZone(zone, answers...), schedules, nil
}
