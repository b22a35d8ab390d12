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

// Package manifests embeds the kustomize sources that install Aether in a workload cluster.
package manifests

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

const (
	// Base is the directory in Files that installs Aether.
	Base = names.BaseDir
	// Uninstall is the directory in Files that is applied in place of Base before Aether is deleted.
	// Its DaemonSet removes Aether's files from every node.
	Uninstall = names.UninstallDir
)

// Files holds the kustomize sources of Aether.
//
//go:embed base uninstall
var Files embed.FS

// Registry is where this provider's images are published.
const Registry = "ghcr.io/5spot"

// Source is the default registry of Aether's images. It is read when the controllers are set up.
var Source = Registry

// Version is the default tag of Aether's images: the provider's version, or "dev" for an unreleased
// build. It can be set with the linker's -X flag.
var Version = version.Unreleased

func init() {
	if Version == version.Unreleased {
		Version = version.Get().Tag
	}
}

// Release returns an identifier for the embedded manifests combined with the default image registry
// (Source) and tag (Version).
var Release = func() string { return ReleaseFor(Source, Version) }

// ReleaseFor returns an identifier for the embedded manifests combined with an image registry and
// tag. The identifier changes if any file, the registry or the tag changes.
func ReleaseFor(registry, tag string) string {
	hash := sha256.New()
	if err := fs.WalkDir(Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := Files.ReadFile(name)
		fmt.Fprintf(hash, "%s %d\n%s", name, len(data), data)
		return err
	}); err != nil {
		panic(err) // Unreachable: reading embedded files cannot fail.
	}
	if registry != Registry {
		fmt.Fprint(hash, registry)
	}
	return tag + "-" + hex.EncodeToString(hash.Sum(nil))[:10]
}
