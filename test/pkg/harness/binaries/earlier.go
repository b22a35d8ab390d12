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

package binaries

import (
	"context"
	"io"
	"path/filepath"
)

// EnsureEarlier builds the manager of an earlier commit, unless target already has it, and returns its path.
// unpack must extract the commit's sources into dir.
func EnsureEarlier(ctx context.Context, out io.Writer, target string, unpack func(ctx context.Context, dir string) error) (path string, err error) {
	return EnsureEarlierProgram(ctx, out, Manager, target, unpack)
}

// EnsureEarlierProgram is like [EnsureEarlier] for any of the provider's programs.
func EnsureEarlierProgram(ctx context.Context, out io.Writer, name Name, target string, unpack func(ctx context.Context, dir string) error) (path string, err error) {
	from := own("")
	from.target, from.mutable = target, false
	from.module = filepath.Join(from.staging(), "sources")
	from.beforeBuild = func(ctx context.Context, _ string, _ []Name) error { return unpack(ctx, from.module) }
	return from.path(name), from.ensure(ctx, out, []Name{name})
}
