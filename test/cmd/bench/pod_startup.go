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
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// baselineClass is the name of a RuntimeClass whose CNI configuration does not include Aether's plugin.
const baselineClass = "without"

// runtimes configures two containerd runtimes that differ only in their CNI configuration directory.
const runtimes = `
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.` + baselineClass + `]
runtime_type = "io.containerd.runc.v2"
cni_conf_dir = "/etc/cni/` + baselineClass + `"
`

// startPods starts Pods on one node, alternately with and without Aether's CNI plugin.
func startPods(ctx context.Context, n int) (_ []row, err error) {
	c, all, err := startAether(ctx, cluster.Start, nil, "one")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	if err := createBaselineClass(ctx, c.Client, all[0]); err != nil {
		return nil, err
	}
	// For each RuntimeClass, record how long containerd takes to create the sandbox and its network, and the time
	// from Pod creation to Ready.
	sandboxes, readies := map[string]durations{}, map[string]durations{}
	classes := []string{"", baselineClass}
	for i := range n + 1 {
		setActivity("Pod %d of %d, with the plugin and without", i, n)
		for _, class := range classes {
			sandbox, ready, err := measurePodStart(ctx, c.Client, all[0], class)
			if err != nil {
				return nil, err
			}
			if i > 0 { // Discard the first round, which runs with cold caches.
				sandboxes[class], readies[class] = append(sandboxes[class], sandbox), append(readies[class], ready)
			}
		}
		slices.Reverse(classes)
	}
	return []row{
		sandboxes[""].medianRow("Sandbox creation with Aether's plugin"),
		sandboxes[baselineClass].medianRow("Sandbox creation without the plugin"),
		readies[""].medianRow("Time until a Pod is Ready with Aether's plugin"),
		readies[baselineClass].medianRow("Time until a Pod is Ready without the plugin"),
	}, nil
}

// createBaselineClass creates a RuntimeClass that uses the node's CNI configuration without Aether's plugin.
func createBaselineClass(ctx context.Context, c client.Client, node *nodes.Node) error {
	chained, err := os.ReadFile(node.Path("/etc/cni/net.d/10-bridge.conflist"))
	if err != nil {
		return err
	}
	unchained, err := conflist.Unchain(chained)
	if err != nil {
		return err
	}
	file := node.Path("/etc/cni/" + baselineClass + "/10-bridge.conflist")
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(file, unchained, 0o600); err != nil {
		return err
	}
	return c.Create(ctx, &nodev1.RuntimeClass{ObjectMeta: metav1.ObjectMeta{Name: baselineClass}, Handler: baselineClass})
}

// measurePodStart creates a Pod, measures its startup and deletes it.
func measurePodStart(ctx context.Context, c client.Client, node *nodes.Node, class string) (sandbox, ready time.Duration, err error) {
	pod := cluster.PodFor(node.Name())
	if class != "" {
		pod.Spec.RuntimeClassName = ptr.To(class)
	}
	began := time.Now()
	if err := c.Create(ctx, pod); err != nil {
		return 0, 0, err
	}
	if err := until(ctx, finePollInterval, "the Pod is Ready", func(ctx context.Context) (bool, error) {
		err := c.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		return isReady(pod), err
	}); err != nil {
		return 0, 0, err
	}
	ready = time.Since(began)
	if err := c.Delete(ctx, pod); err != nil {
		return 0, 0, err
	}
	if err := until(ctx, finePollInterval, "the Pod is deleted", func(ctx context.Context) (bool, error) {
		err := c.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
	}); err != nil {
		return 0, 0, err
	}
	sandbox, err = sandboxDuration(node, pod.Name)
	return sandbox, ready, err
}

// sandboxDuration reads from containerd's log how long it took to create a Pod's sandbox.
func sandboxDuration(node *nodes.Node, pod string) (time.Duration, error) {
	log, err := os.ReadFile(node.Path("/run/log/" + node.Name() + "-containerd.log"))
	if err != nil {
		return 0, err
	}
	lines := regexp.MustCompile(`(?m)^time="([^"]+)" level=info msg="RunPodSandbox for &PodSandboxMetadata\{Name:`+pod+`,.*$`).FindAllSubmatch(log, -1)
	if len(lines) != 2 {
		return 0, fmt.Errorf("containerd tried %d times to create the sandbox of Pod %s, expected once", len(lines)/2, pod)
	}
	var at [2]time.Time
	for i, line := range lines {
		if at[i], err = time.Parse(time.RFC3339Nano, string(line[1])); err != nil {
			return 0, err
		}
	}
	return at[1].Sub(at[0]), nil
}

func isReady(pod *corev1.Pod) bool {
	return gate.Readiness(pod).Status == corev1.ConditionTrue
}
