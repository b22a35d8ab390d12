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

// Package controlplane runs real Kubernetes control planes as local processes: etcd, kube-apiserver and,
// optionally, kube-controller-manager and kube-scheduler. Each control plane uses free loopback ports and its own
// CA.
//
// A control plane is ready within seconds, and many can run at once. Its data is temporary, so etcd skips fsync
// and processes are stopped with SIGKILL.
//
// A control plane runs until Stop is called, the context passed to Start is done, or this process exits for any
// reason (see package process). Do not pass the context of a Ginkgo BeforeSuite node, which is canceled when the
// node returns.
package controlplane

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/kubeconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// Options configures a control plane. The zero value runs only etcd and kube-apiserver.
type Options struct {
	// Name appears in kubeconfigs, directory names and errors. It defaults to "cluster".
	Name string
	// ControllerManager runs kube-controller-manager: garbage collection, namespace
	// deletion, default ServiceAccounts, node lifecycle taints.
	ControllerManager bool
	// Scheduler runs kube-scheduler.
	Scheduler bool
	// Address is the local IP address of the API server. It defaults to 127.0.0.1. Real nodes need another
	// address, and the API server then also gets credentials for their kubelets.
	Address string
	// Dial, if set, connects the API server to nodes, Pods and Services, for in-cluster webhooks. Without it, only
	// nodes are reachable.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// Kubeadm prepares the cluster for `kubeadm join`. It requires ControllerManager, which signs the node
	// certificates.
	Kubeadm bool
	// MutatingPolicies turns on MutatingAdmissionPolicies in the versions that have them as beta.
	MutatingPolicies bool
	// Audit makes the API server log requests, for ControlPlane.Audit.
	Audit bool
	// SharedEtcd, if set, is another control plane whose etcd is reused with a separate key prefix. That etcd runs
	// until its last user has stopped.
	SharedEtcd *ControlPlane
	// ExtraArgs are appended to kube-apiserver's command line.
	ExtraArgs []string
	// ControllerManagerArgs are appended to kube-controller-manager's command line.
	ControllerManagerArgs []string
	// Out receives build progress and reports of API server crashes. It defaults to os.Stderr.
	Out io.Writer
}

// ControlPlane is a running control plane.
type ControlPlane struct {
	options Options
	// joined is true if another process runs the control plane.
	joined bool
	bin    binaries.Dir
	work   *workdir.Dir
	ca     *pki.CA
	port   *ports.Port
	// url is the URL of the API server.
	url   string
	etcd  *etcd
	admin *rest.Config
	// probe sends readiness checks and audit markers. It shares no connection with the clients under test.
	probe     *http.Client
	audit     *auditLog
	egress    *http.Server
	sockets   *workdir.Dir
	apiServer apiServer
	// others are the processes that are clients of the API server.
	others []*process.Process

	stopped  chan struct{}
	stopOnce sync.Once
	stopErr  error
}

const (
	loopback = "127.0.0.1"
	// serviceRange is the Service CIDR. serviceAddress is its first address, which belongs to the kubernetes
	// Service.
	serviceRange   = "10.96.0.0/16"
	serviceAddress = "10.96.0.1"
)

// attempts is the maximum number of starts. Start retries if another process took a reserved port.
const attempts = 3

// Start builds missing binaries, starts a control plane, and waits until /readyz succeeds and the default
// namespace exists. With ControllerManager, it also waits for the default ServiceAccount.
func Start(ctx context.Context, options Options) (*ControlPlane, error) {
	if options.Name == "" {
		options.Name = "cluster"
	}
	if options.Address == "" {
		options.Address = loopback
	}
	if options.Out == nil {
		options.Out = os.Stderr
	}
	names := []binaries.Name{binaries.Etcd, binaries.KubeAPIServer}
	if options.ControllerManager {
		names = append(names, binaries.KubeControllerManager)
	}
	if options.Scheduler {
		names = append(names, binaries.KubeScheduler)
	}
	if options.Kubeadm {
		names = append(names, binaries.Kubeadm)
	}
	bin, err := binaries.Ensure(ctx, options.Out, names...)
	if err != nil {
		return nil, err
	}
	for attempt := 1; ; attempt++ {
		cp, err := start(ctx, options, bin)
		if err == nil {
			return cp, nil
		}
		if attempt == attempts || !portTaken(err) {
			return nil, fmt.Errorf("starting control plane %s: %w", options.Name, err)
		}
	}
}

func start(ctx context.Context, options Options, bin binaries.Dir) (_ *ControlPlane, err error) {
	work, err := workdir.New(options.Name)
	if err != nil {
		return nil, err
	}
	cp := &ControlPlane{options: options, bin: bin, work: work, stopped: make(chan struct{})}
	defer func() {
		if err != nil {
			err = errors.Join(err, cp.Stop())
		}
	}()
	if cp.port, err = ports.Reserve(); err != nil {
		return nil, err
	}
	cp.url = "https://" + net.JoinHostPort(options.Address, strconv.Itoa(cp.port.Number()))
	if err := cp.writeCredentials(); err != nil {
		return nil, err
	}
	if options.SharedEtcd != nil {
		cp.etcd, err = options.SharedEtcd.etcd.share()
	} else {
		cp.etcd, err = startEtcd(ctx, bin, options.Name)
	}
	if err != nil {
		return nil, err
	}
	if err := cp.prepareAPIServer(ctx); err != nil {
		return nil, err
	}
	if err := cp.StartAPIServer(ctx); err != nil {
		return nil, err
	}
	if err := cp.startClients(ctx); err != nil {
		return nil, err
	}
	if options.Kubeadm {
		if err := cp.initKubeadm(ctx); err != nil {
			return nil, err
		}
	}
	go func() {
		select {
		case <-ctx.Done():
			_ = cp.Stop()
		case <-cp.stopped:
		}
	}()
	return cp, nil
}

// Stop kills the control plane's processes and deletes its data. Later calls return the result of the first call.
func (cp *ControlPlane) Stop() error {
	cp.stopOnce.Do(func() {
		close(cp.stopped)
		var errs []error
		for _, client := range cp.others {
			errs = append(errs, client.Kill())
		}
		errs = append(errs, cp.apiServer.close())
		if cp.etcd != nil {
			errs = append(errs, cp.etcd.release())
		}
		if cp.egress != nil {
			errs = append(errs, cp.egress.Close())
		}
		if cp.sockets != nil {
			errs = append(errs, cp.sockets.Close())
		}
		if cp.probe != nil {
			cp.probe.CloseIdleConnections()
		}
		errs = append(errs, ports.Release(cp.port), cp.work.Close())
		if err := errors.Join(errs...); err != nil {
			cp.stopErr = fmt.Errorf("stopping control plane %s: %w", cp.options.Name, err)
		}
	})
	return cp.stopErr
}

// Name is the name given in the Options.
func (cp *ControlPlane) Name() string { return cp.options.Name }

// Version returns the Kubernetes version of the API server, which depends on the origin of the binaries.
func (cp *ControlPlane) Version() (string, error) {
	client, err := discovery.NewDiscoveryClientForConfig(cp.admin)
	if err != nil {
		return "", err
	}

	version, err := client.ServerVersion()
	if err != nil {
		return "", fmt.Errorf("getting the API server version: %w", err)
	}
	return version.GitVersion, nil
}

// Pids returns the ids of the processes that run for this control plane, a shared
// etcd included.
func (cp *ControlPlane) Pids() []int {
	running := append([]*process.Process{}, cp.others...)
	if server := cp.apiServer.running(); server != nil {
		running = append(running, server)
	}
	if cp.etcd.process != nil {
		running = append(running, cp.etcd.process)
	}
	var pids []int
	for _, p := range running {
		select {
		case <-p.Done():
		default:
			pids = append(pids, p.Pid())
		}
	}
	return pids
}

// Kubeconfig renders cfg as a kubeconfig whose cluster, user and context have the control plane's name.
func (cp *ControlPlane) Kubeconfig(cfg *rest.Config) ([]byte, error) {
	return kubeconfig.FromConfig(cp.options.Name, cfg)
}

// WriteKubeconfig writes cfg as a kubeconfig to the control plane's temporary directory and returns its path. Stop
// deletes the file.
func (cp *ControlPlane) WriteKubeconfig(fileName string, cfg *rest.Config) (string, error) {
	data, err := cp.Kubeconfig(cfg)
	if err != nil {
		return "", err
	}
	return cp.work.WriteFile(fileName, data)
}
