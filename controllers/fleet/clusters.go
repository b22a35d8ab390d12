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

package fleet

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

var clusters = prometheus.NewDesc("caap5spot_clusters",
	"Number of workload clusters by connection state: up, down or pending. If the manager needs no connection to a cluster, Cluster API's probe decides. Pending means that the cluster is not provisioned or has not been probed yet.", []string{"connection"}, nil)

// Values of the connection label.
const connectionUp, connectionDown, connectionPending = "up", "down", "pending"

// cluster is the state of a Cluster. The zero value describes one that does not exist.
type cluster struct {
	object *clusterv1.Cluster
	// connection is empty if the Cluster does not match the watch filter or is being deleted, because the manager
	// then expects no connection.
	connection string
}

func (c cluster) isDeleting() bool { return c.object != nil && !c.object.DeletionTimestamp.IsZero() }

func (c cluster) isUnreachable() bool { return c.connection == connectionDown }

func (c *Collector) probe(all []clusterv1.Cluster) map[client.ObjectKey]cluster {
	states := make(map[client.ObjectKey]cluster, len(all))
	for key, object := range index.ByKey(all) {
		state := cluster{object: object}
		if !state.isDeleting() && index.Ours(object, c.WatchFilterValue) {
			state.connection = c.connectionState(object)
		}
		states[key] = state
	}
	return states
}

func clusterMetrics(all map[client.ObjectKey]cluster) []prometheus.Metric {
	counts := map[string]int{}
	for _, c := range all {
		counts[c.connection]++
	}
	return gaugesByState(clusters, counts, []string{connectionUp, connectionDown, connectionPending})
}

// connectionState does not connect. It relies on Cluster API unless the manager has tried the Cluster, so a restart does
// not end an outage.
func (c *Collector) connectionState(object *clusterv1.Cluster) string {
	key := client.ObjectKeyFromObject(object)
	wasTried := c.Clusters.Health(key).WasTried
	isSilent := c.Clusters.Silent(key, time.Now())
	switch {
	case isSilent && !capi.ShouldAnswer(object):
		return connectionPending
	case isSilent:
		return connectionDown
	case wasTried || conditions.IsTrue(object, clusterv1.ClusterRemoteConnectionProbeCondition):
		return connectionUp
	case capi.IsUnreachable(object):
		return connectionDown
	default:
		return connectionPending
	}
}
