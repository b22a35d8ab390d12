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

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// JudgeWork returns what a drain would do to each Pod that counts as work on a Node, by NAMESPACE/NAME. The result is for
// choosing among Nodes, and can be slightly out of date.
func (s *SharedReads) JudgeWork(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string) (map[string]eviction.Effect, error) {
	v, err := s.visitByName(ctx, management, remote, cluster, machine, node)
	if err != nil {
		return nil, err
	}
	if err := v.readCachedPods(ctx); err != nil {
		return nil, fmt.Errorf("listing the Pods of Node %s: %w", node, err)
	}

	pods, err := v.classify(quiet(ctx), *v.helper)
	if err != nil || len(pods.Pods()) == 0 {
		return nil, err
	}

	budgets, err := s.budgets(ctx, remote, client.ObjectKeyFromObject(cluster))
	if err != nil {
		return nil, fmt.Errorf("listing PodDisruptionBudgets: %w", err)
	}

	effects := map[string]eviction.Effect{}
	for _, pod := range pods.Pods() {
		effects[nameOf(pod)] = eviction.EffectOn(pod, budgets)
	}
	return effects, nil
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
