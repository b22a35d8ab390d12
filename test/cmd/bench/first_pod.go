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
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	// bootTime is the time until a new host registers its Node.
	bootTime = 5 * time.Second
	// cniStartTime is the time from the binding of the CNI's Pod until its Node is Ready.
	cniStartTime = 5 * time.Second

	// The Pods of rightApp tolerate the pool's taint, and those of wrongApp do not.
	cniApp, rightApp, wrongApp = "cni", "right", "wrong"
)

var poolTaint = v1alpha1.NodeTaint{Key: "team", Value: "ci", Effect: v1alpha1.TaintEffect(corev1.TaintEffectNoSchedule)}

// cni is a DaemonSet on the host network that tolerates one key.
type cni struct{ description, tolerates string }

var cnis = []cni{{"everything", ""}, {"only not-ready", corev1.TaintNodeNotReady}}

// poolStart holds the results of one trial. The times count from the registration of each Node.
type poolStart struct {
	cniPod, usable, firstPod durations
	wrongPods                int
	requests                 workloadRequests
}

// timeFirstPods starts a pool of n Nodes beside waiting Pods. It compares the taint of a ScheduledPool with the same taint
// in the bootstrap template.
func timeFirstPods(ctx context.Context, bed *testbed, n int) (rows []row, err error) {
	for _, network := range cnis {
		ours, theirs, err := compare(ctx, bed, func(ctx context.Context, t trial) (poolStart, error) { return t.startPool(ctx, n, network) })
		if err != nil {
			return nil, err
		}

		sample := bed.describe("%d Nodes, CNI tolerates %s", n, network.description)
		rows = append(rows,
			row{"Delay that the manager adds to a start, 95th percentile", formatDuration(ours.firstPod.p95() - theirs.firstPod.p95()), sample},
			row{"Time to the first right Pod: this provider", ours.firstPod.describe(), sample},
			row{"Time to the first right Pod: bootstrap template", theirs.firstPod.describe(), sample},
			row{"Time until the Node accepts right Pods: this provider", ours.usable.describe(), sample},
			row{"Time until the Node accepts right Pods: bootstrap template", theirs.usable.describe(), sample},
			row{"Time to the CNI's Pod: this provider", ours.cniPod.describe(), sample},
			row{"Time to the CNI's Pod: bootstrap template", theirs.cniPod.describe(), sample},
			row{"Wrong Pods bound: this provider and bootstrap template", strconv.Itoa(ours.wrongPods) + " and " + strconv.Itoa(theirs.wrongPods), sample},
			row{"Requests per Node to the workload cluster: this provider", describeCounts(ours.requests.ours, n), sample},
		)
	}
	return rows, nil
}

func (t trial) startPool(ctx context.Context, n int, network cni) (poolStart, error) {
	if err := errors.Join(t.createWaitingPods(ctx, n, network), t.createPool(ctx, n)); err != nil {
		return poolStart{}, err
	}
	if err := untilWritesStop(ctx, t.env); err != nil {
		return poolStart{}, err
	}

	var registered, hasCNI, usable, hasRightPod, wrongPods timeline
	nodesErr := t.watch(ctx, t.workload, &corev1.NodeList{}, func(_ watch.EventType, node client.Object) {
		registered.note(node.GetName())
		if !slices.ContainsFunc(node.(*corev1.Node).Spec.Taints, keepsOutRightPods) {
			usable.note(node.GetName())
		}
	})
	podsErr := t.watchBoundPods(ctx, func(pod *corev1.Pod) {
		switch pod.Labels[appLabel] {
		case cniApp:
			if hasCNI.note(pod.Spec.NodeName) {
				t.after(cniStartTime, func() error { return t.startCNI(ctx, pod) })
			}
		case rightApp:
			hasRightPod.note(pod.Spec.NodeName)
		case wrongApp:
			wrongPods.note(pod.Name)
		}
	})
	if err := errors.Join(nodesErr, podsErr); err != nil {
		return poolStart{}, err
	}

	t.proxy.takeRequests()
	if err := t.scaleUp(ctx, n); err != nil {
		return poolStart{}, err
	}
	if err := hasRightPod.untilReachedBy(ctx, n, "Nodes have a right Pod"); err != nil {
		return poolStart{}, err
	}

	registrations := registered.all()
	registration := func(node string) time.Time { return registrations[node] }
	return poolStart{
		cniPod:    hasCNI.since(registration),
		usable:    usable.since(registration),
		firstPod:  hasRightPod.since(registration),
		wrongPods: len(wrongPods.all()),
		requests:  t.proxy.takeRequests(),
	}, nil
}

// keepsOutRightPods ignores the NoExecute taint of a Node that is not Ready, which all Pods tolerate by default.
func keepsOutRightPods(taint corev1.Taint) bool {
	return taint.Effect == corev1.TaintEffectNoSchedule && taint.Key != poolTaint.Key
}

// createWaitingPods creates the CNI, and one right and one wrong Pod for each Node.
func (t trial) createWaitingPods(ctx context.Context, n int, network cni) error {
	agent := podTemplate(cniApp)
	agent.Spec.HostNetwork = true
	agent.Spec.NodeSelector = map[string]string{corev1.LabelOSStable: "linux"}
	agent.Spec.Tolerations = tolerations(network.tolerates)
	if !t.hasManager { // Otherwise, a Node that registers with the taint would never become Ready.
		agent.Spec.Tolerations = slices.Concat(agent.Spec.Tolerations, tolerations(poolTaint.Key))
	}
	daemonSet := &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: appsNamespace, Name: cniApp},
		Spec:       appsv1.DaemonSetSpec{Selector: &metav1.LabelSelector{MatchLabels: agent.Labels}, Template: agent},
	}

	right := podTemplate(rightApp)
	right.Spec.Tolerations = tolerations(poolTaint.Key)
	right.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("3")} // A Node has 4.

	return errors.Join(
		t.workload.Create(ctx, daemonSet),
		t.workload.Create(ctx, deploymentOf(right, n)),
		t.workload.Create(ctx, deploymentOf(podTemplate(wrongApp), n)),
	)
}

// createPool creates an empty MachineDeployment, and declares its taint in a ScheduledPool or in its bootstrap template.
func (t trial) createPool(ctx context.Context, n int) error {
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{
		JoinAfter:  &metav1.Duration{Duration: bootTime},
		ReadyAfter: &metav1.Duration{Duration: timeout}, // Only the CNI makes a Node Ready.
	}}
	if err := t.env.AddMachineTemplates(ctx, t.name, host); err != nil {
		return err
	}
	if err := t.env.Client.Create(ctx, environment.MachineDeployment(testbedCluster, t.name, t.name, 0)); err != nil {
		return err
	}

	if !t.hasManager {
		return environment.Edit(ctx, t.env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: t.meta()}, func(c *hostbootstrapv1.HostConfigTemplate) {
			c.Spec.Template.Spec.NodeTaints = []hostbootstrapv1.NodeTaint{{Key: poolTaint.Key, Value: poolTaint.Value, Effect: corev1.TaintEffect(poolTaint.Effect)}}
		})
	}

	sp := environment.ScheduledPool(testbedCluster, t.name)
	sp.Spec.Schedule = environment.NeverOpen()
	sp.Spec.Inside.Replicas = new(int32(n))
	sp.Spec.NodeTaints = []v1alpha1.NodeTaint{poolTaint}
	if err := t.env.Client.Create(ctx, sp); err != nil {
		return err
	}
	return untilPoolsAreReady(ctx, t.env, false)
}

func (t trial) scaleUp(ctx context.Context, n int) error {
	if t.hasManager {
		return environment.Edit(ctx, t.env.Client, &v1alpha1.ScheduledPool{ObjectMeta: t.meta()}, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.AlwaysOpen()
		})
	}
	return environment.Edit(ctx, t.env.Client, &clusterv1.MachineDeployment{ObjectMeta: t.meta()}, func(md *clusterv1.MachineDeployment) {
		md.Spec.Replicas = new(int32(n))
	})
}

func (t trial) startCNI(ctx context.Context, pod *corev1.Pod) error {
	if err := t.reportRunning(ctx, pod); err != nil {
		return fmt.Errorf("starting the CNI on Node %s: %w", pod.Spec.NodeName, err)
	}
	return t.env.Backend.SetReady(client.ObjectKey{Namespace: environment.Namespace, Name: testbedCluster}, pod.Spec.NodeName, true)
}
