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

package nodegate

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// clusterList is the content of NodeGateClustersAnnotation. It maps the name of each Cluster that may have the
// gate's taint to the time at which the gate first applied to it.
type clusterList map[string]time.Time

// listedClusters returns the content of a NodeGate's annotation.
func listedClusters(g *v1alpha1.NodeGate) clusterList { return gate.ListedClusters(g) }

func (l clusterList) has(cluster string) bool {
	_, found := l[cluster]
	return found
}

// String formats the list for the annotation.
func (l clusterList) String() string {
	entries := lists.Map(slices.Sorted(maps.Keys(l)), func(name string) string { return name + "=" + l[name].Format(time.RFC3339) })
	return strings.Join(entries, ",")
}

// selection is a NodeGate with its parsed selector and list of Clusters.
type selection struct {
	*v1alpha1.NodeGate
	listed clusterList
	// selector is nil if spec.clusterSelector is invalid.
	selector labels.Selector
	// aetherConflict explains why the gate must leave its taint to Aether in a Cluster. Only listGatesIn sets it.
	aetherConflict string
}

func newSelection(g *v1alpha1.NodeGate) selection {
	selector, _ := metav1.LabelSelectorAsSelector(&g.Spec.ClusterSelector) // validateSelectors reports the error.
	return selection{NodeGate: g, listed: listedClusters(g), selector: selector}
}

// selectionOf is like newSelection, but parses each version of a NodeGate once instead of once for each Cluster. The
// result must not be modified.
func (r *Reconciler) selectionOf(g *v1alpha1.NodeGate) selection {
	key := client.ObjectKeyFromObject(g)
	stored, _ := r.selections.Load(key)
	parsed, found := stored.(selection)
	if !found || parsed.UID != g.UID || parsed.ResourceVersion != g.ResourceVersion {
		parsed = newSelection(g)
		r.selections.Store(key, parsed)
	}
	return parsed
}

func (s selection) key() gate.Key { return gate.Key(s.Spec.Taint.Key) }

// selects reports whether the gate should run in the Cluster. While its selector is invalid, a gate keeps the
// Clusters that it has.
func (s selection) selects(cluster *clusterv1.Cluster) bool {
	switch {
	case !s.DeletionTimestamp.IsZero() || !cluster.DeletionTimestamp.IsZero():
		return false
	case s.selector == nil:
		return s.listed.has(cluster.Name)
	default:
		return s.selector.Matches(labels.Set(cluster.Labels))
	}
}

// listGates returns the NodeGates of a namespace, oldest first. Dry runs come last, so that they never displace
// a gate that adds taints.
func (r *Reconciler) listGates(ctx context.Context, namespace string) ([]selection, error) {
	list := &v1alpha1.NodeGateList{}
	if err := r.list(ctx, namespace, list); err != nil {
		return nil, err
	}

	slices.SortFunc(list.Items, func(a, b v1alpha1.NodeGate) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	var gates, dryRuns []selection
	for i := range list.Items {
		switch g := &list.Items[i]; {
		case wasMoved(g):
		case g.Spec.DryRun:
			dryRuns = append(dryRuns, r.selectionOf(g))
		default:
			gates = append(gates, r.selectionOf(g))
		}
	}
	return append(gates, dryRuns...), nil
}

// listGatesIn returns the result of listGates for a Cluster's namespace, with each gate's conflict in that Cluster.
func (r *Reconciler) listGatesIn(ctx context.Context, cluster client.ObjectKey) ([]selection, error) {
	gates, err := r.listGates(ctx, cluster.Namespace)
	for i := range gates {
		gates[i].aetherConflict = r.findAetherConflict(ctx, gates[i], cluster)
	}
	return gates, err
}

// findAetherConflict explains why a gate must not touch its taint in a Cluster, or returns "". An AetherInstallation owns
// Aether's taint key from its creation until the end of its uninstall, because its guard cannot yield to a gate.
func (r *Reconciler) findAetherConflict(ctx context.Context, g selection, cluster client.ObjectKey) string {
	if g.key() != gate.Aether {
		return ""
	}
	// An AetherInstallation has the same name as its Cluster.
	switch err := r.Client.Get(ctx, cluster, &v1alpha1.AetherInstallation{}); {
	case apierrors.IsNotFound(err):
		return ""
	case err != nil:
		return fmt.Sprintf("An AetherInstallation may manage the taint %s, so the NodeGate neither adds nor removes it: %v", g.key(), err)
	default:
		return fmt.Sprintf("AetherInstallation %s manages the taint %s, so the NodeGate neither adds nor removes it. "+
			"Exclude the Cluster from the clusterSelector of the NodeGate or of the AetherAddon, or use a NodeGate with another key", cluster.Name, g.key())
	}
}

// wasMoved reports whether clusterctl has moved the NodeGate to another management cluster, which now manages
// its taints.
func wasMoved(g *v1alpha1.NodeGate) bool {
	return metav1.HasAnnotation(g.ObjectMeta, clusterctlv1.DeleteForMoveAnnotation)
}

// keyOwners returns the gate that manages each taint key in a Cluster: the first one that selects the Cluster.
// A paused gate does not start in new Clusters. A gate that has an aetherConflict manages no key.
func keyOwners(gates []selection, cluster *clusterv1.Cluster) map[gate.Key]selection {
	owners := map[gate.Key]selection{}
	for _, g := range slices.Backward(gates) {
		started := g.listed.has(cluster.Name) || !annotations.HasPaused(g)
		if g.selects(cluster) && started && g.aetherConflict == "" {
			owners[g.key()] = g
		}
	}
	return owners
}

// validateSelectors returns the errors in a NodeGate's selectors that the CRD cannot detect.
func validateSelectors(g *v1alpha1.NodeGate) error {
	spec, options := field.NewPath("spec"), validation.LabelSelectorValidationOptions{}
	errs := validation.ValidateLabelSelector(&g.Spec.ClusterSelector, options, spec.Child("clusterSelector"))
	errs = append(errs, validation.ValidateLabelSelector(g.Spec.NodeSelector, options, spec.Child("nodeSelector"))...)
	for i, entry := range g.Spec.DaemonSets {
		errs = append(errs, validation.ValidateLabelSelector(entry.Selector, options, spec.Child("daemonSets").Index(i).Child("selector"))...)
	}
	// Labels are validated in random order, and a changing message would cause status writes.
	slices.SortFunc(errs, func(a, b *field.Error) int { return cmp.Compare(a.Error(), b.Error()) })
	return errs.ToAggregate()
}
