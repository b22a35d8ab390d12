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

// Package prerequisites checks that a cluster serves the APIs that the provider depends on.
package prerequisites

import (
	"errors"
	"fmt"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// The oldest supported versions for a management cluster. `make test-compat` tests them.
const (
	MinClusterAPI = "1.12"
	MinKubernetes = "1.31"
)

// AdmissionPolicy is the kind that enforces permissions for this provider's objects and for Aether.
// Kubernetes serves it from version 1.30.
var AdmissionPolicy = admissionregistrationv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicy")

// CheckManagementCluster returns an error that names the required versions if the cluster lacks a required API.
// It checks APIs instead of version numbers, so it does not stop an older installation that works.
func CheckManagementCluster(mapper meta.RESTMapper) error {
	return errors.Join(
		require(mapper, clusterv1.GroupVersion.WithKind("Machine"), "install or upgrade to Cluster API "+MinClusterAPI+" or later"),
		require(mapper, AdmissionPolicy, "upgrade it to Kubernetes "+MinKubernetes+" or later"),
	)
}

func require(mapper meta.RESTMapper, kind schema.GroupVersionKind, remedy string) error {
	_, err := mapper.RESTMapping(kind.GroupKind(), kind.Version)
	switch {
	case meta.IsNoMatchError(err):
		return fmt.Errorf("the management cluster does not serve %s in %s: %s", kind.Kind, kind.GroupVersion(), remedy)
	case err != nil:
		return fmt.Errorf("checking whether the management cluster serves %s: %w", kind.Kind, err)
	}
	return nil
}
