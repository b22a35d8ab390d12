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
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// valueSeparator separates the name from the value in a line of a list.
const valueSeparator = " = "

// listBreaks returns the entries of a list that were removed or changed. New entries are compatible.
func listBreaks(before, now string) ([]string, error) {
	values := parseList(now)
	var breaks []string
	for line := range strings.Lines(before) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), valueSeparator)
		if current, found := values[name]; !found {
			breaks = append(breaks, name+" was removed")
		} else if current != value {
			breaks = append(breaks, fmt.Sprintf("%s changed from %q to %q", name, value, current))
		}
	}
	return breaks, nil
}

// parseList is the inverse of [lines].
func parseList(list string) map[string]string {
	values := map[string]string{}
	for line := range strings.Lines(list) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), valueSeparator)
		values[name] = value
	}
	return values
}

// lines formats a map as sorted "name = value" lines.
func lines(all map[string]string) string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(all)) {
		text.WriteString(strings.TrimSuffix(name+valueSeparator+all[name], valueSeparator) + "\n")
	}
	return text.String()
}

// table returns a function that lists the first columns of the tables on a page in docs/reference.
func table(page string, columns int) func() (string, error) {
	return func() (string, error) {
		rows, err := doctest.Rows(page, columns)
		return lines(rows), err
	}
}

// gates lists the manager's feature gates and their defaults.
func gates() (string, error) {
	all := map[string]string{}
	for name, gate := range feature.MutableGates.GetAll() {
		all[string(name)] = fmt.Sprint(gate.Default)
	}
	return lines(all), nil
}

// variables lists the clusterctl variables in the release files and their defaults. A variable without a default
// is required.
func variables() (string, error) {
	files, err := released()
	if err != nil {
		return "", err
	}
	all := map[string]string{}
	for file, data := range files {
		found, err := yamlprocessor.NewSimpleProcessor().GetVariableMap(data)
		if err != nil {
			return "", fmt.Errorf("%s: %w", file, err)
		}
		for name, value := range found {
			all[file+" "+name] = ""
			if value != nil {
				all[file+" "+name] = fmt.Sprintf("%q", *value)
			}
		}
	}
	return lines(all), nil
}

// variableBreaks returns the variables that were removed or changed, and new required variables in existing files.
func variableBreaks(before, now string) ([]string, error) {
	breaks, err := listBreaks(before, now)
	for line := range strings.Lines(now) {
		file, _, _ := strings.Cut(line, " ")
		if !strings.Contains(line, valueSeparator) && strings.Contains("\n"+before, "\n"+file+" ") && !strings.Contains("\n"+before, "\n"+strings.TrimSpace(line)) {
			breaks = append(breaks, strings.TrimSpace(line)+" is new and has no default")
		}
	}
	return breaks, err
}

// released returns the release files that clusterctl reads, built from the working tree.
func released() (map[string][]byte, error) {
	return release.Files(release.Options{Root: ".", Version: release.NextVersion, Registry: manifests.Registry, Tag: release.DevelopmentTag})
}

// variable matches string literals that look like environment variable names.
var variable = regexp.MustCompile(`"([A-Z][A-Z0-9]*_[A-Z0-9_]+)"`)

// environment lists the environment variables that the released binaries read.
func environment() (string, error) {
	files, err := sources()
	if err != nil {
		return "", err
	}
	all := map[string]string{}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		for _, found := range variable.FindAllStringSubmatch(string(data), -1) {
			all[found[1]] = ""
		}
	}
	return lines(all), nil
}

// names lists the images with their binaries, the installable commands, and the release files.
func names() (string, error) {
	all := map[string]string{"release file " + release.PluginFile: ""}
	for _, image := range image.Release() {
		for _, program := range image.Binaries {
			all["image "+manifests.Registry+"/"+image.Name+" with "+program.Path] = ""
		}
	}
	_, programs, err := public()
	if err != nil {
		return "", err
	}
	for _, program := range programs {
		all["program "+program] = ""
	}
	files, err := released()
	for file := range files {
		all["release file "+file] = ""
	}
	return lines(all), err
}

// policies lists the admission policies and their bindings.
func policies() (string, error) {
	all := map[string]string{}
	for _, object := range config.AdmissionPolicy() {
		all[object.GetObjectKind().GroupVersionKind().Kind+" "+object.GetName()] = ""
	}
	return lines(all), nil
}

// policyEntries lists the match conditions and variables of the admission policies.
func policyEntries() (string, error) {
	all := map[string]string{}
	for _, object := range config.AdmissionPolicy() {
		policy, isPolicy := object.(*admissionregistrationv1.ValidatingAdmissionPolicy)
		if !isPolicy {
			continue
		}
		for _, condition := range policy.Spec.MatchConditions {
			all[policy.Name+" match condition "+condition.Name] = ""
		}
		for _, v := range policy.Spec.Variables {
			all[policy.Name+" variable "+v.Name] = ""
		}
	}
	return lines(all), nil
}

// phony matches a .PHONY line of a makefile.
var phony = regexp.MustCompile(`(?m)^\.PHONY: (.*)$`)

// targets lists the make targets, including those that make help does not show.
func targets() (string, error) {
	included, err := filepath.Glob("hack/make/*.mk")
	if err != nil {
		return "", err
	}
	all := map[string]string{}
	for _, file := range append(included, "Makefile") {
		data, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		for _, found := range phony.FindAllStringSubmatch(string(data), -1) {
			for _, target := range strings.Fields(found[1]) {
				all["make "+target] = ""
			}
		}
	}
	return lines(all), nil
}
