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
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

// Components renders config/default with the release's manager image. It leaves the clusterctl variables
// unexpanded.
func Components(o Options) ([]byte, error) {
	rendered, err := render(filepath.Join(o.Root, "config", "default"))
	if err != nil {
		return nil, err
	}
	return withImage(rendered, o.reference(ImageName), pinAether(o)...)
}

// pinAether returns edits that set the manager container's environment variables for Aether's images to references with
// digests. It skips images without a digest.
func pinAether(o Options) []yaml.Filter {
	var edits []yaml.Filter
	for _, name := range slices.Sorted(maps.Keys(aether.ImageVariables)) {
		if o.Digests[name] == "" {
			continue
		}
		variable := yaml.LookupCreate(yaml.MappingNode, "env", "[name="+aether.ImageVariables[name]+"]")
		edits = append(edits, yaml.Tee(variable, yaml.SetField("value", yaml.NewStringRNode(o.reference(name)))))
	}
	return edits
}

func render(dir string) (resmap.ResMap, error) {
	rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), dir)
	if err != nil {
		return nil, fmt.Errorf("rendering %s: %w", dir, err)
	}
	return rendered, nil
}

// withImage sets the image of the manager container, with the pull policy IfNotPresent. It applies further
// edits to that container, and returns the components as YAML.
func withImage(components resmap.ResMap, image string, edits ...yaml.Filter) ([]byte, error) {
	var managers int
	for _, resource := range components.Resources() {
		if resource.GetKind() != "Deployment" {
			continue
		}
		managers++
		if err := resource.PipeE(
			yaml.Lookup("spec", "template", "spec", "containers", "[name=manager]"),
			yaml.Tee(yaml.SetField("image", yaml.NewStringRNode(image))),
			yaml.Tee(edits...),
			yaml.SetField("imagePullPolicy", yaml.NewStringRNode("IfNotPresent")),
		); err != nil {
			return nil, fmt.Errorf("setting the image of Deployment %s: %w", resource.GetName(), err)
		}
	}
	if managers != 1 {
		return nil, fmt.Errorf("cannot set the manager image: expected one Deployment, found %d", managers)
	}
	return components.AsYaml()
}
