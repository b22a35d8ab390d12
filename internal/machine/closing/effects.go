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

package closing

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// JudgeWork returns the sorted names of the Pods that count as work on a Node, as NAMESPACE/NAME, and what a closing would
// do to the Node's Pods. The result is for choosing among Nodes, and can be slightly out of date.
func (s *SharedReads) JudgeWork(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string) (names []string, effects eviction.Tally, _ error) {
	v, err := s.visitByName(ctx, management, remote, cluster, machine, node)
	if err != nil {
		return nil, effects, err
	}
	if err := v.readCachedPods(ctx); err != nil {
		return nil, effects, fmt.Errorf("listing the Pods of Node %s: %w", node, err)
	}

	pods, err := v.classify(quiet(ctx), *v.helper)
	if err != nil {
		return nil, effects, err
	}

	key := client.ObjectKeyFromObject(cluster)
	judge := eviction.Judge{Now: time.Now()}
	if len(pods.Pods()) > 0 {
		if judge.Budgets, err = s.budgets(ctx, remote, key); err != nil {
			return nil, effects, fmt.Errorf("listing PodDisruptionBudgets: %w", err)
		}
	}
	if judge.Volumes, err = s.volumesFor(ctx, remote, key, slices.Concat(pods.Pods(), pods.SkippedPods())); err != nil {
		return nil, effects, fmt.Errorf("listing PersistentVolumes: %w", err)
	}
	return sortedNames(pods), judge.Tally(pods.Pods(), pods.SkippedPods()), nil
}

// volumesFor returns the PersistentVolumes of a Cluster if the judgment of the Pods needs them. It returns none if the
// kubeconfig may not list them.
func (s *SharedReads) volumesFor(ctx context.Context, remote client.Reader, cluster client.ObjectKey, pods []*corev1.Pod) (eviction.Volumes, error) {
	var volumes eviction.Volumes
	if !slices.ContainsFunc(pods, eviction.NeedsVolumes) {
		return volumes, nil
	}

	err := share(ctx, s, readKey{cluster: cluster}, &volumes, func() error {
		list := &corev1.PersistentVolumeList{}
		err := remote.List(ctx, list, nodepods.FromServerCache())
		if apierrors.IsForbidden(err) {
			ctrl.LoggerFrom(ctx).Error(err, "Judging Pods without regard to their data: allow the Cluster's kubeconfig to list PersistentVolumes")
			return nil
		}
		volumes = eviction.VolumesByClaim(list.Items)
		return err
	})
	return volumes, err
}

// budgets returns all disruption budgets of a Cluster, or none if its kubeconfig may not list them.
func (s *SharedReads) budgets(ctx context.Context, remote client.Reader, cluster client.ObjectKey) ([]policyv1.PodDisruptionBudget, error) {
	list := &policyv1.PodDisruptionBudgetList{}
	err := share(ctx, s, readKey{cluster: cluster}, list, func() error {
		err := remote.List(ctx, list, nodepods.FromServerCache())
		if apierrors.IsForbidden(err) {
			ctrl.LoggerFrom(ctx).Error(err, "Choosing Nodes without regard to PodDisruptionBudgets: allow the Cluster's kubeconfig to list them")
			return nil
		}
		return err
	})
	return list.Items, err
}
