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

// Package test_test checks the build tags that select this module's tests.
package test_test

import (
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// tiers are the build constraints that the make targets run and the linter sees.
var tiers = []string{"integration", "extended", "periodic", "e2e", "e2e && periodic", "headlamp"}

// suiteTrees maps the directories in which every test needs a tag to the usual tag of a package in them.
var suiteTrees = map[string]string{
	"cmd/kubectl-5spot/internal/browser/": "periodic",
	"test/alerts/":                        "extended",
	"test/e2e/":                           "e2e",
	"test/headlamp/":                      "headlamp",
	"test/integration/":                   "integration",
	"test/pkg/harness/nodes/":             "e2e",
}

func TestBuildConstraintsNameATier(t *testing.T) {
	for file, constraint := range readConstraints(t) {
		if constraint != "" && !slices.Contains(tiers, constraint) {
			t.Errorf("%s: no make target selects %q; use one of %q", file, constraint, tiers)
		}
	}
}

func TestFilesOfASuiteHaveItsTag(t *testing.T) {
	constraints := readConstraints(t)
	for file, constraint := range constraints {
		want := suiteConstraint(constraints, path.Dir(file))
		if want != "" && constraint != want {
			t.Errorf("%s must start with this line, followed by an empty one:\n//go:build %s", file, want)
		}
	}
}

// suiteConstraint returns the constraint that all test files in dir need, or "" if dir is not a suite.
func suiteConstraint(constraints map[string]string, dir string) string {
	declared := constraints[dir+"/suite_test.go"]
	for tree, usual := range suiteTrees {
		if strings.HasPrefix(dir+"/", tree) {
			return cmp.Or(declared, firstConstraint(constraints, dir), usual)
		}
	}
	return declared
}

func firstConstraint(constraints map[string]string, dir string) string {
	for _, file := range slices.Sorted(maps.Keys(constraints)) {
		if path.Dir(file) == dir && constraints[file] != "" {
			return constraints[file]
		}
	}
	return ""
}

var (
	constraintLine = regexp.MustCompile(`(?m)^//go:build .*`)
	// ignoredDirectory matches the directories in which hack/make/test.mk does not look for tests.
	ignoredDirectory = regexp.MustCompile(`^(bin|test/conformance)$|(^|/)(\.[^/]+|testdata|node_modules)$`)
)

// readConstraints returns the build constraint of each test file by its path, or "" for a file without one.
func readConstraints(t *testing.T) map[string]string {
	t.Helper()
	root := os.DirFS("..")
	constraints := map[string]string{}
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && ignoredDirectory.MatchString(name):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		constraints[name] = strings.TrimPrefix(string(constraintLine.Find(source)), "//go:build ")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return constraints
}
