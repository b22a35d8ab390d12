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
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// findBlockers returns everything that would strand Nodes, lose a size or make the uninstall hang, each with its remedy.
func (c *Command) findBlockers(ctx context.Context, p *plan) ([]string, error) {
	permissions, err := findMissingPermissions(ctx, c.Management, p)
	if err != nil {
		return nil, err
	}

	var tools []string
	if !c.IgnoreGitOps {
		tools, err = findTools(ctx, c.Management, p.fleet)
		if err != nil {
			return nil, fmt.Errorf("checking whether GitOps tools are paused, which --ignore-gitops skips: %w", err)
		}
	}

	all := slices.Concat(permissions, findStoppedManager(ctx, c.Management, p), p.findUnreachable(), p.findPauses(), tools,
		p.findAether(), p.findVariables(), p.findSettings(), p.findSizeProblems(), p.findNodesWithoutMachine())
	return distinct.Values(all), nil
}

// findStoppedManager checks the manager, which removes the finalizers of ScheduledMachines and NodeGates. Pools do not need it.
func findStoppedManager(ctx context.Context, c client.Reader, p *plan) []string {
	if len(p.scheduledMachines)+len(p.gates) == 0 {
		return nil
	}
	report := overview.Report{At: time.Now()}
	report.CheckManager(overview.ReadManager(ctx, c))
	if report.Manager == "" {
		return nil
	}
	return []string{report.Manager + ". ScheduledMachines and NodeGates cannot be deleted without it, so start or reinstall it"}
}

func giveUpHint(cluster client.ObjectKey) string {
	return "or pass --give-up " + cluster.String() + " to leave its Machines and Nodes as they are"
}

func (p *plan) findUnreachable() (blockers []string) {
	scheduled := p.scheduledClusters()
	for _, w := range p.workloads {
		key := clusterOf(w.cluster)
		hint := giveUpHint(key)
		switch {
		case w.err != nil && !p.unchecked.Has(key):
			blockers = append(blockers, fmt.Sprintf("%s is unreachable: restore the access through its kubeconfig Secret, %s. The error is: %v", describe(w.cluster), hint, w.err))
		case capi.IsUnreachable(w.cluster) && scheduled.Has(key):
			blockers = append(blockers, fmt.Sprintf("%s is unreachable from the management cluster: restore the connection, %s", describe(w.cluster), hint))
		}
	}
	return blockers
}

// findPauses returns the paused Clusters and Machines that the uninstall would change. It does not end their pauses itself,
// because they may protect a move or a repair.
func (p *plan) findPauses() (blockers []string) {
	affected := p.scheduledClusters()
	for _, cluster := range p.sortedClusters() {
		key := clusterOf(cluster)
		isChanged := affected.Has(key) && !p.givenUp.Has(key)
		if isChanged && annotations.IsPaused(cluster, cluster) {
			blockers = append(blockers, describe(cluster)+" is paused: run `kubectl 5spot pause --all -A` so that no schedule removes a Machine, "+
				"and then unpause the Cluster, "+giveUpHint(key))
		}
	}

	for _, machine := range p.deletedMachines() {
		if annotations.HasPaused(machine) {
			blockers = append(blockers, fmt.Sprintf("%s is paused, so its deletion would not end: remove its annotation %s", describe(machine), clusterv1.PausedAnnotation))
		}
	}
	return blockers
}

// gatedClusters returns the Clusters whose Nodes may have the taint of a NodeGate.
func gatedClusters(g *v1alpha1.NodeGate) []client.ObjectKey {
	names := slices.Sorted(maps.Keys(gate.ListedClusters(g)))
	return lists.Map(names, func(name string) client.ObjectKey { return client.ObjectKey{Namespace: g.Namespace, Name: name} })
}

// findAether leaves the uninstall of Aether to the user, because it has steps on the hosts.
func (p *plan) findAether() []string {
	if len(p.aether) == 0 {
		return nil
	}
	return []string{describe(p.aether[0]) + " exists: first uninstall Aether from all Clusters (see docs/api/aetheraddon.md), " +
		"and wait until `kubectl get aetheraddons,aetherinstallations -A` lists nothing"}
}

func (p *plan) findSizeProblems() (blockers []string) {
	for _, planned := range p.sizes {
		if planned.problem != "" {
			blockers = append(blockers, planned.problem)
		}
	}
	return blockers
}

func (p *plan) findNodesWithoutMachine() (blockers []string) {
	for _, w := range p.workloads {
		for _, node := range w.nodes {
			if taints.IsLeftBehind(node) {
				blockers = append(blockers, describeLeftBehind(w.cluster, node.Name))
			}
		}
	}
	return blockers
}

func describeLeftBehind(cluster *clusterv1.Cluster, node string) string {
	return fmt.Sprintf("Node %s of %s has no Machine, so it must not lose the taint %s: reset its host, and delete the Node. "+
		"To keep a Node that joined by hand, delete the ScheduledMachine of its host first", node, describe(cluster), v1alpha1.ClosingTaint)
}

// neededPermissions returns the writes of the uninstall. Reading the plan has checked the other permissions.
func (p *plan) neededPermissions() (needed []authorizationv1.ResourceAttributes) {
	for _, crd := range p.crds {
		resource := schema.ParseGroupResource(crd.Name)
		add := func(verb, subresource string) {
			needed = append(needed, authorizationv1.ResourceAttributes{Verb: verb, Group: resource.Group, Resource: resource.Resource, Subresource: subresource})
		}
		isCore := resource.Group == clusterv1.GroupVersion.Group
		switch {
		case resource.Group == v1alpha1.GroupVersion.Group:
			add("patch", "")
			add("delete", "")
		case isCore && slices.Contains([]string{"machines", "machinedeployments", "machinepools"}, resource.Resource):
			add("patch", "")
			add("patch", "status")
		case (isCore && slices.Contains([]string{"clusters", "machinesets"}, resource.Resource)) || isProviderCRD(crd):
			add("patch", "")
		}
	}

	for _, kind := range takeOverKinds {
		needed = append(needed, authorizationv1.ResourceAttributes{Verb: "delete", Group: kind.Group, Resource: kind.resource, Name: ownership.PolicyName})
	}
	return needed
}

func findMissingPermissions(ctx context.Context, c client.Writer, p *plan) ([]string, error) {
	all := p.neededPermissions()
	missing, errs := make([]string, len(all)), make([]error, len(all))
	parallel.Each(slices.All(all), parallelRequests, func(i int, needed authorizationv1.ResourceAttributes) {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &needed}}
		errs[i] = c.Create(ctx, review)
		if !review.Status.Allowed {
			missing[i] = strings.TrimSuffix(fmt.Sprintf("%s %s.%s/%s", needed.Verb, needed.Resource, needed.Group, needed.Subresource), "/")
		}
	})
	if err := cmp.Or(errs...); err != nil {
		return nil, fmt.Errorf("checking your permissions: %w", err)
	}

	missing = slices.DeleteFunc(missing, func(permission string) bool { return permission == "" })
	if len(missing) == 0 {
		return nil, nil
	}
	return []string{"You may not " + status.JoinTruncated(missing) + " in all namespaces: run the command as a cluster administrator"}, nil
}
