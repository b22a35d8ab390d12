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

// Package pages reads a list page by page, so that callers need not hold a large list in memory.
//
// client-go's pager cannot both pass on each page and return the resourceVersion of the list.
package pages

import (
	"context"
	"iter"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Size is the maximum number of objects per list request.
const Size = 500

// Read iterates over the pages that read returns. It passes the continue token of each page to the next call, and stops
// after yielding the first error.
func Read[L client.ObjectList](read func(token string) (L, error)) iter.Seq2[L, error] {
	return func(yield func(L, error) bool) {
		token := ""
		for {
			page, err := read(token)
			if !yield(page, err) || err != nil {
				return
			}

			token = page.GetContinue()
			if token == "" {
				return
			}
		}
	}
}

// List is like [Read] for a client of controller-runtime.
func List[T any, L interface {
	*T
	client.ObjectList
}](ctx context.Context, live client.Reader, options ...client.ListOption) iter.Seq2[L, error] {
	return Read(func(token string) (L, error) {
		page := L(new(T)) // Decoding into a reused list would mix old and new items.
		return page, live.List(ctx, page, append(options, client.Limit(Size), client.Continue(token))...)
	})
}
