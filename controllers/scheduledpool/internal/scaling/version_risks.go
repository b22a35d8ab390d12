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
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// This file predicts the version checks in Cluster API's core/reconcilers/machineset/machineset_preflight.go, which
// run only when a MachineSet creates a Machine.

const skipChecksKey = clusterv1.MachineSetSkipPreflightChecksAnnotation

// sameVersionRule applies only with a ClusterClass. It is safe to skip, unlike the rules of Kubernetes and kubeadm.
var sameVersionRule = capi.SkewRule{
	Check: clusterv1.MachineSetPreflightCheckControlPlaneVersionSkew,
	Text:  "the versions must be equal in a Cluster with a ClusterClass",
}

// versionRisks tells a version skew that a user must end from one that ends with the running upgrade.
func (o *observed) versionRisks(ctx context.Context, l *lookups) (lasting, passing string) {
	skew := o.versionSkewRisk(ctx, l)
	if skew == "" || !slices.Contains(capi.UpgradeSequence(o.cluster), o.pool.TopologyName()) {
		return skew, ""
	}
	return "", fmt.Sprintf("The Cluster is being upgraded to %s. A window that opens before Cluster API has upgraded the pool gets its Machines late", o.cluster.Spec.Topology.Version)
}

// versionSkewRisk reports the first version check that will keep Cluster API from creating Machines.
func (o *observed) versionSkewRisk(ctx context.Context, l *lookups) string {
	if !o.hasVersionChecks() {
		return ""
	}
	machine := o.pool.MachineSpec()
	controlPlane := o.controlPlaneVersion(ctx, l)
	rules := capi.ViolatedSkewRules(machine.Version, controlPlane, machine.Bootstrap.ConfigRef.GroupKind())
	if o.cluster.Spec.Topology.Version != "" && machine.Version != controlPlane {
		rules = append(rules, sameVersionRule)
	}
	if len(rules) == 0 {
		return ""
	}
	skipped := o.skippedChecks(ctx, l)
	rules = capi.WithoutSkipped(rules, skipped)
	if len(rules) == 0 {
		return ""
	}
	remedy := "set spec.template.spec.version of the pool to " + controlPlane
	if o.topology != nil {
		remedy = "finish the upgrade of the pool"
	}
	if slices.Equal(rules, []capi.SkewRule{sameVersionRule}) {
		skipped = append(skipped, string(sameVersionRule.Check))
		remedy += fmt.Sprintf(", or add the annotation %s: %s", skipChecksKey, strings.Join(skipped, ","))
	}
	return fmt.Sprintf("The pool has version %s and its Cluster has %s. Cluster API will not recreate the Machines that the schedule removes, because %s: %s",
		machine.Version, controlPlane, rules[0].Text, remedy)
}

// hasVersionChecks reports whether Cluster API compares the version of the pool with a control plane.
func (o *observed) hasVersionChecks() bool {
	hasControlPlane := o.cluster.Spec.ControlPlaneRef.IsDefined() || o.cluster.Spec.Topology.IsDefined()
	return hasControlPlane && !o.pool.IsMachinePool() && o.pool.MachineSpec().Version != ""
}

func (o *observed) needsControlPlaneLookup() bool {
	return o.hasVersionChecks() && versionOf(o.cluster) == ""
}

// controlPlaneVersion returns the version that the control plane has or is being upgraded to, or "" if it is unknown.
func (o *observed) controlPlaneVersion(ctx context.Context, l *lookups) string {
	if !o.needsControlPlaneLookup() {
		return versionOf(o.cluster)
	}
	controlPlane := l.object(ctx, o.cluster.Namespace, o.cluster.Spec.ControlPlaneRef)
	version, _, _ := unstructured.NestedString(controlPlane, "spec", "version")
	return version
}

// versionOf returns the version of a Cluster's topology, or else the highest version of its control plane. It returns
// "" if the release of Cluster API or of the control plane provider does not report versions in the Cluster's status.
func versionOf(cluster *clusterv1.Cluster) string {
	reported := cluster.Status.ControlPlane
	if cluster.Spec.Topology.Version != "" || reported == nil || len(reported.Versions) == 0 {
		return cluster.Spec.Topology.Version
	}
	return reported.Versions[len(reported.Versions)-1].Version
}

// skippedChecks returns the preflight checks that the pool turns off, or else those that its bootstrap template does.
func (o *observed) skippedChecks(ctx context.Context, l *lookups) []string {
	return capi.SkippedChecks(o.pool.GetAnnotations()[skipChecksKey], func() map[string]any {
		bootstrap := o.pool.MachineSpec().Bootstrap.ConfigRef
		if !bootstrap.IsDefined() {
			return nil
		}
		return l.object(ctx, o.pool.GetNamespace(), bootstrap)
	})
}
