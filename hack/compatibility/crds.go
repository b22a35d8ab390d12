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
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// readCRDs returns all CRDs as one YAML stream.
func readCRDs(root string) (string, error) {
	files, err := readFiles(root, "config/crd/bases/*.yaml")
	if err != nil {
		return "", err
	}

	var text strings.Builder
	for _, data := range files {
		text.Write(data) // Each file starts with a document separator.
	}
	return text.String(), nil
}

// crdBreaks returns the incompatible changes between two sets of CRDs. Stricter validation is incompatible
// despite validation ratcheting, because rules on parent fields still run and users create the same objects in
// other clusters.
func crdBreaks(was, is string) ([]string, error) {
	before, old, err := describe(was)
	if err != nil {
		return nil, err
	}
	now, current, err := describe(is)
	if err != nil {
		return nil, err
	}
	breaks := listBreaks(before, now)
	for _, version := range slices.Sorted(maps.Keys(old)) {
		if schema := current[version]; schema != nil {
			breaks = append(breaks, schemaBreaks(version, old[version], schema)...)
		}
	}
	return breaks, nil
}

// describe parses CRDs. It returns one line for each property outside the schemas, and the schemas by kind and
// version.
func describe(text string) (string, map[string]map[string]any, error) {
	var lines strings.Builder
	schemas := map[string]map[string]any{}
	for _, document := range strings.Split("\n"+text, "\n---\n")[1:] {
		crd := apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict([]byte(document), &crd); err != nil {
			return "", nil, err
		}
		names := crd.Spec.Names
		addLine := func(format string, a ...any) { fmt.Fprintf(&lines, names.Kind+" "+format+"\n", a...) }
		addLine("(%s) scope = %s", crd.Name, crd.Spec.Scope)
		for _, short := range names.ShortNames {
			addLine("short name %s", short)
		}
		for _, category := range names.Categories {
			addLine("category %s", category)
		}
		for label, value := range crd.Labels {
			addLine("label %s = %s", label, value)
		}
		for _, version := range crd.Spec.Versions {
			if !version.Served {
				continue
			}
			addLine("%s", version.Name)
			// Scripts should not parse table output, so a column may move, even to -o wide. Its heading and its
			// JSONPath must each remain in some column.
			for _, column := range version.AdditionalPrinterColumns {
				addLine("%s column %s", version.Name, column.Name)
				addLine("%s column for %s", version.Name, column.JSONPath)
			}
			for _, field := range version.SelectableFields {
				addLine("%s selectable field %s", version.Name, field.JSONPath)
			}
			data, err := json.Marshal(version.Schema.OpenAPIV3Schema)
			if err != nil {
				return "", nil, err
			}
			schema := map[string]any{}
			if err := json.Unmarshal(data, &schema); err != nil {
				return "", nil, err
			}
			schemas[names.Kind+" "+version.Name] = schema
		}
	}
	return lines.String(), schemas, nil
}

// schemaBreaks recursively compares two versions of the schema at path and returns the incompatible changes.
func schemaBreaks(path string, was, is map[string]any) []string {
	var breaks []string
	broken := func(format string, a ...any) { breaks = append(breaks, path+fmt.Sprintf(format, a...)) }
	both := maps.Clone(was)
	maps.Copy(both, is)
	for _, keyword := range slices.Sorted(maps.Keys(both)) {
		old, current := was[keyword], is[keyword]
		if reflect.DeepEqual(old, current) {
			continue
		}
		switch keyword {
		case "description", "title", "example", "externalDocs":
		case "properties":
			fields, _ := current.(map[string]any)
			properties, _ := old.(map[string]any)
			for _, name := range slices.Sorted(maps.Keys(properties)) {
				if field, found := fields[name].(map[string]any); found {
					breaks = append(breaks, schemaBreaks(path+"."+name, properties[name].(map[string]any), field)...)
				} else {
					broken(".%s was removed", name)
				}
			}
		case "items", "additionalProperties":
			element, is := old.(map[string]any)
			other, still := current.(map[string]any)
			if is && still {
				breaks = append(breaks, schemaBreaks(path+"[]", element, other)...)
			} else {
				broken(": %s changed from %v to %v", keyword, old, current)
			}
		case "required":
			for _, name := range added(old, current) {
				broken(".%v is now required", name)
			}
		case "x-kubernetes-validations":
			for _, rule := range added(rules(old), rules(current)) {
				if !acceptsReleasedObjects(rule.(string), was) {
					broken(" has a new rule: %v", rule)
				}
			}
		case "enum":
			if old == nil {
				broken(" now only accepts %v", current)
			} else if current != nil {
				for _, value := range added(current, old) {
					broken(" no longer accepts %v", value)
				}
			}
		case "maximum", "maxLength", "maxItems", "maxProperties":
			if current != nil && (old == nil || current.(float64) < old.(float64)) {
				broken(" now has %s %v", keyword, current)
			}
		case "minimum", "minLength", "minItems", "minProperties":
			if current != nil && (old == nil || current.(float64) > old.(float64)) {
				broken(" now has %s %v", keyword, current)
			}
		case "nullable", "x-kubernetes-preserve-unknown-fields":
			if old != nil {
				broken(" is no longer %s", keyword)
			}
		case "pattern", "format", "multipleOf", "uniqueItems", "exclusiveMaximum", "exclusiveMinimum", "not", "allOf", "anyOf", "oneOf":
			if current != nil {
				broken(" has a new %s: %v", keyword, current)
			}
		default: // Covers default, type, and the merge strategies of lists and maps.
			switch {
			case old == nil:
				broken(" now has a %s: %v", keyword, current)
			case current == nil:
				broken(" no longer has the %s %v", keyword, old)
			default:
				broken(": %s changed from %v to %v", keyword, old, current)
			}
		}
	}
	return breaks
}

// added returns the elements of current that are not in old.
func added(old, current any) []any {
	before, _ := old.([]any)
	now, _ := current.([]any)
	return slices.DeleteFunc(slices.Clone(now), func(element any) bool {
		return slices.ContainsFunc(before, func(other any) bool { return reflect.DeepEqual(element, other) })
	})
}

// rules returns the CEL expressions of validations, without their messages.
func rules(validations any) any {
	list, _ := validations.([]any)
	expressions := make([]any, len(list))
	for i, validation := range list {
		expressions[i] = validation.(map[string]any)["rule"]
	}
	return expressions
}
