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

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

// scrapeMetrics measures the CPU time to sample and scrape the metrics of n objects in 200 Clusters. Half of the
// objects are ScheduledMachines, and half are pools of two Machines.
func scrapeMetrics(ctx context.Context, n int) ([]row, error) {
	m, err := runningFleet(ctx, n)
	if err != nil {
		return nil, err
	}
	m.Collector.OmitObjectNames = true // Export few series, so that the first two rows measure only the sampling.
	edited := m.AddCluster("edited")
	rows := []row{
		timeRepeatedly(func() { m.Sample() }).medianRow(fmt.Sprintf("CPU time of one sample of %d objects", n)),
		timeRepeatedly(func() { m.Apply(edited); m.Sample() }).medianRow("CPU time of one sample that evaluates all schedules"),
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(m.Collector)
	handler := promhttp.HandlerFor(registry, promhttp.HandlerOpts{})
	for _, mode := range []string{"with", "without"} {
		m.Collector.OmitObjectNames = mode == "without"
		series, err := m.Sample().Series()
		if err != nil {
			return nil, err
		}
		took := timeRepeatedly(func() {
			handler.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/metrics", nil))
		})
		rows = append(rows, took.medianRow(fmt.Sprintf("CPU time of one scrape %s object names (%d series)", mode, len(series))))
	}
	return rows, nil
}

func runningFleet(ctx context.Context, n int) (*fleetmodel.Model, error) {
	m, err := fleetmodel.New(ctx)
	if err != nil {
		return nil, err
	}
	clusters := make([]*clusterv1.Cluster, 200)
	for i := range clusters {
		clusters[i] = m.AddCluster(fmt.Sprint("cluster-", i))
	}
	for i := range n / 2 {
		m.AddMachine(clusters[i%len(clusters)], fmt.Sprint("machine-", i))
		m.AddPool(clusters[i%len(clusters)], poolName(i), 2)
	}
	for _, timeOfDay := range []time.Duration{8 * time.Hour, 9 * time.Hour} {
		m.Clock.SetTime(fleetmodel.Monday.Add(timeOfDay))
		err = errors.Join(err, m.Reconcile())
	}
	return m, err
}

func timeRepeatedly(do func()) durations {
	took := make(durations, 15)
	for i := range took {
		began := ownCPUTime()
		do()
		took[i] = ownCPUTime() - began
	}
	return took
}

// ownCPUTime returns the CPU time of this process, which includes garbage collection.
func ownCPUTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // It fails only for invalid arguments.
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
