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

// Package kubelet is the backend that runs HostMachines as real nodes on this host, using test/pkg/harness/nodes.
package kubelet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/cloudinit"
)

// CredentialsFunc issues the credentials for a node's components.
type CredentialsFunc func(name, address string) (nodes.Credentials, error)

// Backend runs machines as real nodes.
type Backend struct {
	// Network is the network that the machines join.
	Network *nodes.Network
	// Images are files that `ctr images import` reads. One of them holds SandboxImage.
	Images []string
	// SandboxImage is the pause image for Pod sandboxes.
	SandboxImage string
	// Registries maps registry hosts to the URLs that machines pull from instead.
	Registries map[string]string

	mu       sync.Mutex
	runs     int
	clusters map[client.ObjectKey]CredentialsFunc
	machines map[client.ObjectKey]*machine // by HostMachine
}

var _ backend.Backend = &Backend{}

// machine is a node that is running or starting.
type machine struct {
	uid   types.UID
	node  *nodes.Node
	start time.Time
	join  *join // nil if the node joins without kubeadm
	// reboots is the value of spec.reboots that the node has followed. Only Ensure uses it.
	reboots int32
}

// AddCluster sets the source of credentials for a cluster's nodes. The cluster's API server must be reachable at the network's address.
func (b *Backend) AddCluster(cluster client.ObjectKey, credentials CredentialsFunc) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.clusters == nil {
		b.clusters = map[client.ObjectKey]CredentialsFunc{}
	}
	b.clusters[cluster] = credentials
}

// Node returns the node of a HostMachine, so that a test can control it.
func (b *Backend) Node(name client.ObjectKey) (*nodes.Node, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if m := b.machines[name]; m != nil {
		return m.node, nil
	}
	return nil, fmt.Errorf("HostMachine %s has no node", name)
}

// Run runs the nodes until ctx is done. If several managers share the Backend, the nodes run until the last one stops.
func (b *Backend) Run(ctx context.Context) error {
	b.mu.Lock()
	b.runs++
	if b.runs == 1 {
		b.machines = map[client.ObjectKey]*machine{}
	}
	b.mu.Unlock()

	<-ctx.Done()

	b.mu.Lock()
	b.runs--
	var left map[client.ObjectKey]*machine
	if b.runs == 0 {
		left, b.machines = b.machines, nil
	}
	b.mu.Unlock()
	var errs []error
	for _, m := range left {
		errs = append(errs, m.node.Delete())
	}
	return errors.Join(errs...)
}

// Ensure creates the machine unless it exists, and reboots it if spec.reboots has risen.
func (b *Backend) Ensure(ctx context.Context, m backend.Machine) (backend.Status, error) {
	b.mu.Lock()
	if b.runs == 0 {
		b.mu.Unlock()
		return backend.Status{}, backend.ErrNotRunning
	}
	present, credentials := b.machines[m.Name], b.clusters[m.Cluster]
	if present != nil {
		present.uid = m.UID // The UID changes after clusterctl move.
	}
	b.mu.Unlock()
	if present != nil {
		return present.status(), present.rebootIfAsked(ctx, m.Spec.Reboots)
	}
	if credentials == nil {
		return backend.Status{}, reconcile.TerminalError(fmt.Errorf(
			"spec.backend: nodes cannot join Cluster %s, whose API server is not on their network", m.Cluster))
	}
	made, err := b.make(ctx, &m, credentials)
	if err != nil {
		return backend.Status{}, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.runs == 0 {
		return backend.Status{}, errors.Join(backend.ErrNotRunning, made.node.Delete())
	}
	b.machines[m.Name] = made
	return made.status(), nil
}

func (b *Backend) make(ctx context.Context, m *backend.Machine, credentials CredentialsFunc) (*machine, error) {
	data, err := m.BootstrapData(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the bootstrap data: %w", err)
	}
	var registration backend.Registration
	var config *cloudinit.Config
	if cloudinit.Is(data) {
		config, err = m.CloudConfig(data)
	} else {
		registration, err = m.Registration(data)
	}
	if err != nil {
		return nil, reconcile.TerminalError(err)
	}
	log := ctrl.Log.WithName("kubelet").WithValues("Cluster", m.Cluster, "Node", m.NodeName())
	node, err := b.Network.Start(ctx, nodes.Options{
		Name:             m.NodeName(),
		ProviderID:       m.ProviderID,
		Taints:           registration.Taints,
		Labels:           registration.Labels,
		Kubeadm:          config != nil,
		Credentials:      credentials,
		Images:           b.Images,
		SandboxImage:     b.SandboxImage,
		Registries:       b.Registries,
		OnUnexpectedExit: func(err error) { log.Error(err, "The node broke down") },
	})
	if err != nil {
		return nil, err
	}
	made := &machine{uid: m.UID, node: node, start: m.StartTime, reboots: m.Spec.Reboots}
	if made.start.IsZero() {
		made.start = time.Now()
	}
	if config != nil {
		made.join = bootstrap(node, config)
	}
	return made, nil
}

func (m *machine) rebootIfAsked(ctx context.Context, reboots int32) error {
	if reboots <= m.reboots {
		return nil
	}
	m.reboots = reboots
	return m.node.Reboot(ctx)
}

func (m *machine) status() backend.Status {
	s := backend.Status{StartTime: m.start, Addresses: []clusterv1.MachineAddress{
		{Type: clusterv1.MachineHostName, Address: m.node.Name()},
		{Type: clusterv1.MachineInternalIP, Address: m.node.Address()},
	}}
	if m.join != nil {
		s.Starting, s.JoinFailure = m.join.state()
	}
	return s
}

// Remove stops the machine, and deletes its Node unless Cluster API will.
func (b *Backend) Remove(ctx context.Context, m backend.Machine, fate backend.NodeFate) error {
	b.mu.Lock()
	if b.runs == 0 {
		b.mu.Unlock()
		return backend.ErrNotRunning
	}
	leaving := b.machines[m.Name]
	b.mu.Unlock()
	if leaving != nil && leaving.uid == m.UID {
		if err := leaving.node.Delete(); err != nil {
			return err
		}
		b.mu.Lock()
		if b.machines[m.Name] == leaving {
			delete(b.machines, m.Name)
		}
		b.mu.Unlock()
	}
	if fate == backend.LeaveNode {
		return nil
	}
	if err := deleteNode(ctx, &m); err != nil {
		// Do not retry. A real machine that is powered off cannot clean up either.
		ctrl.LoggerFrom(ctx).Error(err, "Leaving the Node of a removed machine", "Node", m.NodeName())
	}
	return nil
}

// Forget keeps the machine running, so that a moved HostMachine with the same name can adopt it.
func (b *Backend) Forget(client.ObjectKey) {}

// deleteNode deletes the Node if it belongs to this machine.
func deleteNode(ctx context.Context, m *backend.Machine) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	kubeconfig, err := m.Kubeconfig(ctx)
	if err != nil {
		return err
	}
	c, err := clientOf(kubeconfig)
	if err != nil {
		return err
	}
	node := &corev1.Node{}
	if err := c.Get(ctx, client.ObjectKey{Name: m.NodeName()}, node); err != nil || node.Spec.ProviderID != m.ProviderID {
		return client.IgnoreNotFound(err)
	}
	err = c.Delete(ctx, node, client.Preconditions{UID: &node.UID})
	return client.IgnoreNotFound(err)
}

func clientOf(kubeconfig []byte) (client.Client, error) {
	cfg, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	return client.New(cfg, client.Options{})
}
