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

package workload

import (
	"context"
	"iter"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// PageSize is the maximum number of objects per list request.
const PageSize = 500

// ListPages iterates over a list page by page, so that callers need not hold a large list in memory.
// It stops after yielding the first error.
func ListPages[T any, L interface {
	*T
	client.ObjectList
}](ctx context.Context, live client.Reader, options ...client.ListOption) iter.Seq2[L, error] {
	return func(yield func(L, error) bool) {
		for next, more := "", true; more; more = next != "" {
			page := L(new(T)) // Decoding into a reused list would mix old and new items.
			err := live.List(ctx, page, append(options, client.Limit(PageSize), client.Continue(next))...)
			if !yield(page, err) || err != nil {
				return
			}
			next = page.GetContinue()
		}
	}
}
