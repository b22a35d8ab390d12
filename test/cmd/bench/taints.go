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
	"slices"
	"strconv"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// version is a version of a Node, with the time at which the watch delivered it.
type version struct {
	node *corev1.Node
	at   time.Time
}

// history delivers every version of one Node, in order.
type history chan version

func follow(ctx context.Context, c client.WithWatch, node string) (history, error) {
	h := make(history, 1000)
	_, err := versions.Watch(ctx, c, &corev1.NodeList{}, "", func(event watch.Event) {
		if n, ok := event.Object.(*corev1.Node); ok {
			h <- version{n, time.Now()}
		}
	}, client.MatchingFields{"metadata.name": node})
	return h, err
}

// next waits for a version of the Node that matches a condition, and returns the time at which it arrived.
func (h history) next(ctx context.Context, condition func(*corev1.Node) bool) (time.Time, error) {
	for {
		select {
		case v := <-h:
			if condition(v.node) {
				return v.at, nil
			}
		case <-ctx.Done():
			return time.Time{}, ctx.Err()
		}
	}
}

// timeUntil returns the time from now until the Node matches a condition.
func (h history) timeUntil(ctx context.Context, condition func(*corev1.Node) bool) (time.Duration, error) {
	start := time.Now()
	matched, err := h.next(ctx, condition)
	return matched.Sub(start), err
}

func tainted(text string) func(*corev1.Node) bool {
	return func(n *corev1.Node) bool { return slices.Contains(environment.TaintTexts(n), text) }
}

// editTaints measures how long a taint edit takes to reach the Node. It compares a ScheduledMachine's
// nodeTaints with a Machine's spec.taints, which Cluster API applies.
func editTaints(ctx context.Context, n int) (_ []row, err error) {
	env, _, err := startFleet(ctx, environment.Options{CoreFeatureGates: map[string]bool{"MachineTaintPropagation": true}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	workload, err := env.AddWorkload(ctx, "bench", controlplane.Options{})
	if err != nil {
		return nil, err
	}
	begin := func(name string, taints ...string) (*v1alpha1.ScheduledMachine, history, error) {
		node, err := follow(ctx, workload.Client, name)
		if err != nil {
			return nil, nil, err
		}
		sm := environment.ScheduledMachine("bench", name, environment.Taints(taints...))
		return sm, node, env.Client.Create(ctx, sm)
	}
	sm, node, err := begin("ours", "bench=start:NoSchedule")
	if err != nil {
		return nil, err
	}
	_, other, err := begin("theirs")
	if err != nil {
		return nil, err
	}
	if _, err := node.next(ctx, tainted("bench=start:NoSchedule")); err != nil {
		return nil, err
	}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "theirs"}}
	if err := until(ctx, 100*time.Millisecond, "the other Machine runs", func(ctx context.Context) (bool, error) {
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(machine), machine)
		return machine.Status.Phase == string(clusterv1.MachinePhaseRunning), client.IgnoreNotFound(err)
	}); err != nil {
		return nil, err
	}
	ours := func(value string) (time.Duration, error) {
		if err := environment.Edit(ctx, env.Client, sm, environment.Taints(benchTaint(value))); err != nil {
			return 0, err
		}
		return node.timeUntil(ctx, tainted(benchTaint(value)))
	}
	theirs := func(value string) (time.Duration, error) {
		if err := environment.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) {
			m.Spec.Taints = []clusterv1.MachineTaint{{
				Key: "bench", Value: value, Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways,
			}}
		}); err != nil {
			return 0, err
		}
		return other.timeUntil(ctx, tainted(benchTaint(value)))
	}
	restore := func(value string) (time.Duration, error) {
		if err := environment.Edit(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}},
			func(n *corev1.Node) { n.Spec.Taints = nil }); err != nil {
			return 0, err
		}
		removed, err := node.next(ctx, func(n *corev1.Node) bool { return !tainted(benchTaint(value))(n) })
		if err != nil {
			return 0, err
		}
		restored, err := node.next(ctx, tainted(benchTaint(value)))
		return restored.Sub(removed), err
	}
	paced, err := alternate(ctx, "paced", n, editPause, ours, theirs, restore)
	if err != nil {
		return nil, err
	}
	burst, err := alternate(ctx, "burst", n, 0, ours, theirs)
	if err != nil {
		return nil, err
	}
	resume, err := hangOtherCluster(ctx, env)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, resume()) }()
	outage, err := alternate(ctx, "outage", n, editPause, ours)
	if err != nil {
		return nil, err
	}
	return []row{
		paced[0].medianRow("Paced edit reaches the Node: this provider"),
		paced[1].medianRow("Paced edit reaches the Node: Cluster API"),
		burst[0].medianRow("Edit in a burst reaches the Node: this provider"),
		burst[1].medianRow("Edit in a burst reaches the Node: Cluster API"),
		paced[2].medianRow("A removed taint is restored"),
		outage[0].medianRow("Paced edit reaches the Node while another cluster hangs"),
	}, nil
}

// hangOtherCluster adds a workload cluster, suspends its API server, and edits nodeTaints in all its ScheduledMachines.
// The manager then has work that it cannot finish.
func hangOtherCluster(ctx context.Context, env *environment.Environment) (resume func() error, err error) {
	const name = "hung"
	workload, err := env.AddWorkload(ctx, name, controlplane.Options{})
	if err != nil {
		return nil, err
	}
	sms := make([]*v1alpha1.ScheduledMachine, 60)
	err = each(len(sms), "creating ScheduledMachines", func(i int) error {
		sms[i] = environment.ScheduledMachine(name, name+strconv.Itoa(i), environment.Taints(benchTaint("before")))
		return env.Client.Create(ctx, sms[i])
	})
	if err != nil {
		return nil, err
	}
	if err := untilRunning(ctx, env, name, len(sms), time.Second); err != nil {
		return nil, err
	}
	apiServer := workload.Pids()[0]
	if err := syscall.Kill(apiServer, syscall.SIGSTOP); err != nil {
		return nil, err
	}
	resume = func() error { return syscall.Kill(apiServer, syscall.SIGCONT) }
	err = each(len(sms), "editing taints", func(i int) error {
		return environment.Edit(ctx, env.Client, sms[i], environment.Taints(benchTaint("after")))
	})
	if err != nil {
		return nil, errors.Join(err, resume())
	}
	return resume, nil
}

// editPause is longer than Cluster API's rate limit of one reconcile per Machine per second. Without the
// pause, the comparison would only show that limit.
const editPause = 1200 * time.Millisecond

func benchTaint(value string) string { return "bench=" + value + ":NoSchedule" }

// alternate runs the edits in turn for n rounds, with a new taint value in each round and a pause before
// each edit. It returns the durations of each edit.
func alternate(ctx context.Context, name string, n int, pause time.Duration, edits ...func(value string) (time.Duration, error)) ([]durations, error) {
	results := make([]durations, len(edits))
	for round := range n {
		setActivity("%s edit %d of %d", name, round+1, n)
		for i, edit := range edits {
			select {
			case <-time.After(pause):
			case <-ctx.Done():
				return nil, ctx.Err()
			}
			took, err := edit(name + strconv.Itoa(round))
			if err != nil {
				return nil, err
			}
			results[i] = append(results[i], took)
		}
	}
	return results, nil
}
