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

// Package fakeindex gives a fake client the indexes that controllers.Setup adds to the manager's cache.
package fakeindex

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// NewClientBuilder returns a builder with the indexes. It adds the indexed kinds to the scheme.
func NewClientBuilder(scheme *runtime.Scheme) *fake.ClientBuilder {
	utilruntime.Must(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	b := fake.NewClientBuilder().WithScheme(scheme)
	utilruntime.Must(errors.Join(index.Add(context.Background(), indexer{b}), schedules.AddIndexes(context.Background(), indexer{b})))
	return b
}

type indexer struct{ builder *fake.ClientBuilder }

func (i indexer) IndexField(_ context.Context, o client.Object, name string, values client.IndexerFunc) error {
	i.builder.WithIndex(o, name, values)
	return nil
}
