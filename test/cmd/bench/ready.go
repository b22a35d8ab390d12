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

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const pendingPodsPerNode = 10

// joinWithPendingPods joins real nodes with kubeadm, with and without holdUntilTainted. It counts the
// pending Pods that are bound although they do not tolerate the declared taint.
func joinWithPendingPods(ctx context.Context, n int) (rows []row, err error) {
	env, _, err := startFleet(ctx, environment.Options{Nodes: true, Kubeadm: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	workload, err := env.AddNodeWorkload(ctx, "bench", controlplane.Options{})
	if err != nil {
		return nil, err
	}
	// The Nodes with the option join first. Pods that slip onto the other Nodes would slow them down.
	for _, mode := range []string{"with", "without"} {
		var delays durations
		bound := 0
		for i := range n {
			setActivity("Node %d of %d %s holdUntilTainted", i+1, n, mode)
			delay, pods, err := joinNode(ctx, env, workload.Client, fmt.Sprintf("%s-%d", mode, i), mode == "with")
			if err != nil {
				return nil, err
			}
			delays, bound = append(delays, delay), bound+pods
		}
		rows = append(rows,
			row{"Pods bound despite the taint, " + mode + " `holdUntilTainted`", fmt.Sprintf("%d of %d", bound, n*pendingPodsPerNode), fmt.Sprintf("%d Nodes", n)},
			delays.medianRow("Time from Node Ready to tainted, "+mode+" `holdUntilTainted`"))
	}
	return rows, nil
}

// cniDelay is the time from the initialization of a Node until its CNI configuration arrives.
const cniDelay = 3 * time.Second

// joinNode joins one Node whose CNI configuration arrives late. It returns the time from Ready until the
// Node is tainted, and the number of Pods that were bound without a toleration.
func joinNode(ctx context.Context, env *environment.Environment, workload client.WithWatch, name string, hold bool) (delay time.Duration, bound int, err error) {
	node, err := follow(ctx, workload, name)
	if err != nil {
		return 0, 0, err
	}
	taint := benchTaint("yes")
	sm := environment.ScheduledMachine("bench", name, environment.Taints(taint))
	sm.Spec.HoldUntilTainted = hold
	sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"backend":"kubelet"}`)
	sm.Spec.BootstrapSpec = environment.Embedded(bootstrapv1.GroupVersion.String(), "KubeadmConfig",
		fmt.Sprintf(`{"preKubeadmCommands":[%q]}`, environment.DelayCNICommand))
	if err := env.Client.Create(ctx, sm); err != nil {
		return 0, 0, err
	}
	// Cluster API removes its own startup taint in the write that adds this annotation.
	if _, err := node.next(ctx, func(n *corev1.Node) bool { return n.Annotations[clusterv1.MachineAnnotation] != "" }); err != nil {
		return 0, 0, err
	}
	// Create the Pods only now. In a cluster without Nodes, the scheduler would retry them with a long backoff.
	for range pendingPodsPerNode {
		if err := workload.Create(ctx, cluster.PodFor(name)); err != nil {
			return 0, 0, err
		}
	}
	select {
	case <-time.After(cniDelay):
	case <-ctx.Done():
		return 0, 0, ctx.Err()
	}
	if err := env.InstallCNI(ctx, client.ObjectKeyFromObject(sm)); err != nil {
		return 0, 0, err
	}
	readyAt, err := node.next(ctx, util.IsNodeReady)
	if err != nil {
		return 0, 0, err
	}
	taintedAt, err := node.next(ctx, tainted(taint))
	if err != nil {
		return 0, 0, err
	}
	bound, err = countBoundPods(ctx, workload, name, environment.ParseTaint(taint).Key)
	// Pods that stay pending would be ahead of the next Node's Pods in the scheduler's queue, and would hide the race.
	return taintedAt.Sub(readyAt), bound, errors.Join(err,
		workload.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(metav1.NamespaceDefault), client.GracePeriodSeconds(0)))
}

// countBoundPods counts the Pods on a Node after the scheduler has finished the bindings in progress.
// To detect that moment, it waits for one more Pod, which tolerates the taint and is not counted.
func countBoundPods(ctx context.Context, workload client.Client, node, taintKey string) (int, error) {
	last := cluster.PodFor(node)
	last.Spec.Tolerations = []corev1.Toleration{{Key: taintKey, Operator: corev1.TolerationOpExists}}
	if err := workload.Create(ctx, last); err != nil {
		return 0, err
	}
	if err := until(ctx, 100*time.Millisecond, "a Pod that tolerates the taint is Ready", func(ctx context.Context) (bool, error) {
		err := workload.Get(ctx, client.ObjectKeyFromObject(last), last)
		return isReady(last), err
	}); err != nil {
		return 0, err
	}
	pods := &corev1.PodList{}
	err := workload.List(ctx, pods, client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"spec.nodeName": node})
	return len(pods.Items) - 1, err
}
