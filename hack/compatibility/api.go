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
	"path/filepath"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// goModule lists the packages of one Go module that the documentation offers for import.
type goModule struct {
	// dir is relative to the root of the repository.
	dir string
	// packages are relative to dir.
	packages []string
}

// documentedModules matches the table of packages in docs/development/releasing.md.
var documentedModules = []goModule{
	{".", []string{"api/v1alpha1", "controllers", "exp/extension", "agent/server", "agent/socket", "agent/cmd/aether-agent/app"}},
	{"test/conformance", []string{".", "assertions"}},
}

// onlyType names the single documented type of a package whose other names can change freely.
var onlyType = map[string]string{
	"exp/extension": "Options", // It is a field of controllers.Options.
}

// apiBreaks returns the incompatible changes of the documented Go packages.
func apiBreaks(releaseRoot, currentRoot string) ([]string, error) {
	var breaks []string
	for _, m := range documentedModules {
		was, err := m.load(releaseRoot)
		if err != nil {
			return nil, err
		}
		is, err := m.load(currentRoot)
		if err != nil {
			return nil, err
		}

		for name := range was {
			breaks = append(breaks, packageBreaks(name, was[name], is[name])...)
		}
	}
	return breaks, nil
}

// load returns the documented packages that exist in a tree, by their directory.
func (m goModule) load(root string) (map[string]*types.Package, error) {
	var patterns []string
	for _, name := range m.packages {
		files, err := filepath.Glob(filepath.Join(root, m.dir, name, "*.go"))
		if err != nil {
			return nil, err
		}
		if len(files) > 0 {
			patterns = append(patterns, path.Join(module, m.dir, name))
		}
	}
	if len(patterns) == 0 {
		return nil, nil
	}

	loaded, err := load(filepath.Join(root, m.dir), packages.NeedTypes, patterns...)
	if err != nil {
		return nil, err
	}
	byDir := map[string]*types.Package{}
	for _, p := range loaded {
		byDir[strings.TrimPrefix(p.PkgPath, module+"/")] = p.Types
	}
	return byDir, nil
}

// packageBreaks returns the incompatible changes of one package. current is nil if the package no longer exists.
func packageBreaks(dir string, release, current *types.Package) []string {
	if current == nil {
		return []string{dir + ": the package was removed"}
	}

	var breaks []string
	for _, change := range apidiff.Changes(release, current).Changes {
		if !change.Compatible && isDocumented(dir, change.Message) {
			breaks = append(breaks, dir+": "+change.Message)
		}
	}
	return breaks
}

// isDocumented reports whether a message of apidiff is about a documented name. A message starts with "Name:",
// "Type.Member:" or "(*Type).Method:".
func isDocumented(dir, message string) bool {
	documented, isLimited := onlyType[dir]
	if !isLimited {
		return true
	}

	subject, _, _ := strings.Cut(message, ":")
	typeName, _, _ := strings.Cut(subject, ".")
	return strings.Trim(typeName, "(*)") == documented
}
