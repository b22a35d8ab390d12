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

// Package clustertaints reads the taints that the Node of a ScheduledMachine inherits from its Cluster or its pool.
package clustertaints

import (
	"context"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
)

// ReadCluster returns the Cluster from which a ScheduledMachine inherits taints, or nil if it does not exist.
func ReadCluster(ctx context.Context, management live.Reader, sm *v1alpha1.ScheduledMachine) (*clusterv1.Cluster, error) {
	o, err := management.Get(ctx, kinds.Cluster, client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName})
	if err != nil && !cli.IsNotFound(err) {
		return nil, fmt.Errorf("the taints that the Node inherits from its Cluster are unknown: %w", err)
	}
	cluster, _ := o.(*clusterv1.Cluster)
	return cluster, nil
}

// FollowedPool returns the name of the pool whose taints the current Node, or else a new Node, gets. It is empty if that
// Node gets the taints of the Cluster. applied holds the taints that the manager has applied to the current Node.
func FollowedPool(sm *v1alpha1.ScheduledMachine, current situation.Situation) (name string, applied []v1alpha1.NodeTaint) {
	switch {
	case current.Node != nil:
		return templates.RecordedOn(current.Machine).Pool, current.ScheduledMachine.Status.AppliedNodeTaints
	case sm.Spec.TemplatesFrom != nil && sm.Spec.TemplatesFrom.LabelsAndTaints:
		return sm.Spec.TemplatesFrom.MachineDeployment, nil
	}
	return "", nil
}

// Add adds the taints that the current or next Node of a ScheduledMachine gets from its pool, or else from its Cluster.
func Add(ctx context.Context, management live.Reader, s *situation.Situation) error {
	if s.ScheduledMachine == nil {
		return nil
	}

	cluster, err := ReadCluster(ctx, management, s.ScheduledMachine)
	name, applied := FollowedPool(s.ScheduledMachine, *s)
	if name != "" {
		md, _ := live.ReadFollowedPool(ctx, management, s.ScheduledMachine, name) // The status serves a user who may not read the pool.
		s.Pool = live.FollowedTaints(name, md, cluster, applied)
	} else if cluster != nil {
		inherited, _ := declared.Inherited(cluster) // NodeTainted reports an invalid variable.
		s.Pool = &situation.Pool{Taints: inherited}
	}
	return err
}
