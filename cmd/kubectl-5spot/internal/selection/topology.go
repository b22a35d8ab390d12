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

package selection

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// This file improves the errors about Clusters that come from a ClusterClass.

var poolKinds = []schema.GroupVersionKind{kinds.MachineDeployment, kinds.MachinePool}

// SuggestPools returns an error that names each pool that has the name of ref in its Cluster's topology. It returns nil
// if there is none, if ref has a type other than that of a pool, or if ref is the name of a pool's object.
//
// The plugin prints such names, so users type them. It never resolves one, because a command could then reach another
// Cluster. It suggests pools of both kinds, because `kubectl 5spot nodes` does not print the kind.
func SuggestPools(ctx context.Context, management live.Reader, ref Ref) error {
	if !slices.ContainsFunc(poolKinds, ref.MatchesKind) {
		return nil
	}

	var lines []string
	for _, kind := range poolKinds {
		objects, _ := management.List(ctx, kind, ref.Namespace, labels.Everything()) // The caller has an error without a suggestion.
		for _, o := range objects {
			switch p := pool.Of(o); {
			case ref.MatchesKind(kind) && p.GetName() == ref.Name:
				return nil
			case p.TopologyName() == ref.Name:
				lines = append(lines, fmt.Sprintf("  in Cluster %s, use %s", p.ClusterName(), PoolRef(p).Argument()))
			}
		}
	}
	if len(lines) == 0 {
		return nil
	}

	slices.Sort(lines)
	return fmt.Errorf("%s is a pool's name in a Cluster's topology, but the command needs the name of its object:\n%s", ref.Name, strings.Join(lines, "\n"))
}

// orSuggestPools returns the result of [SuggestPools] if there is one and err means that ref does not exist, or else err.
func orSuggestPools(ctx context.Context, management live.Reader, ref Ref, err error) error {
	if !cli.IsNotFound(err) {
		return err
	}
	return cmp.Or(SuggestPools(ctx, management, ref), err)
}

// declaresTaints reports whether ref is a Cluster that the user may read, and whose topology declares taints for any Node.
func declaresTaints(ctx context.Context, management live.Reader, ref Ref) bool {
	o, _ := management.Get(ctx, ref.Kind, ref.Key()) // The caller has an error without a suggestion.
	cluster, isCluster := o.(*clusterv1.Cluster)
	if !isCluster {
		return false
	}

	pools := []variables.Pool{{Kind: variables.ControlPlane}}
	for _, md := range cluster.Spec.Topology.Workers.MachineDeployments {
		pools = append(pools, variables.Pool{Kind: variables.MachineDeployment, Name: md.Name})
	}
	for _, mp := range cluster.Spec.Topology.Workers.MachinePools {
		pools = append(pools, variables.Pool{Kind: variables.MachinePool, Name: mp.Name})
	}
	return slices.ContainsFunc(pools, func(p variables.Pool) bool {
		_, declared, _ := variables.NodeTaintsOf(cluster, p) // An invalid variable is declared too.
		return declared
	})
}
