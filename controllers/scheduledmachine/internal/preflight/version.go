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

package preflight

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// FollowsControlPlane reports whether new Machines get the version of the control plane.
func (s Subject) FollowsControlPlane() bool {
	return s.spec().Version == "" && providers.DefaultsToControlPlaneVersion(s.Sources.Bootstrap)
}

// HasSkewPolicyWait reports whether a version problem prevents the creation of a Machine. That is the default.
func (s Subject) HasSkewPolicyWait() bool {
	return s.ScheduledMachine.Spec.VersionSkewPolicy != v1alpha1.VersionSkewPolicyWarn
}

// MachineVersion returns the Kubernetes version for a new Machine: that of the spec or its pool, or else that of the
// control plane. Without the former, it is empty if an embedded bootstrap spec has its own version. If the control plane
// reports none, it is empty too, or an error if the bootstrap provider requires a version.
func (r *Checker) MachineVersion(ctx context.Context, s Subject) (string, error) {
	if !s.FollowsControlPlane() {
		return s.spec().Version, nil
	}

	reported := s.Cluster.Status.ControlPlane
	if reported != nil && len(reported.Versions) > 0 {
		return providers.WorkerVersion(reported.Versions[0].Version), nil // This is the lowest version, so no request is needed.
	}

	controlPlane, err := r.readControlPlane(ctx, s)
	switch {
	case err != nil:
		return "", err
	case controlPlane.version == "" && providers.RequiresMachineVersion(s.Sources.Bootstrap.Kind):
		return "", s.versionMissing()
	}
	return providers.WorkerVersion(controlPlane.version), nil
}

func (s Subject) versionMissing() *status.Problem {
	effect := "without a version may fail, or install a release that the control plane does not support"
	if providers.RequiresMachineVersion(s.Sources.Bootstrap.Kind) {
		effect = "requires a version"
	}
	return status.NewProblem(v1alpha1.VersionMissingReason, fmt.Sprintf("spec.version: the %s %s, and Cluster %s reports no control plane version; "+
		"set spec.version to the Kubernetes version of the control plane, such as v1.36.4", s.Sources.Bootstrap.Kind.Kind, effect, s.Cluster.Name))
}

// VersionProblem returns the reason why a new Machine may be unable to join, or nil.
func (r *Checker) VersionProblem(ctx context.Context, s Subject) *status.Problem {
	return s.versionProblem(ctx, r.knownControlPlane(ctx, s))
}

// knownControlPlane uses the Cluster alone after a read error, so that an outage of the control plane's provider keeps no
// Machine from starting.
func (r *Checker) knownControlPlane(ctx context.Context, s Subject) controlPlaneState {
	controlPlane, err := r.readControlPlane(ctx, s)
	if err != nil {
		ctrl.LoggerFrom(ctx).V(2).Info("Checked the version against the Cluster only", "error", err.Error())
	}
	return controlPlane
}

// versionProblem returns the reason why a new Machine may be unable to join the control plane, or nil. It follows
// the preflight checks of a MachineSet, except that the patch version is allowed to differ. A control plane that is being
// provisioned is no problem, because bootstrap providers wait for it.
func (s Subject) versionProblem(ctx context.Context, controlPlane controlPlaneState) *status.Problem {
	effect := "A new Machine is still created but may fail to join, because spec.versionSkewPolicy is Warn"
	if s.HasSkewPolicyWait() {
		effect = "No Machine is created in the meantime, unless you set spec.versionSkewPolicy to Warn"
	}

	requested := s.spec().Version
	rules := controlPlane.violatedRules(requested, s.Sources.Bootstrap.Kind)
	remedy := "change spec.version and the machine image together"
	if len(rules) > 0 && s.FromPool.Version != "" {
		rules = capi.WithoutSkipped(rules, s.skippedChecks(ctx))
		remedy = "give that pool the control plane's version"
	}

	switch {
	case len(rules) > 0 && slices.Contains(capi.UpgradeSequence(s.Cluster), s.FromPool.TopologyName):
		return status.NewProblem(v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("Cluster %s is being upgraded to %s, and MachineDeployment %s is waiting for its turn. %s",
			s.Cluster.Name, s.Cluster.Spec.Topology.Version, s.FromPool.Pool, effect))
	case len(rules) > 0:
		return status.NewProblem(v1alpha1.VersionSkewReason, fmt.Sprintf("%s is %s, but %s; %s. %s",
			s.FromPool.VersionField(), requested, s.describeSkew(rules[0], controlPlane), remedy, effect))
	case controlPlane.isUpgrading():
		return status.NewProblem(v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("The control plane of Cluster %s is being upgraded from %s to %s. %s",
			s.Cluster.Name, controlPlane.version, controlPlane.target, effect))
	}
	return nil
}

// skippedChecks returns the preflight checks that the pool turns off. A template that cannot be read turns off none.
func (s Subject) skippedChecks(ctx context.Context) []string {
	return capi.SkippedChecks(s.FromPool.SkippedChecks, func() map[string]any {
		_, template, _ := s.WithRecentReads().Objects.Build(ctx, s.ScheduledMachine, s.Sources.Bootstrap)
		return ptr.Deref(template, unstructured.Unstructured{}).Object
	})
}

// kubeletProblem returns a problem if the control plane does not support the kubelet of the current Machine, or nil.
// kubeadm's rule about joining counts only if the machine image has chosen the kubelet, because the next one is then the same.
func (s Subject) kubeletProblem(controlPlane controlPlaneState) *status.Problem {
	kubelet := KubeletVersion(s.Machine)
	bootstrap := s.Sources.Bootstrap.Kind
	remedy := "change the version and the machine image together, and then replace the Machine"
	if kubelet != "" && IsSameMinor(kubelet, s.Machine.Spec.Version) {
		bootstrap = schema.GroupKind{}
		remedy = "replace the Machine (see docs/api/scheduledmachine.md#replace-a-machine)"
	}

	rules := controlPlane.violatedRules(kubelet, bootstrap)
	if len(rules) == 0 {
		return nil
	}
	return status.NewProblem(v1alpha1.VersionSkewReason, fmt.Sprintf(
		"The kubelet of Machine %s has version %s, but %s; %s", s.Machine.Name, kubelet, s.describeSkew(rules[0], controlPlane), remedy))
}

// violatedRules returns the rules that a kubelet of the given version violates. During an upgrade, a version that fits
// either the old or the new control plane violates none.
func (s controlPlaneState) violatedRules(kubelet string, bootstrap schema.GroupKind) []capi.SkewRule {
	if s.isUpgrading() && len(capi.ViolatedSkewRules(kubelet, s.target, bootstrap)) == 0 {
		return nil
	}
	return capi.ViolatedSkewRules(kubelet, s.version, bootstrap)
}

func (s Subject) describeSkew(violated capi.SkewRule, controlPlane controlPlaneState) string {
	return fmt.Sprintf("the control plane of Cluster %s has version %s, and %s", s.Cluster.Name, controlPlane.version, violated.Text)
}

// KubeletVersion returns the version that the kubelet of a Machine reports, or "". The Machine may be nil.
func KubeletVersion(machine *clusterv1.Machine) string {
	if machine == nil || machine.Status.NodeInfo == nil {
		return ""
	}
	return machine.Status.NodeInfo.KubeletVersion
}

// IsSameMinor reports whether both versions are known, and differ at most in their patch versions and suffixes.
func IsSameMinor(a, b string) bool {
	first, _ := version.ParseGeneric(a)
	second, _ := version.ParseGeneric(b)
	return first != nil && second != nil && first.Major() == second.Major() && first.Minor() == second.Minor()
}

// IsOlder reports whether both versions are known and the first is older. It ignores suffixes such as +k0s.0,
// because providers do not write them the same way in spec and status.
func IsOlder(a, b string) bool {
	first, _ := version.ParseGeneric(a)
	second, _ := version.ParseGeneric(b)
	return first != nil && second != nil && first.LessThan(second)
}
