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

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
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
func versionRisks(ctx context.Context, o *decide.Observed, l *Lookups) (lasting, passing string) {
	skew := versionSkewRisk(ctx, o, l)
	if skew == "" || !slices.Contains(capi.UpgradeSequence(o.Cluster), o.Pool.TopologyName()) {
		return skew, ""
	}
	return "", fmt.Sprintf("The Cluster is being upgraded to %s. A window that opens before Cluster API has upgraded the pool gets its Machines late", o.Cluster.Spec.Topology.Version)
}

// versionSkewRisk reports the first version check that will keep Cluster API from creating Machines.
func versionSkewRisk(ctx context.Context, o *decide.Observed, l *Lookups) string {
	if !hasVersionChecks(o) {
		return ""
	}

	machine := o.Pool.MachineSpec()
	controlPlane := controlPlaneVersion(ctx, o, l)
	rules := capi.ViolatedSkewRules(machine.Version, controlPlane, machine.Bootstrap.ConfigRef.GroupKind())
	if o.Cluster.Spec.Topology.Version != "" && machine.Version != controlPlane {
		rules = append(rules, sameVersionRule)
	}
	if len(rules) == 0 {
		return ""
	}

	skipped := skippedChecks(ctx, o, l)
	rules = capi.WithoutSkipped(rules, skipped)
	if len(rules) == 0 {
		return ""
	}

	remedy := "set spec.template.spec.version of the pool to " + controlPlane
	if o.Topology != nil {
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
func hasVersionChecks(o *decide.Observed) bool {
	return capi.HasControlPlaneObject(o.Cluster) && !o.Pool.IsMachinePool() && o.Pool.MachineSpec().Version != ""
}

func needsControlPlaneLookup(o *decide.Observed) bool {
	return hasVersionChecks(o) && VersionOf(o.Cluster) == ""
}

// controlPlaneVersion returns the version that the control plane has or is being upgraded to, or "" if it is unknown.
func controlPlaneVersion(ctx context.Context, o *decide.Observed, l *Lookups) string {
	if !needsControlPlaneLookup(o) {
		return VersionOf(o.Cluster)
	}
	controlPlane := l.object(ctx, o.Cluster.Namespace, o.Cluster.Spec.ControlPlaneRef)
	version, _, _ := unstructured.NestedString(controlPlane, "spec", "version")
	return version
}

// VersionOf returns the version of a Cluster's topology, or else the highest version of its control plane. It returns
// "" if the release of Cluster API or of the control plane provider does not report versions in the Cluster's status.
func VersionOf(cluster *clusterv1.Cluster) string {
	reported := cluster.Status.ControlPlane
	isReported := reported != nil && len(reported.Versions) > 0
	if cluster.Spec.Topology.Version != "" || !isReported {
		return cluster.Spec.Topology.Version
	}
	return reported.Versions[len(reported.Versions)-1].Version
}

// skippedChecks returns the preflight checks that the pool turns off, or else those that its bootstrap template does.
func skippedChecks(ctx context.Context, o *decide.Observed, l *Lookups) []string {
	return capi.SkippedChecks(o.Pool.GetAnnotations()[skipChecksKey], func() map[string]any {
		bootstrap := o.Pool.MachineSpec().Bootstrap.ConfigRef
		if !bootstrap.IsDefined() {
			return nil
		}
		return l.object(ctx, o.Pool.GetNamespace(), bootstrap)
	})
}
