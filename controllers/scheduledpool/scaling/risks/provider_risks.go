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

package risks

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// This file contains what is known about the providers of MachinePools and control planes. The fields of the AWS provider
// are in its exp/api/v1beta2/awsmachinepool_types.go and awsmanagedmachinepool_types.go.

// scheduledSizes returns the sizes that the pool's schedules specify.
func scheduledSizes(o *decide.Observed) (sizes []sizing.Size) {
	for _, source := range o.Target.Sources {
		if !source.OnlyRaises {
			sizes = append(sizes, o.Target.Outside)
		}
		if source.Inside != nil {
			sizes = append(sizes, sizing.Largest(*source.Inside, o.Target.Outside))
		}
	}
	return sizes
}

// providerLimitRisk compares the scheduled sizes with the limits of the infrastructure object. The Cluster API
// contract defines none, so it reads the usual field names in any kind.
func providerLimitRisk(o *decide.Observed, infrastructure map[string]any) string {
	ref := o.Pool.MachineSpec().InfrastructureRef
	if mode, _, _ := unstructured.NestedString(infrastructure, "spec", "mode"); mode == "System" && closesCompletely(o) {
		return fmt.Sprintf("spec.mode of %s %s is System, and such a pool cannot be scaled to 0: exclude it from the schedule, or set outside to at least 1", ref.Kind, ref.Name)
	}

	for _, field := range []string{"spec.minSize", "spec.maxSize", "spec.scaling.minSize", "spec.scaling.maxSize"} {
		limit, found, _ := unstructured.NestedInt64(infrastructure, strings.Split(field, ".")...)
		isMinimum := strings.HasSuffix(field, "minSize")
		for _, size := range scheduledSizes(o) {
			isTooSmall := isMinimum && int64(size.Min) < limit
			isTooLarge := !isMinimum && int64(size.Max) > limit
			if found && (isTooSmall || isTooLarge) {
				return fmt.Sprintf("%s of %s %s is %d, which does not allow the scheduled size of %s: change that field or the schedule", field, ref.Kind, ref.Name, limit, size)
			}
		}
	}
	return ""
}

// clusterDrainRisk warns if neither Cluster API nor the manager drains the Nodes of a MachinePool. A control
// plane that is still starting or cannot be read causes no warning.
func clusterDrainRisk(ctx context.Context, o *decide.Observed, l *Lookups) string {
	const remedy = "use a MachineDeployment or ScheduledMachines, which the manager drains itself"
	ref := o.Cluster.Spec.ControlPlaneRef
	switch {
	case !o.Pool.IsMachinePool():
		return ""
	case capi.HasNoControlPlane(o.Cluster):
		return fmt.Sprintf("Cluster %s has no control plane, so Cluster API removes Machines without a drain, and never reports them as Ready: "+
			"%s, or add a control plane that reports status.externalManagedControlPlane", o.Cluster.Name, remedy)
	case ref.IsDefined() && RunsWithoutControlPlaneMachines(o.Cluster) && l.skipsDrains(ctx, o.Cluster):
		return fmt.Sprintf("%s %s has no Machines and does not report status.externalManagedControlPlane, so Cluster API removes Machines without a drain: "+
			"%s, or ask its provider to report that field", ref.Kind, ref.Name, remedy)
	default:
		return ""
	}
}

// RunsWithoutControlPlaneMachines reports whether a Cluster has an initialized control plane, but no Machines for it.
func RunsWithoutControlPlaneMachines(cluster *clusterv1.Cluster) bool {
	return capi.HasNoControlPlaneMachines(cluster) && conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition)
}

// providerDrainRisk warns if the schedule asks to protect Pods, but the provider terminates instances without a drain.
func providerDrainRisk(o *decide.Observed, infrastructure map[string]any) string {
	ref := o.Pool.MachineSpec().InfrastructureRef
	if ref.Kind != "AWSMachinePool" {
		return ""
	}

	hooks, _, _ := unstructured.NestedSlice(infrastructure, "spec", "lifecycleHooks")
	hasHook := slices.ContainsFunc(hooks, func(item any) bool {
		hook, _ := item.(map[string]any)
		return hook["lifecycleTransition"] == "autoscaling:EC2_INSTANCE_TERMINATING"
	})
	// A selector can require nodeDrainTimeout, so the hook must be enough to end that warning.
	expectsDrain := func(s sizing.Source) bool { return s.WhenIdle || (s.DrainTimeout != nil && !hasHook) }
	if !slices.ContainsFunc(o.Target.Sources, expectsDrain) {
		return ""
	}
	return fmt.Sprintf("AWS terminates the instances of AWSMachinePool %s without a drain, regardless of nodeDrainTimeout and shutdownWhenIdle: "+
		"add a termination hook to its spec.lifecycleHooks, run a termination handler, and do not set shutdownWhenIdle", ref.Name)
}
