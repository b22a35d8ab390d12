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
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// rights lists every rule of RBAC that is installed, each with its reason, which is the
// comment above it.
func rights() (string, error) {
	page := &strings.Builder{}
	page.WriteString(`# Rights

Every rule, and what it is for. [Security](../security.md) says what somebody could do who had them.

## The manager, in the management cluster

`)
	if err := writeMarkers(page); err != nil {
		return "", err
	}
	for _, part := range []struct{ title, file string }{
		{"The manager, for the kinds of Cluster API's providers", "config/rbac/provider_role.yaml"},
		{"The manager, in its own namespace", "config/rbac/leader_election_role.yaml"},
		{"Aether's guard, in a workload cluster", "agent/manifests/base/guard_rbac.yaml"},
		{"Aether's agent, in a workload cluster", "agent/manifests/base/agent_rbac.yaml"},
	} {
		fmt.Fprintf(page, "\n## %s\n\n", part.title)
		if err := writeRoles(page, part.file); err != nil {
			return "", fmt.Errorf("%s: %w", part.file, err)
		}
	}
	return page.String(), nil
}

const marker = "// +kubebuilder:rbac:"

// writeMarkers writes a table of the rules that stand in the code that needs them.
func writeMarkers(page *strings.Builder) error {
	page.WriteString(row("why", "may", "what", "in") + row("---", "---", "---", "---"))
	return filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" || strings.HasPrefix(path, "test") || strings.HasPrefix(path, "hack") {
			return err
		}
		data, err := os.ReadFile(path)
		why := ""
		for line := range strings.SplitSeq(string(data), "\n") {
			rule, found := strings.CutPrefix(line, marker)
			if !found {
				why = strings.TrimPrefix(line, "// ")
				continue
			}
			of := map[string]string{}
			for _, part := range strings.Split(rule, ",") {
				key, value, _ := strings.Cut(part, "=")
				of[key] = strings.ReplaceAll(strings.Trim(value, `"`), ";", ", ")
			}
			page.WriteString(row(sentence(why), of["verbs"], what(of["resources"], of["groups"], of["resourceNames"]), "`"+path+"`"))
		}
		return err
	})
}

func what(resources, group, names string) string {
	text := resources
	if group != "" {
		text += " (" + group + ")"
	}
	if names != "" {
		text += " named " + names
	}
	return text
}

// writeRoles writes a table of the rules of a file's roles. A rule without a comment is for
// the same as the one before.
func writeRoles(page *strings.Builder, file string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	objects, err := kio.FromBytes(data)
	if err != nil {
		return err
	}
	page.WriteString(row("why", "may", "what", "where") + row("---", "---", "---", "---"))
	for _, object := range objects {
		rules, err := object.Pipe(yaml.Lookup("rules"))
		if err != nil || rules == nil {
			continue // A ServiceAccount, or a binding.
		}
		where := "everywhere"
		switch namespace := object.GetNamespace(); namespace {
		case "":
		case "system": // Which the package names.
			where = "namespace " + config.Namespace
		default:
			where = "namespace " + namespace
		}
		why := ""
		err = rules.VisitElements(func(rule *yaml.RNode) error {
			if comment := rule.YNode().HeadComment; comment != "" {
				why = strings.ReplaceAll(strings.TrimPrefix(comment, "# "), "\n# ", " ")
			}
			if why == "" {
				return fmt.Errorf("a rule of %s has no comment that says what it is for", object.GetName())
			}
			list := func(field string) string {
				values, _ := rule.GetSlice(field) // A rule need not have it.
				return strings.Trim(strings.ReplaceAll(fmt.Sprint(values), " ", ", "), "[]")
			}
			page.WriteString(row(sentence(why), list("verbs"), what(list("resources"), list("apiGroups"), list("resourceNames")), where))
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
