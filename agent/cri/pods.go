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

package cri

import (
	"context"
	"fmt"
	"slices"

	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// UnattachedPods returns the running Pods whose sandbox ID is not in attached, as a sorted list of NAMESPACE/NAME. It
// leaves out the Pods that may start without the agent: those on the host network and in Aether's namespace. runDir and
// pod select the container runtime, as for [Ask].
func UnattachedPods(ctx context.Context, runDir, pod string, attached []string) ([]string, error) {
	return ask(ctx, runDir, pod, func(client runtimeapi.RuntimeServiceClient, _ string) ([]string, error) {
		sandboxes, err := client.ListPodSandbox(ctx, &runtimeapi.ListPodSandboxRequest{
			Filter: &runtimeapi.PodSandboxFilter{State: &runtimeapi.PodSandboxStateValue{State: runtimeapi.PodSandboxState_SANDBOX_READY}},
		})
		if err != nil {
			return nil, fmt.Errorf("listing Pod sandboxes: %w", err)
		}
		var names []string
		for _, sandbox := range sandboxes.GetItems() {
			namespace := sandbox.GetMetadata().GetNamespace()
			if namespace == agent.Namespace || slices.Contains(attached, sandbox.GetId()) {
				continue
			}
			response, err := client.PodSandboxStatus(ctx, &runtimeapi.PodSandboxStatusRequest{PodSandboxId: sandbox.GetId()})
			if err != nil {
				return nil, fmt.Errorf("reading Pod sandbox %s: %w", sandbox.GetId(), err)
			}
			network := response.GetStatus().GetLinux().GetNamespaces().GetOptions().GetNetwork()
			if network != runtimeapi.NamespaceMode_NODE {
				names = append(names, namespace+"/"+sandbox.GetMetadata().GetName())
			}
		}
		slices.Sort(names)
		return names, nil
	})
}
