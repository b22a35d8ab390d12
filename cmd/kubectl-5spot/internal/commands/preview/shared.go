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

package preview

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/manifest"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// previewShared previews a SharedSchedule. For a manifest, it adds the effect on the objects that use it.
func (r *previewRun) previewShared(ctx context.Context, shared *v1alpha1.SharedSchedule) (*forecast.Preview, error) {
	key := client.ObjectKeyFromObject(shared)
	objects := inputs.SharedObjects{SharedSchedule: shared, Others: r.shared}
	r.shared[key] = shared
	readErr := r.read(func() (err error) {
		objects, err = r.management.SharedInputs(ctx, key, r.shared)
		return err
	})
	result, err := forecast.Shared(objects, readErr, r.started, r.at, r.weeks)
	if err != nil || r.files == nil {
		return result, err
	}

	readErr = r.read(func() (err error) {
		result.Pools, err = r.effectsOfShared(ctx, key)
		return err
	})
	if readErr != nil {
		result.Unseen = cmp.Or(result.Unseen, "The effect on some objects that use it: "+readErr.Error())
	}

	warning := describeResized(result.Pools)
	if warning != "" {
		result.Notes = append(result.Notes, "This manifest "+warning+". They are listed below the calendar.")
	}
	return result, nil
}

// warnAboutEditedShared names the edited SharedSchedules that change a size now, but only accompany the previewed manifests.
func (r *previewRun) warnAboutEditedShared(ctx context.Context, w io.Writer, m *manifest.Set, previewed []*unstructured.Unstructured) {
	for _, document := range m.Objects {
		if manifest.KindOf(document) != kinds.SharedSchedule || slices.Contains(previewed, document) || r.clusterErr != nil {
			continue
		}
		key := client.ObjectKeyFromObject(document)
		stored, err := r.management.Get(ctx, kinds.SharedSchedule, key)
		if err != nil || equality.Semantic.DeepEqual(stored.(*v1alpha1.SharedSchedule).Spec, m.Shared[key].Spec) {
			continue
		}
		changes, _ := r.effectsOfShared(ctx, key) // The suggested command reports what cannot be read.
		warning := describeResized(changes)
		if warning != "" {
			fmt.Fprintf(w, "Warning: SharedSchedule %s in %s %s. To list them, add the argument sharedschedule/%s\n", key, m.Source, warning, key.Name)
		}
	}
}

// describeResized counts the changes of size, or returns "" if there is none.
func describeResized(changes []forecast.PoolChange) string {
	resized := 0
	for _, c := range changes {
		if !equality.Semantic.DeepEqual(c.Current, c.Resulting) {
			resized++
		}
	}
	if resized == 0 {
		return ""
	}
	return fmt.Sprintf("changes the size of %d of the %d pools and ScheduledMachines that use it, as soon as you apply it", resized, len(changes))
}

// effectsOfShared returns what applying the files does now to each pool and ScheduledMachine that uses a SharedSchedule.
// After an error, the result may be incomplete.
func (r *previewRun) effectsOfShared(ctx context.Context, shared client.ObjectKey) ([]forecast.PoolChange, error) {
	users, incomplete := findAllUsers(ctx, r.management, shared)
	var all []forecast.PoolChange
	seen := sets.New[[3]string]() // A pool can have several ScheduledPools.
	for _, user := range users {
		changes, err := r.effectsOn(ctx, user)
		if cli.IsUnreachable(err) {
			return all, err
		}
		incomplete = cmp.Or(incomplete, err)
		for _, c := range changes {
			if user.Namespace != shared.Namespace {
				c.Cluster = user.Namespace + "/" + c.Cluster
			}
			id := [3]string{user.Namespace, c.Kind, c.Name}
			if !seen.Has(id) {
				seen.Insert(id)
				all = append(all, c)
			}
		}
	}
	return all, incomplete
}

// findAllUsers lists the ScheduledMachines and ScheduledPools that use a SharedSchedule, directly or through another
// SharedSchedule that imports its exceptions.
func findAllUsers(ctx context.Context, management live.Reader, shared client.ObjectKey) ([]selection.Ref, error) {
	users, importers, incomplete := scheduled.FindUsers(ctx, management, shared)
	for _, importer := range importers {
		if importer.Kind != kinds.SharedSchedule {
			users = append(users, importer)
			continue
		}
		members, _, err := scheduled.FindUsers(ctx, management, importer.Key())
		users = append(users, members...)
		incomplete = cmp.Or(incomplete, err)
	}
	return distinct.Values(users), incomplete
}

// effectsOn returns the changes of a ScheduledMachine, or of the pools of a ScheduledPool.
func (r *previewRun) effectsOn(ctx context.Context, user selection.Ref) ([]forecast.PoolChange, error) {
	if user.Kind == kinds.ScheduledPool {
		sp, err := r.management.Get(ctx, user.Kind, user.Key())
		if err != nil {
			return nil, err
		}
		return r.management.PoolChanges(ctx, sp.(*v1alpha1.ScheduledPool), live.Pending{ScheduledPools: r.unapplied, Shared: r.shared}, r.started)
	}

	objects, err := r.management.Inputs(ctx, user.Key())
	if err != nil || objects.ScheduledMachine == nil {
		return nil, err
	}
	if err := r.management.Shared(ctx, objects.ScheduledMachine, r.shared); err != nil {
		return nil, err
	}

	objects.Shared = r.shared
	return []forecast.PoolChange{changeOfMachine(objects, r.started)}, nil
}

// changeOfMachine describes a ScheduledMachine as a pool of at most one Machine.
func changeOfMachine(objects inputs.Objects, now time.Time) forecast.PoolChange {
	sm := objects.ScheduledMachine
	target := scheduled.MachineTarget(objects)
	wants := target.PlanWith(target.Override).At(now).Wants
	exists := sm.Status.MachineRef != nil
	change := forecast.PoolChange{Kind: kinds.ScheduledMachine.Kind, Name: sm.Name, Cluster: sm.Spec.ClusterName, Paused: target.Paused}
	change.Current.Replicas = new(int32(0))
	if exists {
		change.Current.Replicas = new(int32(1))
	}

	switch {
	case !target.Paused && !exists && wants == schedule.On:
		change.Resulting.Replicas = new(int32(1))
		change.Message = "creates its Machine"
	case !target.Paused && exists && wants == schedule.Off:
		change.Resulting.Replicas = new(int32(0))
		change.Message = fmt.Sprintf("drains and deletes its Machine, with a grace period of %s", shutdown.ForMachine(sm.Spec).GracePeriod)
	case !target.Paused && exists && wants.Leaving():
		change.Resulting.Replicas = new(int32(0))
		change.Message = "deletes its Machine, without a grace period"
	default:
		change.Resulting = change.Current
		change.Message = fmt.Sprint("stays at ", *change.Current.Replicas)
	}
	return change
}
