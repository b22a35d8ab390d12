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

package fleetmodel

import (
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// AddPoolWithVariable is like AddPool, but an override of the ClusterClass variable schedules the pool, without an
// early start or a grace period, and its ScheduledPool does not exist.
func (m *Model) AddPoolWithVariable(cluster *clusterv1.Cluster, name string, inside int32) *Pool {
	p := m.AddPool(cluster, name, inside)
	m.Delete(p.Schedule)
	md := p.Deployment
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: name}
	variable := clusterv1.ClusterVariable{Name: variables.Schedule}
	variable.Value.Raw = fmt.Appendf(nil, `{"windows": [{"days": ["mon-fri"], "start": "08:00", "end": "18:00"}], "replicas": {"inside": %d, "outside": 0}}`, inside)
	cluster.Spec.Topology.ClassRef.Name = "class"
	entry := clusterv1.MachineDeploymentTopology{Name: name}
	entry.Variables.Overrides = []clusterv1.ClusterVariable{variable}
	p.Variable = &entry.Variables.Overrides[0]
	cluster.Spec.Topology.Workers.MachineDeployments = append(cluster.Spec.Topology.Workers.MachineDeployments, entry)
	m.Apply(cluster)

	var history report.History
	m.reconcilers = append(m.reconcilers, func() error {
		found, err := m.reportReader().ReadVariables(m.ctx, pool.Of(md), cluster, history)
		history = found.History
		status.Set(md, pool.VerdictCondition(found.Finding))
		conditions.Delete(md, pool.LastWindowFailedCondition)
		if failed := found.Last.LastFailedWindow; failed != nil {
			status.Set(md, pool.FailureCondition(*failed))
		}
		return err
	})
	return p
}
