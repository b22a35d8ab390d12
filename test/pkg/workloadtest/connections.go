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

package workloadtest

import (
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// Connections is a fake workload.Connections that sends no events. The zero value has not tried any cluster.
type Connections struct {
	cluster     client.ObjectKey
	remote      client.Client
	connectedAt time.Time
}

// ConnectedTo returns Connections to one cluster. remote serves both its requests and its cached Nodes.
func ConnectedTo(cluster client.ObjectKey, remote client.Client) Connections {
	return Connections{cluster: cluster, remote: remote, connectedAt: time.Now()}
}

func (c Connections) check(cluster client.ObjectKey) error {
	if c.remote == nil || cluster != c.cluster {
		return clustercache.ErrClusterNotConnected
	}
	return nil
}

// GetUncachedClient returns the fake client.
func (c Connections) GetUncachedClient(_ context.Context, cluster client.ObjectKey) (client.Client, error) {
	return c.remote, c.check(cluster)
}

// Health reports a response at the time of [ConnectedTo].
func (c Connections) Health(cluster client.ObjectKey) connections.Health {
	if c.check(cluster) != nil {
		return connections.Health{}
	}
	return connections.Health{WasTried: true, LastResponse: c.connectedAt}
}

// AwaitFirstAttempt returns at once.
func (Connections) AwaitFirstAttempt(context.Context, client.ObjectKey) {}

// AwaitsNodes returns false, because no attempt is ever running.
func (Connections) AwaitsNodes(client.ObjectKey) bool { return false }

// Source returns a source without events.
func (Connections) Source(handler.MapFunc) source.Source {
	return source.Channel(make(chan event.GenericEvent), handler.Funcs{})
}

// GetNode reads a Node from the fake client.
func (c Connections) GetNode(cluster client.ObjectKey, name string) (*corev1.Node, error) {
	if err := c.check(cluster); err != nil {
		return nil, err
	}
	return object.Find[corev1.Node](context.Background(), c.remote, client.ObjectKey{Name: name})
}

// ListNodes lists the Nodes of the fake client.
func (c Connections) ListNodes(cluster client.ObjectKey) ([]corev1.Node, error) {
	if err := c.check(cluster); err != nil {
		return nil, err
	}
	list := &corev1.NodeList{}
	err := c.remote.List(context.Background(), list)
	return list.Items, err
}

// LookupNodes filters the result of ListNodes as the index of the real cache does.
func (c Connections) LookupNodes(cluster client.ObjectKey, keys []string) ([]corev1.Node, error) {
	wanted := sets.New(keys...).Delete("")
	nodes, err := c.ListNodes(cluster)
	return slices.DeleteFunc(nodes, func(node corev1.Node) bool {
		return !wanted.HasAny(node.Name, node.Spec.ProviderID, node.Annotations[clusterv1.MachineAnnotation])
	}), err
}

// Peek is like GetNode, but returns nil after an error.
func (c Connections) Peek(cluster client.ObjectKey, name string) *corev1.Node {
	node, _ := c.GetNode(cluster, name)
	return node
}

// WatchNodes only checks the connection.
func (c Connections) WatchNodes(cluster client.ObjectKey, _ connections.Watcher) error {
	return c.check(cluster)
}

// Nodes fails, because the fake has no Node watch to subscribe to.
func (Connections) Nodes(client.ObjectKey) (*connections.Nodes, error) {
	return nil, errors.ErrUnsupported
}
