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

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
)

// rebootNodes alternately reboots the node of the standby guard and the node of the leader, with flannel
// as the CNI. When the leader's node reboots, the standby waits one second before it adds the taint.
func rebootNodes(ctx context.Context, n int) (_ []row, err error) {
	c, all, err := startAether(ctx, cluster.StartWithFlannel, nil, "one", "two")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	var reported durations
	// boundAfterReport is the longest time for which Pods were still bound after a reboot was reported. The key is true for
	// the leader's node.
	boundAfterReport := map[bool]time.Duration{}
	for i := range 2 * n {
		setActivity("reboot %d of %d", i+1, 2*n)
		leads := i%2 == 1
		leader, err := guardWithStandby(ctx, c.Client)
		if err != nil {
			return nil, err
		}
		node := all[0]
		if (leader.Spec.NodeName == node.Name()) != leads {
			node = all[1]
		}
		boot, err := cluster.Reboot(ctx, c.Client, node)
		if err != nil {
			return nil, err
		}
		reported = append(reported, boot.Reported)
		boundAfterReport[leads] = max(boundAfterReport[leads], boot.Bound-boot.Reported)
	}
	return []row{
		reported.medianRow("Time until the kubelet reports a reboot"),
		{"Last Pod bound after that report, on the standby guard's Node", formatDuration(boundAfterReport[false]), fmt.Sprintf("Maximum of %d", n)},
		{"Last Pod bound after that report, on the leading guard's Node", formatDuration(boundAfterReport[true]), fmt.Sprintf("Maximum of %d", n)},
	}, nil
}

// guardWithStandby waits until both guard replicas are Ready and returns the leader's Pod.
func guardWithStandby(ctx context.Context, c client.Client) (leader *corev1.Pod, err error) {
	err = until(ctx, finePollInterval, "both guard replicas are Ready", func(ctx context.Context) (bool, error) {
		guards := &appsv1.Deployment{}
		if err := c.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}, guards); err != nil {
			return false, err
		}
		var err error
		leader, err = cluster.LeadingGuard(ctx, c)
		return leader != nil && guards.Status.ReadyReplicas == 2, err
	})
	return leader, err
}
