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

package release

import (
	"bytes"
	"fmt"

	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/policyfiles"
)

// withDefaults replaces each clusterctl variable with its default, in the same way as clusterctl.
func withDefaults(components []byte) ([]byte, error) {
	return yamlprocessor.NewSimpleProcessor().Process(components, func(name string) (string, error) {
		return "", fmt.Errorf("the variable %s is not set", name)
	})
}

// retainedPolicies returns the manifest of the authorization policies that clusterctl does not delete.
func retainedPolicies() ([]byte, error) {
	var documents [][]byte
	for _, object := range policyfiles.Copies() {
		document, err := yaml.Marshal(object)
		if err != nil {
			return nil, fmt.Errorf("encoding %s: %w", object.GetName(), err)
		}
		documents = append(documents, document)
	}
	return bytes.Join(documents, []byte("---\n")), nil
}
