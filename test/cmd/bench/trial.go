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

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// trial is one measurement of this provider or of its peer.
type trial struct {
	*testbed
	// name is unique, and is the name or prefix of the trial's objects in the management cluster.
	name string
	// hasManager is false for the peer.
	hasManager bool
	managerPid int
	// fail ends the trial with an error of a background task.
	fail context.CancelCauseFunc
}

func (t trial) meta() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: t.name}
}

// compare runs a trial of this provider, and then one of its peer. The peer therefore never pays for cold caches.
func compare[R any](ctx context.Context, bed *testbed, measure func(context.Context, trial) (R, error)) (ours, theirs R, err error) {
	run := func(hasManager bool) (result R, err error) {
		err = bed.runTrial(ctx, hasManager, func(ctx context.Context, t trial) (err error) {
			result, err = measure(ctx, t)
			return err
		})
		return result, err
	}

	if ours, err = run(true); err != nil {
		return ours, theirs, err
	}
	theirs, err = run(false)
	return ours, theirs, err
}

// runTrial calls measure, and then deletes the Pods and Machines. The manager runs only if hasManager is true.
func (b *testbed) runTrial(ctx context.Context, hasManager bool, measure func(context.Context, trial) error) (err error) {
	b.trials++
	managerPid := 0
	if hasManager {
		manager, startErr := startManager(ctx, b.env, "--pool-settling-time=0s")
		if startErr != nil {
			return startErr
		}
		defer func() { err = errors.Join(err, manager.Stop()) }()
		managerPid = manager.Pid()
	}

	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	t := trial{testbed: b, name: fmt.Sprintf("trial-%d", b.trials), hasManager: hasManager, managerPid: managerPid, fail: fail}
	if err := measure(ctx, t); err != nil {
		return errors.Join(context.Cause(ctx), err)
	}

	err = b.clear(ctx)
	return errors.Join(context.Cause(ctx), err)
}

// clear deletes the Pods first, so that no Machine needs a drain.
func (b *testbed) clear(ctx context.Context) error {
	apps := client.InNamespace(appsNamespace)
	if err := deleteAll(ctx, b.workload, apps, &policyv1.PodDisruptionBudget{}, &appsv1.Deployment{}, &appsv1.DaemonSet{}); err != nil {
		return err
	}
	if err := untilNoneRemain(ctx, b.workload, "Pods", &corev1.PodList{}, apps); err != nil {
		return err
	}

	ours := client.InNamespace(environment.Namespace)
	if err := deleteAll(ctx, b.env.Client, ours, &v1alpha1.ScheduledMachine{}, &v1alpha1.ScheduledPool{}, &clusterv1.MachineDeployment{}, &clusterv1.Machine{}); err != nil {
		return err
	}
	return errors.Join(
		untilNoneRemain(ctx, b.env.Client, "ScheduledMachines", &v1alpha1.ScheduledMachineList{}),
		untilNoneRemain(ctx, b.env.Client, "ScheduledPools", &v1alpha1.ScheduledPoolList{}),
		untilNoneRemain(ctx, b.env.Client, "MachineDeployments", &clusterv1.MachineDeploymentList{}),
		untilNoneRemain(ctx, b.env.Client, "Machines", &clusterv1.MachineList{}),
	)
}

func deleteAll(ctx context.Context, c client.Client, namespace client.InNamespace, kinds ...client.Object) error {
	for _, kind := range kinds {
		if err := c.DeleteAllOf(ctx, kind, namespace); err != nil {
			return err
		}
	}
	return nil
}

func untilNoneRemain(ctx context.Context, c client.Client, what string, list client.ObjectList, options ...client.ListOption) error {
	return until(ctx, untilInterval, "all "+what+" are deleted", func(ctx context.Context) (bool, error) {
		err := c.List(ctx, list, options...)
		setActivity("cleaning up, %d %s remain", meta.LenList(list), what)
		return meta.LenList(list) == 0, err
	})
}
