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
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
)

// These command-line options apply to the benchmarks that run on a testbed.
var (
	otherPods     int
	otherBudgets  int
	workloadDelay time.Duration
)

const (
	testbedCluster = "bench"
	// appsNamespace holds the Pods that a trial measures.
	appsNamespace = "apps"
	// untilInterval is the interval between two checks of a trial's progress. Watches take the measured times.
	untilInterval = time.Second
)

// testbed is a Cluster with a real scheduler and kube-controller-manager. This provider and its peer take turns in it.
type testbed struct {
	env *environment.Environment
	// workload is an admin client that bypasses the proxy.
	workload client.WithWatch
	proxy    *workloadProxy
	// trials is the number of trials that have begun.
	trials int
	stops  stops.Stack
}

// onTestbed runs a benchmark with a size of 1, a fifth of its size and its full size, or only the last for --single-size.
func onTestbed(measure func(context.Context, *testbed, int) ([]row, error)) func(context.Context, int) ([]row, error) {
	return func(ctx context.Context, n int) (all []row, err error) {
		bed := &testbed{}
		defer func() { err = errors.Join(err, bed.stops.Stop()) }()
		if err := bed.start(ctx); err != nil {
			return nil, err
		}

		sizes := slices.Compact([]int{1, max(n/5, 1), n})
		if singleSize {
			sizes = []int{n}
		}
		for _, size := range sizes {
			rows, err := measure(ctx, bed, size)
			if err != nil {
				return nil, err
			}
			all = append(all, rows...)
		}
		return all, nil
	}
}

func (b *testbed) start(ctx context.Context) (err error) {
	if b.env, err = startManagement(ctx, environment.Options{ControllerManager: true}); err != nil {
		return err
	}
	b.stops.Push(b.env.Stop)

	setActivity("starting the workload cluster")
	servers, err := controlplane.Start(ctx, controlplane.Options{
		Name: testbedCluster, SharedEtcd: b.env.Management, ControllerManager: true, Scheduler: true, Out: os.Stderr,
	})
	if err != nil {
		return err
	}
	b.stops.Push(servers.Stop)

	if b.workload, err = client.NewWithWatch(servers.Config(), client.Options{Scheme: environment.NewScheme()}); err != nil {
		return err
	}
	if b.proxy, err = startWorkloadProxy(servers.Config(), workloadDelay); err != nil {
		return err
	}
	b.stops.Push(b.proxy.Close)

	if _, err := b.env.Register(ctx, testbedCluster, b.proxy.Config()); err != nil {
		return err
	}
	if err := b.createNamespace(ctx, appsNamespace); err != nil {
		return err
	}
	return b.createOtherNode(ctx)
}

// createNamespace creates a namespace that admits any Pod, and waits for its ServiceAccount.
func (b *testbed) createNamespace(ctx context.Context, name string) error {
	labels := map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}
	if err := b.workload.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}); err != nil {
		return err
	}
	return until(ctx, untilInterval, "namespace "+name+" has a ServiceAccount", func(ctx context.Context) (bool, error) {
		err := b.workload.Get(ctx, client.ObjectKey{Namespace: name, Name: "default"}, &corev1.ServiceAccount{})
		return err == nil, client.IgnoreNotFound(err)
	})
}

// createOtherNode creates a Node that has no Machine and no room for further Pods, and binds the Pods of --other-pods to it.
// Without any Node, the scheduler would ignore new ones, and try each waiting Pod only every 11 seconds.
func (b *testbed) createOtherNode(ctx context.Context) error {
	const name = "other"
	if err := errors.Join(b.createNamespace(ctx, name), b.workload.Create(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})); err != nil {
		return err
	}
	return each(otherPods, "creating other Pods", func(i int) error {
		template := podTemplate(name)
		pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
		pod.Namespace, pod.Name = name, fmt.Sprintf("%s-%d", name, i)
		pod.Spec.NodeName = name
		pod.Spec.Tolerations = tolerations("") // The Node sends no heartbeats.
		return b.workload.Create(ctx, pod)
	})
}

// describe returns a sample, with the options that change the testbed.
func (b *testbed) describe(format string, args ...any) string {
	sample := fmt.Sprintf(format, args...)
	if otherPods > 0 {
		sample += fmt.Sprintf(", %d other Pods", otherPods)
	}
	if otherBudgets > 0 {
		sample += fmt.Sprintf(", %d other budgets", otherBudgets)
	}
	if workloadDelay > 0 {
		sample += fmt.Sprintf(", API server %s away", formatDuration(workloadDelay))
	}
	return sample
}
