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

// Package internal_test sees to it that imports run one way.
package internal_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// rooms are packages from the lowest to the highest, each in the first that fits. None asks one above
// its own: what is to be known there is handed down.
var rooms = []*regexp.Regexp{
	regexp.MustCompile(`^(api/|internal/(feature|fields|queue|timezone|version)$)`),
	regexp.MustCompile(`^internal/(outcome|schedule|taints|gate)$`),
	regexp.MustCompile(`^internal/(schedule/inputs|access|status|variables)$`),
	regexp.MustCompile(`^(internal/|agent(/|$))`),
	regexp.MustCompile(`^(controllers|exp)/`),
	regexp.MustCompile(`^controllers$`),
}

func TestImportsRunOneWay(t *testing.T) {
	room := func(folder string) int {
		return slices.IndexFunc(rooms, func(room *regexp.Regexp) bool { return room.MatchString(folder) })
	}
	seen := map[int]bool{}
	for _, root := range []string{"api", "internal", "agent", "controllers", "exp"} {
		err := fs.WalkDir(os.DirFS(".."), root, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), "../"+name, nil, parser.ImportsOnly)
			if err != nil {
				return err
			}
			own := room(path.Dir(name))
			seen[own] = true
			for _, spec := range file.Imports {
				folder, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/5spot/cluster-api-addon-provider-5spot/")
				if ours && room(folder) > own {
					t.Errorf("%s imports %s, which is above it", name, folder)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(seen) != len(rooms) {
		t.Errorf("there are packages in the rooms %v alone", seen)
	}
}
