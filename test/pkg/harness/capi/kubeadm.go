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

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var kubeadm = program{
	binary:        binaries.CAPIKubeadm,
	checkWebhooks: admit("bootstrap.cluster.x-k8s.io/v1beta1", "KubeadmConfig", "{}"), // This version also needs the conversion webhook.
	components:    sync.OnceValues(func() (*components, error) { return render(release.KubeadmBootstrap) }),
}

// StartKubeadm is like Start, but runs the kubeadm bootstrap provider. The core manager must already be running,
// and each Cluster needs a <cluster>-ca Secret.
func StartKubeadm(ctx context.Context, cp *controlplane.ControlPlane, options Options) (*Manager, error) {
	return kubeadm.start(ctx, cp, options)
}
