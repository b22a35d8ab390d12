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

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// poolWorkers is the concurrency of the plain client. It equals that of the manager's pool controller.
const poolWorkers = 10

func poolName(i int) string { return fmt.Sprintf("pool-%d", i) }

var selectedPools = map[string]string{"scheduled": "true"}

// scaleSelectedPools measures how long one transition of n pools takes, and compares it with a plain client
// that sends the same patches. The transition raises the autoscaler bounds of empty MachineDeployments. A change
// of replicas uses the same request, but the result would mostly show how fast Cluster API creates Machines.
func scaleSelectedPools(ctx context.Context, n int) (_ []row, err error) {
	// Turn settling off. When the settling time ends, the manager patches each pool again, which could fall within the
	// measurement.
	env, manager, err := startFleetWith(ctx, environment.Options{}, "--pool-settling-time=0s")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return nil, err
	}
	if err := createPools(ctx, env, n, "bench"); err != nil {
		return nil, err
	}
	override, err := schedulePools(ctx, env)
	if err != nil {
		return nil, err
	}
	opensAt := time.Now()
	cpu, err := openPools(ctx, env, manager, override)
	if err != nil {
		return nil, err
	}
	scheduled, err := timePoolPatches(ctx, env, n, opensAt)
	if err != nil {
		return nil, err
	}
	sample := fmt.Sprintf("One selector for %d MachineDeployments", n)
	memory, err := peakMemory(env, manager, sample)
	if err = errors.Join(err, manager.Stop()); err != nil {
		return nil, err
	}
	began := time.Now()
	if err := patchPools(ctx, env, n); err != nil {
		return nil, err
	}
	plain, err := timePoolPatches(ctx, env, n, began)
	return append([]row{
		{"CPU time of the manager for the transition", formatDuration(cpu), sample},
		{"Time until all pools are patched: this provider", formatDuration(scheduled), sample},
		{"Time until all pools are patched: plain client", formatDuration(plain), fmt.Sprintf("%d MachineDeployments, %d workers", n, poolWorkers)},
		{"Ratio of this provider's time to the plain client's", fmt.Sprintf("%.2f", scheduled.Seconds()/plain.Seconds()), sample},
	}, memory...), err
}

// openPools deletes the override, and returns the manager's CPU time until all ScheduledPools report the open window.
func openPools(ctx context.Context, env *environment.Environment, manager *process.Process, override client.Object) (time.Duration, error) {
	before, err := process.UsageOf(manager.Pid())
	if err = errors.Join(err, env.Client.Delete(ctx, override)); err != nil {
		return 0, err
	}
	err = untilPoolsAreReady(ctx, env, true)
	after, usageErr := process.UsageOf(manager.Pid())
	return after.CPU - before.CPU, errors.Join(err, usageErr)
}

// untilPoolsAreReady waits until the controllers are idle, and all ScheduledPools are Ready in the given state.
func untilPoolsAreReady(ctx context.Context, env *environment.Environment, active bool) error {
	return until(ctx, time.Second, "the ScheduledPools are Ready", func(ctx context.Context) (bool, error) {
		list := &v1alpha1.ScheduledPoolList{}
		err := errors.Join(untilWritesStop(ctx, env), env.Client.List(ctx, list))
		return !slices.ContainsFunc(list.Items, func(sp v1alpha1.ScheduledPool) bool {
			return conditions.IsTrue(&sp, v1alpha1.ScheduleActiveCondition) != active || !conditions.IsTrue(&sp, v1alpha1.ReadyCondition)
		}), err
	})
}

// createPools creates n empty MachineDeployments in a Cluster.
func createPools(ctx context.Context, env *environment.Environment, n int, cluster string) error {
	if err := env.AddMachineTemplates(ctx, cluster, infrav1.HostMachineSpec{}); err != nil {
		return err
	}
	if err := each(n, "creating MachineDeployments", func(i int) error {
		md := emptyPool(cluster, poolName(i), cluster)
		md.Labels = labels.Merge(md.Labels, selectedPools)
		return env.Client.Create(ctx, md)
	}); err != nil {
		return err
	}
	return untilWritesStop(ctx, env)
}

// emptyPool returns a MachineDeployment that the cluster-autoscaler could scale from zero.
func emptyPool(cluster, name, templates string) *clusterv1.MachineDeployment {
	md := environment.MachineDeployment(cluster, name, templates, 0)
	md.Annotations = map[string]string{
		"capacity.cluster-autoscaler.kubernetes.io/cpu": "2", "capacity.cluster-autoscaler.kubernetes.io/memory": "8G",
	}
	return md
}

// schedulePools creates a ScheduledPool that selects all MachineDeployments. It returns the override that keeps it
// inactive, so that the transition can begin when the setup has ended, however long that takes.
func schedulePools(ctx context.Context, env *environment.Environment) (client.Object, error) {
	hours := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "hours"}, Spec: environment.AlwaysOpen()}
	override := environment.Override(hours, v1alpha1.OverrideStopped, time.Now().Add(timeout))
	if err := errors.Join(env.Client.Create(ctx, hours), env.Client.Create(ctx, override)); err != nil {
		return nil, err
	}
	sp := environment.ScheduledPool("", "selected", func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.MachineDeployment = ""
		sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: selectedPools}
		sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: hours.Name}}
		sp.Spec.Inside = &v1alpha1.PoolSize{Min: ptr.To[int32](0), Max: ptr.To[int32](10)}
		sp.Spec.Outside = v1alpha1.PoolSize{Min: ptr.To[int32](0), Max: ptr.To[int32](0)}
	})
	if err := env.Client.Create(ctx, sp); err != nil {
		return nil, err
	}
	return override, untilPoolsAreReady(ctx, env, false)
}

// patchPools sends each MachineDeployment the kind of server-side apply request that the manager sends.
func patchPools(ctx context.Context, env *environment.Environment, n int) error {
	setActivity("patching the pools with a plain client")
	var group errgroup.Group
	group.SetLimit(poolWorkers)
	for i := range n {
		group.Go(func() error {
			patch := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": int64(0)}}}
			patch.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
			patch.SetNamespace(environment.Namespace)
			patch.SetName(poolName(i))
			patch.SetAnnotations(map[string]string{
				clusterv1.AutoscalerMinSizeAnnotation: "0", clusterv1.AutoscalerMaxSizeAnnotation: "20",
				sizing.RecordAnnotation: "0-20 since " + time.Now().UTC().Format(time.RFC3339),
			})
			return env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(patch), client.ForceOwnership, client.FieldOwner(ownership.FieldManager))
		})
	}
	return group.Wait()
}

// timePoolPatches returns the time from began to the last patch of a MachineDeployment. It fails unless there
// were exactly n patches.
func timePoolPatches(ctx context.Context, env *environment.Environment, n int, began time.Time) (time.Duration, error) {
	if err := untilWritesStop(ctx, env); err != nil {
		return 0, err
	}
	patches, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Resource == "machinedeployments" && e.Subresource == "" && e.Write() && e.Code == 200 && e.Answered.After(began)
	})
	if err != nil {
		return 0, err
	}
	if len(patches) != n {
		return 0, fmt.Errorf("expected one patch for each of %d pools, but found %d", n, len(patches))
	}
	return patches[n-1].Answered.Sub(began), nil
}

// untilWritesStop waits until the management cluster is idle. It polls the storage revision, because listing
// all pools would slow down the work that is being measured.
func untilWritesStop(ctx context.Context, env *environment.Environment) error {
	const interval, leaseRenewals = 3 * time.Second, 6
	previous := 0
	return until(ctx, interval, "the controllers are idle", func(ctx context.Context) (bool, error) {
		list := &corev1.NamespaceList{}
		if err := env.Client.List(ctx, list); err != nil {
			return false, err
		}
		revision, err := strconv.Atoi(list.ResourceVersion)
		writes := revision - previous
		previous = revision
		setActivity("waiting for the controllers to become idle, at revision %d", revision)
		return writes <= leaseRenewals, err
	})
}
