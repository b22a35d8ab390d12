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
	"strings"

	"golang.org/x/tools/go/packages"
)

// module is this repository's module path.
const module = "github.com/5spot/cluster-api-addon-provider-5spot"

// load loads the packages that match the patterns in a directory, and fails if any has errors.
func load(dir string, mode packages.LoadMode, patterns ...string) ([]*packages.Package, error) {
	all, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | mode}, patterns...)
	if err == nil && packages.PrintErrors(all) > 0 {
		err = errors.New("some packages have errors")
	}
	if err != nil {
		return nil, fmt.Errorf("loading the packages in %s: %w", dir, err)
	}
	return all, nil
}

// serverPackages returns this module's packages that are compiled into the manager or into Aether's binaries. They
// report all metrics and reasons, which the kubectl plugin only reads.
func serverPackages(root string) ([]*packages.Package, error) {
	programs, err := load(root, packages.NeedFiles|packages.NeedImports|packages.NeedDeps, ".", "./agent/cmd/...")
	if err != nil {
		return nil, err
	}

	var own []*packages.Package
	for p := range packages.Postorder(programs) {
		if strings.HasPrefix(p.PkgPath, module) {
			own = append(own, p)
		}
	}
	return own, nil
}
