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
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// rebootTimeout limits how long a rebooted Node may take to get the startup taint and lose it again.
const rebootTimeout = 2 * time.Minute

// Boot holds the timings of a reboot, measured from when the node's processes were killed.
type Boot struct {
	// Reported is when the API server had the new boot ID. No controller can react earlier.
	Reported time.Duration
	// Tainted is when the startup taint was added.
	Tainted time.Duration
	// Bound is when the last Pod was bound to the Node before the agent started serving the CNI plugin.
	Bound time.Duration
	// EarlyPods counts the Pods that were bound after Reported and before the agent started serving.
	EarlyPods int
}

// Reboot reboots a node while creating a Pod for it every 100 ms. The Pods have no tolerations and cannot run
// elsewhere. It returns after the startup taint has been added and removed again.
func Reboot(ctx context.Context, c client.WithWatch, node *nodes.Node) (Boot, error) {
	return reboot(ctx, c, node, gate.Aether, func(ctx context.Context) (bool, error) {
		return socket.Call(ctx, node.Path(agent.Socket), socket.Request{Command: socket.Status}) == nil, nil
	})
}

// RebootWithFlannel is like Reboot, but the agent is flannel, and the startup taint is a NodeGate's. If key is
// empty, it expects no startup taint.
func RebootWithFlannel(ctx context.Context, c client.WithWatch, node *nodes.Node, key gate.Key) (Boot, error) {
	return reboot(ctx, c, node, key, func(context.Context) (bool, error) {
		_, err := os.Stat(node.Path("/run/flannel/subnet.env")) // flannel's CNI plugin fails until this file exists.
		return err == nil, nil
	})
}

func reboot(ctx context.Context, c client.WithWatch, node *nodes.Node, key gate.Key, isServing wait.ConditionWithContextFunc) (_ Boot, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, rebootTimeout, fmt.Errorf("the startup taint of Node %s was not added and removed within %s of its reboot", node.Name(), rebootTimeout))
	defer cancel()
	var started stops.Stack
	defer func() { err = errors.Join(err, started.Stop(), context.Cause(ctx)) }()

	old := &corev1.Node{}
	if err := c.Get(ctx, client.ObjectKey{Name: node.Name()}, old); err != nil {
		return Boot{}, err
	}
	var reported, tainted time.Time
	untainted := make(chan struct{})
	markUntainted := sync.OnceFunc(func() { close(untainted) })
	stopNodes, err := versions.Watch(ctx, c, &corev1.NodeList{}, "", func(event watch.Event) {
		n, ok := event.Object.(*corev1.Node)
		if !ok || n.Status.NodeInfo.BootID == old.Status.NodeInfo.BootID {
			return
		}
		if reported.IsZero() {
			reported = time.Now()
		}
		switch {
		case tainted.IsZero() && key.Tainted(n):
			tainted = time.Now()
		case (key == "" || !tainted.IsZero()) && len(n.Spec.Taints) == 0:
			markUntainted()
		}
	}, client.MatchingFields{metav1.ObjectNameField: node.Name()})
	if err != nil {
		return Boot{}, err
	}
	started.Push(stopNodes)

	bound := map[string]time.Time{}
	firstBound := make(chan struct{})
	stopPods, err := versions.Watch(ctx, c, &corev1.PodList{}, "", func(event watch.Event) {
		pod, ok := event.Object.(*corev1.Pod)
		if !ok || pod.Spec.NodeName == "" || !bound[pod.Name].IsZero() {
			return
		}
		if bound[pod.Name] = time.Now(); len(bound) == 1 {
			close(firstBound)
		}
	}, client.InNamespace(metav1.NamespaceDefault), client.MatchingLabels(probeLabels))
	if err != nil {
		return Boot{}, err
	}
	started.Push(stopPods)
	started.Push(startProbePods(ctx, c, node.Name()))
	if err := waitFor(ctx, firstBound); err != nil {
		return Boot{}, err
	}

	ended := time.Now()
	if err := node.Reboot(ctx); err != nil {
		return Boot{}, err
	}
	if err := wait.PollUntilContextCancel(ctx, 5*time.Millisecond, true, isServing); err != nil {
		return Boot{}, err
	}
	served := time.Now()
	if err := waitFor(ctx, untainted); err != nil {
		return Boot{}, err
	}
	// Stop the watches before reading the variables that they write.
	if err := started.Stop(); err != nil {
		return Boot{}, err
	}
	boot := Boot{Reported: reported.Sub(ended), Tainted: tainted.Sub(ended)}
	for _, at := range bound {
		if at.Before(served) {
			boot.Bound = max(boot.Bound, at.Sub(ended))
			if at.After(reported) {
				boot.EarlyPods++
			}
		}
	}
	return boot, nil
}

// waitFor waits until the channel is closed or ctx is done.
func waitFor(ctx context.Context, done <-chan struct{}) error {
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// probeLabels identifies the Pods that test whether the Node is schedulable.
var probeLabels = map[string]string{"app": "probe"}

// startProbePods creates a Pod for a Node every 100 ms until stop is called. It deletes each Pod after one second to limit
// their number.
func startProbePods(ctx context.Context, c client.Client, node string) (stop func() error) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() {
		ticker := time.NewTicker(100 * time.Millisecond)
		defer ticker.Stop()
		var recent []*corev1.Pod
		for {
			select {
			case <-ctx.Done():
				ended <- c.DeleteAllOf(context.WithoutCancel(ctx), &corev1.Pod{}, client.InNamespace(metav1.NamespaceDefault), client.MatchingLabels(probeLabels), client.GracePeriodSeconds(0))
				return
			case <-ticker.C:
			}
			pod := PodFor(node)
			pod.Labels = probeLabels
			// The ConfigMap does not exist, so the kubelet spends no time starting the Pod.
			pod.Spec.Volumes = []corev1.Volume{{Name: "never", VolumeSource: corev1.VolumeSource{
				ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "never"}},
			}}}
			if c.Create(ctx, pod) == nil {
				recent = append(recent, pod)
			}
			if len(recent) > 10 {
				_ = c.Delete(ctx, recent[0], client.GracePeriodSeconds(0))
				recent = recent[1:]
			}
		}
	}()
	return func() error {
		cancel()
		return <-ended
	}
}
