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

// Package backend defines the interface between the HostMachine controller and the implementations that run real
// or simulated nodes.
package backend

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// Machine describes a HostMachine to a backend.
type Machine struct {
	// Cluster is the Cluster that the machine joins.
	Cluster client.ObjectKey
	// Name is the HostMachine's namespace and name.
	Name client.ObjectKey
	// UID distinguishes the HostMachine from an earlier one with the same name.
	UID types.UID
	// ProviderID is the Node's provider ID.
	ProviderID string
	// Version is the Machine's Kubernetes version. It can be empty.
	Version string
	// BootstrapData reads the Machine's bootstrap data. A backend calls it only for a new machine.
	BootstrapData func(context.Context) ([]byte, error)
	// Spec is the HostMachine's spec.
	Spec infrav1.HostMachineSpec
	// StartTime is when the machine was first created, or zero for a new machine.
	StartTime time.Time
	// Kubeconfig reads the cluster's kubeconfig. A backend calls it to connect, and again if the credentials are rejected or the API
	// server is unreachable.
	Kubeconfig func(context.Context) ([]byte, error)
}

// NodeName returns the name of the machine's Node.
func (m *Machine) NodeName() string {
	if m.Spec.Simulated.NodeName != "" {
		return m.Spec.Simulated.NodeName
	}
	return m.Name.Name
}

// Status is the state of a machine, as its backend reports it.
type Status struct {
	// StartTime is when the machine was created.
	StartTime time.Time
	// Addresses are the machine's network addresses.
	Addresses []clusterv1.MachineAddress
	// Starting is true while the machine is running its bootstrap commands.
	Starting bool
	// JoinFailure is the end of the machine's console output if it failed to join the cluster.
	JoinFailure string
}

// ErrNotRunning is returned before Run starts and after it returns.
var ErrNotRunning = errors.New("the backend is not running")

// NodeFate specifies who deletes the Node of a removed machine.
type NodeFate int

const (
	// LeaveNode leaves the Node to Cluster API, which deletes it at the end of a Machine's deletion. The simulated
	// backend deletes the Node if it still exists 30 seconds later.
	LeaveNode NodeFate = iota
	// DeleteNode makes the backend delete the Node.
	DeleteNode
)

// Backend creates and removes machines. Its methods are safe for concurrent use.
type Backend interface {
	// Run runs the machines until ctx is done, and returns once all have stopped. Their objects stay in the workload clusters.
	Run(ctx context.Context) error
	// Ensure creates the machine unless it exists, and does not wait for the workload cluster. After a restart of the provider, the
	// machine adopts its existing Node. A reconcile.TerminalError means that a retry cannot succeed.
	Ensure(ctx context.Context, m Machine) (Status, error)
	// Remove stops the machine. After it returns, the machine makes no more writes.
	Remove(ctx context.Context, m Machine, fate NodeFate) error
	// Forget handles a HostMachine that was deleted without its finalizer, as by clusterctl move. It leaves the Node,
	// so that the moved HostMachine can adopt it. A simulated machine stops, and a real node keeps running.
	Forget(name client.ObjectKey)
}
