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
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/txtar"
)

// api compares the exported Go API of two versions.
type api struct {
	// others imports the packages that the declarations depend on.
	others types.Importer
	// libraries holds the public packages of the working tree.
	libraries []*types.Package
	// moved is like [movedPackages].
	moved map[string][]string
}

// declarations returns the exported declarations of the public packages, without function bodies, as a txtar
// archive with one file per package.
func (a *api) declarations() (string, error) {
	libraries, _, err := public()
	if err != nil {
		return "", err
	}
	if a.others, err = compiled(libraries); err != nil {
		return "", err
	}
	for _, path := range libraries {
		p, err := a.others.Import(path)
		if err != nil {
			return "", err
		}
		a.libraries = append(a.libraries, p)
	}
	return declareAll(a.libraries)
}

// exposed returns the result of [listExposed] for the packages that [api.declarations] has loaded.
func (a *api) exposed() (string, error) { return listExposed(a.libraries), nil }

// declareAll returns an archive with the exported declarations of each package.
func declareAll(all []*types.Package) (string, error) {
	archive, exporters := &txtar.Archive{}, reexporters(all)
	for _, p := range all {
		text, err := declare(p, exporters)
		if err != nil {
			return "", fmt.Errorf("%s: %w", p.Path(), err)
		}
		archive.Files = append(archive.Files, txtar.File{Name: p.Path(), Data: text})
	}
	return string(txtar.Format(archive)), nil
}

// breaks returns the incompatible changes between two archives of declarations. These include references from the
// old API to types that no longer exist. A new name in the plugin is an error, which intended.txt cannot accept.
func (a *api) breaks(was, is string) ([]string, error) {
	before := newSource(was, movedImporter{current: a.others, moved: a.moved})
	now := newSource(is, a.others)
	for _, file := range txtar.Parse([]byte(was)).Files {
		if now.texts[file.Name] == nil {
			before.problems = append(before.problems, short(file.Name)+": the package was removed")
			continue
		}
		changes, err := comparePackage(file.Name, before, now)
		if err != nil {
			return nil, err
		}
		for _, change := range changes {
			if !change.Compatible {
				before.problems = append(before.problems, short(file.Name)+": "+change.Message)
			}
		}
	}
	if len(now.problems) > 0 {
		return nil, fmt.Errorf("the declarations of the working tree do not compile: %s", strings.Join(now.problems, "; "))
	}
	return before.problems, a.checkPluginScope(was, is)
}

// comparePackage returns the changes of a package that both sources have.
func comparePackage(path string, before, now *source) ([]apidiff.Change, error) {
	old, err := before.Import(path)
	if err != nil {
		return nil, err
	}
	current, err := now.Import(path)
	if err != nil {
		return nil, err
	}
	return apidiff.Changes(old, current).Changes, nil
}

// short returns a package path relative to this module, for messages.
func short(path string) string { return strings.TrimPrefix(path, module+"/") }

// source imports packages from an archive of declarations, and uses another importer for their dependencies.
type source struct {
	texts    map[string][]byte
	others   types.Importer
	read     map[string]*types.Package
	problems []string
}

func newSource(text string, others types.Importer) *source {
	s := &source{texts: map[string][]byte{}, others: others, read: map[string]*types.Package{}}
	for _, file := range txtar.Parse([]byte(text)).Files {
		s.texts[file.Name] = file.Data
	}
	return s
}

// Import implements types.Importer.
func (s *source) Import(path string) (*types.Package, error) {
	text, ours := s.texts[path]
	if !ours {
		return s.others.Import(path)
	}
	if p := s.read[path]; p != nil {
		return p, nil
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: s, Error: func(err error) {
		var typeErr types.Error
		errors.As(err, &typeErr) // Always succeeds. Only use the message, because the position refers to generated text.
		s.problems = append(s.problems, short(path)+": "+typeErr.Msg)
	}}
	s.read[path], _ = config.Check(path, files, []*ast.File{file}, nil)
	return s.read[path], nil
}
