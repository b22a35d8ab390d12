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

// Command clockedmanager runs the provider's controllers with a clock that a benchmark can move. Its settings are the
// defaults of the real manager.
//
// Its diagnostics address serves POST /clock?advance=DURATION, which responds with the new time.
package main

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"time"

	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

const name = "cluster-api-addon-provider-5spot-manager"

var (
	namespace          = flag.String("namespace", "", "Reconcile only objects in this namespace")
	healthAddress      = flag.String("health-addr", "0", "Address of the health endpoints")
	diagnosticsAddress = flag.String("diagnostics-address", "0", "Address of the metrics and the clock")
	profilerAddress    = flag.String("profiler-address", "", "Address of the profiler")
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "clockedmanager:", err)
		os.Exit(1)
	}
}

func run() error {
	klog.InitFlags(nil)
	if err := flag.Set("v", "2"); err != nil {
		return err
	}
	flag.Parse()
	ctrl.SetLogger(klog.Background())
	if err := aether.UseCompactSchema(); err != nil {
		return err
	}
	config, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	config.QPS = 500
	config.Burst = 1000

	clock := &environment.Clock{}
	options := controllers.ManagerOptions(name, *namespace, 10*time.Minute)
	options.HealthProbeBindAddress = *healthAddress
	options.PprofBindAddress = *profilerAddress
	options.Metrics.BindAddress = *diagnosticsAddress
	options.Metrics.ExtraHandlers = map[string]http.Handler{"POST /clock": advance(clock)}
	mgr, err := ctrl.NewManager(config, options)
	if err != nil {
		return err
	}
	ctx := ctrl.SetupSignalHandler()
	if err := controllers.Setup(ctx, mgr, controllers.Options{
		Name:                          name,
		Clock:                         clock,
		Metrics:                       metrics.Registry,
		ScheduledMachineConcurrency:   60,
		NodeTaintsConcurrency:         20,
		AetherAddonConcurrency:        10,
		AetherInstallationConcurrency: 20,
		ClusterCacheConcurrency:       100,
		ClusterCacheClientQPS:         100,
		ClusterCacheClientBurst:       200,
	}); err != nil {
		return err
	}
	return mgr.Start(ctx)
}

func advance(clock *environment.Clock) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		by, err := time.ParseDuration(r.URL.Query().Get("advance"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		clock.Jump(clock.Now().Add(by))
		fmt.Fprint(w, clock.Now().Format(time.RFC3339Nano))
	}
}
