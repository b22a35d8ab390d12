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

package scheduledmachine

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// maxKubeletSkew is the number of minor versions by which a kubelet may be older than the API server:
// https://kubernetes.io/releases/version-skew-policy/#kubelet
const maxKubeletSkew = 3

// followsControlPlane reports whether new Machines get the version of the control plane.
func (o observed) followsControlPlane() bool {
	return o.sm.Spec.Version == "" && defaultsToControlPlaneVersion(o.sources.bootstrap)
}

// waitsForControlPlane reports whether a version problem prevents the creation of a Machine.
func (o observed) waitsForControlPlane() bool {
	return o.sm.Spec.VersionSkewPolicy == v1alpha1.VersionSkewPolicyWait
}

// lacksRequiredVersion reports whether the bootstrap provider is waiting for the Machine to get a version.
func lacksRequiredVersion(machine *clusterv1.Machine) bool {
	return machine.Spec.Version == "" && requiresMachineVersion(machineChildKinds(machine).bootstrap)
}

// machineVersion returns the Kubernetes version for a new Machine. It is empty if the Machine needs none.
func (r *Reconciler) machineVersion(ctx context.Context, o observed) (string, error) {
	if !o.followsControlPlane() {
		return o.sm.Spec.Version, nil
	}
	if c := o.cluster.Status.ControlPlane; c != nil && len(c.Versions) > 0 {
		return workerVersion(c.Versions[0].Version), nil // This is the lowest version, so no request is needed.
	}
	controlPlane, err := r.readControlPlane(ctx, o.cluster)
	switch {
	case err != nil:
		return "", err
	case controlPlane.version == "" && requiresMachineVersion(o.sources.bootstrap.kind):
		return "", o.versionMissing("requires a version")
	}
	return workerVersion(controlPlane.version), nil
}

func (o observed) versionMissing(effect string) *problem {
	return &problem{v1alpha1.VersionMissingReason, fmt.Sprintf("spec.version: a %s %s, and Cluster %s reports no control plane version; "+
		"set spec.version to the Kubernetes version of the control plane, such as v1.36.4", o.sources.bootstrap.kind.Kind, effect, o.cluster.Name)}
}

// readVersionProblem reads the control plane and returns the result of versionProblem. After a read error, the
// result is based on the Cluster alone.
func (r *Reconciler) readVersionProblem(ctx context.Context, o observed) (*problem, error) {
	controlPlane, err := r.readControlPlane(ctx, o.cluster)
	return o.versionProblem(controlPlane), err
}

// versionProblem returns the reason why a new Machine may be unable to join the control plane, or nil. It follows
// the preflight checks of a MachineSet, except that the patch version is allowed to differ. During an upgrade, a
// version that fits either the old or the new control plane is not reported as skew.
func (o observed) versionProblem(controlPlane controlPlaneState) *problem {
	effect := "A new Machine is still created but may fail to join. To wait instead, set spec.versionSkewPolicy to Wait"
	if o.waitsForControlPlane() {
		effect = "No Machine is created in the meantime, because spec.versionSkewPolicy is Wait"
	}
	upgrading := isOlder(controlPlane.version, controlPlane.target)
	switch rule := o.violatedSkewRule(controlPlane.version); {
	case rule != "" && (!upgrading || o.violatedSkewRule(controlPlane.target) != ""):
		remedy := "set spec.version to the control plane's version"
		if defaultsToControlPlaneVersion(o.sources.bootstrap) {
			remedy = "remove spec.version to follow the control plane"
		}
		return &problem{v1alpha1.VersionSkewReason, fmt.Sprintf("spec.version is %s, but the control plane of Cluster %s has version %s, and %s; %s. %s",
			o.sm.Spec.Version, o.cluster.Name, controlPlane.version, rule, remedy, effect)}
	case upgrading:
		return &problem{v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("The control plane of Cluster %s is being upgraded from %s to %s. %s",
			o.cluster.Name, controlPlane.version, controlPlane.target, effect)}
	case controlPlane.provisioning && o.waitsForControlPlane(): // This is normal in a new Cluster, so it needs no warning.
		return &problem{v1alpha1.ControlPlaneNotStableReason, fmt.Sprintf("The control plane of Cluster %s is being provisioned. %s", o.cluster.Name, effect)}
	}
	return nil
}

// violatedSkewRule returns the rule that spec.version violates with a control plane of the given version. It returns
// an empty string if there is none, or if either version is unknown.
func (o observed) violatedSkewRule(controlPlaneVersion string) string {
	kubelet, _ := version.ParseGeneric(o.sm.Spec.Version)
	server, _ := version.ParseGeneric(controlPlaneVersion)
	switch {
	case kubelet == nil, server == nil:
		return ""
	case kubelet.Major() != server.Major():
		return "the major versions must be equal"
	case kubelet.Minor() > server.Minor():
		return "a kubelet must not be newer than the API server"
	case kubelet.Minor() < server.Minor() && requiresSameMinorVersion(o.sources.bootstrap.kind):
		return "kubeadm can only join a control plane of the same minor version"
	case kubelet.Minor()+maxKubeletSkew < server.Minor():
		return fmt.Sprintf("a kubelet can be at most %d minor versions older than the API server", maxKubeletSkew)
	}
	return ""
}

// isOlder reports whether both versions are known and the first is older. It ignores suffixes such as +k0s.0,
// because providers do not write them the same way in spec and status.
func isOlder(a, b string) bool {
	first, _ := version.ParseGeneric(a)
	second, _ := version.ParseGeneric(b)
	return first != nil && second != nil && first.LessThan(second)
}

// waitForVersion returns the step for a Machine that versionSkewPolicy Wait holds back.
func (o observed) waitForVersion() step {
	next := step{problem: o.versionBlocker}
	if o.versionBlocker.reason == v1alpha1.ControlPlaneNotStableReason {
		next = waitFor(o.versionBlocker.reason, "%s", o.versionBlocker.message)
	}
	next.requeueAt = o.now.Add(controlPlaneTTL) // Poll, because the control plane is not watched.
	return next
}
