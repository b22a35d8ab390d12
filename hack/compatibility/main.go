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

// Command compatibility fails if the working tree breaks a program that follows the documentation of the latest
// release. It reads that release from Git, and runs in the root of the repository.
package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

const (
	// intendedFile lists the accepted breaks. Each line has a break, as this command prints it, and a reason.
	intendedFile = "hack/compatibility/intended.txt"
	// reasonSeparator separates a break from its reason.
	reasonSeparator = " # "
)

// findBreaks returns the incompatible changes between the sources in two directories.
type findBreaks func(releaseRoot, currentRoot string) ([]string, error)

// check covers one category of documented interface.
type check struct {
	name string
	// impact describes how a break affects users.
	impact string
	breaks findBreaks
}

var checks = []check{
	{"Go packages", "Go code that imports the package fails to compile or behaves differently", apiBreaks},
	{"CRDs", "existing objects and manifests are rejected or change their meaning", compare(readCRDs, crdBreaks)},
	{"flags", "existing command lines fail or behave differently", compareLists(table("flags.md", 2))},
	{"feature gates", "installations that set the feature gate or rely on its default break", compareLists(featureGates)},
	{"variables", "clusterctl ignores the variable, requires it or uses another default", compare(variables, variableBreaks)},
	{"metrics", "dashboards and alerts that query the metric get no data", compareLists(metrics)},
	{"alerts", "routes and silences for the alert no longer match", compareLists(table("alerts.md", 1))},
	{"conditions", "scripts and alerts that wait for the condition or reason never see it", compareLists(table("conditions.md", 1))},
	{"reported reasons", "scripts and alerts that wait for the reason never see it", compareLists(reportedReasons)},
	{"admission policies", "an upgrade can leave the old policy or entry in force beside the new ones", compareLists(policies)},
}

// compare returns a check that reads a text from both trees, and compares the texts.
func compare(read func(root string) (string, error), breaks func(was, is string) ([]string, error)) findBreaks {
	return func(releaseRoot, currentRoot string) ([]string, error) {
		was, err := read(releaseRoot)
		if err != nil {
			return nil, fmt.Errorf("reading the release: %w", err)
		}
		if was == "" { // The check would accept every change.
			return nil, errors.New("found none in the release: update hack/compatibility to the release's files")
		}

		is, err := read(currentRoot)
		if err != nil {
			return nil, err
		}
		return breaks(was, is)
	}
}

// compareLists returns a check that each entry of the release's list still exists, with the same value.
func compareLists(read func(root string) (string, error)) findBreaks {
	return compare(read, func(was, is string) ([]string, error) { return listBreaks(was, is), nil })
}

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "compatibility:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	releaseRoot, err := os.MkdirTemp("", "release-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(releaseRoot) }()
	if err := released.Unpack(ctx, released.Latest, releaseRoot); err != nil {
		return err
	}

	impacts := map[string]string{}
	for _, c := range checks {
		breaks, err := c.breaks(releaseRoot, ".")
		if err != nil {
			return fmt.Errorf("comparing the %s: %w", c.name, err)
		}
		for _, what := range breaks {
			impacts[strings.Join(strings.Fields(what), " ")] = c.impact
		}
	}

	intended, err := os.ReadFile(intendedFile)
	if err != nil {
		return err
	}
	if err := removeIntended(impacts, string(intended)); err != nil {
		return fmt.Errorf("%s: %w", intendedFile, err)
	}
	if len(impacts) == 0 {
		return nil
	}

	for _, what := range slices.Sorted(maps.Keys(impacts)) {
		fmt.Fprintf(os.Stderr, "%s%simpact: %s\n", what, reasonSeparator, impacts[what])
	}
	return fmt.Errorf("these changes break programs that follow the documentation of %s; if users gain from a change, "+
		"copy its line to %s, replace the text after the # with the gain, and add the upgrade step to CHANGELOG.md", released.Latest, intendedFile)
}

// removeIntended deletes the entries of list from breaks, and skips blank lines and comments. It returns an error if an
// entry has no reason or matches no break.
func removeIntended(breaks map[string]string, list string) error {
	for line := range strings.Lines(list) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}

		what, reason, _ := strings.Cut(line, reasonSeparator)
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
