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

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// visit holds a Node, and the clients that reach it.
type visit struct {
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	remote  client.Client
	// watcher is nil if the client cannot watch.
	watcher client.WithWatch
	sender  eviction.Client
	helper  *capidrain.Helper
	// hasOrder is true if a MachineDrainRule may put one Pod before another.
	hasOrder bool

	query  nodepods.Query
	lister *nodepods.Lister
	// pods is nil until they have been read.
	pods *corev1.PodList
}

// runner is [workload.Nodes.DoUnhurried] or [workload.Nodes.DoAtOnce].
type runner func(context.Context, ctrl.Request, *clusterv1.Cluster, func(context.Context) error) workload.Result

// visitNode calls step with the Machine's Node, if there is one.
func (d *Drainer) visitNode(ctx context.Context, run runner, cluster *clusterv1.Cluster, machine *clusterv1.Machine, step func(context.Context, visit) error) workload.Result {
	ctx = quiet(ctx)
	rules, err := d.reads.drainRules(ctx, d.APIReader, machine.Namespace)
	if err != nil {
		return workload.Result{Outcome: workload.Waiting, Err: err}
	}

	key := client.ObjectKeyFromObject(cluster)
	return run(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)}, cluster, func(ctx context.Context) error {
		return d.Nodes.Clusters.Do(ctx, key, func(live client.Client) error {
			node, err := d.readNode(ctx, live, machine)
			if node == nil {
				return err
			}

			v := d.reads.newVisit(rules, live, cluster, machine, node)
			v.watcher, _ = live.(client.WithWatch)
			if v.sender, err = eviction.NewClient(ctx, d.Nodes.Clusters, key); err != nil {
				return err
			}
			return step(ctx, v)
		})
	})
}

// quiet hides what Cluster API's package logs in each attempt. The manager's default level is 2.
func quiet(ctx context.Context) context.Context {
	return ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).V(4))
}

// readNode reads the Machine's Node from the API server, because the cache omits its volumes. It returns nil if there is none.
func (d *Drainer) readNode(ctx context.Context, live client.Client, machine *clusterv1.Machine) (*corev1.Node, error) {
	name := machine.Status.NodeRef.Name
	if name == "" {
		match, err := d.Nodes.Find(machine)
		if match.Link < capi.Likely {
			return nil, err
		}
		name = match.Node.Name
	}
	return object.Find[corev1.Node](ctx, live, client.ObjectKey{Name: name})
}

// newHelper configures the drain as Cluster API's Machine controller does. The Pods of an unreachable Node never
// finish terminating, so the drain does not wait for them.
func newHelper(rules, remote client.Client, node *corev1.Node) *capidrain.Helper {
	const gracePeriodOfThePod = -1
	if noderefutil.IsNodeUnreachable(node) {
		return &capidrain.Helper{Client: rules, RemoteClient: remote, GracePeriodSeconds: 1, SkipWaitForDeleteTimeoutSeconds: 1}
	}
	return &capidrain.Helper{Client: rules, RemoteClient: remote, GracePeriodSeconds: gracePeriodOfThePod}
}
