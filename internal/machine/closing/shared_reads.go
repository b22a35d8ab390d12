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
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// Apply MachineDrainRules in a drain.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedrainrules,verbs=list

// SharedReads lets the drains of all Nodes share, for one poll interval, the reads that do not depend on the Node.
// Cluster API's package expects a cache for them, and hundreds of Nodes can close at once. The zero value is ready to use.
type SharedReads struct {
	results memo.Reads[readKey, any]
	pods    nodepods.Lister
}

// newVisit returns a visit that shares its reads. It can neither evict nor watch.
func (s *SharedReads) newVisit(rules rulesClient, live client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node *corev1.Node) visit {
	key := client.ObjectKeyFromObject(cluster)
	remote := sharingClient{Client: live, cluster: key, reads: s}
	return visit{
		cluster: cluster, machine: machine, node: node, remote: remote, helper: newHelper(rules, remote, node), hasOrder: rules.hasOrder(),
		query: nodepods.Query{Cluster: key, Node: node.Name}, lister: &s.pods,
	}
}

// readKey identifies a read. An empty cluster stands for the management cluster, and an empty name for a list.
type readKey struct {
	cluster client.ObjectKey
	kind    string
	object  client.ObjectKey
}

// share stores the result of a recent successful read in into, where it must not be modified. If there is none, it calls
// read, which must fill into.
func share[T any](ctx context.Context, reads *SharedReads, key readKey, into *T, read func() error) error {
	key.kind = fmt.Sprintf("%T", into)
	result, err := reads.results.Get(ctx, key, memo.Freshness{MaxAge: PollInterval, Now: time.Now()}, func() (any, error) {
		err := read()
		return *into, err
	})
	if err == nil {
		*into = result.(T)
	}
	return err
}

// drainRules returns a client that can only list the MachineDrainRules of a namespace. It lists none if the manager may
// not read them, because a drain without rules protects more Pods than no drain.
func (s *SharedReads) drainRules(ctx context.Context, management client.Reader, namespace string) (rulesClient, error) {
	rules := &clusterv1.MachineDrainRuleList{}
	err := share(ctx, s, readKey{object: client.ObjectKey{Namespace: namespace}}, rules, func() error {
		err := management.List(ctx, rules, client.InNamespace(namespace))
		if apierrors.IsForbidden(err) {
			ctrl.LoggerFrom(ctx).Error(err, "Draining without MachineDrainRules: grant the manager list on them")
			return nil
		}
		return err
	})
	if err != nil {
		return rulesClient{}, fmt.Errorf("listing MachineDrainRules: %w", err)
	}
	return rulesClient{rules: rules}, nil
}

// rulesClient is the management cluster as Cluster API's package sees it.
type rulesClient struct {
	client.Client
	rules *clusterv1.MachineDrainRuleList
}

func (c rulesClient) hasOrder() bool {
	return slices.ContainsFunc(c.rules.Items, func(rule clusterv1.MachineDrainRule) bool { return ptr.Deref(rule.Spec.Drain.Order, 0) != 0 })
}

func (c rulesClient) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	rules, isRules := list.(*clusterv1.MachineDrainRuleList)
	if !isRules {
		return fmt.Errorf("a drain cannot list a %T in the management cluster", list)
	}
	*rules = *c.rules
	return nil
}

// sharingClient is a client for a workload cluster that shares its reads of DaemonSets, and its lists of all Namespaces
// and all VolumeAttachments.
type sharingClient struct {
	client.Client
	cluster client.ObjectKey
	reads   *SharedReads
}

func (c sharingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	read := func() error { return c.Client.Get(ctx, key, o, options...) }
	daemonSet, isDaemonSet := o.(*appsv1.DaemonSet)
	if !isDaemonSet {
		return read()
	}
	return share(ctx, c.reads, readKey{cluster: c.cluster, object: key}, daemonSet, read)
}

func (c sharingClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	read := func() error { return c.Client.List(ctx, list, options...) }
	switch list := list.(type) {
	case *corev1.NamespaceList:
		return share(ctx, c.reads, readKey{cluster: c.cluster}, list, read)
	case *storagev1.VolumeAttachmentList:
		return share(ctx, c.reads, readKey{cluster: c.cluster}, list, read)
	default:
		return read()
	}
}
