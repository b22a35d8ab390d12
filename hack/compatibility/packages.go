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
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

// module is this repository's module path.
const module = "github.com/5spot/cluster-api-addon-provider-5spot"

// load loads the packages that match the patterns, and fails if any has errors.
func load(mode packages.LoadMode, patterns ...string) ([]*packages.Package, error) {
	all, err := packages.Load(&packages.Config{Mode: packages.NeedName | mode}, patterns...)
	if err == nil && packages.PrintErrors(all) > 0 {
		err = errors.New("some packages have errors")
	}
	if err != nil {
		return nil, fmt.Errorf("listing packages: %w", err)
	}
	return all, nil
}

var private = regexp.MustCompile(`^` + module + `/(test|hack)(/|$)|/internal(/|$)`)

// public returns the import paths of the libraries and commands outside test/, hack/ and internal/.
func public() (libraries, programs []string, err error) {
	all, err := load(0, "./...")
	for _, p := range all {
		switch {
		case private.MatchString(p.PkgPath):
		case p.Name == "main":
			programs = append(programs, p.PkgPath)
		default:
			libraries = append(libraries, p.PkgPath)
		}
	}
	return libraries, programs, err
}

// sources returns this module's Go files that are compiled into the public commands.
func sources() ([]string, error) {
	_, programs, err := public()
	if err != nil {
		return nil, err
	}
	all, err := ownPackages(programs)
	var files []string
	for _, p := range all {
		files = append(files, p.GoFiles...)
	}
	return files, err
}

// ownPackages returns this module's packages that are compiled into the programs.
func ownPackages(programs []string) (own []*packages.Package, err error) {
	all, err := load(packages.NeedFiles|packages.NeedImports|packages.NeedDeps, programs...)
	packages.Visit(all, nil, func(p *packages.Package) {
		if strings.HasPrefix(p.PkgPath, module) {
			own = append(own, p)
		}
	})
	return own, err
}

// compiled returns an importer that reads the compiler's export data for the given packages and their
// dependencies.
func compiled(paths []string) (types.Importer, error) {
	all, err := load(packages.NeedExportFile|packages.NeedImports|packages.NeedDeps, paths...)
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	packages.Visit(all, nil, func(p *packages.Package) { files[p.PkgPath] = p.ExportFile })
	return importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) { return os.Open(files[path]) }), nil
}
