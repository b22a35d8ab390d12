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

package environment

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// SimulateRollouts marks every DaemonSet and Deployment as rolled out as soon as it is written, for an API server
// without controllers or nodes. DaemonSets report the given number of nodes. It runs until stop is called or ctx
// is done.
func SimulateRollouts(ctx context.Context, c client.WithWatch, nodes int32) (stop func(), err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		if err != nil {
			cancel()
		}
	}()
	// Retry, because a busy API server can reject the patch and the watch would not deliver the object again.
	write := func(o client.Object, before client.Patch) {
		_ = wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			err := c.Status().Patch(ctx, o, before)
			return err == nil || apierrors.IsNotFound(err), nil
		})
	}
	if _, err := versions.Watch(ctx, c, &appsv1.DaemonSetList{}, "", func(event watch.Event) {
		ds, ok := event.Object.(*appsv1.DaemonSet)
		if !ok || event.Type == watch.Deleted || ds.Status.ObservedGeneration == ds.Generation {
			return
		}
		before := client.MergeFrom(ds.DeepCopy())
		ds.Status = appsv1.DaemonSetStatus{
			ObservedGeneration: ds.Generation, DesiredNumberScheduled: nodes, CurrentNumberScheduled: nodes,
			UpdatedNumberScheduled: nodes, NumberReady: nodes, NumberAvailable: nodes,
		}
		write(ds, before)
	}); err != nil {
		return nil, err
	}
	if _, err := versions.Watch(ctx, c, &appsv1.DeploymentList{}, "", func(event watch.Event) {
		d, ok := event.Object.(*appsv1.Deployment)
		if !ok || event.Type == watch.Deleted || d.Status.ObservedGeneration == d.Generation {
			return
		}
		before := client.MergeFrom(d.DeepCopy())
		replicas := ptr.Deref(d.Spec.Replicas, 1)
		d.Status = appsv1.DeploymentStatus{
			ObservedGeneration: d.Generation, Replicas: replicas, UpdatedReplicas: replicas, ReadyReplicas: replicas, AvailableReplicas: replicas,
		}
		write(d, before)
	}); err != nil {
		return nil, err
	}
	return cancel, nil
}
