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
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

const rbacMarker = "// +kubebuilder:rbac:"

// inheritedPermissions describes the aggregated role, which has no rules of its own.
const inheritedPermissions = "\n## Manager: inherited permissions\n\n" +
	"The ClusterRole `caap5spot-system-aggregated-manager-role` gives the manager all rules of the ClusterRoles with these labels, including any wildcards.\n" +
	"The manager needs them for the bootstrap and infrastructure kinds of other providers.\n\n" +
	"| Label | ClusterRoles |\n" +
	"| --- | --- |\n" +
	"| `5spot.finos.org/aggregate-to-manager=true` | The role for [provider kinds](#manager-provider-kinds), and the roles that you add |\n" +
	"| `cluster.x-k8s.io/aggregate-to-manager=true` | The roles that other providers install for Cluster API's manager. Roles with `cluster.x-k8s.io/provider=cluster-api` are excluded |\n\n" +
	"To list these rules in your cluster, run `kubectl describe clusterrole caap5spot-system-aggregated-manager-role`.\n"

// rbacPage returns the reference of all installed RBAC rules. The purpose of a rule is the comment above it.
func rbacPage() (string, error) {
	page := &strings.Builder{}
	page.WriteString(`# RBAC

This page lists the RBAC permissions of each component and why it needs them. [Security](../security.md) describes the risks of
these permissions and the Roles that users need.

## Manager: cluster-wide

`)
	if err := writeMarkers(page); err != nil {
		return "", err
	}
	page.WriteString(inheritedPermissions)
	for _, part := range []struct{ title, file string }{
		{"Manager: provider kinds", "config/rbac/provider_role.yaml"},
		{"Manager: retained policies", "config/rbac/policy_role.yaml"},
		{"Manager: its own namespace", "config/rbac/leader_election_role.yaml"},
		{"Aether guard, in workload clusters", "agent/manifests/base/guard_rbac.yaml"},
		{"Aether agent, in workload clusters", "agent/manifests/base/agent_rbac.yaml"},
	} {
		fmt.Fprintf(page, "\n## %s\n\n", part.title)
		if err := writeRoles(page, part.file); err != nil {
			return "", fmt.Errorf("%s: %w", part.file, err)
		}
	}
	return page.String(), nil
}

// permission combines all kubebuilder markers for one resource.
type permission struct{ verbs, purposes []string }

// writeMarkers writes the manager's kubebuilder RBAC markers as a table with one row per resource.
func writeMarkers(page *strings.Builder) error {
	permissions := map[string]permission{}
	// These are the paths from which `make generate` builds the manager's ClusterRole.
	roots, err := filepath.Glob("*.go")
	if err != nil {
		return err
	}
	for _, root := range append(roots, "controllers", "exp", "internal") {
		if err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if filepath.Base(path) == "node_modules" {
				return fs.SkipDir
			}
			if err != nil || filepath.Ext(path) != ".go" {
				return err
			}
			return readMarkers(path, permissions)
		}); err != nil {
			return err
		}
	}
	// Each controller names its own Events, which the reference of conditions lists already.
	permissions["events"] = permission{verbs: permissions["events"].verbs, purposes: []string{"Emit the manager's [Events](conditions.md)."}}
	writePermissions(page, permissions)
	return nil
}

// writePermissions writes a row for each resource. A purpose that several resources share gets a row in a second table.
func writePermissions(page *strings.Builder, permissions map[string]permission) {
	resources, resourcesFor := slices.Sorted(maps.Keys(permissions)), map[string][]string{}
	for _, resource := range resources {
		name, _, _ := strings.Cut(resource, " ")
		for _, purpose := range permissions[resource].purposes {
			resourcesFor[purpose] = appendMissing(resourcesFor[purpose], name)
		}
	}
	isShared := func(purpose string) bool { return len(resourcesFor[purpose]) > 1 }

	page.WriteString(header("Resource", "Verbs", "Purpose, besides the [shared ones](#shared-purposes)"))
	for _, resource := range resources {
		p := permissions[resource]
		page.WriteString(row(resource, strings.Join(p.verbs, ", "), strings.Join(slices.DeleteFunc(p.purposes, isShared), "<br>")))
	}

	page.WriteString("\n### Shared purposes\n\n" + header("Purpose", "Resources"))
	for _, purpose := range slices.Sorted(maps.Keys(resourcesFor)) {
		if isShared(purpose) {
			page.WriteString(row(purpose, strings.Join(resourcesFor[purpose], ", ")))
		}
	}
}

// readMarkers adds the RBAC markers of a Go file to permissions. Consecutive markers share the comment above them.
func readMarkers(path string, permissions map[string]permission) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	comment, purpose := "", ""
	for line := range strings.SplitSeq(string(data), "\n") {
		rule, isMarker := strings.CutPrefix(line, rbacMarker)
		if !isMarker {
			if text, isComment := strings.CutPrefix(line, "// "); isComment {
				comment += " " + text
			} else {
				comment = ""
			}
			purpose = comment
			continue
		}
		comment = ""
		if purpose == "" {
			return fmt.Errorf("%s: the RBAC marker %s needs a comment that explains its purpose", path, rule)
		}
		args := map[string]string{}
		for arg := range strings.SplitSeq(rule, ",") {
			key, value, _ := strings.Cut(arg, "=")
			args[key] = strings.Trim(value, `"`)
		}
		for resource := range strings.SplitSeq(args["resources"], ";") {
			key := describeResource(resource, args["groups"], args["resourceNames"])
			permissions[key] = permission{
				verbs:    appendMissing(permissions[key].verbs, strings.Split(args["verbs"], ";")...),
				purposes: appendMissing(permissions[key].purposes, sentence(purpose)),
			}
		}
	}
	return nil
}

func appendMissing(list []string, items ...string) []string {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

func describeResource(resources, group, names string) string {
	text := resources
	if group != "" {
		text += " (" + group + ")"
	}
	if names != "" {
		text += " named " + strings.ReplaceAll(names, ";", ", ")
	}
	return text
}

// writeRoles writes the rules of the roles in a YAML file as a table. A rule without a comment has the same
// purpose as the previous rule.
func writeRoles(page *strings.Builder, file string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	objects, err := kio.FromBytes(data)
	if err != nil {
		return err
	}
	page.WriteString(header("Resources", "Verbs", "Scope", "Purpose"))
	for _, object := range objects {
		rules, err := object.Pipe(yaml.Lookup("rules"))
		if err != nil || rules == nil {
			continue // ServiceAccounts and bindings have no rules.
		}
		scope := "Cluster-wide"
		switch namespace := object.GetNamespace(); namespace {
		case "":
		case "system": // Kustomize replaces this placeholder.
			scope = "Namespace " + config.Namespace
		default:
			scope = "Namespace " + namespace
		}
		purpose := ""
		err = rules.VisitElements(func(rule *yaml.RNode) error {
			if comment := rule.YNode().HeadComment; comment != "" {
				purpose = strings.ReplaceAll(strings.TrimPrefix(comment, "# "), "\n# ", " ")
			} else if purpose != "" {
				purpose = "As above"
			} else {
				return fmt.Errorf("a rule of %s needs a comment that explains its purpose", object.GetName())
			}
			list := func(field string) string {
				values, _ := rule.GetSlice(field) // The field is optional.
				return strings.Trim(strings.ReplaceAll(fmt.Sprint(values), " ", ", "), "[]")
			}
			page.WriteString(row(describeResource(list("resources"), list("apiGroups"), list("resourceNames")), list("verbs"), scope, sentence(purpose)))
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
