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

package capi

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
)

var kubeadm = program{
	binary: binaries.CAPIKubeadm, checkWebhooks: admitKubeadmConfig,
	components: sync.OnceValues(func() (*components, error) { return render(release.KubeadmBootstrap) }),
}

// StartKubeadm is like Start, but runs the kubeadm bootstrap provider. The core manager must already be running,
// and each Cluster needs a <cluster>-ca Secret.
func StartKubeadm(ctx context.Context, cp *controlplane.ControlPlane, options Options) (*Manager, error) {
	return kubeadm.start(ctx, cp, options)
}

// admitKubeadmConfig creates a v1beta1 KubeadmConfig in dry-run mode to check the admission and conversion
// webhooks.
func admitKubeadmConfig(ctx context.Context, api client.Client) error {
	return api.Create(ctx, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "bootstrap.cluster.x-k8s.io/v1beta1", "kind": "KubeadmConfig",
		"metadata": map[string]any{"namespace": "default", "name": probe}, "spec": map[string]any{},
	}}, client.DryRunAll)
}
