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

package uninstall

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
)

// fieldManager starts with 5spot, so that the admission policies treat its writes like those of the manager.
const fieldManager = "5spot-uninstall"

// parallelRequests is the number of objects or Clusters that are read or written at once. It is larger than for the other
// commands, because the uninstall writes the whole fleet several times.
const parallelRequests = 64

// conflictBackoff outlasts the burst of status updates that follows a change of a pool.
var conflictBackoff = wait.Backoff{Steps: 12, Duration: 20 * time.Millisecond, Factor: 1.5, Jitter: 0.5}

// writeAll calls write for several objects at a time, and stops after a batch with an error. verb starts that error.
func writeAll[T any](p cli.Progress, verb string, objects []T, write func(T) error) error {
	for _, err := range cli.WriteInBatches(p, parallelRequests, objects, write) {
		if err != nil {
			return fmt.Errorf("%s %w", verb, err)
		}
	}
	return nil
}

// listAgain updates objects of the plan that earlier steps have outdated, so that their writes do not conflict. If an
// object cannot be read or was recreated, its write reports that.
func listAgain(ctx context.Context, c client.Client, objects ...client.Object) {
	snapshot := listing.NewClient(c, metav1.NamespaceAll)
	for _, o := range objects {
		key, current := client.ObjectKeyFromObject(o), o.DeepCopyObject().(client.Object)
		if snapshot.Get(ctx, key, current) == nil && current.GetUID() == o.GetUID() {
			_ = snapshot.Get(ctx, key, o) // This sends no further request.
		}
	}
}

// withCurrent calls write, and repeats it after a conflict with the current version of the object in o. An object that
// no longer exists needs no write.
func withCurrent(ctx context.Context, c client.Reader, o client.Object, write func() error) error {
	uid := o.GetUID()
	isRead := true
	err := retry.OnConflict(conflictBackoff, func() error {
		if !isRead {
			if err := c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
				return err
			}
		}
		isRead = false
		if o.GetUID() != uid {
			return errRecreated
		}
		return write()
	})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("%s: %w", describe(o), err)
	}
	return nil
}

var errRecreated = errors.New("it was recreated during the uninstall: pause the tool that applies it")

// edit applies a change to an object, and reports whether that needed a write. change must modify o.
func edit(ctx context.Context, c client.Client, o client.Object, manager string, change func()) (bool, error) {
	return editWith(ctx, c, o, change, func(patch client.Patch) error { return c.Patch(ctx, o, patch, client.FieldOwner(manager)) })
}

// editStatus is like edit for the status.
func editStatus(ctx context.Context, c client.Client, o client.Object, change func()) (bool, error) {
	return editWith(ctx, c, o, change, func(patch client.Patch) error {
		return c.Status().Patch(ctx, o, patch, client.FieldOwner(fieldManager))
	})
}

func editWith(ctx context.Context, c client.Reader, o client.Object, change func(), send func(client.Patch) error) (written bool, err error) {
	err = withCurrent(ctx, c, o, func() error {
		before := o.DeepCopyObject().(client.Object)
		change()
		if equality.Semantic.DeepEqual(before, o) {
			return nil
		}
		written = true
		return send(client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	})
	return written, err
}

// remove deletes an object. It leaves a terminating one alone, because a second request would replace its propagation policy.
// Only a ScheduledMachine must be unchanged too. The manager keeps writing the status of the others, and their policy is fixed.
func remove(ctx context.Context, c client.Client, o client.Object, policy metav1.DeletionPropagation) error {
	return withCurrent(ctx, c, o, func() error {
		if isTerminating(o) {
			return nil
		}

		preconditions := client.Preconditions{UID: new(o.GetUID())}
		if _, isMachine := o.(*v1alpha1.ScheduledMachine); isMachine {
			preconditions.ResourceVersion = new(o.GetResourceVersion())
		}
		return c.Delete(ctx, o, client.PropagationPolicy(policy), preconditions)
	})
}

// waitUntilDone calls attempt until nothing is pending.
func (r *run) waitUntilDone(ctx context.Context, attempt func(context.Context) (pending []string, err error)) error {
	err := cli.Wait(ctx, r.Out, r.deadline, func() ([]string, error) { return attempt(ctx) })
	if cli.IsTimeout(err) {
		return fmt.Errorf("--timeout has expired. Check that the manager is running, and that it can reach the Clusters:\n%w", err)
	}
	return err
}
