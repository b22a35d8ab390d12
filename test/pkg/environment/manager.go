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

package environment

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/extension"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// ManagerOptions configures the in-process manager.
type ManagerOptions struct {
	// Clock is used to evaluate schedules and, if it can create timers, for requeue delays. It defaults to the
	// real clock.
	Clock clock.PassiveClock
	// PoolSettlingTime defaults to zero, so that tests need not wait after they edit a schedule.
	PoolSettlingTime time.Duration
	// MetricsAddress is the host and port on which metrics are served without TLS. By default, they are not served.
	MetricsAddress string
	// LeaderElection enables leader election, with the same Lease as an installed manager.
	LeaderElection bool
	// OnUnexpectedExit, if set, is called with the error when the manager exits unexpectedly. If it returns true, a new
	// manager starts, as in a Deployment.
	OnUnexpectedExit func(error) (restart bool)
}

// ShortSettlingTime is the pool settling time for suites that run in real time. It is not zero, so that those suites
// also exercise the wait that follows an edit of a schedule.
const ShortSettlingTime = 2 * time.Second

// ShortSettlingFlag returns the flag that gives a manager process the ShortSettlingTime.
func ShortSettlingFlag() string { return "--pool-settling-time=" + ShortSettlingTime.String() }

// ManagerAgent is the user agent prefix of each manager that StartManager runs.
const ManagerAgent = "5spot-in-process"

// LeaseName is the name of the Lease that the leader holds.
const LeaseName = "controller-leader-election-caap5spot"

// IsLeaseLost reports whether a manager has exited because it lost its Lease. controller-runtime does not export that error.
func IsLeaseLost(err error) bool {
	return err != nil && strings.Contains(err.Error(), "leader election lost")
}

var managers atomic.Int64

// StartManager runs this provider's manager in this process, with the RBAC permissions of a real installation.
// stop waits for the manager to exit and is idempotent.
func (e *Environment) StartManager(options ManagerOptions) (stop func() error, err error) {
	extensionOptions, release, err := ExtensionOptions()
	if err != nil {
		return nil, fmt.Errorf("preparing the runtime extension: %w", err)
	}
	e.onStop(release)

	ctx, cancel := context.WithCancel(e.ctx)
	newManager := func() (run func() error, err error) { return e.newManager(ctx, options, extensionOptions) }
	run, err := newManager()
	if err != nil {
		cancel()
		return nil, err
	}

	ended := make(chan error, 1)
	go func() {
		err := run()
		for ctx.Err() == nil && options.OnUnexpectedExit != nil && options.OnUnexpectedExit(err) {
			err = restartManager(ctx, newManager)
		}
		ended <- err
	}()
	stop = sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	e.onStop(stop)
	return stop, nil
}

// restartManager runs a new manager until it exits. It retries the setup, because the outage that ended the previous
// manager may not be over.
func restartManager(ctx context.Context, newManager func() (run func() error, err error)) error {
	var run func() error
	var setupErr error
	err := wait.PollUntilContextTimeout(ctx, time.Second, timeouts.Suite, true, func(context.Context) (bool, error) {
		run, setupErr = newManager()
		return setupErr == nil, nil
	})
	switch {
	case err == nil:
		return run()
	case ctx.Err() != nil:
		return nil
	default:
		return fmt.Errorf("restarting the manager: %w", setupErr)
	}
}

// newManager sets up a manager. run starts it, and returns when ctx is canceled or the manager fails.
func (e *Environment) newManager(ctx context.Context, options ManagerOptions, extensionOptions extension.Options) (run func() error, err error) {
	cfg, err := e.ManagerConfig()
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%s-%d", ManagerAgent, managers.Add(1))
	cfg.UserAgent = name
	managerOptions := controllers.ManagerOptions(name, e.watchNamespace, 10*time.Minute)
	managerOptions.Metrics = metricsserver.Options{BindAddress: "0"}
	managerOptions.LeaderElection = options.LeaderElection
	managerOptions.LeaderElectionNamespace = config.Namespace
	managerOptions.LeaderElectionID = LeaseName
	// These are twice the defaults, so that a manager seldom loses its Lease on a busy machine.
	managerOptions.LeaseDuration = new(30 * time.Second)
	managerOptions.RenewDeadline = new(20 * time.Second)
	mgr, err := ctrl.NewManager(cfg, managerOptions)
	if err != nil {
		return nil, fmt.Errorf("creating the manager: %w", err)
	}

	controllerOptions := controllers.Options{
		Name:                          name,
		Extension:                     extensionOptions,
		Clock:                         options.Clock,
		ScheduledMachineConcurrency:   10,
		NodeTaintsConcurrency:         10,
		AetherAddonConcurrency:        10,
		AetherInstallationConcurrency: 10,
		ClusterCacheConcurrency:       10,
		ClusterCacheClientQPS:         1000,
		ClusterCacheClientBurst:       2000,
		PoolSettlingTime:              &options.PoolSettlingTime,
		SkipNameValidation:            true,
	}
	registry := prometheus.NewRegistry()
	if options.MetricsAddress != "" {
		controllerOptions.Metrics = registry
	}
	ctx, cancel := context.WithCancel(ctx)
	if err := controllers.Setup(ctx, mgr, controllerOptions); err != nil {
		cancel()
		return nil, err
	}

	return func() error {
		defer cancel()
		if options.MetricsAddress != "" {
			stop, err := serveMetrics(ctx, options.MetricsAddress, registry)
			if err != nil {
				return err
			}
			defer stop()
		}
		return mgr.Start(ctx)
	}, nil
}

// serveMetrics serves the metrics of this process and of one manager. The server of controller-runtime does not suit a
// restart: it has only the global registry, and a manager that has lost its Lease returns before the port is free.
func serveMetrics(ctx context.Context, address string, manager prometheus.Gatherer) (stop func(), err error) {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("serving the metrics: %w", err)
	}

	server := &http.Server{
		Handler:           promhttp.HandlerFor(prometheus.Gatherers{metrics.Registry, manager}, promhttp.HandlerOpts{}),
		ReadHeaderTimeout: timeouts.Unit,
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // Serve always returns an error.
	return func() {
		_ = server.Close()
		serving.Wait()
	}, nil
}

// startHostProvider runs the host provider in this process, for one namespace or for all.
func (e *Environment) startHostProvider(namespace string) error {
	mgr, err := infrastructure.NewManager(e.Management.Config(), infrastructure.Options{Backend: e.backends(), Namespace: namespace})
	if err != nil {
		return fmt.Errorf("creating the host provider: %w", err)
	}
	ctx, cancel := context.WithCancel(e.ctx)
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	e.onStop(func() error {
		cancel()
		return <-ended
	})
	return nil
}

// managerBinary builds the manager from the current sources, once per process, and returns its path.
var managerBinary = sync.OnceValues(func() (string, error) {
	dir, err := binaries.Ensure(context.Background(), os.Stderr, binaries.Manager)
	return dir.Path(binaries.Manager), err
})

// StartManagerProcess runs this provider's manager as a separate process. cfg configures its access to the
// management cluster, for example through a proxy, and defaults to ManagerConfig. Pools have no settling time
// unless args sets one.
func (e *Environment) StartManagerProcess(ctx context.Context, cfg *rest.Config, args ...string) (*process.Process, error) {
	path, err := managerBinary()
	if err != nil {
		return nil, err
	}
	return e.StartManagerBinary(ctx, path, cfg, append([]string{"--pool-settling-time=0s"}, args...)...)
}

// StartManagerBinary is like StartManagerProcess, but runs the manager binary at path.
func (e *Environment) StartManagerBinary(ctx context.Context, path string, cfg *rest.Config, args ...string) (*process.Process, error) {
	if cfg == nil {
		var err error
		if cfg, err = e.ManagerConfig(); err != nil {
			return nil, err
		}
	}
	dir, err := workdir.New("manager")
	if err != nil {
		return nil, err
	}
	kubeconfig, err := e.Management.Kubeconfig(cfg)
	if err != nil {
		return nil, err
	}
	file, err := dir.WriteFile("kubeconfig", kubeconfig)
	if err != nil {
		return nil, err
	}
	p, err := process.Start(ctx, process.Spec{
		Name: "manager", Path: path, LogDir: dir.Path(), Env: e.ManagerEnv,
		Args: append([]string{"--kubeconfig", file, "--health-addr=127.0.0.1:0", "--diagnostics-address=0", "--namespace=" + e.watchNamespace}, args...),
	})
	if err != nil {
		return nil, errors.Join(err, dir.Close())
	}
	e.onStop(func() error { return errors.Join(p.Stop(), dir.Close()) })
	return p, nil
}
