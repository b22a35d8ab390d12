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

package image

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// licenceFileName matches the licence and notice files that must be distributed with a binary.
var licenceFileName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents)([.-][a-z0-9.-]+)?$`)

// licences returns two files: the LICENSE of the module in dir, and THIRD-PARTY-LICENSES for all
// dependencies of the commands, including the Go standard library. The texts are read from the module
// cache. Each distinct text appears once, below the names of the files that contain it.
func licences(ctx context.Context, dir string, platform v1.Platform, commands ...string) ([]file, error) {
	own, err := os.ReadFile(filepath.Join(dir, "LICENSE"))
	if err != nil {
		return nil, err
	}
	packages, err := dependencies(ctx, dir, platform, commands)
	if err != nil {
		return nil, err
	}
	files, licensed := map[string]string{}, map[string]bool{}
	for _, p := range packages {
		found, err := p.licenceFiles()
		if err != nil {
			return nil, fmt.Errorf("looking for the licence of %s: %w", p.module, err)
		}
		maps.Copy(files, found)
		licensed[p.module] = licensed[p.module] || len(found) > 0
	}
	for module, hasLicence := range licensed {
		// Linux distributions may move Go's licence out of GOROOT. The golang.org/x modules include
		// the same text.
		if !hasLicence && module != standardLibrary {
			return nil, fmt.Errorf("%s has no licence file and cannot be redistributed; remove the dependency", module)
		}
	}
	return []file{{"LICENSE", own, 0o644}, {"THIRD-PARTY-LICENSES", joinLicences(files), 0o644}}, nil
}

// standardLibrary is the module name under which the Go standard library is listed.
const standardLibrary = "Go"

// dependency describes a package by its module, the module's root directory and its own directory.
type dependency struct{ module, root, dir string }

// dependencies returns the packages outside this module that the commands depend on.
func dependencies(ctx context.Context, dir string, platform v1.Platform, commands []string) ([]dependency, error) {
	const format = "{{if .Standard}}" + standardLibrary + "\t{{.Root}}\t{{.Dir}}{{else if not .Module.Main}}{{.Module}}\t{{.Module.Dir}}\t{{.Dir}}{{end}}"
	cmd := exec.CommandContext(ctx, "go", append([]string{"list", "-deps", "-f", format}, commands...)...)
	cmd.Dir, cmd.Env = dir, goEnv(platform)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("listing the dependencies of %s: %w\n%s", strings.Join(commands, " and "), err, &stderr)
	}
	var all []dependency
	for line := range strings.Lines(string(out)) {
		if fields := strings.Split(strings.TrimSpace(line), "\t"); len(fields) == 3 {
			all = append(all, dependency{module: strings.ReplaceAll(fields[0], " ", "@"), root: fields[1], dir: fields[2]})
		}
	}
	return all, nil
}

// licenceFiles returns a package's licence texts by file name. It searches the package directory and
// its parents up to the module root.
func (d dependency) licenceFiles() (map[string]string, error) {
	texts := map[string]string{}
	for dir := d.dir; strings.HasPrefix(dir, d.root); dir = filepath.Dir(dir) {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if !entry.Type().IsRegular() || !licenceFileName.MatchString(entry.Name()) || filepath.Ext(entry.Name()) == ".go" {
				continue
			}
			file := filepath.Join(dir, entry.Name())
			data, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			texts[d.module+filepath.ToSlash(strings.TrimPrefix(file, d.root))] = strings.TrimSpace(string(data))
		}
	}
	return texts, nil
}

var separator = "\n" + strings.Repeat("=", 80) + "\n\n"

// joinLicences concatenates the distinct licence texts in a deterministic order.
func joinLicences(files map[string]string) []byte {
	names := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		names[files[name]] = append(names[files[name]], name)
	}
	var all []string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if text := files[name]; names[text][0] == name {
			all = append(all, strings.Join(names[text], "\n")+"\n\n"+text+"\n")
		}
	}
	return []byte(strings.Join(all, separator))
}
