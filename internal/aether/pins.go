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
	"fmt"

	"sigs.k8s.io/cluster-api/util/container"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
)

// ImageVariables maps the name of each Aether image to the manager's environment variable in which the manifests
// of a published release name that image by digest.
var ImageVariables = map[string]string{
	names.Agent: "RELATED_IMAGE_AETHER_AGENT",
	names.Guard: "RELATED_IMAGE_AETHER_GUARD",
}

// Pins identifies the Aether images that were published together with the manager.
type Pins struct {
	// Registry is where the images were published. It is empty if the manifests do not name them.
	Registry string
	// Digests holds the digests by image name. They are valid in every mirror of Registry.
	Digests map[string]string
}

// ReadPins reads the [ImageVariables]. It ignores the digest of an image that does not have the given tag, because
// a manager whose own image was replaced must not install the Aether of another version.
func ReadPins(getenv func(string) string, tag string) (Pins, error) {
	pins := Pins{Digests: map[string]string{}}
	for _, name := range []string{names.Agent, names.Guard} {
		variable := ImageVariables[name]
		reference := getenv(variable)
		if reference == "" {
			continue
		}
		image, err := container.ImageFromString(reference)
		if err != nil {
			return Pins{}, fmt.Errorf("the environment variable %s must have the form REGISTRY/%s:TAG@DIGEST: %w", variable, name, err)
		}
		pins.Registry = image.Repository
		if image.Tag == tag && image.Digest != "" {
			pins.Digests[name] = image.Digest
		}
	}
	return pins, nil
}
