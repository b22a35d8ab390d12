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

package closing

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// outageLag is how long the manager must be shut out of a Cluster that Cluster API reports as reachable. Cluster API
// reports an outage only after about a minute, and can be the first to reconnect.
const outageLag = 2 * time.Minute

// handOverAtOnce returns true if the drain belongs to Cluster API from the start. The report then permits the deletion of the Machine,
// unless Cluster API would skip that drain.
func (a *attempt) handOverAtOnce(ctx context.Context) (DrainReport, bool) {
	switch a.drainer.WhoDrains(ctx, handover.RemovalOf(a.Cluster, a.Machine)) {
	case handover.ByClusterAPI:
		return a.leftToClusterAPI(), true
	case handover.AfterNodeLookup:
		obstacle := "Cluster API has not found the Node yet, and would skip the pre-drain hook and the drain: check the connection to Cluster " + a.Cluster.Name
		return a.judge(findings{DrainReport: DrainReport{Obstacle: obstacle, RetryAfter: PollInterval}}), true
	default:
		return DrainReport{}, false
	}
}

// handOverIfCutOff returns the report of the attempt, unless only Cluster API has access to the Node.
func (a *attempt) handOverIfCutOff(ctx context.Context, report DrainReport, result workload.Result) DrainReport {
	if report.Postponed {
		return report
	}

	shutOutSince := a.memory.noteAccess(a.drainer.isShutOut(ctx, a.Cluster, result), a.Now)
	endsWithoutDrain := report.IsOver && result.Failed() && report.Progress.Stop.Deadline.IsZero()
	removal := handover.RemovalOf(a.Cluster, a.Machine)
	removal.IsCutOff = isCutOff(a.Cluster, shutOutSince, a.Now, endsWithoutDrain)
	if !removal.IsCutOff || a.drainer.WhoDrains(ctx, removal) != handover.ByClusterAPI {
		return report
	}

	left := a.leftToClusterAPI()
	left.LostWork = report.LostWork
	left.Handover = describeHandover(a.Machine, report.Obstacle)
	return left
}

func (a *attempt) leftToClusterAPI() DrainReport {
	return DrainReport{IsOver: true, IsLeftToClusterAPI: true, Progress: shutdown.DrainOf(a.Machine)}
}

// isShutOut reports whether an attempt has failed because the manager cannot use the kubeconfig, or is denied access. An outage
// does not count, because a drain that Cluster API has taken over cannot be cancelled. Cluster API's probe does not rule an
// outage out: it succeeds without etcd.
func (d *Drainer) isShutOut(ctx context.Context, cluster *clusterv1.Cluster, result workload.Result) bool {
	key := client.ObjectKeyFromObject(cluster)
	health := d.Nodes.Clusters.Health(key)
	switch {
	case !result.Failed():
		return false
	case apierrors.IsForbidden(result.Err), health.Cause.IsDenial():
		return true
	case !health.IsDown:
		return false
	}

	_, err := d.Nodes.Clusters.LoadKubeconfig(ctx, key)
	return err != nil
}

// isCutOff reports whether Cluster API has reached a Cluster for long enough while the manager was shut out. With
// endsWithoutDrain, it needs no such proof: the Machine is deleted anyway, so Cluster API's attempt can only save Pods.
func isCutOff(cluster *clusterv1.Cluster, shutOutSince, now time.Time, endsWithoutDrain bool) bool {
	switch {
	case !conditions.IsTrue(cluster, clusterv1.ClusterRemoteConnectionProbeCondition):
		return false
	case endsWithoutDrain:
		return true
	case shutOutSince.IsZero():
		return false
	}

	reachableSince := conditions.GetLastTransitionTime(cluster, clusterv1.ClusterRemoteConnectionProbeCondition).Time
	return min(now.Sub(shutOutSince), now.Sub(reachableSince)) >= outageLag
}

func describeHandover(machine *clusterv1.Machine, cause string) string {
	return "The manager cannot drain the Node of Machine " + machine.Name + ", so Cluster API drains it. That drain continues even if a window opens. " + cause
}
