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

package report

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// This file reports the pools that one ScheduledPool cannot answer for: too many, or those of another manager.

// maxReportedPools is the number of pools that a status can name.
const maxReportedPools = maxListedPools + maxGroupedPools

func setPoolsReportedCondition(sp *v1alpha1.ScheduledPool, pools int) {
	if pools <= maxReportedPools {
		conditions.Delete(sp, pool.PoolsReportedCondition)
		return
	}
	message := fmt.Sprintf("This ScheduledPool matches %d pools, but its status can name only %d. All of them are scaled. "+
		"Divide them among several ScheduledPools that refer to one SharedSchedule", pools, maxReportedPools)
	status.Set(sp, metav1.Condition{Type: pool.PoolsReportedCondition, Status: metav1.ConditionFalse, Reason: pool.TooManyPoolsReason, Message: message})
}

// observeWatchFilter notes whether the manager's watch filter excludes the pool or its Cluster.
func (p *observedPool) observeWatchFilter(cluster *clusterv1.Cluster, filter string) {
	const problem = "%s lacks the label %s=%s, so the manager of this ScheduledPool does not %s. Add the label, or give each shard its own ScheduledPool"
	switch {
	case !index.Ours(cluster, filter):
		p.unwatched = fmt.Sprintf(problem, "Cluster "+cluster.Name, clusterv1.WatchLabel, filter, "read its Nodes")
		// The manager never connects to this Cluster. Waiting for its Nodes would report them as missing for ever.
		p.clusterIsUnwatched = true
		p.taintedNodes = nil
	case !index.Ours(p.Object, filter):
		p.unwatched = fmt.Sprintf(problem, "the pool", clusterv1.WatchLabel, filter, "scale it")
	}
}
