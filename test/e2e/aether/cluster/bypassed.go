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

package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// Attached reports whether a node's agent has recorded an attachment for the Pod.
func Attached(pod *corev1.Pod, node *nodes.Node) (bool, error) {
	files, err := filepath.Glob(node.Path(agent.RunDir + "/attachments/*.json"))
	if err != nil {
		return false, err
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if errors.Is(err, fs.ErrNotExist) { // Another Pod has just been deleted.
			continue
		}
		var a socket.Attachment
		if err := errors.Join(err, json.Unmarshal(data, &a)); err != nil {
			return false, err
		}
		if a.Pod.UID == string(pod.UID) {
			return true, nil
		}
	}
	return false, nil
}

// CountBypassed starts Pods on a node, reboots it without a drain, and returns how many of them restart without Aether.
// In a cluster without flannel, it rewrites the CNI configuration before the kubelet starts, as k3s does.
// A late agent starts only after each Pod has restarted, or has been rejected by Aether's plugin.
func (c *Cluster) CountBypassed(ctx context.Context, node *nodes.Node, count int, lateAgent bool) (bypassed int, err error) {
	pods := make([]*corev1.Pod, count)
	for i := range pods {
		pods[i] = PodFor(node.Name())
		if err := c.Client.Create(ctx, pods[i]); err != nil {
			return 0, err
		}
	}
	if err := c.waitForPods(ctx, pods, "start", func(pod *corev1.Pod) bool { return pod.Status.Phase == corev1.PodRunning }); err != nil {
		return 0, err
	}

	if err := node.Crash(); err != nil {
		return 0, err
	}
	if !c.flannel {
		if err := Rewrite(node.DiskPath(nodes.CNIConfig)); err != nil {
			return 0, err
		}
	}
	if err := node.Reboot(ctx); err != nil {
		return 0, err
	}
	if lateAgent {
		if err := c.delayAgent(ctx, node, pods); err != nil {
			return 0, err
		}
	}
	if err := c.waitForPods(ctx, pods, "restart", hasRestarted); err != nil {
		return 0, err
	}

	for _, pod := range pods {
		attached, err := Attached(pod, node)
		if err := errors.Join(err, c.Client.Delete(ctx, pod)); err != nil {
			return 0, err
		}
		if !attached {
			bypassed++
		}
	}
	// Otherwise the next reboot could come before the agent has repaired the configuration.
	return bypassed, wait.PollUntilContextTimeout(ctx, time.Second, timeouts.Suite, true, func(ctx context.Context) (bool, error) {
		return socket.Call(ctx, node.Path(agent.Socket), socket.Request{Command: socket.Status}) == nil, nil
	})
}

// delayAgent puts a file in the place of one of the agent's volumes, until all Pods have tried to start.
func (c *Cluster) delayAgent(ctx context.Context, node *nodes.Node, pods []*corev1.Pod) error {
	if err := node.WaitForBoot(ctx); err != nil {
		return err
	}
	if err := os.WriteFile(node.Path(agent.RunDir), nil, 0o600); err != nil {
		return err
	}
	err := c.waitForPods(ctx, pods, "restart or be rejected", func(pod *corev1.Pod) bool { return hasRestarted(pod) || c.wasRejected(ctx, pod) })
	return errors.Join(err, os.Remove(node.Path(agent.RunDir)))
}

func (c *Cluster) wasRejected(ctx context.Context, pod *corev1.Pod) bool {
	events := &corev1.EventList{}
	err := c.Client.List(ctx, events, client.InNamespace(pod.Namespace), client.MatchingFields{"involvedObject.uid": string(pod.UID)})
	return err == nil && slices.ContainsFunc(events.Items, func(e corev1.Event) bool { return strings.Contains(e.Message, agent.PluginType) })
}

func hasRestarted(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Ready && s.RestartCount > 0 })
}

func (c *Cluster) waitForPods(ctx context.Context, pods []*corev1.Pod, verb string, condition func(*corev1.Pod) bool) error {
	for _, pod := range pods {
		err := wait.PollUntilContextTimeout(ctx, time.Second, timeouts.Suite, true, func(ctx context.Context) (bool, error) {
			err := c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
			return err == nil && condition(pod), err
		})
		if err != nil {
			return fmt.Errorf("waiting for Pod %s on Node %s to %s: %w", pod.Name, pod.Spec.NodeName, verb, err)
		}
	}
	return nil
}
