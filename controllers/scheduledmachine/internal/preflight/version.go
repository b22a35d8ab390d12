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

	"k8s.io/apimachinery/pkg/util/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// FollowsControlPlane reports whether new Machines get the version of the control plane.
func (s Subject) FollowsControlPlane() bool {
	return s.spec().Version == "" && providers.DefaultsToControlPlaneVersion(s.Sources.Bootstrap)
}

// WaitsForControlPlane reports whether a version problem prevents the creation of a Machine.
func (s Subject) WaitsForControlPlane() bool {
	return s.ScheduledMachine.Spec.VersionSkewPolicy == v1alpha1.VersionSkewPolicyWait
}

// MachineVersion returns the Kubernetes version for a new Machine. It is empty if the bootstrap spec has its own
// version, or if the control plane reports none.
func (r *Checker) MachineVersion(ctx context.Context, s Subject) (string, error) {
	if !s.FollowsControlPlane() {
		return s.spec().Version, nil
	}
	if c := s.Cluster.Status.ControlPlane; c != nil && len(c.Versions) > 0 {
		return providers.WorkerVersion(c.Versions[0].Version), nil // This is the lowest version, so no request is needed.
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

// VersionProblem returns the reason why a new Machine may be unable to join, or nil. After a read error, the
// result is based on the Cluster alone.
func (r *Checker) VersionProblem(ctx context.Context, s Subject) (*status.Problem, error) {
	controlPlane, err := r.readControlPlane(ctx, s)
	return s.versionProblem(controlPlane), err
}

// versionProblem returns the reason why a new Machine may be unable to join the control plane, or nil. It follows
// the preflight checks of a MachineSet, except that the patch version is allowed to differ.
func (s Subject) versionProblem(controlPlane controlPlaneState) *status.Problem {
	effect := "A new Machine is still created but may fail to join. To wait instead, set spec.versionSkewPolicy to Wait"
	if s.WaitsForControlPlane() {
		effect = "No Machine is created in the meantime, because spec.versionSkewPolicy is Wait"
	}
	requested := s.spec().Version
	skew := s.describeSkew(requested, controlPlane)
	switch {
	case skew != "":
		remedy := "change spec.version and the machine image together"
		if s.FromPool.Version != "" {
			remedy = "give that pool the control plane's version"
		}
		return status.NewProblem(v1alpha1.VersionSkewReason, fmt.Sprintf("%s is %s, but %s; %s. %s", s.FromPool.VersionField(), requested, skew, remedy, effect))
	case controlPlane.isUpgrading():
		return status.NewProblem(v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("The control plane of Cluster %s is being upgraded from %s to %s. %s",
			s.Cluster.Name, controlPlane.version, controlPlane.target, effect))
	case controlPlane.provisioning && s.WaitsForControlPlane(): // This is normal in a new Cluster, so it needs no warning.
		return status.NewProblem(v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("The control plane of Cluster %s is being provisioned. %s", s.Cluster.Name, effect))
	}
	return nil
}

// kubeletProblem returns a problem if the machine image has given the current Machine a kubelet that the control plane
// does not support, or nil. A kubelet of the Machine's own minor version does not count, because the next one can be newer.
func (s Subject) kubeletProblem(controlPlane controlPlaneState) *status.Problem {
	kubelet := KubeletVersion(s.Machine)
	if kubelet == "" || IsSameMinor(kubelet, s.Machine.Spec.Version) {
		return nil
	}
	skew := s.describeSkew(kubelet, controlPlane)
	if skew == "" {
		return nil
	}
	return status.NewProblem(v1alpha1.VersionSkewReason, fmt.Sprintf(
		"The kubelet of Machine %s has version %s, but %s; change the version and the machine image together, and then replace the Machine", s.Machine.Name, kubelet, skew))
}

// describeSkew returns the rule that a kubelet of the given version violates, or "". During an upgrade, a version that
// fits either the old or the new control plane violates none.
func (s Subject) describeSkew(kubelet string, controlPlane controlPlaneState) string {
	rules := capi.ViolatedSkewRules(kubelet, controlPlane.version, s.Sources.Bootstrap.Kind)
	fitsUpgrade := controlPlane.isUpgrading() && len(capi.ViolatedSkewRules(kubelet, controlPlane.target, s.Sources.Bootstrap.Kind)) == 0
	if len(rules) == 0 || fitsUpgrade {
		return ""
	}
	return fmt.Sprintf("the control plane of Cluster %s has version %s, and %s", s.Cluster.Name, controlPlane.version, rules[0].Text)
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
