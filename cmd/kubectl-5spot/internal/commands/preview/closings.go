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

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// addClosings adds the next closing to each result, as it would be after the files are applied. It returns that of each
// Cluster, which the text shows once for all results. A preview of another time or of other pools has none.
func (r *previewRun) addClosings(ctx context.Context) []nextclosing.Report {
	if r.clusterErr != nil || r.at != "" || r.onlyUnscheduled || len(r.objects) == 0 {
		return nil
	}

	groups := lists.Map(r.objects, func(o client.Object) []client.Object { return []client.Object{o} })
	closings := r.management.After(live.Pending{ScheduledPools: r.unapplied, Shared: r.shared}).Foresee(ctx, groups, r.started)
	for i, result := range r.results {
		result.NextClosing = closings.ByGroup[i]
	}
	return closings.ByCluster
}
