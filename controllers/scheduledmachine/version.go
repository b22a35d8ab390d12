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
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// machineVersion returns the Kubernetes version for the Machine. If spec.version is empty and the
// bootstrap provider requires a version, it returns the version of the Cluster's control plane.
func (r *Reconciler) machineVersion(ctx context.Context, o observed) (string, error) {
	if o.sm.Spec.Version != "" || !requiresMachineVersion(o.sources.bootstrap.kind) {
		return o.sm.Spec.Version, nil
	}
	controlPlane, err := r.getControlPlane(ctx, o.cluster)
	if err != nil {
		return "", err
	}
	version := controlPlaneVersion(o.cluster, controlPlane)
	if version == "" {
		return "", &problem{v1alpha1.VersionMissingReason, fmt.Sprintf("spec.version: a %s requires a version, and Cluster %s reports no control plane version; "+
			"set spec.version to the Kubernetes version of the control plane, such as v1.36.4", o.sources.bootstrap.kind.Kind, o.cluster.Name)}
	}
	return version, nil
}

// getControlPlane reads the Cluster's control plane object to find its version. It returns an empty object
// if the Cluster's status already contains the version, if there is no control plane, or if the manager
// may not read it.
func (r *Reconciler) getControlPlane(ctx context.Context, cluster *clusterv1.Cluster) (*unstructured.Unstructured, error) {
	if !cluster.Spec.ControlPlaneRef.IsDefined() || lowestControlPlaneVersion(cluster) != "" {
		return &unstructured.Unstructured{}, nil
	}
	controlPlane, err := external.GetObjectFromContractVersionedRef(ctx, r.APIReader, cluster.Spec.ControlPlaneRef, cluster.Namespace)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return &unstructured.Unstructured{}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the version of the control plane of Cluster %s: %w", cluster.Name, err)
	}
	return controlPlane, nil
}

// controlPlaneVersion returns the lowest version that the control plane is running, because a kubelet must
// not be newer than the API server. If the control plane is not running yet, it returns the desired
// version.
func controlPlaneVersion(cluster *clusterv1.Cluster, controlPlane *unstructured.Unstructured) string {
	versionIn := func(part string) string {
		version, _, _ := unstructured.NestedString(controlPlane.Object, part, "version")
		return version
	}
	return cmp.Or(lowestControlPlaneVersion(cluster), versionIn("status"), versionIn("spec"), cluster.Spec.Topology.Version)
}

// lowestControlPlaneVersion returns the lowest control plane version in the Cluster's status, or an empty
// string. Cluster API sorts the versions in ascending order.
func lowestControlPlaneVersion(cluster *clusterv1.Cluster) string {
	if c := cluster.Status.ControlPlane; c != nil && len(c.Versions) > 0 {
		return c.Versions[0].Version
	}
	return ""
}
