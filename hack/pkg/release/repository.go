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

const (
	// offlineConfigFile is the clusterctl configuration that takes both this provider and Cluster API from the
	// local repository.
	offlineConfigFile = "clusterctl.yaml"
	// AddonConfigFile is the clusterctl configuration that takes only this provider from the local repository.
	// Existing management clusters need it: clusterctl reads the metadata of the installed Cluster API version,
	// and the local repository has only the version in go.mod.
	AddonConfigFile = "clusterctl-addon.yaml"
)

// providerEntry is an item of the providers list in a clusterctl configuration.
type providerEntry struct {
	Name string `json:"name"`
	Type string `json:"type"`
	URL  string `json:"url"`
}

// WriteRepository adds a release and Cluster API's default providers to the clusterctl repository in dir. It keeps
// other versions, so that they remain available for upgrades and rollbacks. It returns the path of the configuration
// that lists all of these providers, and writes [AddonConfigFile] next to it.
func WriteRepository(ctx context.Context, dir string, o Options) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	providers, err := writeClusterAPI(ctx, dir, o.Root)
	if err != nil {
		return "", err
	}
	releaseDir := filepath.Join(dir, "addon-5spot", o.Version)
	if err := Write(releaseDir, o); err != nil {
		return "", err
	}
	addon := providerEntry{Name: "5spot", Type: "AddonProvider", URL: fileURL(releaseDir, ComponentsFile)}
	if err := writeConfig(filepath.Join(dir, AddonConfigFile), addon); err != nil {
		return "", err
	}
	path := filepath.Join(dir, offlineConfigFile)
	return path, writeConfig(path, append(providers, addon)...)
}

// writeClusterAPI adds Cluster API's default providers to the repository in dir, in the version that the go.mod in
// root requires. It returns their configuration entries.
func writeClusterAPI(ctx context.Context, dir, root string) ([]providerEntry, error) {
	capi, err := FindClusterAPI(ctx, root)
	if err != nil {
		return nil, err
	}
	metadata, err := os.ReadFile(filepath.Join(capi.Dir, metadataFile))
	if err != nil {
		return nil, fmt.Errorf("reading Cluster API's metadata: %w", err)
	}
	entries := make([]providerEntry, 0, len(upstream))
	for _, p := range upstream {
		rendered, err := capi.Render(p)
		if err != nil {
			return nil, err
		}
		components, err := withImage(rendered, capi.Image(p))
		if err != nil {
			return nil, fmt.Errorf("rendering provider %s: %w", p.label, err)
		}
		releaseDir := filepath.Join(dir, p.label, capi.Version)
		if err := replaceDir(releaseDir, map[string][]byte{p.components: components, metadataFile: metadata}); err != nil {
			return nil, err
		}
		entries = append(entries, providerEntry{Name: p.name, Type: p.kind, URL: fileURL(releaseDir, p.components)})
	}
	return entries, nil
}

func fileURL(dir, name string) string {
	return "file://" + filepath.ToSlash(filepath.Join(dir, name))
}

// writeConfig writes a clusterctl configuration that lists the given providers.
func writeConfig(path string, providers ...providerEntry) error {
	data, err := yaml.Marshal(map[string]any{
		"providers": providers,
		// The check for a newer clusterctl needs internet access.
		"CLUSTERCTL_DISABLE_VERSIONCHECK": "true",
	})
	if err != nil {
		return err
	}
	if err := os.WriteFile(path, data, 0o644); err != nil {
		return fmt.Errorf("writing the clusterctl configuration: %w", err)
	}
	return nil
}
