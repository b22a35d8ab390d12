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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// connection holds the watches on a workload cluster, for the lifetime of one ClusterCache connection.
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

// ensureConnection starts the watches, or restarts them if the ClusterCache has reconnected.
func (w *gatedCluster) ensureConnection(ctx context.Context, clusters workload.Clusters, id workload.Connection) (err error) {
	w.mu.Lock()
	connected := w.conn != nil && w.conn.id == id
	w.mu.Unlock()
	if connected {
		return nil
	}

	w.disconnect()
	c := &connection{id: id, pods: map[types.UID]*workload.Informer{}}
	if c.api, err = id.WatchClient(); err == nil {
		err = w.withClient(ctx, func(live client.Client) (err error) {
			c.managerPod, err = connections.FindManagerPod(ctx, live)
			return err
		})
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	if w.connectErr = err; err != nil {
		return err
	}

	c.watches = workload.Watches{Lock: &w.mu, OnSync: w.refresh}
	c.watches.Lifetime, c.stop = context.WithCancel(w.lifetime)
	c.nodeEvents = &events.Recorder{
		Lifetime: c.watches.Lifetime, Sink: &typedcorev1.EventSinkImpl{Interface: c.api.Core.Events("")}, Scheme: clientgoscheme.Scheme, Component: fieldManager,
	}

	w.conn = c
	c.nodes = clusters.StartNodeInformer(c.watches, w.cluster, c.api, trimNode, func(before, after *corev1.Node) {
		if after == nil {
			w.forgetNode(before)
		} else {
			w.observeNode(after)
		}
	})
	c.daemonSets = workload.StartInformer(c.watches, c.api.Apps.DaemonSets(""), "", trimDaemonSet, nil, func(before, after *appsv1.DaemonSet) {
		if before == nil || after == nil || before.UID != after.UID || before.Generation != after.Generation || !maps.Equal(before.Labels, after.Labels) {
			w.refresh()
		}
	})
	return nil
}

// disconnect stops the watches. The gates decide nothing until the next connection has synced.
func (w *gatedCluster) disconnect() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.conn != nil {
		w.conn.stop()
		w.conn = nil
		clear(w.written)
		w.refresh()
	}
}

// updateWatches starts the Pod and CSINode watches that the gates need, and stops the others. The caller must
// hold the lock.
func (w *gatedCluster) updateWatches() {
	c, required, needCSINodes := w.conn, sets.New[types.UID](), false
	for _, g := range w.gates {
		for _, ds := range g.daemonSets {
			required.Insert(ds.UID)
			needCSINodes = needCSINodes || ds.csiDriver != ""
			if c.pods[ds.UID] == nil {
				c.pods[ds.UID] = workload.StartInformer(c.watches, c.api.Core.Pods(ds.Namespace), metav1.FormatLabelSelector(ds.Spec.Selector), trimPod, podIndexers,
					func(before, after *cachedPod) { w.enqueue(cmp.Or(after, before).node) })
			}
		}
	}

	for uid, pods := range c.pods {
		if !required.Has(uid) {
			pods.Stop()
			delete(c.pods, uid)
		}
	}
	switch {
	case needCSINodes && c.csiNodes == nil:
		c.csiNodes = workload.StartInformer(c.watches, c.api.Storage.CSINodes(), "", trimCSINode, nil,
			func(before, after *storagev1.CSINode) { w.enqueue(cmp.Or(after, before).Name) })
	case !needCSINodes && c.csiNodes != nil:
		c.csiNodes.Stop()
		c.csiNodes = nil
	}
}

// informersOf returns the running informers that a gate reads from.
func (c *connection) informersOf(g *runningGate) []*workload.Informer {
	all := []*workload.Informer{c.nodes, c.daemonSets}
	for _, ds := range g.daemonSets {
		all = append(all, c.pods[ds.UID])
		if ds.csiDriver != "" {
			all = append(all, c.csiNodes)
		}
	}
	return slices.DeleteFunc(all, func(i *workload.Informer) bool { return i == nil })
}

// watchError returns the error of a failing watch that a gate needs, or nil. The caller must hold the lock.
func (w *gatedCluster) watchError(g *runningGate) error {
	if w.conn == nil {
		return w.connectErr
	}
	for _, i := range w.conn.informersOf(g) {
		if i.Err != nil {
			return i.Err
		}
	}
	return nil
}

func (c *connection) hasSynced(g *runningGate) bool {
	return !slices.ContainsFunc(c.informersOf(g), func(i *workload.Informer) bool { return !i.Synced })
}

// listDaemonSets returns the cluster's DaemonSets, sorted by namespace and name.
func (c *connection) listDaemonSets() []*appsv1.DaemonSet {
	var all []*appsv1.DaemonSet
	for _, item := range c.daemonSets.Store.List() {
		all = append(all, item.(*appsv1.DaemonSet))
	}
	slices.SortFunc(all, func(a, b *appsv1.DaemonSet) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// agentOn returns the state of a DaemonSet on a Node.
func (c *connection) agentOn(node *corev1.Node, ds requiredDaemonSet) gate.Agent {
	agent := gate.Agent{DaemonSet: ds.DaemonSet, MinReady: ds.minReady}
	pods, _ := c.pods[ds.UID].Store.(toolscache.Indexer).ByIndex(nodeIndex, node.Name) // This fails only for an unknown index.
	for _, item := range pods {
		if pod := item.(*cachedPod); pod.controller == ds.UID {
			agent.Pods = append(agent.Pods, pod.summary)
		}
	}

	if ds.csiDriver != "" {
		item, _, _ := c.csiNodes.Store.GetByKey(node.Name)
		csiNode, _ := item.(*storagev1.CSINode)
		agent.RequireCSIDriver(ds.csiDriver, csiNode)
	}
	return agent
}
