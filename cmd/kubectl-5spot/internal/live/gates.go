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

package live

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

// ExplainGates explains each NodeGate that applies to a Node. If cluster has no name, it searches all Clusters
// in that namespace, so the Node need not have a Machine. It returns nothing if NodeGates are not installed, or
// if the user may not list them.
func (r Reader) ExplainGates(ctx context.Context, cluster client.ObjectKey, node string) ([]situation.Answer, error) {
	gates, clusters := &v1alpha1.NodeGateList{}, &clusterv1.ClusterList{}
	for _, list := range []client.ObjectList{gates, clusters} {
		switch err := r.management.List(ctx, list, client.InNamespace(cluster.Namespace)); {
		case client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) && !apierrors.IsForbidden(err):
			return nil, wrapReadError("NodeGates and their Clusters", err)
		case meta.LenList(list) == 0:
			return nil, nil
		}
	}

	answers := make([][]situation.Answer, len(clusters.Items))
	parallel.Each(slices.All(clusters.Items), maxConcurrentClusters, func(i int, c clusterv1.Cluster) {
		applying := slices.DeleteFunc(slices.Clone(gates.Items), func(g v1alpha1.NodeGate) bool { return !gate.AffectsCluster(&g, &c) })
		if len(applying) > 0 && (cluster.Name == "" || cluster.Name == c.Name) {
			answers[i] = r.explainGatesIn(ctx, client.ObjectKeyFromObject(&c), node, applying) // Errors are part of the answers.
		}
	})
	return slices.Concat(answers...), nil
}

// explainGatesIn explains the gates of one Cluster. It returns nothing if the Cluster has no such Node.
func (r Reader) explainGatesIn(ctx context.Context, cluster client.ObjectKey, name string, gates []v1alpha1.NodeGate) (answers []situation.Answer) {
	node := &corev1.Node{}
	workload, err := r.workloadClient(ctx, cluster)
	if err == nil {
		if err = workload.Get(ctx, client.ObjectKey{Name: name}, node); apierrors.IsNotFound(err) {
			return nil
		}
	}

	var all []*appsv1.DaemonSet
	if err == nil {
		all, err = listDaemonSets(ctx, workload)
	}

	read := r.agentReader(ctx, workload, cluster, name)
	for i := range gates {
		var agents []gate.Agent
		if err == nil {
			agents, err = readAgents(ctx, workload, read, &gates[i], node)
		}
		if err != nil {
			answers = append(answers, situation.UnreadableGate(&gates[i], cluster.Name, name, err))
		} else {
			answers = append(answers, situation.Gate(&gates[i], cluster.Name, node, agents, all))
		}
	}
	return answers
}

// readAgents reads the state of a gate's DaemonSets on a Node.
func readAgents(ctx context.Context, workload client.Reader, read func(namespace string) (agentObjects, error), g *v1alpha1.NodeGate, node *corev1.Node) (agents []gate.Agent, err error) {
	for _, entry := range g.Spec.DaemonSets {
		objects, err := read(entry.Namespace)
		csiNode := &storagev1.CSINode{}
		if err == nil && entry.CSIDriver != "" {
			err = client.IgnoreNotFound(workload.Get(ctx, client.ObjectKeyFromObject(node), csiNode))
		}
		if err != nil {
			return nil, err
		}
		daemonSets, pods := objects.daemonSets, objects.podsByNode[node.Name]
		for i := range daemonSets.Items {
			if ds := &daemonSets.Items[i]; gate.MatchesDaemonSet(entry, ds) {
				state := gate.NewAgent(ds, pods)
				state.RequireCSIDriver(entry.CSIDriver, csiNode)
				agents = append(agents, state)
			}
		}
	}
	return agents, nil
}
