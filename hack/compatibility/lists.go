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
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// valueSeparator separates the name from the value in a line of a list.
const valueSeparator = " = "

// listBreaks returns the entries of a list that were removed or changed. New entries are compatible.
func listBreaks(before, now string) []string {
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
	return breaks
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

// readFiles returns the files of a tree that match the patterns, by their path in the repository.
func readFiles(root string, patterns ...string) (map[string][]byte, error) {
	tree, files := os.DirFS(root), map[string][]byte{}
	for _, pattern := range patterns {
		names, err := fs.Glob(tree, pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			if files[name], err = fs.ReadFile(tree, name); err != nil {
				return nil, err
			}
		}
	}
	return files, nil
}

// referencePage returns the text of a page in docs/reference.
func referencePage(root, page string) (string, error) {
	text, err := os.ReadFile(filepath.Join(root, "docs/reference", page))
	return string(text), err
}

// table returns a function that lists the first columns of the tables on a page in docs/reference.
func table(page string, columns int) func(root string) (string, error) {
	return func(root string) (string, error) {
		text, err := referencePage(root, page)
		return lines(doctest.Rows(text, columns)), err
	}
}

// featureGate matches a gate and its default in the description of --feature-gates.
var featureGate = regexp.MustCompile(`(\w+)=true\\\|false \(\w+ - default=(\w+)\)`)

// featureGates lists the manager's feature gates and their defaults.
func featureGates(root string) (string, error) {
	text, err := referencePage(root, "flags.md")
	if err != nil {
		return "", err
	}

	all := map[string]string{}
	for _, found := range featureGate.FindAllStringSubmatch(text, -1) {
		all["feature gate "+found[1]] = found[2]
	}
	return lines(all), nil
}

// variables lists the clusterctl variables of the manager and of the templates, and their defaults. A variable without
// a default is required.
func variables(root string) (string, error) {
	files, err := readFiles(root, "config/manager/*.yaml", "templates/*.yaml")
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
	breaks := listBreaks(before, now)
	for line := range strings.Lines(now) {
		file, _, _ := strings.Cut(line, " ")
		if !strings.Contains(line, valueSeparator) && strings.Contains("\n"+before, "\n"+file+" ") && !strings.Contains("\n"+before, "\n"+strings.TrimSpace(line)) {
			breaks = append(breaks, strings.TrimSpace(line)+" is new and has no default")
		}
	}
	return breaks, nil
}

// policies lists the admission policies with their match conditions and variables, and the bindings. Users never type
// these names, but an upgrade needs them: Cluster API Operator deletes no policy, and server-side apply keeps an entry
// that another installer wrote.
func policies(root string) (string, error) {
	files, err := readFiles(root, "config/admission/*.yaml", "config/take-over/*.yaml")
	if err != nil {
		return "", err
	}

	all := map[string]string{}
	for file, data := range files {
		names, err := policyNames(data)
		if err != nil {
			return "", fmt.Errorf("%s: %w", file, err)
		}
		for _, name := range names {
			all[name] = ""
		}
	}
	return lines(all), nil
}

// policyNames returns the names in the policies and bindings of a YAML stream.
func policyNames(data []byte) ([]string, error) {
	var names []string
	decoder := yaml.NewYAMLToJSONDecoder(bytes.NewReader(data))
	for {
		// Mutating policies and bindings have their names in the same fields.
		var policy admissionregistrationv1.ValidatingAdmissionPolicy
		err := decoder.Decode(&policy)
		if errors.Is(err, io.EOF) {
			return names, nil
		}
		if err != nil {
			return nil, err
		}
		if policy.GroupVersionKind().Group != admissionregistrationv1.GroupName {
			continue
		}

		name := policy.Kind + " " + policy.Name
		names = append(names, name)
		for _, condition := range policy.Spec.MatchConditions {
			names = append(names, name+" match condition "+condition.Name)
		}
		for _, variable := range policy.Spec.Variables {
			names = append(names, name+" variable "+variable.Name)
		}
	}
}
