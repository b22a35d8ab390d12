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

package main

import (
	"go/types"
	"path"
)

// movedPackages maps each internal package that a released signature mentions to the packages that have its types now.
// No program can import an internal package, so a move breaks none.
var movedPackages = map[string][]string{}

// movedImporter resolves the imports of a released API in the working tree.
type movedImporter struct {
	current types.Importer
	moved   map[string][]string
}

// Import implements types.Importer. For a package that has moved, it returns one with the names of its successors.
func (m movedImporter) Import(importPath string) (*types.Package, error) {
	successors, hasMoved := m.moved[short(importPath)]
	if !hasMoved {
		return m.current.Import(importPath)
	}
	old := types.NewPackage(importPath, path.Base(importPath))
	for _, successor := range successors {
		p, err := m.current.Import(module + "/" + successor)
		if err != nil {
			return nil, err
		}
		for _, name := range p.Scope().Names() {
			old.Scope().Insert(p.Scope().Lookup(name))
		}
	}
	old.MarkComplete()
	return old, nil
}
