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

// Package parallel runs the iterations of a loop concurrently.
package parallel

import (
	"iter"

	"golang.org/x/sync/errgroup"
)

// Each calls do for each element, with at most limit calls at a time. It returns when all calls have returned.
func Each[K, V any](elements iter.Seq2[K, V], limit int, do func(K, V)) {
	var group errgroup.Group
	group.SetLimit(limit)
	for key, value := range elements {
		group.Go(func() error {
			do(key, value)
			return nil
		})
	}
	_ = group.Wait() // No call returns an error.
}
