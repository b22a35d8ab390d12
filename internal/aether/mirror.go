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

package aether

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/container"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DetectRegistry returns the registry from which the manager's own image was pulled, so that Aether's
// images can default to the same mirror. This is needed in air-gapped sites, because clusterctl's
// image overrides apply only to the manager.
//
// It looks in the manager's Pod for an image called imageName, which skips sidecars and renamed
// images. If there is none, or if reading the Pod is forbidden, it returns fallback.
//
// The manager must exit on an error. Falling back to the default after a transient failure would
// roll out different images to every workload cluster.
func DetectRegistry(ctx context.Context, reader client.Reader, managerPod client.ObjectKey, imageName, fallback string) (string, error) {
	registry := fallback
	pod := &corev1.Pod{}
	if err := reader.Get(ctx, managerPod, pod); apierrors.IsForbidden(err) {
		ctrl.LoggerFrom(ctx).Info("Using the default registry for Aether images because the manager is not allowed to read its own Pod", "registry", registry, "err", err.Error())
		return registry, nil
	} else if err != nil {
		return "", fmt.Errorf("reading the manager's own Pod: %w", err)
	}

	for _, c := range pod.Spec.Containers {
		if image, err := container.ImageFromString(c.Image); err == nil && image.Name == imageName {
			registry = image.Repository
		}
	}
	return registry, nil
}
