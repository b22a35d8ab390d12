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

// Package capi runs Cluster API's real core manager and, optionally, its other providers against a test
// control plane.
//
// Each manager runs as a local process instead of a Deployment. The harness issues its webhook certificate, and
// points the admission and conversion webhooks of the upstream kustomization to its loopback port. CRDs, labels,
// webhooks, controllers and defaults are otherwise unchanged.
package capi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// User is the name under which the core manager appears in the audit log.
const User = string(binaries.CAPICore)

// Options configures a manager. The zero value uses Cluster API's defaults.
type Options struct {
	// FeatureGates enables or disables feature gates. Other gates keep their defaults.
	FeatureGates map[string]bool
	// Unlimited removes the limit of one reconcile per object per second, which speeds up suites. Do not use it
	// with MachineSets: the manager also stops waiting for its cache after writes, and deletes the objects of new
	// Machines as orphans.
	Unlimited bool
	// Lean installs only v1beta2 of each CRD, without descriptions. This saves converting every write to the other
	// versions.
	Lean bool
	// Proxy is the URL of an HTTP proxy through which the manager reaches the cluster's Services. Without it,
	// Services are unreachable.
	Proxy string
	// ExtraArgs are appended to the manager's command line.
	ExtraArgs []string
	// Out receives build progress. It defaults to os.Stderr.
	Out io.Writer
}

// Manager is a running manager.
type Manager struct {
	program  program
	spec     process.Spec
	process  *process.Process
	work     *workdir.Dir
	reserved []*ports.Port

	stopped  chan struct{}
	stopOnce sync.Once
	stopErr  error
}

// program describes how to run one of Cluster API's managers.
type program struct {
	// binary is the executable, and also the manager's user name in the audit log.
	binary binaries.Name
	// components returns the manager's CRDs and webhook configurations. The result may be shared, so use load to get a
	// copy.
	components func() (*components, error)
	args       []string
	// env, if set, returns environment variables for the given work directory.
	env func(dir string) []string
	// checkWebhooks returns nil once the manager's webhooks admit an object.
	checkWebhooks func(context.Context, client.Client) error
}

var core = program{
	binary: binaries.CAPICore, components: renderCore, checkWebhooks: admitCluster,
	// The default of 100 overloads an API server with few cores. Cluster API's caches then lag and most of its
	// patches conflict.
	args: []string{"--machine-concurrency=10"},
}

// Install installs only Cluster API's CRDs, for suites that need no controllers. They have a single version, as
// with Options.Lean, because no conversion webhook runs.
func Install(ctx context.Context, cfg *rest.Config) error {
	components, err := core.load()
	if err != nil {
		return err
	}
	components.lean()
	return crds.Install(ctx, cfg, components.crds...)
}

// Start installs Cluster API's CRDs and webhooks, starts the core manager, and waits until the webhooks admit a
// Cluster. The manager runs until Stop is called, ctx is done or this process exits. The webhook configurations
// remain after Stop, as they do in an outage.
func Start(ctx context.Context, cp *controlplane.ControlPlane, options Options) (*Manager, error) {
	return core.start(ctx, cp, options)
}

func (p program) start(ctx context.Context, cp *controlplane.ControlPlane, options Options) (_ *Manager, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("starting %s on %s: %w", p.binary, cp.Name(), err)
		}
	}()
	if options.Out == nil {
		options.Out = os.Stderr
	}
	bin, err := binaries.Ensure(ctx, options.Out, p.binary)
	if err != nil {
		return nil, err
	}
	m := &Manager{program: p, stopped: make(chan struct{})}
	defer func() {
		if err != nil {
			err = errors.Join(err, m.Stop())
		}
	}()
	if m.work, err = workdir.New(string(p.binary)); err != nil {
		return nil, err
	}
	if m.reserved, err = ports.ReserveN(2); err != nil {
		return nil, err
	}
	webhook, health := m.reserved[0], m.reserved[1]

	ca, err := m.writeCertificate()
	if err != nil {
		return nil, err
	}
	kubeconfig, err := m.writeKubeconfig(cp)
	if err != nil {
		return nil, err
	}
	components, err := p.load()
	if err != nil {
		return nil, err
	}
	if options.Lean {
		components.lean()
	}
	components.pointTo("https://"+webhook.Address(), ca.Cert)
	// Install the CRDs first, because the manager watches them at startup. Install the webhooks last, because they
	// reject all requests until the manager is ready.
	if err := crds.Install(ctx, cp.Config(), components.crds...); err != nil {
		return nil, err
	}
	if err := m.run(ctx, bin, kubeconfig, options); err != nil {
		return nil, err
	}
	if err := m.waitFor(ctx, "its health endpoint", func(ctx context.Context) error {
		return healthy(ctx, "http://"+health.Address()+"/readyz")
	}); err != nil {
		return nil, err
	}
	client, err := newClient(cp.Config())
	if err != nil {
		return nil, err
	}
	if err := components.applyWebhooks(ctx, client); err != nil {
		return nil, err
	}
	if err := m.waitFor(ctx, "an object to pass the webhooks", func(ctx context.Context) error {
		return p.checkWebhooks(ctx, client)
	}); err != nil {
		return nil, err
	}
	go func() {
		select {
		case <-ctx.Done():
			_ = m.Stop()
		case <-m.stopped:
		}
	}()
	return m, nil
}

// Stop stops the manager. Later calls return the result of the first call.
func (m *Manager) Stop() error {
	m.stopOnce.Do(func() {
		close(m.stopped)
		var errs []error
		if m.process != nil {
			errs = append(errs, m.process.Stop())
		}
		errs = append(errs, ports.Release(m.reserved...))
		if m.work != nil {
			errs = append(errs, m.work.Close())
		}
		if err := errors.Join(errs...); err != nil {
			m.stopErr = fmt.Errorf("stopping %s: %w", m.program.binary, err)
		}
	})
	return m.stopErr
}

// Process is the manager's process, for tests that kill or freeze it.
func (m *Manager) Process() *process.Process { return m.process }

// Restart starts the manager again after its process was killed. It does not wait for readiness.
func (m *Manager) Restart(ctx context.Context) (err error) {
	m.process, err = process.Start(context.WithoutCancel(ctx), m.spec)
	return err
}

// Files in the manager's temporary directory. The certificate files use the manager's default names.
const (
	webhookCertFile = "tls.crt"
	webhookKeyFile  = "tls.key"
	kubeconfigFile  = "kubeconfig"
)

// writeCertificate writes the webhook serving certificate and returns its CA.
func (m *Manager) writeCertificate() (*pki.CA, error) {
	ca, err := pki.NewCA("capi-webhook-ca")
	if err != nil {
		return nil, err
	}
	serving, err := ca.Serving()
	if err != nil {
		return nil, err
	}
	if _, err := m.work.WriteFile(webhookCertFile, serving.Cert); err != nil {
		return nil, err
	}
	if _, err := m.work.WriteFile(webhookKeyFile, serving.Key); err != nil {
		return nil, err
	}
	return ca, nil
}

func (m *Manager) writeKubeconfig(cp *controlplane.ControlPlane) (path string, err error) {
	cfg, err := cp.ConfigFor(string(m.program.binary), "system:masters")
	if err != nil {
		return "", err
	}
	data, err := cp.Kubeconfig(cfg)
	if err != nil {
		return "", err
	}
	return m.work.WriteFile(kubeconfigFile, data)
}

func (m *Manager) run(ctx context.Context, bin binaries.Dir, kubeconfig string, options Options) error {
	webhook, health := m.reserved[0], m.reserved[1]
	args := []string{
		"--kubeconfig=" + kubeconfig,
		fmt.Sprintf("--webhook-port=%d", webhook.Number()),
		"--webhook-cert-dir=" + m.work.Path(),
		"--health-addr=" + health.Address(),
		"--diagnostics-address=0",
		// Raise the rate limits, because tests create hundreds of Machines at once.
		"--kube-api-qps=1000",
		"--kube-api-burst=2000",
		"--clustercache-client-qps=1000",
		"--clustercache-client-burst=2000",
	}
	if gates := featureGates(options); gates != "" {
		args = append(args, "--feature-gates="+gates)
	}
	m.spec = process.Spec{
		Name:        string(m.program.binary),
		Path:        bin.Path(m.program.binary),
		Args:        slices.Concat(args, m.program.args, options.ExtraArgs),
		LogDir:      m.work.Path(),
		StopTimeout: 5 * time.Second,
	}
	if options.Proxy != "" { // Go bypasses the proxy for loopback addresses.
		m.spec.Env = []string{"HTTPS_PROXY=" + options.Proxy, "NO_PROXY=", "no_proxy="}
	}
	if m.program.env != nil {
		m.spec.Env = append(m.spec.Env, m.program.env(m.work.Path())...)
	}
	return m.Restart(ctx)
}

func featureGates(options Options) string {
	var settings []string
	if options.Unlimited {
		settings = append(settings, "ReconcilerRateLimiting=false")
	}
	for name, on := range options.FeatureGates {
		settings = append(settings, fmt.Sprintf("%s=%t", name, on))
	}
	slices.Sort(settings)
	return strings.Join(settings, ",")
}

const (
	pollInterval = 50 * time.Millisecond
	readyTimeout = timeouts.Suite
)

// waitFor polls check until it returns nil. It fails if the manager exits, ctx is done or readyTimeout expires.
func (m *Manager) waitFor(ctx context.Context, what string, check func(context.Context) error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, readyTimeout, fmt.Errorf("timed out after %s", readyTimeout))
	defer cancel()
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		err := check(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-m.process.Done():
			return fmt.Errorf("waiting for %s: the manager exited: %w", what, errors.Join(m.process.Err(), err))
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w; last error: %w; end of the manager's log:\n%s",
				what, context.Cause(ctx), err, m.process.LogTail())
		case <-ticker.C:
		}
	}
}

func healthy(ctx context.Context, url string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	if err := response.Body.Close(); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("GET %s: %s", url, response.Status)
	}
	return nil
}
