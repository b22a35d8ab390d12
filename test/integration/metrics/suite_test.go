//go:build periodic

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

// Package metrics_test scrapes the manager with a real Prometheus, configured from templates/metrics. It checks
// that the metrics reference is complete, every dashboard query returns data, and alerts fire and resolve.
//
// Aether's guard and agent run in the test process, because they need no real node to export metrics.
package metrics_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/prometheus"
)

var (
	ctx context.Context
	env *environment.Environment
	// workload is the cluster that has Aether.
	workload *environment.Workload
	// metrics holds the metrics port of each program. objects is the port of kube-state-metrics.
	metrics struct{ manager, guard, agent, objects *ports.Port }
	server  *prometheus.Server
)

func TestMetrics(t *testing.T) { expectations.Run(t, "Metrics") }

var _ = BeforeSuite(func() {
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)

	reserved, err := ports.ReserveN(4)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(ports.Release(reserved...)).To(Succeed()) })
	metrics.manager, metrics.guard, metrics.agent, metrics.objects = reserved[0], reserved[1], reserved[2], reserved[3]

	// kube-controller-manager aggregates the manager's roles.
	ctx, env = expectations.Start(environment.Options{ControllerManager: true, CoreUnlimited: true})
	workload, err = env.AddWorkload(ctx, "one", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	startManager()
	startKubeStateMetrics()
	installAether()
	startPrometheus()
	startGuard()
	startAgent()
	generateActivity()
})

var _ = Describe("The metrics", Ordered, ContinueOnFailure, func() {
	It("of the manager require authorization", access)
	It("are readable by Prometheus with the documented RBAC permissions", expectDocumentedRBACWorks)
	It("are readable through the shipped PodMonitors", monitors)
	It("are the only targets of the scrape configuration", scraped)
	It("match the metrics reference", catalogue)
	It("return data for every dashboard query", queryAllPanels)
	It("fire alerts that name the objects with a missing Node or an undeleted host", outcomeAlerts)
	It("count the waste of a pool that was left on", poolLeftOn)
	It("fire and resolve alerts", alerts)
})
