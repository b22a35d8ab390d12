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

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// StartControlPlane is like StartKubeadm, but runs the KubeadmControlPlane controller.
func StartControlPlane(ctx context.Context, cp *controlplane.ControlPlane, options Options) (*Manager, error) {
	return program{
		binary:        binaries.CAPIControlPlane,
		components:    func() (*components, error) { return render(release.KubeadmControlPlane) },
		checkWebhooks: admit("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlaneTemplate", `{"template": {"spec": {"rollout": {"after": "2000-01-01T00:00:00Z"}}}}`),
	}.start(ctx, cp, options)
}

// StartInMemory is like Start, but runs Cluster API's development provider for its in-memory backend. That provider
// listens on fixed ports of all interfaces, so the caller must be in a network namespace of its own.
func StartInMemory(ctx context.Context, cp *controlplane.ControlPlane, options Options) (*Manager, error) {
	return program{
		binary:        binaries.CAPIDev,
		components:    func() (*components, error) { return render(release.Dev) },
		checkWebhooks: admit("infrastructure.cluster.x-k8s.io/v1beta2", "DevCluster", `{"backend": {"inMemory": {}}}`),
		// The provider queries Docker even for in-memory templates, so give it a socket that does not exist.
		env: func(dir string) []string {
			return []string{"POD_IP=127.0.0.1", "DOCKER_HOST=unix://" + dir + "/no-docker.sock"}
		},
	}.start(ctx, cp, options)
}
