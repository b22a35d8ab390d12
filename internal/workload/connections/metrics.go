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

package connections

import (
	"errors"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// Cluster API's clustercache package registers these metrics when it is imported, but does not export its variables. It
// would panic if they were already registered, so this package must keep importing it for programs that use both.
var (
	connectionUp = registered(prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capi_cluster_cache_connection_up", Help: "Whether the connection to the cluster is up.",
	}, []string{"cluster_name", "cluster_namespace"}))
	lastCheck = registered(prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capi_cluster_cache_healthcheck", Help: "Result of the last clustercache healthcheck for a cluster.",
	}, []string{"cluster_name", "cluster_namespace"}))
	checks = registered(prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "capi_cluster_cache_healthchecks_total", Help: "Results of all clustercache healthchecks.",
	}, []string{"cluster_name", "cluster_namespace", "status"}))
)

// registered returns the collector that the registry has for a metric.
func registered[T prometheus.Collector](collector T) T {
	var exists prometheus.AlreadyRegisteredError
	if errors.As(metrics.Registry.Register(collector), &exists) {
		if existing, sameType := exists.ExistingCollector.(T); sameType {
			return existing
		}
	}
	return collector
}

func exportMetrics(key client.ObjectKey, isConnected bool) {
	value, result := 0.0, "error"
	if isConnected {
		value, result = 1, "success"
	}
	connectionUp.WithLabelValues(key.Name, key.Namespace).Set(value)
	lastCheck.WithLabelValues(key.Name, key.Namespace).Set(value)
	checks.WithLabelValues(key.Name, key.Namespace, result).Inc()
}

func deleteMetrics(key client.ObjectKey) {
	connectionUp.DeleteLabelValues(key.Name, key.Namespace)
	lastCheck.DeleteLabelValues(key.Name, key.Namespace)
	checks.DeleteLabelValues(key.Name, key.Namespace, "success")
	checks.DeleteLabelValues(key.Name, key.Namespace, "error")
}
