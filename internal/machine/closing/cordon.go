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
	"cmp"
	"context"
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// cordonPatience is how long a drain silently waits for its cordon. Hundreds of Nodes can wait for theirs at once.
const cordonPatience = time.Minute

// requireCordon keeps the later steps from running until controllers/nodes has cordoned the Node. An evicted Pod could otherwise
// return to it.
func (a *attempt) requireCordon(context.Context) error {
	if a.Skips.Pods || shutdown.DrainOf(a.Machine).Cordon().IsOn(a.visit.node) {
		return nil
	}

	a.memory.cordonedSince = time.Time{}
	return obstacle{fmt.Errorf("no Pod is evicted until the manager has cordoned Node %s", a.visit.node.Name)}
}

// NeedsCordon reports whether the manager evicts the Pods of a Machine whose drain has started.
func NeedsCordon(ctx context.Context, c handover.ClusterAPI, cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	return !SkipsOf(machine, v1alpha1.EmergencyReclaimEvent).Pods && c.WhoDrains(ctx, handover.RemovalOf(cluster, machine)) == handover.ByManager
}

// awaitsCordon reports whether an attempt would be too early, because the cached Node has only just been found uncordoned.
// It notes the cordon before the attempt waits for a worker, so that the waiting drains can share a list of Pods.
func (a *attempt) awaitsCordon() bool {
	memory := a.memory
	match, _ := a.drainer.Nodes.Find(a.Machine) // The attempt reports an error.
	switch {
	case a.Skips.Pods || match.Link < capi.Likely:
		memory.uncordonedSince = time.Time{}
		return false
	case shutdown.DrainOf(a.Machine).Cordon().IsOn(match.Node):
		memory.uncordonedSince, memory.cordonedSince = time.Time{}, cmp.Or(memory.cordonedSince, time.Now())
		return false
	}

	memory.uncordonedSince, memory.cordonedSince = cmp.Or(memory.uncordonedSince, a.Now), time.Time{}
	return a.Now.Sub(memory.uncordonedSince) < cordonPatience
}
