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

// Package schedules matches pools and their schedules, and reads everything that a schedule needs to be evaluated.
package schedules

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// The lists in this file share memory with the reader's cache, so their items must not be modified.

// Matches reports whether a ScheduledPool applies to a pool: it selects the pool, and the pool is no control plane.
func Matches(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, p pool.Pool) (bool, error) {
	if p.IsControlPlane() {
		return false, nil
	}
	return isSelected(ctx, c, sp, p)
}

// isSelected reports whether a ScheduledPool selects a pool. An invalid selector selects nothing. Only a clusterSelector
// makes it read the pool's Cluster.
func isSelected(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, p pool.Pool) (bool, error) {
	spec := &sp.Spec
	switch {
	case !isInScope(sp, p):
		return false, nil
	case spec.MachineDeployment != "" || spec.MachinePool != "":
		return true, nil
	case inputs.IsEmptySelector(spec.ClusterSelector):
		return object.Selects(spec.Selector, p), nil
	case spec.PoolSelector != nil && !object.Selects(spec.PoolSelector, p):
		return false, nil
	}

	cluster := &clusterv1.Cluster{}
	err := c.Get(ctx, p.ClusterKey(), cluster, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("reading the labels of Cluster %s: %w", p.ClusterName(), err)
	}
	return object.Selects(spec.ClusterSelector, cluster), nil
}

// List returns the pools that a ScheduledPool matches, sorted by kind and name.
func List(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool) ([]pool.Pool, error) {
	workers, _, err := Selected(ctx, c, sp)
	return workers, err
}

// Selected is like [List], and also returns the control planes that the ScheduledPool selects but leaves alone.
func Selected(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool) (workers, controlPlanes []pool.Pool, err error) {
	candidates, err := Candidates(ctx, c, sp)
	if err != nil {
		return nil, nil, err
	}

	for _, p := range candidates {
		selected, err := isSelected(ctx, c, sp, p)
		switch {
		case err != nil:
			return nil, nil, err
		case selected && p.IsControlPlane():
			controlPlanes = append(controlPlanes, p)
		case selected:
			workers = append(workers, p)
		}
	}

	byName := func(a, b pool.Pool) int { return strings.Compare(a.String(), b.String()) }
	slices.SortFunc(workers, byName)
	slices.SortFunc(controlPlanes, byName)
	return workers, controlPlanes, nil
}

// OfCluster returns all worker pools of a Cluster, sorted by kind and name.
func OfCluster(ctx context.Context, c client.Reader, cluster client.ObjectKey) ([]pool.Pool, error) {
	return List(ctx, c, &v1alpha1.ScheduledPool{
		ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace},
		Spec:       v1alpha1.ScheduledPoolSpec{ClusterName: cluster.Name, Selector: &metav1.LabelSelector{}},
	})
}

// ListInCluster lists the MachineDeployments or the MachinePools of a Cluster, including control planes.
func ListInCluster(ctx context.Context, c client.Reader, list client.ObjectList, cluster client.ObjectKey) error {
	return pool.ListByKey(ctx, c, list, cluster.Namespace, selectorScope(cluster.Name), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name})
}

// SchedulesForCluster returns the keys of the ScheduledPools that name a Cluster or can select its pools.
func SchedulesForCluster(ctx context.Context, c client.Reader, cluster client.ObjectKey) (keys []client.ObjectKey, err error) {
	for _, name := range []string{cluster.Name, ""} {
		list := &v1alpha1.ScheduledPoolList{}
		if err := pool.ListByKey(ctx, c, list, cluster.Namespace, clusterNameKey(name)); err != nil {
			return nil, fmt.Errorf("listing ScheduledPools: %w", err)
		}
		for i := range list.Items {
			if list.Items[i].Spec.ClusterName == name {
				keys = append(keys, client.ObjectKeyFromObject(&list.Items[i]))
			}
		}
	}
	return keys, nil
}

// Candidates returns the pools that a ScheduledPool would match if they and their Clusters had the selected labels.
func Candidates(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool) ([]pool.Pool, error) {
	deployments, machinePools := &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	if sp.Spec.MachinePool == "" {
		if err := pool.ListByKey(ctx, c, deployments, sp.Namespace, scopeOf(sp)); err != nil {
			return nil, fmt.Errorf("listing MachineDeployments: %w", err)
		}
	}
	if sp.Spec.MachineDeployment == "" {
		if err := pool.ListByKey(ctx, c, machinePools, sp.Namespace, scopeOf(sp)); err != nil {
			return nil, fmt.Errorf("listing MachinePools: %w", err)
		}
	}

	pools := slices.Concat(pool.OfItems(deployments.Items), pool.OfItems(machinePools.Items))
	return slices.DeleteFunc(pools, func(p pool.Pool) bool { return !isInScope(sp, p) }), nil
}

// Schedules returns the ScheduledPools that match a pool, sorted by name.
//
// It includes those with an invalid selector that may have matched before, because such a mistake must not change
// the pool's size or taints.
func Schedules(ctx context.Context, c client.Reader, p pool.Pool) ([]*v1alpha1.ScheduledPool, error) {
	if p.IsControlPlane() {
		return nil, nil
	}
	return Selecting(ctx, c, p)
}

// Selecting is like [Schedules], but also returns the ScheduledPools that select a control plane.
func Selecting(ctx context.Context, c client.Reader, p pool.Pool) ([]*v1alpha1.ScheduledPool, error) {
	return scopeLists{}.selecting(ctx, c, p)
}

// scopeLists holds the ScheduledPools of each namespace and scope that has been listed. Many pools share a scope.
type scopeLists map[client.ObjectKey][]v1alpha1.ScheduledPool

func (known scopeLists) list(ctx context.Context, c client.Reader, namespace, scope string) ([]v1alpha1.ScheduledPool, error) {
	key := client.ObjectKey{Namespace: namespace, Name: scope}
	items, found := known[key]
	if found {
		return items, nil
	}

	list := &v1alpha1.ScheduledPoolList{}
	if err := pool.ListByKey(ctx, c, list, namespace, scope); err != nil {
		return nil, fmt.Errorf("listing ScheduledPools: %w", err)
	}

	known[key] = list.Items
	return list.Items, nil
}

func (known scopeLists) selecting(ctx context.Context, c client.Reader, p pool.Pool) ([]*v1alpha1.ScheduledPool, error) {
	scopes := scopes(p)
	if !pool.IsIndexed(c) {
		scopes = scopes[:1] // Without the index, one list returns the objects of all scopes.
	}

	var matching, invalid []*v1alpha1.ScheduledPool
	for _, scope := range scopes {
		inScope, err := known.list(ctx, c, p.GetNamespace(), scope)
		if err != nil {
			return nil, err
		}
		for i := range inScope {
			sp := &inScope[i]
			matches, err := isSelected(ctx, c, sp, p)
			switch {
			case err != nil:
				return nil, err
			case matches:
				matching = append(matching, sp)
			case isInScope(sp, p) && inputs.HasInvalidSelector(sp):
				invalid = append(invalid, sp)
			}
		}
	}

	if len(matching) > 0 || !p.WasScheduled() {
		invalid = slices.DeleteFunc(invalid, func(sp *v1alpha1.ScheduledPool) bool {
			matchedBefore := p.State().HasSchedule(sp.Name)
			stored, _ := p.Taints()
			return !matchedBefore && (stored == nil || !slices.Contains(stored.From, sp.Name))
		})
	}

	matching = append(matching, invalid...)
	slices.SortFunc(matching, func(a, b *v1alpha1.ScheduledPool) int { return strings.Compare(a.Name, b.Name) })
	return matching, nil
}
