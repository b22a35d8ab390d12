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

package aether

import (
	_ "embed"
	"fmt"

	"sigs.k8s.io/kustomize/kyaml/openapi"
)

// patchSchema tells kustomize how to merge the lists in Aether's objects. hack/patchschema generates it.
//
//go:embed zz_generated.schema.json
var patchSchema []byte

// UseCompactSchema keeps kustomize from parsing its schema of all Kubernetes APIs, which takes tens of megabytes.
// It affects every use of kustomize in the process, so only a main package should call it.
func UseCompactSchema() error {
	kustomizeMu.Lock()
	defer kustomizeMu.Unlock()
	openapi.SuppressBuiltInSchemaUse()
	if err := openapi.AddSchema(patchSchema); err != nil {
		return fmt.Errorf("loading the schema of Aether's objects: %w", err)
	}
	return nil
}
