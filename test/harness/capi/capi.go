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

// Package capi runs Cluster API's core manager, the real one, beside a control plane
// of the harness, and its kubeadm bootstrap provider for those who ask for it.
//
// In a cluster a manager is a Deployment, cert-manager issues its webhook
// certificate, and the API server reaches it through a Service. Here it is a process
// with a certificate of the harness, and the webhook configurations and conversion
// webhooks of Cluster API's own kustomization are pointed at its loopback port. All
// else is as shipped: CRDs, labels, webhooks, controllers, defaults.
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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/workdir"
)

// User is the name under which the core manager appears in the audit log.
const User = string(binaries.CAPICore)

// Options says how a manager runs. The zero value is as shipped.
type Options struct {
	// FeatureGates are set on or off; the others keep Cluster API's defaults.
	FeatureGates map[string]bool
	// Unlimited lets the manager reconcile an object as often as it changes, not once a
	// second, for suites to which that pace is only waiting. Not for those with MachineSets: it no
	// longer waits either until its caches have what it wrote, and deletes as orphans the objects
	// of a Machine that it has just made.
	Unlimited bool
	// Lean installs v1beta2 alone, without descriptions, for suites that ask for nothing else: an API server
	// converts each write for every other version too.
	Lean bool
	// Proxy is the URL of one that reaches the Services of the cluster, on whose network the manager is
	// not; nobody calls any where it is empty.
	Proxy string
	// ExtraArgs are appended to the manager's command line.
	ExtraArgs []string
	// Out receives the progress of building the binary; os.Stderr where nil.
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

// program is a manager of Cluster API's own.
type program struct {
	// binary is what the audit log calls it as well.
	binary binaries.Name
	// components finds what is installed of its kustomization, once.
	components func() (*components, error)
	args       []string
	// admitted succeeds once its webhooks let an object pass.
	admitted func(context.Context, client.Client) error
}

var core = program{
	binary: binaries.CAPICore, components: renderCore, admitted: admitCluster,
	// A hundred Machines reconciled at once, the default, keep an API server on few
	// cores so busy that Cluster API's caches lag behind and most of its patches conflict.
	args: []string{"--machine-concurrency=10"},
}

// Install installs Cluster API's CRDs alone, for suites that need its kinds but none
// of its behaviour. Without the manager nobody converts, so they are as Options.Lean has them.
func Install(ctx context.Context, cfg *rest.Config) error {
	components, err := core.load()
	if err != nil {
		return err
	}
	components.lean()
	return crds.Install(ctx, cfg, components.crds...)
}

// Start installs Cluster API's CRDs and webhooks into cp, runs the core manager and
// returns when a Cluster passes its webhooks. The manager ends at Stop, when ctx is
// done and when this process ends. After Stop the webhooks are still configured, as
// they are in a cluster whose manager is down.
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
	// The manager watches its kinds from the start, so they come first; its webhooks
	// come last, since they refuse everything until it answers.
	if err := crds.Install(ctx, cp.Config(), components.crds...); err != nil {
		return nil, err
	}
	if err := m.run(ctx, bin, kubeconfig, options); err != nil {
		return nil, err
	}
	if err := m.until(ctx, "its health endpoint", func(ctx context.Context) error {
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
	if err := m.until(ctx, "an object to pass the webhooks", func(ctx context.Context) error {
		return p.admitted(ctx, client)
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

// Stop ends the manager. Calling it again returns what it returned first.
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

// Restart runs the manager again once its process was killed, and does not wait until it answers.
func (m *Manager) Restart(ctx context.Context) (err error) {
	m.process, err = process.Start(context.WithoutCancel(ctx), m.spec)
	return err
}

// Files in the manager's temporary folder. The certificate's names are the
// manager's defaults.
const (
	webhookCertFile = "tls.crt"
	webhookKeyFile  = "tls.key"
	kubeconfigFile  = "kubeconfig"
)

// writeCertificate makes the webhook server's certificate and returns its authority.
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
		// Tests make hundreds of Machines at once and wait for each.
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
	if options.Proxy != "" { // Go asks none for loopback addresses.
		m.spec.Env = []string{"HTTPS_PROXY=" + options.Proxy, "NO_PROXY=", "no_proxy="}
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
	readyTimeout = 90 * time.Second
)

// until asks check again and again until it returns nil, the manager ends, ctx is
// done or readyTimeout is over.
func (m *Manager) until(ctx context.Context, what string, check func(context.Context) error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, readyTimeout, fmt.Errorf("not within %s", readyTimeout))
	defer cancel()
	again := time.NewTicker(pollInterval)
	defer again.Stop()
	for {
		err := check(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-m.process.Done():
			return fmt.Errorf("waiting for %s: the manager has ended: %w", what, errors.Join(m.process.Err(), err))
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w; last answer: %w; the end of the manager's log:\n%s",
				what, context.Cause(ctx), err, m.process.LogTail())
		case <-again.C:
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
