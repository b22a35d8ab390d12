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

package image

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// ParsePlatforms parses a comma-separated list of Linux platforms. It returns defaults if the list is empty.
func ParsePlatforms(list string, defaults []v1.Platform) ([]v1.Platform, error) {
	if list == "" {
		return defaults, nil
	}
	var platforms []v1.Platform
	for text := range strings.SplitSeq(list, ",") {
		p, err := v1.ParsePlatform(strings.TrimSpace(text))
		if err != nil {
			return nil, err
		}
		if p.OS != "linux" || p.Architecture == "" {
			return nil, fmt.Errorf("%q must have the form linux/ARCHITECTURE", text)
		}
		platforms = append(platforms, *p)
	}
	return platforms, nil
}

// Index combines the per-platform images into a multi-platform OCI image index.
func Index(images map[string]v1.Image, order []v1.Platform) v1.ImageIndex {
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	for i := range order {
		index = mutate.AppendManifests(index, mutate.IndexAddendum{
			Add:        images[order[i].String()],
			Descriptor: v1.Descriptor{Platform: &order[i]},
		})
	}
	return index
}

// WriteLayout replaces the contents of dir with an OCI image layout.
func WriteLayout(dir string, index v1.ImageIndex) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if _, err := layout.Write(dir, index); err != nil {
		return fmt.Errorf("writing the OCI layout %s: %w", dir, err)
	}
	return nil
}

// WriteTar atomically writes an image archive for `docker load` or `ctr images import`.
func WriteTar(file string, tag name.Tag, img v1.Image) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	part := file + ".part"
	err := tarball.WriteToFile(part, tag, img)
	if err == nil {
		err = os.Rename(part, file)
	}
	if err != nil {
		return fmt.Errorf("writing %s: %w", file, errors.Join(err, os.RemoveAll(part)))
	}
	return nil
}

// PushedFile is the name of the file in which `make images` lists the references that [Push] returned, one per line.
const PushedFile = "pushed.txt"

// Push uploads an index to the tag's registry with Docker's credentials, and returns the image
// reference with its tag and digest.
func Push(ctx context.Context, tag name.Tag, index v1.ImageIndex) (string, error) {
	if err := remote.WriteIndex(tag, index, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return "", fmt.Errorf("pushing %s: %w", tag, err)
	}
	digest, err := index.Digest()
	if err != nil {
		return "", err
	}
	return tag.String() + "@" + digest.String(), nil
}
