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

// Package compiler holds the settings that all Go builds in this repository share. A build with other flags would
// compile all packages again, because the flags are part of the keys of Go's build cache.
package compiler

import (
	_ "embed"
	"strings"
)

// The Makefile reads the same files.
var (
	//go:embed flags.txt
	flags string
	//go:embed environment.txt
	environment string
)

// GarbageCollection returns the environment entry that makes the compiler collect garbage less often, and run about 20% faster.
func GarbageCollection() string {
	return strings.TrimSpace(environment)
}

// Flags returns the flags for go build and go list. They leave out local paths and debug information. The linker would
// discard the debug information, and writing it takes about 20% of the compiler's time.
func Flags() []string {
	return strings.Fields(flags)
}
