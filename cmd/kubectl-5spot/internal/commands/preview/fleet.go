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
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/manifest"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// placeInAllNamespaces replaces each ScheduledPool manifest that has no namespace with one copy for each namespace in
// which it matches a pool. A manifest that matches nothing stays in the current namespace.
func (r *previewRun) placeInAllNamespaces(ctx context.Context, m *manifest.Set) error {
	var placed []*unstructured.Unstructured
	for _, document := range m.Objects {
		namespaces, err := r.namespacesFor(ctx, m, document)
		if err != nil {
			return err
		}
		if len(namespaces) == 0 {
			placed = append(placed, document)
		}
		for _, namespace := range namespaces {
			placed = append(placed, m.CopyTo(namespace, document))
		}
	}

	m.Objects = placed
	return nil
}

// namespacesFor returns the namespaces in which a ScheduledPool manifest without a namespace matches a pool.
func (r *previewRun) namespacesFor(ctx context.Context, m *manifest.Set, document *unstructured.Unstructured) (matching []string, err error) {
	if manifest.KindOf(document) != kinds.ScheduledPool || !m.WithoutNamespace.Has(document) {
		return nil, nil
	}

	decoded, _ := m.Decode(document) // The preview of the manifest reports the error.
	sp, valid := decoded.(*v1alpha1.ScheduledPool)
	if !valid {
		return nil, nil
	}

	clusters, err := r.management.List(ctx, kinds.Cluster, metav1.NamespaceAll, labels.Everything())
	if err != nil {
		return nil, err
	}

	namespaces := sets.New[string]()
	for _, cluster := range clusters {
		namespaces.Insert(cluster.GetNamespace())
	}

	for _, namespace := range sets.List(namespaces) {
		sp.Namespace = namespace
		pools, err := r.management.PoolsOf(ctx, sp)
		if err != nil {
			return nil, err
		}
		if len(pools) > 0 {
			matching = append(matching, namespace)
		}
	}
	return matching, nil
}

// previewUnscheduled previews a ScheduledPool manifest on the pools that have no schedule, with one result for each
// namespace.
func (r *previewRun) previewUnscheduled(cmd *cobra.Command, m *manifest.Set, found []*unstructured.Unstructured, allNamespaces bool) error {
	if len(found) != 1 || manifest.KindOf(found[0]) != kinds.ScheduledPool {
		return fmt.Errorf("--unscheduled needs exactly one ScheduledPool from %s: specify sp/NAME, or pass a file with only that one", m.Source)
	}

	document := found[0]
	if _, err := m.Decode(document); err != nil {
		return err
	}

	namespace, scope := selection.Selection{AllNamespaces: allNamespaces && m.WithoutNamespace.Has(document)}.Scope(document.GetNamespace())
	if err := r.readUnscheduled(cmd.Context(), namespace); err != nil {
		return fmt.Errorf("--unscheduled cannot find the pools without a schedule: %w", err)
	}
	if len(r.unscheduled) == 0 {
		cmd.PrintErrf("No pools without a schedule found%s.\n", scope)
	}

	namespaces := sets.New[string]()
	for _, p := range r.unscheduled {
		namespaces.Insert(p.Namespace)
	}

	var errs []error
	for _, namespace := range sets.List(namespaces) {
		decoded, err := m.Decode(m.CopyTo(namespace, document))
		if err != nil {
			return err
		}
		sp := decoded.(*v1alpha1.ScheduledPool)
		selectAllPools(&sp.Spec)
		r.unapplied = []*v1alpha1.ScheduledPool{sp}
		errs = append(errs, r.add(cmd.Context(), sp))
	}

	for _, result := range r.results {
		result.Pool.Target = "each pool without a schedule"
	}
	return errors.Join(errs...)
}

// readUnscheduled reads the pools that `kubectl 5spot status` reports as having no schedule.
func (r *previewRun) readUnscheduled(ctx context.Context, namespace string) error {
	if r.clusterErr != nil {
		return r.clusterErr
	}

	report, err := r.management.Overview(ctx, overview.Options{Namespace: namespace, Now: r.started})
	if err != nil {
		return err
	}

	forbidden := sets.New(report.Forbidden...).Intersection(sets.New(kinds.ScheduledPool.Kind, kinds.Cluster.Kind, kinds.MachineDeployment.Kind, kinds.MachinePool.Kind))
	if forbidden.Len() > 0 {
		return fmt.Errorf("you may not list %ss: ask for that RBAC permission, or select a namespace with -n instead of -A", strings.Join(sets.List(forbidden), "s, "))
	}

	r.unscheduled = report.UnscheduledPools
	return nil
}

// selectAllPools makes a ScheduledPool match the pools of all Clusters in its namespace. Its poolSelector still applies,
// because that excludes the pools that must stay on.
func selectAllPools(spec *v1alpha1.ScheduledPoolSpec) {
	selector := ptr.Deref(spec.PoolSelector, metav1.LabelSelector{})
	anyCluster := metav1.LabelSelectorRequirement{Key: clusterv1.ClusterNameLabel, Operator: metav1.LabelSelectorOpExists}
	selector.MatchExpressions = append(selector.MatchExpressions, anyCluster)
	spec.Selector = &selector
	spec.ClusterName = ""
	spec.ClusterSelector = nil
	spec.PoolSelector = nil
	spec.MachineDeployment = ""
	spec.MachinePool = ""
}

// withoutScheduledPools drops the changes to pools that already have a schedule, if --unscheduled is set.
func (r *previewRun) withoutScheduledPools(namespace string, changes []forecast.PoolChange) []forecast.PoolChange {
	if !r.onlyUnscheduled {
		return changes
	}
	return slices.DeleteFunc(changes, func(c forecast.PoolChange) bool {
		return !slices.ContainsFunc(r.unscheduled, func(p overview.UnscheduledPool) bool {
			return p.Name == c.Name && p.Namespace == namespace && p.Kind == c.Kind
		})
	})
}
