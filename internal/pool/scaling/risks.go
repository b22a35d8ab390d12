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

package scaling

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// capacityPrefix starts the annotations that describe a new Node of an empty pool to the cluster-autoscaler.
const capacityPrefix = "capacity.cluster-autoscaler.kubernetes.io/"

// riskCondition returns the ScheduleAtRisk condition, or nil if there is nothing to warn about. The first
// problem determines the reason.
func (o *observed) riskCondition() *metav1.Condition {
	if len(o.target.Sources) == 0 {
		return nil
	}
	var c *metav1.Condition
	for _, risk := range []struct{ reason, message string }{
		{pool.ClientSideApplyReason, o.clientSideApplyRisk()},
		{pool.PoolVersionSkewReason, o.versionSkewRisk()},
		{pool.AutoscalerConflictReason, o.autoscalerRisk()},
		{pool.NoDrainTimeoutReason, o.drainRisk()},
		{pool.ScaleFromZeroReason, o.scaleFromZeroRisk()},
	} {
		switch {
		case risk.message == "":
		case c == nil:
			c = &metav1.Condition{Type: pool.ScheduleAtRiskCondition, Status: metav1.ConditionTrue, Reason: risk.reason, Message: risk.message}
		default:
			c.Message += ". " + risk.message
		}
	}
	return c
}

func (o *observed) clientSideApplyRisk() string {
	var applied struct {
		Metadata struct{ Annotations map[string]string }
		Spec     struct{ Replicas *int32 }
	}
	if json.Unmarshal([]byte(o.pool.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &applied) != nil || o.isHandedOver() {
		return ""
	}
	_, hasBounds := pool.BoundsOf(applied.Metadata.Annotations)
	lines := describeFields(applied.Spec.Replicas != nil, hasBounds && o.target.HasScheduledPool())
	if lines == "" {
		return ""
	}
	return fmt.Sprintf("The next apply by %s will reset the size of the pool: remove %s from the manifest of %s. "+
		"Run `kubectl apply set-last-applied` with the new manifest before it is applied, or the pool can drop to 1 replica",
		cmp.Or(o.owners.ofAnnotations(corev1.LastAppliedConfigAnnotation).String(), "kubectl"), lines, o.pool)
}

func (o *observed) versionSkewRisk() string {
	md, ok := o.pool.Object.(*clusterv1.MachineDeployment)
	if !ok {
		return ""
	}
	const check = clusterv1.MachineSetPreflightCheckControlPlaneVersionSkew
	skipped := slices.ContainsFunc(strings.Split(md.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation], ","), func(name string) bool {
		name = strings.TrimSpace(name)
		return name == string(check) || name == string(clusterv1.MachineSetPreflightCheckAll)
	})
	own, clusters := md.Spec.Template.Spec.Version, o.cluster.Spec.Topology.Version
	if own == "" || clusters == "" || own == clusters || skipped {
		return ""
	}
	return fmt.Sprintf("The pool has version %s and its Cluster has %s, so Cluster API will not recreate the Machines that the schedule removes: "+
		"finish the upgrade of the pool, or add the annotation %s: %s", own, clusters, clusterv1.MachineSetSkipPreflightChecksAnnotation, check)
}

func (o *observed) autoscalerRisk() string {
	if o.target.HasScheduledPool() || !o.current.hasBounds() {
		return ""
	}
	return "The cluster-autoscaler can undo the scheduled replicas, because the schedule variable does not change its bounds: " +
		"replace the variable with a ScheduledPool that sets min and max"
}

func (o *observed) drainRisk() string {
	md, ok := o.pool.Object.(*clusterv1.MachineDeployment)
	_, specified := o.target.DrainTimeout()
	if !ok || o.topology == nil || specified || o.target.Outside.Max > 0 || md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds != nil {
		return ""
	}
	return fmt.Sprintf("The pool is scaled to 0 without a drain timeout, so a PodDisruptionBudget can keep a terminating Machine until the next window, "+
		"where it takes the place of a new one: set %s.deletion.nodeDrainTimeoutSeconds in Cluster %s", o.topology.path(), o.cluster.Name)
}

func (o *observed) scaleFromZeroRisk() string {
	inside := o.target.Outside
	for _, source := range o.target.Sources {
		if source.Inside != nil {
			inside = pool.Largest(inside, *source.Inside)
		}
	}
	annotations := o.pool.GetAnnotations()
	if inside.Min > 0 || inside.Max == 0 || o.target.Hibernates || annotations[capacityPrefix+"cpu"] != "" && annotations[capacityPrefix+"memory"] != "" {
		return ""
	}
	return fmt.Sprintf("With inside.min 0, only the cluster-autoscaler creates the first Node, so it must not run on this pool. It also needs the capacity of a Node: "+
		"unless the infrastructure template reports status.capacity, add the annotations %[1]scpu and %[1]smemory", capacityPrefix)
}
