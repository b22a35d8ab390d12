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

	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	cniConfig        = "/etc/cni/net.d/10-bridge.conflist"
	delayedCNIConfig = "/etc/cni/delayed.conflist"

	// DelayCNICommand is an entry for preKubeadmCommands that removes the CNI configuration of a real node.
	// The Node then stays NotReady until [Environment.InstallCNI] is called, as it does in a cluster whose
	// CNI is installed by a DaemonSet.
	DelayCNICommand = "mv " + cniConfig + " " + delayedCNIConfig
)

// InstallCNI restores the CNI configuration that [DelayCNICommand] removed from the node of a HostMachine.
func (e *Environment) InstallCNI(ctx context.Context, hostMachine client.ObjectKey) error {
	node, err := e.Kubelets.Node(hostMachine)
	if err != nil {
		return err
	}
	_, err = node.Run(ctx, "cp", delayedCNIConfig, cniConfig)
	return err
}
