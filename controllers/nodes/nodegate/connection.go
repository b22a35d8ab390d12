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
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/events"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// connection holds the watches on a workload cluster, for the lifetime of one connection to it.
type connection struct {
	id      workload.Connection
	api     workload.WatchClient
	watches workload.Watches
	stop    context.CancelFunc
	// nodeEvents emits Events in the workload cluster.
	nodeEvents record.EventRecorder
	// managerPod is the manager's own Pod if it runs in this cluster.
	managerPod *corev1.Pod

	nodes, daemonSets *workload.Informer
	// csiNodes is nil unless a gate requires a CSI driver.
	csiNodes *workload.Informer
	// pods holds one informer for each required DaemonSet.
	pods map[types.UID]*workload.Informer
}

// ensureConnection starts the watches, or restarts them if the connection has been replaced.
func (c *gatedCluster) ensureConnection(ctx context.Context, clusters workload.Clusters, id workload.Connection) (err error) {
	c.mu.Lock()
	connected := c.conn != nil && c.conn.id == id
	c.mu.Unlock()
	if connected {
		return nil
	}

	c.disconnect()
	conn := &connection{id: id, pods: map[types.UID]*workload.Informer{}}
	if conn.api, err = id.WatchClient(); err == nil {
		err = c.withClient(ctx, func(live client.Client) (err error) {
			conn.managerPod, err = connections.FindManagerPod(ctx, live)
			return err
		})
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.connectErr = err; err != nil {
		return err
	}

	conn.watches = workload.Watches{Lock: &c.mu, OnSync: c.refresh}
	conn.watches.Lifetime, conn.stop = context.WithCancel(c.lifetime)
	conn.nodeEvents = &events.Recorder{
		Lifetime: conn.watches.Lifetime, Sink: &typedcorev1.EventSinkImpl{Interface: conn.api.Core.Events("")}, Scheme: clientgoscheme.Scheme, Component: fieldManager,
	}

	c.conn = conn
	conn.nodes = clusters.StartNodeInformer(conn.watches, c.cluster, trimNode, func(before, after *corev1.Node) {
		if after == nil {
			c.forgetNode(before)
		} else {
			c.observeNode(after)
		}
	})
	conn.daemonSets = workload.StartInformer(conn.watches, conn.api.Apps.DaemonSets(""), "", trimDaemonSet, nil, func(before, after *appsv1.DaemonSet) {
		if before == nil || after == nil || before.UID != after.UID || before.Generation != after.Generation || !maps.Equal(before.Labels, after.Labels) {
			c.refresh()
		}
	})
	return nil
}

// disconnect stops the watches. The gates decide nothing until the next connection has synced.
func (c *gatedCluster) disconnect() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil {
		c.conn.stop()
		c.conn = nil
		clear(c.written)
		c.refresh()
	}
}

// updateWatches starts the Pod and CSINode watches that the gates need, and stops the others. The caller must
// hold the lock.
func (c *gatedCluster) updateWatches() {
	conn, required, needCSINodes := c.conn, sets.New[types.UID](), false
	for _, g := range c.gates {
		for _, ds := range g.daemonSets {
			required.Insert(ds.UID)
			needCSINodes = needCSINodes || ds.csiDriver != ""
			if conn.pods[ds.UID] == nil {
				conn.pods[ds.UID] = workload.StartInformer(conn.watches, conn.api.Core.Pods(ds.Namespace), metav1.FormatLabelSelector(ds.Spec.Selector), trimPod, podIndexers,
					func(before, after *cachedPod) { c.enqueue(cmp.Or(after, before).node) })
			}
		}
	}

	for uid, pods := range conn.pods {
		if !required.Has(uid) {
			pods.Stop()
			delete(conn.pods, uid)
		}
	}
	switch {
	case needCSINodes && conn.csiNodes == nil:
		conn.csiNodes = workload.StartInformer(conn.watches, conn.api.Storage.CSINodes(), "", trimCSINode, nil,
			func(before, after *storagev1.CSINode) { c.enqueue(cmp.Or(after, before).Name) })
	case !needCSINodes && conn.csiNodes != nil:
		conn.csiNodes.Stop()
		conn.csiNodes = nil
	}
}

// informersOf returns the running informers that a gate reads from.
func (conn *connection) informersOf(g *runningGate) []*workload.Informer {
	all := []*workload.Informer{conn.nodes, conn.daemonSets}
	for _, ds := range g.daemonSets {
		all = append(all, conn.pods[ds.UID])
		if ds.csiDriver != "" {
			all = append(all, conn.csiNodes)
		}
	}
	return slices.DeleteFunc(all, func(i *workload.Informer) bool { return i == nil })
}

// watchError returns the error of a failing watch that a gate needs, or nil. The caller must hold the lock.
func (c *gatedCluster) watchError(g *runningGate) error {
	if c.conn == nil {
		return c.connectErr
	}
	for _, i := range c.conn.informersOf(g) {
		if i.Err != nil {
			return i.Err
		}
	}
	return nil
}

func (conn *connection) hasSynced(g *runningGate) bool {
	return !slices.ContainsFunc(conn.informersOf(g), func(i *workload.Informer) bool { return !i.Synced })
}

// listDaemonSets returns the cluster's DaemonSets, sorted by namespace and name.
func (conn *connection) listDaemonSets() []*appsv1.DaemonSet {
	all := lists.Map(conn.daemonSets.Store.List(), func(item any) *appsv1.DaemonSet { return item.(*appsv1.DaemonSet) })
	slices.SortFunc(all, func(a, b *appsv1.DaemonSet) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// agentOn returns the state of a DaemonSet on a Node.
func (conn *connection) agentOn(node *corev1.Node, ds requiredDaemonSet) gate.Agent {
	agent := gate.Agent{DaemonSet: ds.DaemonSet, MinReady: ds.minReady}
	pods, _ := conn.pods[ds.UID].Store.(toolscache.Indexer).ByIndex(nodeIndex, node.Name) // This fails only for an unknown index.
	for _, item := range pods {
		if pod := item.(*cachedPod); pod.controller == ds.UID {
			agent.Pods = append(agent.Pods, pod.summary)
		}
	}

	if ds.csiDriver != "" {
		item, _, _ := conn.csiNodes.Store.GetByKey(node.Name)
		csiNode, _ := item.(*storagev1.CSINode)
		agent.RequireCSIDriver(ds.csiDriver, csiNode)
	}
	return agent
}
