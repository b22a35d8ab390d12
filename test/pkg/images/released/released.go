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

// Package released builds earlier releases from this repository's Git history, for upgrade and
// rollback tests.
package released

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// Unpack creates dir and writes the sources of a release into it.
func Unpack(ctx context.Context, version, dir string) error {
	commit, err := commitOf(version)
	if err != nil {
		return err
	}
	root, err := binaries.Repository()
	if err != nil {
		return err
	}
	return unpack(ctx, root, commit, dir)
}

func unpack(ctx context.Context, repository, commit, dir string) error {
	if err := run(ctx, "git", "-C", repository, "cat-file", "-e", commit+"^{commit}"); err != nil {
		return fmt.Errorf("commit %.7s is not in the history of this checkout; run `git fetch --unshallow`: %w", commit, err)
	}
	archive := dir + ".tar"
	defer func() { _ = os.Remove(archive) }()
	err := os.MkdirAll(dir, 0o755)
	if err == nil {
		err = run(ctx, "git", "-C", repository, "archive", "--output="+archive, commit)
	}
	if err == nil {
		err = run(ctx, "tar", "-C", dir, "-xf", archive)
	}
	if err != nil {
		return fmt.Errorf("unpacking the release: %w", err)
	}
	return nil
}

func run(ctx context.Context, program string, args ...string) error {
	if text, err := exec.CommandContext(ctx, program, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", program, err, bytes.TrimSpace(text))
	}
	return nil
}

// Image is a container image of the latest release, with the path of an archive for `ctr images import`.
type Image struct {
	images.Built
	File string
}

// Images returns the images of the latest release by name. They never change, so they are built
// once from the directory sources and cached in bin/.
func Images(ctx context.Context, out io.Writer, sources string) (map[string]Image, error) {
	commit, err := commitOf(Latest)
	if err != nil {
		return nil, err
	}
	cache, err := cacheDir(commit, "linux")
	if err != nil {
		return nil, err
	}
	from := image.Source{Dir: sources, Version: Latest, Revision: commit}
	all := map[string]Image{}
	for _, spec := range image.Release() {
		// Nodes store images by file name, so the name includes the version.
		one := Image{File: filepath.Join(cache, spec.Name+"-"+Latest+".tar")}
		if one.Tag, err = name.NewTag(manifests.Registry + "/" + spec.Name + ":" + Latest); err != nil {
			return nil, fmt.Errorf("naming image %s: %w", spec.Name, err)
		}
		one.Image, err = tarball.ImageFromPath(one.File, &one.Tag)
		if errors.Is(err, os.ErrNotExist) {
			_, _ = fmt.Fprintf(out, "building %s (first run only; cached in %s)\n", one.Tag, cache)
			one.Image, err = build(ctx, spec, from, one)
		}
		if err != nil {
			return nil, fmt.Errorf("image %s: %w", one.Tag, err)
		}
		all[spec.Name] = one
	}
	return all, nil
}

// Manager returns the path of the manager binary of a release. It is built once and cached in bin/.
func Manager(ctx context.Context, out io.Writer, version string) (path string, err error) {
	commit, err := commitOf(version)
	if err != nil {
		return "", err
	}
	return ManagerOfCommit(ctx, out, commit)
}

// ManagerOfCommit is like [Manager] for any commit.
func ManagerOfCommit(ctx context.Context, out io.Writer, commit string) (path string, err error) {
	return program(ctx, out, binaries.Manager, commit)
}

// Plugin is like [Manager] for the kubectl plugin.
func Plugin(ctx context.Context, out io.Writer, version string) (path string, err error) {
	commit, err := commitOf(version)
	if err != nil {
		return "", err
	}
	return program(ctx, out, binaries.Plugin, commit)
}

func program(ctx context.Context, out io.Writer, binary binaries.Name, commit string) (path string, err error) {
	root, err := binaries.Repository()
	if err != nil {
		return "", err
	}
	cache, err := cacheDir(commit, runtime.GOOS)
	if err != nil {
		return "", err
	}
	return binaries.EnsureEarlierProgram(ctx, out, binary, cache, func(ctx context.Context, dir string) error { return unpack(ctx, root, commit, dir) })
}

// cacheDir returns the directory for the build results of a commit and an operating system.
func cacheDir(commit, system string) (string, error) {
	root, err := binaries.Repository()
	return filepath.Join(root, "bin", fmt.Sprintf("released-%.7s-%s-%s", commit, system, runtime.GOARCH)), err
}

func build(ctx context.Context, spec image.Spec, from image.Source, one Image) (v1.Image, error) {
	built, err := image.Build(ctx, spec, from, v1.Platform{OS: "linux", Architecture: runtime.GOARCH})
	if err != nil {
		return nil, err
	}
	return built, image.WriteTar(one.File, one.Tag, built)
}
