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

package controlplane

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// apiServer is the kube-apiserver of a control plane, which may be stopped and
// started again within the control plane's life.
type apiServer struct {
	args []string

	mu      sync.Mutex
	process *process.Process
	closed  bool
}

var errStopped = errors.New("the control plane has stopped")

func (s *apiServer) running() *process.Process {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.process
}

// kill kills the process if it is running.
func (s *apiServer) kill() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process == nil {
		return nil
	}
	err := s.process.Kill()
	s.process = nil
	return err
}

// close kills the process and prevents restarts.
func (s *apiServer) close() error {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	return s.kill()
}

// strictAdmission enforces the restricted Pod Security level by default, like OpenShift, and requires a quota for
// Pods with system priority, like GKE. Clusters with real nodes do not use it, because their test Pods need more
// privileges.
const strictAdmission = `apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: PodSecurity
  configuration:
    apiVersion: pod-security.admission.config.k8s.io/v1
    kind: PodSecurityConfiguration
    defaults: {enforce: restricted}
- name: ResourceQuota
  configuration:
    apiVersion: apiserver.config.k8s.io/v1
    kind: ResourceQuotaConfiguration
    limitedResources:
    - resource: pods
      matchScopes:
      - {scopeName: PriorityClass, operator: In, values: [system-node-critical, system-cluster-critical]}
`

// prepareAPIServer computes the command line, which is reused for restarts.
func (cp *ControlPlane) prepareAPIServer(ctx context.Context) error {
	args := []string{
		"--etcd-servers=" + cp.etcd.url,
		"--etcd-prefix=" + cp.etcd.nextPrefix(),
		"--bind-address=" + cp.options.Address,
		"--advertise-address=" + cp.options.Address,
		fmt.Sprintf("--secure-port=%d", cp.port.Number()),
		"--cert-dir=" + cp.work.Path(),
		"--tls-cert-file=" + cp.work.Path(servingCertFile),
		"--tls-private-key-file=" + cp.work.Path(servingKeyFile),
		"--client-ca-file=" + cp.work.Path(caCertFile),
		"--service-account-issuer=https://kubernetes.default.svc",
		"--service-account-key-file=" + cp.work.Path(serviceAccountPublicFile),
		"--service-account-signing-key-file=" + cp.work.Path(serviceAccountKeyFile),
		"--service-cluster-ip-range=" + serviceRange,
		"--authorization-mode=Node,RBAC",
		"--allow-privileged=true",
		// As in OpenShift, changing an object's owner references requires permission to delete it.
		"--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
	}
	if cp.options.Address == loopback {
		policy, err := cp.work.WriteFile("admission.yaml", []byte(strictAdmission))
		if err != nil {
			return err
		}
		args = append(args, "--admission-control-config-file="+policy)
		// Endpoints of the kubernetes Service may not be loopback addresses.
		args = append(args, "--endpoint-reconciler-type=none")
	} else {
		args = append(args,
			"--kubelet-certificate-authority="+cp.work.Path(caCertFile),
			"--kubelet-client-certificate="+cp.work.Path(kubeletClientCertFile),
			"--kubelet-client-key="+cp.work.Path(kubeletClientKeyFile),
			"--kubelet-preferred-address-types=InternalIP",
		)
	}
	if cp.options.Dial != nil {
		config, err := cp.startEgress()
		if err != nil {
			return err
		}
		args = append(args, "--egress-selector-config-file="+config)
	}
	if cp.options.Audit {
		policy, err := cp.work.WriteFile("audit-policy.yaml", []byte(auditPolicy))
		if err != nil {
			return err
		}
		cp.audit = newAuditLog(cp.work.Path(auditFile))
		args = append(args,
			"--audit-policy-file="+policy,
			"--audit-log-path="+cp.audit.path,
			"--audit-log-format=json",
			"--audit-log-mode=blocking",
			// The reader follows one file, so it must not be rotated.
			"--audit-log-maxsize=0",
		)
	}
	if cp.options.Kubeadm {
		args = append(args, "--enable-bootstrap-token-auth=true")
	}
	if cp.options.MutatingPolicies {
		beta, err := cp.mutatingPolicyArgs(ctx)
		if err != nil {
			return err
		}
		args = append(args, beta...)
	}
	cp.apiServer.args = slices.Concat(args, cp.options.ExtraArgs)
	return nil
}

// StartAPIServer starts the API server with the same port, certificates and data as before StopAPIServer, and
// waits until it is ready. It does nothing if the server is running. Canceling ctx later does not stop the server.
func (cp *ControlPlane) StartAPIServer(ctx context.Context) error {
	server, err := cp.launchAPIServer()
	if err != nil {
		return err
	}
	err = waitFor(ctx, server, "the API server to be ready", func(ctx context.Context) error {
		if err := get(ctx, cp.probe, cp.admin.Host+"/readyz"); err != nil {
			return err
		}
		return get(ctx, cp.probe, cp.admin.Host+"/api/v1/namespaces/default")
	})
	if err != nil {
		return errors.Join(err, cp.apiServer.kill())
	}
	go cp.superviseAPIServer(server)
	return nil
}

// superviseAPIServer restarts the API server if it exits unexpectedly, as a kubelet would. It prints the end of the
// log, because clients only report a connection error.
func (cp *ControlPlane) superviseAPIServer(server *process.Process) {
	<-server.Done()
	s := &cp.apiServer
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process != server || s.closed {
		return
	}
	_, _ = fmt.Fprintf(cp.options.Out, "Restarting the API server of %s: %v\n", cp.Name(), server.Err())
	next, err := cp.runAPIServer()
	if err != nil {
		_, _ = fmt.Fprintln(cp.options.Out, err)
		return
	}
	s.process = next
	go cp.superviseAPIServer(next)
}

func (cp *ControlPlane) launchAPIServer() (*process.Process, error) {
	s := &cp.apiServer
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil, errStopped
	}
	if s.process != nil {
		select {
		case <-s.process.Done():
		default:
			return s.process, nil
		}
	}
	server, err := cp.runAPIServer()
	if err != nil {
		return nil, err
	}
	s.process = server
	return server, nil
}

func (cp *ControlPlane) runAPIServer() (*process.Process, error) {
	return process.Start(context.Background(), process.Spec{
		Name: "kube-apiserver",
		Path: cp.bin.Path(binaries.KubeAPIServer),
		Args: cp.apiServer.args,
		Env: []string{
			// Less frequent garbage collection makes startup 10% faster, at a cost of 100 MiB.
			"GOGC=300",
			// Trust the cluster's CA for webhooks without a caBundle, so that they work even if the API server misses
			// the injection of the caBundle. It caches each webhook configuration by name, and can miss an update that
			// arrives while it fills that cache.
			"SSL_CERT_FILE=" + cp.work.Path(caCertFile),
		},
		LogDir: cp.work.Path(),
	})
}

// StopAPIServer simulates an outage by killing only the API server. Existing connections break and new ones are
// refused.
func (cp *ControlPlane) StopAPIServer() error {
	if err := cp.apiServer.kill(); err != nil {
		return err
	}
	cp.probe.CloseIdleConnections()
	return nil
}

// FreezeAPIServer simulates an outage in which requests hang, until thaw is called.
func (cp *ControlPlane) FreezeAPIServer() (thaw func() error, _ error) {
	server := cp.apiServer.running()
	if server == nil {
		return nil, errStopped
	}
	return func() error { return server.Signal(syscall.SIGCONT) }, server.Signal(syscall.SIGSTOP)
}

// WithoutAdmissionPolicies returns Options.ExtraArgs for an API server that does not serve
// ValidatingAdmissionPolicies, like one older than Kubernetes 1.30.
func WithoutAdmissionPolicies() []string {
	const api = "admissionregistration.k8s.io/v1/"
	return []string{
		"--disable-admission-plugins=ValidatingAdmissionPolicy",
		"--runtime-config=" + api + "validatingadmissionpolicies=false," + api + "validatingadmissionpolicybindings=false",
	}
}
