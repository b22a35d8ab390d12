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

package pool

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// IndexName is the name of the cache index of ScheduledPools and pools by scope, of Machines and MachineSets by
// pool, and of Bookings and ScheduledPools by Cluster.
const IndexName = bookings.IndexName

type indexedReader struct{ client.Reader }

// HasIndex lets package bookings use the index.
func (indexedReader) HasIndex(_ client.Object, name string) bool { return name == IndexName }

// Indexed marks a reader whose cache has the indexes of schedules.AddIndexes. With any other reader, [ListByKey]
// lists a whole namespace.
func Indexed(c client.Reader) client.Reader { return indexedReader{c} }

// IsIndexed reports whether a reader comes from [Indexed].
func IsIndexed(c client.Reader) bool {
	_, is := c.(indexedReader)
	return is
}

// ListByKey lists at least the objects of a namespace that have the index key.
func ListByKey(ctx context.Context, c client.Reader, list client.ObjectList, namespace, key string, options ...client.ListOption) error {
	if IsIndexed(c) {
		options = append(options, client.MatchingFields{IndexName: key})
	}
	return c.List(ctx, list, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...)
}
