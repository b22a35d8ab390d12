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

// Package sweep removes a startup taint from all Nodes of a cluster, when Aether is uninstalled or a NodeGate is cleaned up.
package sweep

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

// UpdateAll applies change to every Node of a cluster, and writes the Nodes that it changed. live must not read
// from a cache. If the API server rejects a write, UpdateAll continues with the other Nodes and then returns
// the first error.
func UpdateAll(ctx context.Context, live client.Client, fieldManager string, change func(*corev1.Node)) (rejected error) {
	for page, err := range pages.List[corev1.NodeList](ctx, live) {
		if err != nil {
			return fmt.Errorf("listing Nodes: %w", err)
		}
		for i := range page.Items {
			_, err := taints.Write(ctx, live, &page.Items[i], fieldManager, change)
			if err == nil || apierrors.IsNotFound(err) {
				continue
			}

			var apiStatus apierrors.APIStatus
			isRejection := errors.As(err, &apiStatus) // This includes a conflict, which is not retried here.
			if !isRejection {
				return err
			}
			if rejected == nil {
				rejected = err
			}
		}
	}
	return rejected
}
