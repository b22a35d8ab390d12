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

// Command compatibility fails if the working tree has a breaking change compared with the last release. The
// released interfaces are stored as reviewable text in released/.
package main

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	dir = "hack/compatibility"
	// intended is the file of accepted breaking changes. Each line has a change, as this command prints it, and a
	// reason.
	intended = dir + "/intended.txt"
	// reasonSeparator separates a breaking change from its reason.
	reasonSeparator = " # "
)

// kind is a category of public interface, such as flags or metrics.
type kind struct {
	// file is the name of the snapshot in released/.
	file string
	// impact describes how a breaking change affects users.
	impact string
	// now returns a snapshot of the working tree.
	now func() (string, error)
	// breaks returns the breaking changes between two snapshots.
	breaks func(was, is string) ([]string, error)
}

func kinds() []kind {
	a := &api{moved: movedPackages}
	return []kind{
		{"api.txtar", "Go code that imports the package fails to compile or behaves differently", a.declarations, a.breaks},
		{"exposed.txt", "Go code can use the members of each internal type that a public signature leads to", a.exposed, exposedBreaks},
		{"crds.yaml", "existing objects and manifests are rejected or change their meaning", readCRDs, crdBreaks},
		{"flags.txt", "existing command lines fail or behave differently", table("flags.md", 2), listBreaks},
		{"gates.txt", "installations that set the feature gate or rely on its default break", gates, listBreaks},
		{"variables.txt", "clusterctl ignores the variable, requires it or uses another default", variables, variableBreaks},
		{"environment.txt", "the environment variable is ignored", environment, listBreaks},
		{"metrics.txt", "dashboards and alerts that query the metric get no data", metrics, listBreaks},
		{"conditions.txt", "scripts and alerts that wait for the condition or reason never see it", table("conditions.md", 1), listBreaks},
		{"reasons.txt", "the reason is still declared, but scripts and alerts that wait for it never see it", reportedReasons, listBreaks},
		{"names.txt", "pulling, running or downloading by this name fails", names, listBreaks},
		{"policies.txt", "Cluster API Operator never deletes a policy, so the old one stays in force after an upgrade", policies, listBreaks},
		{"policy-entries.txt", "server-side apply keeps the old entry if another installer wrote it, so the policy mixes two versions", policyEntries, listBreaks},
		{"targets.txt", "scripts that call the make target fail", targets, listBreaks},
	}
}

func main() {
	release := flag.Bool("release", false, "save the interfaces of the working tree in "+dir+"/released; use this after a release")
	flag.Parse()
	if err := run(*release); err != nil {
		fmt.Fprintln(os.Stderr, "compatibility:", err)
		os.Exit(1)
	}
}

func run(release bool) error {
	texts, breaks := map[string]string{}, map[string]string{}
	for _, k := range kinds() {
		file := filepath.Join(dir, "released", k.file)
		was, err := os.ReadFile(file)
		if err != nil && !release {
			return err
		}
		if texts[file], err = k.now(); err != nil {
			return fmt.Errorf("%s: %w", k.file, err)
		}
		found, err := k.breaks(string(was), texts[file])
		if err != nil {
			return fmt.Errorf("%s: %w", k.file, err)
		}
		for _, what := range found {
			breaks[strings.Join(strings.Fields(what), " ")] = k.impact
		}
	}
	list, err := os.ReadFile(intended)
	if err != nil {
		return err
	}
	if err := removeIntended(breaks, string(list)); err != nil {
		return fmt.Errorf("%s: %w", intended, err)
	}
	for _, what := range slices.Sorted(maps.Keys(breaks)) {
		fmt.Fprintf(os.Stderr, "%s%simpact: %s\n", what, reasonSeparator, breaks[what])
	}
	if len(breaks) > 0 {
		return fmt.Errorf("found breaking changes since the last release; keep the old behavior with a deprecation warning that names the replacement; "+
			"if a change is intended, add its line to %s and replace the text after the # with the reason", intended)
	}
	if !release {
		return nil
	}
	for file, text := range texts {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return os.WriteFile(intended, nil, 0o644)
}

// removeIntended deletes the entries of list from breaks. It returns an error if an entry has no reason or matches no
// breaking change.
func removeIntended(breaks map[string]string, list string) error {
	for line := range strings.Lines(list) {
		what, reason, _ := strings.Cut(strings.TrimSpace(line), reasonSeparator)
		if reason == "" {
			return fmt.Errorf("%q has no reason: write it after a #", what)
		}
		if _, found := breaks[what]; !found {
			return fmt.Errorf("%q does not match a breaking change: remove the line", what)
		}
		delete(breaks, what)
	}
	return nil
}
