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
	"context"
	"fmt"
	"os"
	"path/filepath"

	"sigs.k8s.io/yaml"
)

// configFile is clusterctl's configuration, in the repository's folder.
const configFile = "clusterctl.yaml"

// WriteRepository adds a release to a clusterctl repository on disk, beside the providers
// of Cluster API that this repository is built with, and returns the path of the
// configuration with which clusterctl finds them. Other releases that are there stay, to be
// upgraded from.
func WriteRepository(ctx context.Context, dir string, o Options) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	capi, err := FindClusterAPI(ctx, o.Root)
	if err != nil {
		return "", err
	}
	var providers []map[string]string
	add := func(name, kind, label, version, components string) string {
		folder := filepath.Join(dir, label, version)
		providers = append(providers, map[string]string{"name": name, "type": kind, "url": "file://" + filepath.ToSlash(filepath.Join(folder, components))})
		return folder
	}
	metadata, err := os.ReadFile(filepath.Join(capi.Dir, metadataFile))
	if err != nil {
		return "", fmt.Errorf("reading Cluster API's metadata: %w", err)
	}
	for _, p := range upstream {
		rendered, err := capi.Render(p)
		if err != nil {
			return "", err
		}
		components, err := withImage(rendered, capi.Image(p))
		if err != nil {
			return "", fmt.Errorf("%s of Cluster API: %w", p.label, err)
		}
		folder := add(p.name, p.kind, p.label, capi.Version, p.components)
		if err := replaceDir(folder, map[string][]byte{p.components: components, metadataFile: metadata}); err != nil {
			return "", err
		}
	}
	if err := Write(add("5spot", "AddonProvider", "addon-5spot", o.Version, ComponentsFile), o); err != nil {
		return "", err
	}
	data, err := yaml.Marshal(map[string]any{
		"providers": providers,
		// What is newest elsewhere does not matter to who has a repository of his own.
		"CLUSTERCTL_DISABLE_VERSIONCHECK": "true",
	})
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, configFile)
	if err := os.WriteFile(path, data, 0o644); err != nil {
		return "", fmt.Errorf("writing clusterctl's configuration: %w", err)
	}
	return path, nil
}
