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

// Command patchschema writes the part of kustomize's OpenAPI schema that describes Aether's objects.
package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/openapi"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

const output = "internal/aether/zz_generated.schema.json"

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "patchschema:", err)
		os.Exit(1)
	}
}

func run() error {
	renderer := aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil)
	objects, err := renderer.Install(v1alpha1.AetherSpec{})
	if err != nil {
		return err
	}
	kept := map[string]json.RawMessage{}
	for _, o := range objects {
		root := openapi.SchemaForResourceType(yaml.TypeMeta{APIVersion: o.GetAPIVersion(), Kind: o.GetKind()})
		for name, definition := range openapi.Schema().Definitions {
			if root == nil || !reflect.DeepEqual(definition, *root.Schema) {
				continue
			}
			if err := keep(kept, name); err != nil {
				return err
			}
		}
	}
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(kept)) {
		lines = append(lines, fmt.Sprintf("%q: %s", name, kept[name]))
	}
	return os.WriteFile(output, []byte("{\"definitions\": {\n"+strings.Join(lines, ",\n")+"\n}}\n"), 0o600)
}

var referencePattern = regexp.MustCompile(`"#/definitions/([^"]+)"`)

// keep adds a definition and all that it refers to, without their descriptions.
func keep(kept map[string]json.RawMessage, name string) error {
	if kept[name] != nil {
		return nil
	}
	definition := openapi.Schema().Definitions[name]
	definition.Description = ""
	for key, property := range definition.Properties {
		property.Description = ""
		definition.Properties[key] = property
	}
	text, err := json.Marshal(definition)
	if err != nil {
		return fmt.Errorf("encoding %s: %w", name, err)
	}
	kept[name] = text
	for _, match := range referencePattern.FindAllSubmatch(text, -1) {
		if err := keep(kept, string(match[1])); err != nil {
			return err
		}
	}
	return nil
}
