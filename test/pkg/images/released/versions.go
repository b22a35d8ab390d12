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

package released

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// Latest is the version of the latest release. Tests roll back only to this version.
const Latest = "v0.1.18"

// Page is the path of the documentation page whose table maps each version to its commit.
const Page = "docs/reference/releases.md"

var tableRow = regexp.MustCompile("(?m)^\\| (v[0-9.]+) \\| `([0-9a-f]+)` \\|")

type release struct{ version, commit string }

// Versions returns the versions of all releases, starting with the latest.
func Versions() ([]string, error) {
	releases, err := readTable()
	if err != nil {
		return nil, err
	}
	var versions []string
	for _, r := range releases {
		versions = append(versions, r.version)
	}
	return versions, nil
}

func commitOf(version string) (string, error) {
	releases, err := readTable()
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(releases, func(r release) bool { return r.version == version })
	if i < 0 {
		return "", fmt.Errorf("the table in %s has no release %q", Page, version)
	}
	return releases[i].commit, nil
}

func readTable() ([]release, error) {
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(filepath.Join(root, Page))
	if err != nil {
		return nil, fmt.Errorf("reading the table of releases: %w", err)
	}
	var releases []release
	for _, cells := range tableRow.FindAllStringSubmatch(string(text), -1) {
		releases = append(releases, release{version: cells[1], commit: cells[2]})
	}
	return releases, nil
}
