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

// Package k0smotron recognizes a RemoteMachine that k0smotron cannot delete because its pool had no free host. The facts
// come from internal/controller/infrastructure/remote_machine_controller.go of k0smotron 2.1.0.
package k0smotron

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Finalizer is the finalizer that k0smotron adds to a RemoteMachine before it looks for a host.
const Finalizer = "remotemachine.k0smotron.io/finalizer"

// RemoteMachine is k0smotron's kind of infrastructure object.
var RemoteMachine = schema.GroupKind{Group: "infrastructure.cluster.x-k8s.io", Kind: "RemoteMachine"}

// WaitsForPool reports whether a RemoteMachine takes its host from a pool, and shows none yet. That does not prove that it
// has none: see [HasReservedHost].
func WaitsForPool(remote *unstructured.Unstructured) bool {
	hasHost := field(remote, "spec", "address") != "" || field(remote, "spec", "providerID") != ""
	return field(remote, "spec", "pool") != "" && !hasHost
}

// HasReservedHost reports whether a PooledRemoteMachine is reserved for a RemoteMachine. k0smotron reserves a host and
// installs k0s on it before it stores the address in the RemoteMachine.
func HasReservedHost(ctx context.Context, live client.Reader, remote *unstructured.Unstructured) (bool, error) {
	hosts := &unstructured.UnstructuredList{}
	hosts.SetGroupVersionKind(remote.GroupVersionKind().GroupVersion().WithKind("PooledRemoteMachineList"))
	if err := live.List(ctx, hosts, client.InNamespace(remote.GetNamespace())); err != nil {
		return false, fmt.Errorf("listing PooledRemoteMachines: %w", err)
	}
	return slices.ContainsFunc(hosts.Items, func(host unstructured.Unstructured) bool {
		return field(&host, "status", "machineRef", "name") == remote.GetName()
	}), nil
}

func field(obj *unstructured.Unstructured, path ...string) string {
	value, _, _ := unstructured.NestedString(obj.Object, path...)
	return value
}
