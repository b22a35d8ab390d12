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

// Package image builds reproducible container images from this module's commands, without a container
// engine. Each image has a single layer with static binaries.
package image

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Spec describes the contents of an image.
type Spec struct {
	// Name is the image's repository without its registry.
	Name string
	// Description is the value of the image's description label.
	Description string
	// Binaries are the executables in the image. The first is the entrypoint.
	Binaries []Binary
	// User is the UID:GID that the image runs as. It defaults to root.
	User string
}

// Binary is a command in an image.
type Binary struct {
	// Package is the command's import path or relative path, such as ./agent/cmd/aether-guard.
	Package string
	// Tags are the Go build tags with which Package is compiled.
	Tags []string
	// File is the path of a prebuilt binary for the target platform. If it is set, Package is ignored.
	File string
	// Path is the binary's location in the image, such as /manager.
	Path string
}

// Source identifies the source code to build. Its version and revision are written to image labels.
type Source struct {
	// Dir is the module's root directory.
	Dir string
	// Version is the image version, such as v0.1.0. The manager reports it as its own version and uses
	// it as the tag of Aether's images. Revision is the Git commit.
	Version, Revision string
	// Repository is where the source code is published. GitHub links an image to the repository in its labels.
	Repository Repository
}

// NonRoot is the user for images that do not need root. Distroless images use the same IDs.
const NonRoot = "65532:65532"

// Platforms lists the platforms that the images of a release are built for.
var Platforms = []v1.Platform{{OS: "linux", Architecture: "amd64"}, {OS: "linux", Architecture: "arm64"}}

// epoch is the timestamp of everything in an image. It is fixed to make builds reproducible.
var epoch = time.Unix(0, 0).UTC()

// Build builds the image for one Linux platform. It runs the Go toolchain and includes the toolchain's
// output in errors.
func Build(ctx context.Context, spec Spec, source Source, platform v1.Platform) (v1.Image, error) {
	if len(spec.Binaries) == 0 {
		return nil, fmt.Errorf("image %s: no binary", spec.Name)
	}
	layer, err := buildLayer(ctx, spec.Binaries, source, platform)
	if err != nil {
		return nil, fmt.Errorf("image %s for %s: %w", spec.Name, platform, err)
	}
	img := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	img, err = mutate.ConfigFile(img, &v1.ConfigFile{
		// containerd ignores an image that has no OS and architecture.
		OS: platform.OS, Architecture: platform.Architecture,
		Created: v1.Time{Time: epoch},
		RootFS:  v1.RootFS{Type: "layers"},
		Config: v1.Config{
			Entrypoint: []string{spec.Binaries[0].Path},
			User:       spec.User,
			WorkingDir: "/",
			Labels:     labels(spec, source),
		},
	})
	if err != nil {
		return nil, fmt.Errorf("image %s for %s: %w", spec.Name, platform, err)
	}
	return mutate.Append(img, mutate.Addendum{
		Layer:   layer,
		History: v1.History{Created: v1.Time{Time: epoch}, CreatedBy: "make images", Comment: spec.Name},
	})
}

// labels returns the standard OCI labels, which SBOM tools read. See
// https://github.com/opencontainers/image-spec/blob/v1.1.1/annotations.md
func labels(spec Spec, source Source) map[string]string {
	const prefix = "org.opencontainers.image."
	all := map[string]string{
		prefix + "title":       spec.Name,
		prefix + "description": spec.Description,
		prefix + "source":      source.Repository.URL(),
		prefix + "licenses":    "Apache-2.0",
		prefix + "vendor":      "5-Spot",
		prefix + "version":     source.Version,
		prefix + "revision":    source.Revision,
	}
	maps.DeleteFunc(all, func(_, value string) bool { return value == "" })
	return all
}

func buildLayer(ctx context.Context, binaries []Binary, source Source, platform v1.Platform) (v1.Layer, error) {
	// /licenses is the conventional location for licence texts in an image.
	content, err := Archive(ctx, binaries, "licenses/", source, platform)
	if err != nil {
		return nil, err
	}
	return tarball.LayerFromOpener(func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(content)), nil
	}, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching) // The layer is read for its digest and again for each destination.
}

// Archive returns a reproducible tar archive of the binaries. The licences of the binaries that it
// compiles are added under the directory prefix given by folder.
func Archive(ctx context.Context, binaries []Binary, folder string, source Source, platform v1.Platform) ([]byte, error) {
	dir, err := os.MkdirTemp("", "image-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	var files []file
	var commands []string
	for i, b := range binaries {
		built := b.File
		if built == "" {
			built = filepath.Join(dir, fmt.Sprint(i))
			if err := compile(ctx, b, built, source, platform); err != nil {
				return nil, err
			}
			commands = append(commands, b.Package)
		}
		program, err := os.ReadFile(built)
		if err != nil {
			return nil, err
		}
		files = append(files, file{strings.TrimPrefix(b.Path, "/"), program, 0o755})
	}
	if commands != nil {
		texts, err := licences(ctx, source.Dir, platform, commands...)
		if err != nil {
			return nil, err
		}
		for _, text := range texts {
			text.Name = folder + text.Name
			files = append(files, text)
		}
	}
	return pack(files)
}

// file is an entry in a tar archive. Directory names end in a slash.
type file struct {
	Name string
	Data []byte
	Mode int64
}

// pack writes files to a tar archive, adding each parent directory before its contents.
func pack(files []file) ([]byte, error) {
	var packed bytes.Buffer
	archive := tar.NewWriter(&packed)
	add := func(f file) error {
		err := archive.WriteHeader(&tar.Header{Name: f.Name, Size: int64(len(f.Data)), Mode: f.Mode, ModTime: epoch, Format: tar.FormatPAX})
		if err == nil {
			_, err = archive.Write(f.Data)
		}
		return err
	}
	var err error
	folders := map[string]bool{}
	for _, f := range files {
		for i, char := range f.Name {
			if folder := f.Name[:i+1]; char == '/' && !folders[folder] {
				folders[folder] = true
				err = errors.Join(err, add(file{Name: folder, Mode: 0o755}))
			}
		}
		err = errors.Join(err, add(f))
	}
	err = errors.Join(err, archive.Close())
	return packed.Bytes(), err
}
