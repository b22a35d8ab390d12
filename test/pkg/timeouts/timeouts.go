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

// Package timeouts defines how long tests wait for a condition. The limits only end a test that would otherwise hang,
// so they are generous enough for a busy machine. Speed is measured by make bench.
package timeouts

import "time"

const (
	// Unit applies to tests that wait for a goroutine or a small process.
	Unit = 40 * time.Second
	// Suite applies to tests that wait for API servers, controllers or nodes.
	Suite = 3 * time.Minute
)
