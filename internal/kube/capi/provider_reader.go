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

package capi

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ProviderReader is for Cluster API's functions that resolve a reference to a provider's object. It reads the metadata
// of CRDs from a cache, and all other objects from the API server.
type ProviderReader struct {
	client.Reader
	CRDs client.Reader
}

// Get implements client.Reader.
func (r ProviderReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	_, isCRD := o.(*metav1.PartialObjectMetadata)
	if isCRD {
		return r.CRDs.Get(ctx, key, o, options...)
	}
	return r.Reader.Get(ctx, key, o, options...)
}
