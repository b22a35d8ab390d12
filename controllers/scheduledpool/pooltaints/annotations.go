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

package pooltaints

import (
	"maps"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

const (
	// taintsAnnotation lists the taints that the cluster-autoscaler expects on a new Node of the pool.
	taintsAnnotation = "capacity.cluster-autoscaler.kubernetes.io/taints"
	// ownershipAnnotation holds the value that this controller last wrote to taintsAnnotation. Any other
	// value was set by the user. Unlike managedFields, an annotation survives backup and restore.
	ownershipAnnotation = "5spot.finos.org/autoscaler-taints"
)

// desiredAnnotations returns a copy of a pool's annotations in which taintsAnnotation lists the declared
// taints. A value that the user set is kept, even if it is empty.
func desiredAnnotations(current map[string]string, declared []v1alpha1.NodeTaint) map[string]string {
	desired := map[string]string{}
	maps.Copy(desired, current)
	declared = taints.WithoutStartupKeys(declared)
	value, present := current[taintsAnnotation]
	lastWritten, owned := current[ownershipAnnotation]
	switch {
	case present && (!owned || value != lastWritten):
		delete(desired, ownershipAnnotation)
	case len(declared) == 0:
		delete(desired, taintsAnnotation)
		delete(desired, ownershipAnnotation)
	default:
		value = taints.Join(declared, ",") // The cluster-autoscaler parses this format: "a=1:NoSchedule,b:NoExecute".
		desired[taintsAnnotation], desired[ownershipAnnotation] = value, value
	}
	return desired
}

// recordInitialTaints updates the annotation with the taints that a new Node of the pool must get. scheduled may be nil.
func (r *Reconciler) recordInitialTaints(all map[string]string, cluster *clusterv1.Cluster, p pool.Pool, template *clusterv1.MachineTemplateSpec, scheduled *pool.Taints) {
	ofVariable := declared.TaintsOf(declared.Sources{Cluster: cluster, Member: p.Object, IgnoreVariable: r.IgnoreVariable})
	list, _ := taints.Merge(scheduled.All(), ofVariable.List)
	wanted := initial.Declaration{
		Taints:         taints.WithoutStartupKeys(list),
		HasNotice:      scheduled != nil && len(scheduled.List) == 0,
		IsInvalid:      len(ofVariable.Invalid) > 0,
		IsControlPlane: pool.MarksControlPlane(template.Labels),
	}
	wanted.RecordIn(all, time.Now()) // The time is compared with those of Nodes, so it does not come from the Clock.
}

// withAutoscalerTaints returns the annotations with the taints of the variable and of the ScheduledPools.
func (r *Reconciler) withAutoscalerTaints(all map[string]string, cluster *clusterv1.Cluster, p pool.Pool, template *clusterv1.MachineTemplateSpec, scheduled []v1alpha1.NodeTaint) map[string]string {
	ref, inTopology := variables.PoolOf(p.Object)
	if !inTopology {
		return desiredAnnotations(all, scheduled)
	}

	// Cluster API copies annotations from the Cluster's topology and the ClusterClass to both the pool and its
	// Machine template. If the template has the annotation, the topology controller would revert any change.
	_, setByTopology := template.Annotations[taintsAnnotation]
	ofVariable, _, invalid := declared.Variable(cluster, ref)
	if r.IgnoreVariable {
		ofVariable, invalid = nil, nil
	}
	if setByTopology || len(invalid) > 0 { // With invalid taints, the Nodes do not change either.
		return all
	}

	merged, _ := taints.Merge(scheduled, ofVariable)
	return desiredAnnotations(all, merged)
}
