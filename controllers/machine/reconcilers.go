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

// Package machine contains the controllers for any Machine, whatever created it.
// Programs that embed them should call controllers.Setup, which also adds the indexes that they need.
package machine

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/machine/internal/adoptednodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/machine/internal/gatedmachines"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/machine/internal/heldnodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/machine/internal/remotemachines"
)

// GatedReconciler reports on each Machine whether a NodeGate or Aether gates its Node.
type GatedReconciler = gatedmachines.Reconciler

// HeldNodesReconciler warns about held Nodes that no controller will release.
type HeldNodesReconciler = heldnodes.Reconciler

// AdoptedNodesReconciler removes the closing taint from a Node that has a Machine again.
type AdoptedNodesReconciler = adoptednodes.Reconciler

// RemoteMachineReconciler removes k0smotron's finalizer from a RemoteMachine that never got a host.
type RemoteMachineReconciler = remotemachines.Reconciler
