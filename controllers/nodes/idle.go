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

package nodes

import (
	"cmp"
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// idlePollInterval is the interval between checks of whether a Node is idle. The first check also waits this
// long after the Node is tainted against new Pods, because the scheduler may have just selected the Node for
// a Pod.
const idlePollInterval = 10 * time.Second

// maxAgeOfIdleNode limits the age of a list that shows an idle Node. It is still newer than the bindings that the taint has missed.
const maxAgeOfIdleNode = idlePollInterval - earlyPodsDelay

// lastPodsInterval is the interval between counts of the Pods that have outlasted a drain. It is shorter than the time in
// which a volume detaches, so that the end of the last Pod is seen before its host is deleted.
const lastPodsInterval = 3 * time.Second

// Find the Pods that Cluster API's drain skips, so that shutdownWhenIdle does not wait for them.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedrainrules,verbs=list

// countWork counts the Pods that keep a Node from being idle. A Node that only its name links to the Machine is counted
// although it is not closed.
func (k *Keeper) countWork(ctx context.Context, req reconcile.Request, in decide.Input, s decide.Snapshot) (r report.Shutdown) {
	r.Result = workload.Result{Outcome: workload.Done, RetryAfter: idlePollInterval}
	if !in.Machine.DeletionTimestamp.IsZero() {
		r.RetryAfter = lastPodsInterval
	}

	node := cmp.Or(s.Node, s.Likely, s.Unlinked)
	if node == nil {
		r.Pods = new(int32(0))
		return r
	}

	added, _ := taints.Closed(node, in.ClosingTaint)
	if closedFor := in.ScheduleTime.Sub(added); in.Closing == decide.Add && closedFor < idlePollInterval {
		r.RetryAfter -= closedFor
		return r
	}

	var pods []string
	listed := k.DoLive(ctx, req, in.Cluster, func(ctx context.Context, live client.Client) (err error) {
		pods, r.Effects, err = k.readWork(ctx, live, in, node.Name)
		return err
	})
	if listed.Outcome != workload.Done {
		return report.Shutdown{Result: listed}
	}

	r.Pods = new(int32(len(pods)))
	r.Example = cmp.Or(pods...) // Always the same Pod, to avoid a status write on every check.
	r.Protected = shutdown.IsProtected(node)
	return r
}

// readWork returns the sorted names of the Pods that count as work, and the effects of a closing if the input asks for them.
func (k *Keeper) readWork(ctx context.Context, live client.Client, in decide.Input, node string) ([]string, eviction.Tally, error) {
	if in.JudgesWork {
		return k.reads.JudgeWork(ctx, k.APIReader, live, in.Cluster, in.Machine, node)
	}

	pods, err := k.reads.ListWork(ctx, k.APIReader, live, in.Cluster, in.Machine, node, time.Now().Add(-maxAgeOfIdleNode))
	return pods, eviction.Tally{}, err
}
