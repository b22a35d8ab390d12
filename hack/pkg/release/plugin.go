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
	"compress/gzip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
)

const (
	// pluginName is the name of the binary. kubectl exposes it as the command `kubectl 5spot`.
	pluginName = "kubectl-5spot"
	// PluginFile is the file name of the krew manifest.
	PluginFile = "krew-5spot.yaml"
)

// PluginPlatforms lists the platforms that the plugin is built for.
var PluginPlatforms = []v1.Platform{
	{OS: "linux", Architecture: "amd64"}, {OS: "linux", Architecture: "arm64"},
	{OS: "darwin", Architecture: "amd64"}, {OS: "darwin", Architecture: "arm64"},
	{OS: "windows", Architecture: "amd64"}, {OS: "windows", Architecture: "arm64"},
}

// binaryName returns the plugin's file name on a platform.
func binaryName(platform v1.Platform) string {
	if platform.OS == "windows" {
		return pluginName + ".exe"
	}
	return pluginName
}

// forPlatform returns the name of a release file for one platform, without an extension.
func forPlatform(name string, platform v1.Platform) string {
	return fmt.Sprintf("%s-%s-%s", name, platform.OS, platform.Architecture)
}

// object is a YAML mapping in the krew manifest: https://krew.sigs.k8s.io/docs/developer-guide/plugin-manifest/
type object map[string]any

// WritePlugin writes one archive of the kubectl plugin per platform to dir, and a krew manifest with their
// download URLs and checksums. It reports each build to progress, because a build can take minutes.
func WritePlugin(ctx context.Context, progress io.Writer, dir string, o Options, platforms ...v1.Platform) error {
	var entries []object
	for i, platform := range platforms {
		fmt.Fprintf(progress, "building %s for %s (%d of %d)\n", pluginName, platform, i+1, len(platforms))
		data, err := pluginArchive(ctx, o, platform)
		if err != nil {
			return err
		}
		file := forPlatform(pluginName, platform) + ".tar.gz"
		if err := os.WriteFile(filepath.Join(dir, file), data, 0o644); err != nil {
			return fmt.Errorf("writing the plugin: %w", err)
		}
		entries = append(entries, object{
			"selector": object{"matchLabels": object{"os": platform.OS, "arch": platform.Architecture}},
			"uri":      o.downloadURL(file),
			"sha256":   fmt.Sprintf("%x", sha256.Sum256(data)), "bin": binaryName(platform),
		})
	}
	data, err := yaml.Marshal(object{
		"apiVersion": "krew.googlecontainertools.github.com/v1alpha2", "kind": "Plugin", "metadata": object{"name": "5spot"},
		"spec": object{
			"version": o.Version, "homepage": o.Repository.URL(), "platforms": entries,
			"shortDescription": "Inspect and control Cluster API schedules",
			"description": "Shows the status of ScheduledPools and ScheduledMachines, previews their schedules,\n" +
				"explains missing Nodes and taints, and books, starts or stops capacity.\n",
		},
	})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, PluginFile), data, 0o644)
}

// pluginArchive returns a reproducible tar.gz archive with the plugin binary and the license files.
func pluginArchive(ctx context.Context, o Options, platform v1.Platform) ([]byte, error) {
	program := image.Binary{Package: "./cmd/" + pluginName, Path: binaryName(platform)}
	files, err := image.Archive(ctx, []image.Binary{program}, "", image.Source{Dir: o.Root, Version: o.Version}, platform)
	if err != nil {
		return nil, err
	}
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	_, err = zipped.Write(files)
	err = errors.Join(err, zipped.Close())
	return archive.Bytes(), err
}
