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
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// The manager can write once more from its cache, and Cluster API copies annotations to MachineSets. The steps in this
// file therefore repeat their pass until it finds nothing.

// pass removes the marks of this provider from the objects of one reading of the fleet.
type pass struct {
	*fleet
	management client.Client
	progress   cli.Progress
	// pending names the objects that had marks. mu protects it from concurrent writes.
	mu      sync.Mutex
	pending []string
}

// repeatPass fails if forbidden finds an object, which would bring the marks back.
func (r *run) repeatPass(ctx context.Context, forbidden func(*fleet) []client.Object, do func(context.Context, *pass) error) error {
	fmt.Fprintln(r.Progress.Out, "Reading the fleet again")
	return r.waitUntilDone(ctx, func(ctx context.Context) ([]string, error) {
		f, err := readFleet(ctx, r.Management)
		if err != nil {
			return nil, err
		}
		found := forbidden(f)
		if len(found) > 0 {
			return nil, errCreatedMeanwhile(found[0])
		}
		p := &pass{fleet: f, management: r.Management, progress: r.Progress}
		err = do(ctx, p)
		slices.Sort(p.pending)
		return p.pending, err
	})
}

// poolSchedules returns the objects that can scale a pool.
func (f *fleet) poolSchedules() []client.Object {
	return slices.Concat(asObjects(f.scheduledPools), asObjects(f.clustersWithScheduleVariable()))
}

func (r *run) keepPoolTaints(ctx context.Context) error {
	nothing := func(*fleet) []client.Object { return nil }
	return r.repeatPass(ctx, nothing, func(ctx context.Context, p *pass) error {
		nodes := p.markedNodes(r.readWorkloads(ctx, p.fleet, r.plan.skipped()))
		return writeAll(p.progress, "cleaning", nodes, func(n markedNode) error { return p.editNode(ctx, n, disownTaints) })
	})
}

func (r *run) unschedulePools(ctx context.Context) error {
	return r.repeatPass(ctx, (*fleet).poolSchedules, func(ctx context.Context, p *pass) error { return p.unschedulePools(ctx) })
}

func (r *run) cleanUp(ctx context.Context) error {
	remaining := func(f *fleet) []client.Object { return slices.Concat(f.poolSchedules(), f.ownObjects(), f.aether) }
	err := r.repeatPass(ctx, remaining, func(ctx context.Context, p *pass) error {
		if err := p.unschedulePools(ctx); err != nil {
			return err
		}
		nodes := p.markedNodes(r.readWorkloads(ctx, p.fleet, r.plan.skipped()))
		if err := p.unmarkNodes(ctx, nodes); err != nil {
			return err
		}
		return p.unmarkObjects(ctx, r.plan.givenUp)
	})
	if err != nil {
		return err
	}
	return r.removeHandOvers(ctx)
}

// removeHandOvers removes the annotation with which users hand a size over. It does not check again, because a topology
// or a tool restores the annotation until the user removes it from the manifest.
func (r *run) removeHandOvers(ctx context.Context) error {
	removeFrom := func(lists ...client.ObjectList) error {
		l := &lister{client: r.Management}
		err := writeAll(r.Progress, "cleaning", items[client.Object](ctx, l, lists...), func(o client.Object) error {
			_, err := edit(ctx, r.Management, o, fieldManager, func() { delete(o.GetAnnotations(), v1alpha1.ReplicasOwnerAnnotation) })
			return err
		})
		return cmp.Or(l.err, err)
	}

	if err := removeFrom(&clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}); err != nil {
		return err
	}
	// Cluster API copies the annotation from a MachineDeployment to its MachineSets, so these come last.
	return removeFrom(&clusterv1.MachineSetList{})
}

// checkAgain asks for another pass, unless the manager would keep marking the objects of the Cluster.
func (p *pass) checkAgain(cluster client.ObjectKey, subject string) {
	if staysMarked(p.clusters[cluster]) {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.pending = append(p.pending, subject+" to stay free of this provider's annotations, labels, conditions and taints")
}

// unmark edits an object, and then removes the given conditions.
func (p *pass) unmark(ctx context.Context, o client.Object, manager string, change func(), conditionTypes []string) error {
	written, err := edit(ctx, p.management, o, manager, change)
	withStatus, hasConditions := o.(conditions.Setter)
	if hasConditions && err == nil {
		var statusWritten bool
		statusWritten, err = editStatus(ctx, p.management, o, func() { removeConditions(withStatus, conditionTypes) })
		written = written || statusWritten
	}
	if written {
		p.checkAgain(clusterOf(o), describe(o))
	}
	return err
}

func (p *pass) unschedulePools(ctx context.Context) error {
	return writeAll(p.progress, "cleaning", p.pools, func(scaled pool.Pool) error {
		return p.unmark(ctx, scaled.Object, fieldManagerFor(scaled), func() { unschedulePool(p.clusterOfPool(scaled), scaled) }, poolConditions)
	})
}

// unmarkObjects leaves the Machines of a Cluster that is given up alone. If the manager can reach that Cluster, their
// conditions tell it which Nodes to clean.
func (p *pass) unmarkObjects(ctx context.Context, givenUp sets.Set[client.ObjectKey]) error {
	machines := slices.DeleteFunc(p.sortedMachines(), func(m *clusterv1.Machine) bool { return givenUp.Has(clusterOf(m)) })
	err := writeAll(p.progress, "cleaning", machines, func(m *clusterv1.Machine) error {
		return p.unmark(ctx, m, fieldManager, func() { unmarkMachine(m) }, machineConditions)
	})
	if err != nil {
		return err
	}

	return writeAll(p.progress, "cleaning", slices.Concat(p.others, asObjects(p.sortedClusters())), func(o client.Object) error {
		return p.unmark(ctx, o, fieldManager, func() { unmark(o) }, nil)
	})
}

// markedNode is a Node that has an annotation, label or taint of this provider, with its Cluster.
type markedNode struct {
	*workloadCluster
	node *corev1.Node
}

// markedNodes returns the marked Nodes of all Clusters, and makes the step wait for the unreachable Clusters.
func (p *pass) markedNodes(workloads []*workloadCluster) (all []markedNode) {
	for _, w := range workloads {
		if w.err != nil {
			p.pending = append(p.pending, fmt.Sprintf("%s, which is unreachable: %v", describe(w.cluster), w.err))
			continue
		}
		for _, node := range w.nodes {
			all = append(all, markedNode{w, node})
		}
	}
	return all
}

func (p *pass) unmarkNodes(ctx context.Context, nodes []markedNode) error {
	for _, n := range nodes {
		if taints.IsLeftBehind(n.node) {
			return errors.New(describeLeftBehind(n.cluster, n.node.Name))
		}
	}

	return writeAll(p.progress, "cleaning", nodes, func(n markedNode) error {
		if err := deleteReclaimConfig(ctx, n.client, n.node); err != nil {
			return fmt.Errorf("%s: %w", describe(n.cluster), err)
		}
		return p.editNode(ctx, n, unmarkNode)
	})
}

func (p *pass) editNode(ctx context.Context, n markedNode, change func(*corev1.Node, *clusterv1.Machine)) error {
	written, err := edit(ctx, n.client, n.node, fieldManager, func() { change(n.node, p.machineOfNode(n.cluster, n.node)) })
	if err != nil {
		return fmt.Errorf("%s: %w", describe(n.cluster), err)
	}
	if written {
		p.checkAgain(clusterOf(n.cluster), describe(n.node)+" of "+describe(n.cluster))
	}
	return nil
}

// deleteReclaimConfig deletes the ConfigMap that the manager writes for killIfCommands. Without the permission, it stays
// until its Node is deleted, and no agent reads it.
func deleteReclaimConfig(ctx context.Context, c client.Writer, node *corev1.Node) error {
	if !metav1.HasLabel(node.ObjectMeta, reclaimAgentLabel) {
		return nil
	}
	config := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "5spot-system", Name: "reclaim-agent-" + node.Name}}
	err := c.Delete(ctx, config)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return fmt.Errorf("deleting %s: %w", describe(config), err)
	}
	return nil
}
