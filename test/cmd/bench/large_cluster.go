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
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// noHeartbeatArgs stops kube-controller-manager from marking simulated Nodes, which send no heartbeats, as unreachable.
var noHeartbeatArgs = []string{"--node-monitor-grace-period=24h", "--node-startup-grace-period=24h"}

// aetherMemory measures the memory of the guard and the agent on a real node, in a cluster whose other
// Nodes are simulated.
func aetherMemory(ctx context.Context, size int) (_ []row, err error) {
	c, all, err := startAether(ctx, cluster.Start, noHeartbeatArgs, "real")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	if err := addSimulatedNodes(ctx, c.Client, size-1); err != nil {
		return nil, err
	}
	if err := restartAether(ctx, c.Client, "real"); err != nil {
		return nil, err
	}
	// Send a heartbeat for each Node, so that the measurement includes the garbage from processing them.
	if err := each(size-1, "heartbeats", func(i int) error {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: nodeName(i)}}
		before := client.MergeFrom(node.DeepCopy())
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.Now()}}
		return c.Client.Status().Patch(ctx, node, before)
	}); err != nil {
		return nil, err
	}
	statuses, err := filepath.Glob(all[0].Path("/proc/[0-9]*/status"))
	if err != nil {
		return nil, err
	}
	resident := map[string]int{}
	for _, file := range statuses {
		fields, err := process.ReadStatus(file)
		if err != nil {
			continue // The process has exited.
		}
		kilobytes, _ := strconv.Atoi(strings.TrimSuffix(fields["VmRSS"], " kB"))
		resident[fields["Name"]] = max(resident[fields["Name"]], kilobytes)
	}
	return []row{
		{"Resident memory of a guard", fmt.Sprintf("%d MiB", resident[agent.GuardName]>>10), fmt.Sprintf("%d Nodes", size)},
		{"Resident memory of an agent", fmt.Sprintf("%d MiB", resident[agent.Name]>>10), fmt.Sprintf("%d Nodes", size)},
	}, nil
}

func nodeName(i int) string { return fmt.Sprintf("node-%d", i) }

// addSimulatedNodes creates simulated Nodes and waits until each has a Ready agent Pod. The real controllers create and
// bind the Pods, and this function marks them Ready.
func addSimulatedNodes(ctx context.Context, c client.WithWatch, n int) (err error) {
	kubelets, ctx := errgroup.WithContext(ctx)
	kubelets.SetLimit(20)
	defer func() { err = errors.Join(err, kubelets.Wait()) }()
	var ready atomic.Int64
	seen := map[types.UID]bool{}
	stop, err := versions.Watch(ctx, c, &corev1.PodList{}, "", func(event watch.Event) {
		pod, ok := event.Object.(*corev1.Pod)
		if !ok || seen[pod.UID] || isReady(pod) || !strings.HasPrefix(pod.Spec.NodeName, "node-") {
			return
		}
		seen[pod.UID] = true
		kubelets.Go(func() error {
			before := client.MergeFrom(pod.DeepCopy())
			pod.Status.Phase = corev1.PodRunning
			pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()})
			ready.Add(1)
			return c.Status().Patch(ctx, pod, before)
		})
	}, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stop()) }()
	if err := each(n, "registering Nodes", func(i int) error { return c.Create(ctx, newSimulatedNode(nodeName(i))) }); err != nil {
		return err
	}
	return until(ctx, 100*time.Millisecond, "each Node has an agent", func(context.Context) (bool, error) {
		setActivity("%d of %d Nodes have an agent", ready.Load(), n)
		return int(ready.Load()) >= n, nil
	})
}

// newSimulatedNode returns a Node of realistic size. It lists 50 images, the kubelet's default maximum, because images
// make up most of a Node object.
func newSimulatedNode(name string) *corev1.Node {
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelHostname: name, corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64"}},
		// The Node has no kubelet, so this taint keeps the guard replicas off it. The agent's DaemonSet tolerates the taint.
		Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "example.com/no-kubelet", Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{
			Allocatable: corev1.ResourceList{
				corev1.ResourceCPU: resource.MustParse("8"), corev1.ResourceMemory: resource.MustParse("32Gi"), corev1.ResourcePods: resource.MustParse("110"),
			},
			Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady"}},
			NodeInfo:   corev1.NodeSystemInfo{BootID: name},
		},
	}
	for i := range 50 {
		node.Status.Images = append(node.Status.Images, corev1.ContainerImage{SizeBytes: 50 << 20, Names: []string{
			fmt.Sprintf("registry.example.com/team/some-service-%d@sha256:%064x", i, i),
			fmt.Sprintf("registry.example.com/team/some-service-%d:v1.2.3", i),
		}})
	}
	return node
}

// restartAether deletes the guard and agent Pods on a node and waits until their replacements are Ready. The
// measurement then includes their startup in a large cluster.
func restartAether(ctx context.Context, c client.Client, node string) error {
	setActivity("restarting the guards and the agent")
	here := client.MatchingFields{"spec.nodeName": node}
	old, pods := &corev1.PodList{}, &corev1.PodList{}
	if err := c.List(ctx, old, client.InNamespace(agent.Namespace), here); err != nil {
		return err
	}
	if err := c.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), here); err != nil {
		return err
	}
	return until(ctx, 100*time.Millisecond, "the new guard and agent Pods are Ready", func(ctx context.Context) (bool, error) {
		err := c.List(ctx, pods, client.InNamespace(agent.Namespace), here)
		return len(pods.Items) == len(old.Items) && !slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
			return !isReady(&pod) || slices.ContainsFunc(old.Items, func(o corev1.Pod) bool { return o.UID == pod.UID })
		}), err
	})
}
