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

package aetherinstallation

import (
	"context"
	"iter"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// pageSize is how many objects one request brings.
const pageSize = 500

// pages reads a list from a workload cluster page by page, for as long as somebody wants more: a large
// cluster's is never in memory whole. It ends with the first error.
func listPages[T any, L interface {
	*T
	client.ObjectList
}](ctx context.Context, live client.Reader, options ...client.ListOption) iter.Seq2[L, error] {
	return func(yield func(L, error) bool) {
		for next, more := "", true; more; more = next != "" {
			page := L(new(T)) // A new one: what is decoded into an old one mixes with what it held.
			err := live.List(ctx, page, append(options, client.Limit(pageSize), client.Continue(next))...)
			if !yield(page, err) || err != nil {
				return
			}
			next = page.GetContinue()
		}
	}
}
