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

package workload

import (
	"context"
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/rest"
	clientmetrics "k8s.io/client-go/tools/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// NodeWrites counts the requests that changed the declared taints or the shutdown taints of a Node.
// It does not increase in the steady state.
var NodeWrites = prometheus.NewCounterVec(prometheus.CounterOpts{
	Namespace: "caap5spot",
	Name:      "node_writes_total",
	Help:      "Number of writes of declared taints and shutdown taints to Nodes. A write that only holds, gates or opens a Node is not counted. The reason label is 'added', 'updated' or 'removed' if a write made that change to taints, and 'several' if it made more than one kind of change. It is 'record' if a write changed only the annotation that lists the taints this provider owns.",
}, []string{"reason"})

func init() {
	metrics.Registry.MustRegister(NodeWrites)
	for _, reason := range []string{"added", "updated", "removed", "several", "record"} {
		NodeWrites.WithLabelValues(reason) // Export each series at zero, so that rate() sees the first write.
	}
}

// CountRequestsTogether gives the requests to all workload clusters one host label in rest_client_requests_total.
// Otherwise each deleted Cluster would leave series until the manager restarts. Call it before the first request.
func CountRequestsTogether(management *rest.Config) error {
	server, _, err := rest.DefaultServerUrlFor(management)
	if err != nil {
		return fmt.Errorf("reading the address of the management cluster: %w", err)
	}
	clientmetrics.RequestResult = requestCounter{ResultMetric: clientmetrics.RequestResult, managementHost: server.Host}
	return nil
}

type requestCounter struct {
	clientmetrics.ResultMetric
	managementHost string
}

func (r requestCounter) Increment(ctx context.Context, code, method, host string) {
	if host != r.managementHost {
		host = "workload-clusters"
	}
	r.ResultMetric.Increment(ctx, code, method, host)
}
