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

package report

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// searchRetry is how often Nodes that could not be listed are tried again.
	searchRetry = time.Minute
	// Cluster API names a MachineSet after its MachineDeployment and a hyphen, cut to this length, and adds a suffix.
	maxSetPrefix, setSuffix = 58, 5
)

// NodeIndex maps the key of each pool to the names of its Ready Nodes, and those to the names of their Machines.
type NodeIndex map[string]map[string]string

// IndexNodes relies on Cluster API's annotations, because a Node's MachineSet can be lost with its Machine.
func IndexNodes(nodes []corev1.Node) NodeIndex {
	byPool := NodeIndex{}
	for i := range nodes {
		node := &nodes[i]
		machine := node.Annotations[clusterv1.MachineAnnotation]
		if machine == "" || !util.IsNodeReady(node) || !node.DeletionTimestamp.IsZero() {
			continue
		}
		kind := node.Annotations[clusterv1.OwnerKindAnnotation]
		owner := node.Annotations[clusterv1.OwnerNameAnnotation]
		switch {
		case kind != "MachineSet":
		case len(owner) == maxSetPrefix+setSuffix:
			owner = owner[:maxSetPrefix]
		default:
			owner = owner[:strings.LastIndex(owner, "-")+1]
		}
		key := kind + "/" + owner
		if byPool[key] == nil {
			byPool[key] = map[string]string{}
		}
		byPool[key][node.Name] = machine
	}
	return byPool
}

func (byPool NodeIndex) nodesOf(p pool.Pool) map[string]string {
	if p.IsMachinePool() {
		return byPool["MachinePool/"+p.GetName()]
	}
	prefix := p.GetName() + "-"
	return byPool["MachineSet/"+prefix[:min(len(prefix), maxSetPrefix)]]
}

// NodeIndexFunc returns the index of a Cluster's Nodes, or nil if they cannot be read.
type NodeIndexFunc func(ctx context.Context, cluster client.ObjectKey) NodeIndex

// FindNodesWithoutMachine skips paused pools, because a move or a restore may not have created their Machines yet.
func (o Observation) FindNodesWithoutMachine(ctx context.Context, c client.Reader, indexOf NodeIndexFunc) error {
	for i := range o.pools {
		p := &o.pools[i]
		if p.paused {
			continue
		}
		byPool := indexOf(ctx, p.ClusterKey())
		p.unsearched = byPool == nil
		for node, machine := range byPool.nodesOf(p.Pool) {
			err := c.Get(ctx, client.ObjectKey{Namespace: p.GetNamespace(), Name: machine}, &clusterv1.Machine{}, client.UnsafeDisableDeepCopy)
			if apierrors.IsNotFound(err) {
				p.withoutMachine = append(p.withoutMachine, node)
			} else if err != nil {
				return fmt.Errorf("reading the Machine of Node %s: %w", node, err)
			}
		}
		slices.Sort(p.withoutMachine)
	}
	return nil
}

// countWithoutMachine keeps the last count while the Nodes cannot be read.
func (p observedPool) countWithoutMachine() int32 {
	if p.unsearched {
		return p.previous.NodesWithoutMachine
	}
	return int32(len(p.withoutMachine))
}

func setLeftBehindCondition(sp *v1alpha1.ScheduledPool, all []observedPool) {
	message := describePools(all, func(p observedPool) string {
		if len(p.withoutMachine) == 0 {
			return ""
		}
		return fmt.Sprintf("these Nodes of Cluster %s have no Machine, so their hosts keep running: %s. Drain them, and delete the hosts and the Nodes",
			p.ClusterName(), status.JoinTruncated(p.withoutMachine))
	})
	switch {
	case message != "":
		status.Set(sp, metav1.Condition{Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeWithoutMachineReason, Message: message})
	case !slices.ContainsFunc(all, func(p observedPool) bool { return p.countWithoutMachine() > 0 }):
		conditions.Delete(sp, v1alpha1.NodeLeftBehindCondition)
	}
}
