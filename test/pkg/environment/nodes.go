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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/kubelet"
)

// startNetwork creates the network for real nodes and builds their images.
func (e *Environment) startNetwork(ctx context.Context) error {
	network, err := nodes.NewNetwork(ctx, e.options.Out)
	if err != nil {
		return err
	}
	e.onStop(network.Close)
	work, err := workdir.New("images")
	if err != nil {
		return err
	}
	e.onStop(work.Close)
	built, err := images.Build(ctx, e.options.Images...)
	if err != nil {
		return err
	}
	files, err := images.Write(work.Path(), built)
	if err != nil {
		return err
	}
	e.Kubelets = &kubelet.Backend{Network: network, Images: files, SandboxImage: images.Pause}
	return nil
}

// backends returns the backends that provision HostMachines.
func (e *Environment) backends() backend.Backend {
	all := backend.ByType{infrav1.SimulatedBackend: e.Backend}
	if e.Kubelets != nil {
		all[infrav1.KubeletBackend] = e.Kubelets
	}
	return all
}

// AddNodeWorkload is like AddWorkload, but real nodes can join the cluster, and it runs kube-controller-manager
// and kube-scheduler.
func (e *Environment) AddNodeWorkload(ctx context.Context, name string, options controlplane.Options) (*Workload, error) {
	options.Address = e.Kubelets.Network.Address()
	options.ControllerManager, options.Scheduler, options.Kubeadm = true, true, e.options.Kubeadm
	w, err := e.AddWorkload(ctx, name, options)
	if err != nil {
		return nil, err
	}
	e.Kubelets.AddCluster(client.ObjectKeyFromObject(w.Cluster), w.NodeCredentials)
	return w, nil
}
