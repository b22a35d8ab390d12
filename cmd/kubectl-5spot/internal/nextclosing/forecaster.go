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
	"cmp"
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Source gives access to one Cluster. Its clients and functions must send each request only once.
type Source struct {
	Management client.Reader
	// Workload is nil if ConnectionErr is set.
	Workload      client.Client
	ConnectionErr error
	// PodsOn lists the Pods of a Node, and AllPods those of the cluster.
	PodsOn  func(node string) ([]corev1.Pod, error)
	AllPods func() ([]corev1.Pod, error)
	// Plans returns the next closings of all ScheduledMachines and pools of the Cluster.
	Plans func() []Plan
}

// Forecaster foresees the closings of one Cluster. It reads the other closings, and the Pods of other Nodes, only if a
// finding depends on them.
type Forecaster struct {
	source Source
	reads  closing.SharedReads

	nodes    memo.Cache[struct{}, map[string]*corev1.Node]
	budgets  memo.Cache[struct{}, budgetIndex]
	volumes  memo.Cache[struct{}, eviction.Volumes]
	drains   memo.Cache[string, closing.Foreseen]
	nights   memo.Cache[int64, *night]
	webhooks memo.Cache[int64, []Finding]
	// volumesDenied is set once the list of PersistentVolumes has been forbidden. Like the manager, the forecast then
	// continues without them.
	volumesDenied error
}

// NewForecaster sends no request.
func NewForecaster(source Source) *Forecaster { return &Forecaster{source: source} }

// Report foresees at least one closing. After an error, the report still has the Nodes that need no choice.
func (f *Forecaster) Report(ctx context.Context, plans []Plan) Report {
	report := Report{Cluster: plans[0].Cluster.Name}
	nodes, err := f.readNodes(ctx)

	var verdicts []verdict
	var lastDrain time.Time
	for _, plan := range plans {
		leaving, choiceErr := f.choose(ctx, plan)
		err = cmp.Or(err, choiceErr)
		if leaving == nil {
			report.Undecided = append(report.Undecided, Undecided{Pool: plan.Owner, Nodes: plan.surplus, DrainTime: plan.Drain})
		}

		for _, machine := range leaving {
			if !hasRunningNode(*machine) {
				continue
			}
			report.Nodes = append(report.Nodes, plan.describe(machine, nodes[machine.Status.NodeRef.Name]))
			lastDrain = instants.Latest(lastDrain, plan.Drain)
			if err == nil {
				var found []verdict
				found, err = f.judgeNode(ctx, plan, machine)
				verdicts = append(verdicts, found...)
			}
		}
	}

	harmful := lists.Filter(verdicts, func(v verdict) bool { return v.effect != "" })
	report.Findings, report.HarmlessPods = groupByWorkload(harmful), len(verdicts)-len(harmful)
	if err == nil && len(report.Nodes) > 0 {
		var webhooks []Finding
		webhooks, err = f.webhooks.Get(lastDrain.Unix(), func() ([]Finding, error) { return f.findWebhooks(ctx, lastDrain) })
		report.Findings = append(report.Findings, webhooks...)
	}

	slices.SortFunc(report.Findings, compareFindings)
	slices.SortFunc(report.Nodes, func(a, b Node) int { return cmp.Or(a.DrainTime.Compare(b.DrainTime), cmp.Compare(a.Name, b.Name)) })
	if err := cmp.Or(err, f.volumesDenied); err != nil {
		report.NotChecked = err.Error()
	}
	return report
}

// describe returns the times of a Machine's removal. node may be nil.
func (p Plan) describe(machine *clusterv1.Machine, node *corev1.Node) Node {
	start, latestStart := p.Drain, p.Drain.Add(p.longestChoice)
	if started := shutdown.DrainOf(machine).Started; !started.IsZero() && started.Before(start) {
		start = started.In(start.Location())
		latestStart = start
	}

	mayHaveVolumes := node == nil || len(node.Status.VolumesAttached) > 0
	return Node{
		Name: machine.Status.NodeRef.Name, Machine: machine.Name, DrainTime: start.Truncate(time.Second),
		DeletedBy: p.timeoutsOf(machine).LatestEnd(latestStart.Truncate(time.Second), mayHaveVolumes),
	}
}

func (f *Forecaster) readNodes(ctx context.Context) (map[string]*corev1.Node, error) {
	return f.nodes.Get(struct{}{}, func() (map[string]*corev1.Node, error) {
		list := &corev1.NodeList{}
		if err := f.list(ctx, list); err != nil {
			return nil, err
		}

		byName := map[string]*corev1.Node{}
		for i := range list.Items {
			byName[list.Items[i].Name] = &list.Items[i]
		}
		return byName, nil
	})
}

func (f *Forecaster) list(ctx context.Context, list client.ObjectList) error {
	if f.source.ConnectionErr != nil {
		return f.source.ConnectionErr
	}
	return f.source.Workload.List(ctx, list, client.UnsafeDisableDeepCopy)
}

// choose returns the Machines that a closing removes, or nil if they are unknown.
func (f *Forecaster) choose(ctx context.Context, plan Plan) ([]*clusterv1.Machine, error) {
	var running []*clusterv1.Machine
	for i := range plan.machines {
		if plan.machines[i].DeletionTimestamp.IsZero() {
			running = append(running, &plan.machines[i])
		}
	}
	if plan.surplus == len(running) {
		return running, nil
	}
	if plan.pool.IsMachinePool() {
		return nil, nil
	}

	nodes, err := f.readNodes(ctx)
	if err != nil {
		return nil, err
	}
	work := map[string]decide.Work{}
	for _, machine := range running {
		if work[machine.Status.NodeRef.Name], err = f.countWork(ctx, plan, machine); err != nil {
			return nil, err
		}
	}
	return decide.Foresee(plan.pool, plan.machines, nodes, work, plan.countsEarly)[:plan.surplus], nil
}

func (f *Forecaster) countWork(ctx context.Context, plan Plan, machine *clusterv1.Machine) (decide.Work, error) {
	pods, err := f.drainOf(ctx, plan, machine)
	budgets, budgetsErr := f.readBudgets(ctx)
	judge, volumesErr := f.judgeFor(ctx, plan, pods)

	work := slices.Concat(pods.Evicted, pods.Awaited)
	judge.Budgets = budgets.ofAny(work...)
	return decide.Work{Pods: int32(len(work)), Effects: judge.Tally(work, pods.Skipped)}, cmp.Or(err, budgetsErr, volumesErr)
}

// judgeFor returns a Judge without budgets. It lists the PersistentVolumes only if the Pods need them.
func (f *Forecaster) judgeFor(ctx context.Context, plan Plan, pods closing.Foreseen) (judge eviction.Judge, err error) {
	judge.Now = plan.Drain
	if !slices.ContainsFunc(slices.Concat(pods.Evicted, pods.Awaited, pods.Skipped), eviction.NeedsVolumes) {
		return judge, nil
	}

	judge.Volumes, err = f.volumes.Get(struct{}{}, func() (eviction.Volumes, error) {
		list := &corev1.PersistentVolumeList{}
		err := f.list(ctx, list)
		if apierrors.IsForbidden(err) {
			f.volumesDenied = err
			return eviction.Volumes{}, nil
		}
		return eviction.VolumesByClaim(list.Items), err
	})
	return judge, err
}

func (f *Forecaster) drainOf(ctx context.Context, plan Plan, machine *clusterv1.Machine) (closing.Foreseen, error) {
	return f.drains.Get(machine.Name, func() (closing.Foreseen, error) {
		if !hasRunningNode(*machine) {
			return closing.Foreseen{}, nil
		}

		pods, err := f.source.PodsOn(machine.Status.NodeRef.Name)
		if err != nil {
			return closing.Foreseen{}, err
		}
		return f.reads.Foresee(ctx, f.source.Management, f.source.Workload, plan.Cluster, machine, pods)
	})
}
