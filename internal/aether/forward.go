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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Previous names, for callers that do not use the new ones yet.
var (
	Clean     = WithCleanupDirs
	Cleans    = CleanupDirs
	FoldersOf = CNIDirs
)

// Install calls Renderer.Install with the default images.
func Install(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return NewDefaultRenderer().Install(spec)
}

// Uninstall calls Renderer.Uninstall with the default images.
func Uninstall(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return NewDefaultRenderer().Uninstall(spec)
}

// UseMirror stores the result of DetectRegistry in manifests.Source.
func UseMirror(ctx context.Context, reader client.Reader, pod client.ObjectKey, name string) (err error) {
	manifests.Source, err = DetectRegistry(ctx, reader, pod, name)
	return err
}
