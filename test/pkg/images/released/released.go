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

const (
	// Commit is the commit of the latest release.
	Commit = "3b89ce016c0ffa6fd6fb4c18b8167a276708cda3"
	// Version is the version that tests give to the latest release.
	Version = "v0.1.7"
	// FirstCommit is the commit of the first release. The manager migrates the Machines that it created.
	FirstCommit = "20a59b764f26f7cb750f274993b2a4441843e4ad"
	// SecondCommit is the commit of the last release without ScheduledPools and NodeGates.
	SecondCommit = "38af5ea27a387d09f9e2f31019200d6b5fc703f2"
	// ThirdCommit is the commit of the last release without settling and shutdown notices.
	ThirdCommit = "c888d9c197c4c95967ab4999e28cb02773f8a73c"
	// FourthCommit is the commit of the last release without Bookings and clusterSelector.
	FourthCommit = "03a4bd5a2dd78bec5bdf90607d97135edbc97aaf"
	// FifthCommit is the commit of the last release without takeOver and verdicts.
	FifthCommit = "85369df7ce6b8022079784de2d33c9890cce522c"
	// SixthCommit is the commit of the last release without failed windows and the manager's own drain.
	SixthCommit = "eba5bfe39ea08caceeaf4723c44d0c8a7fcb3490"
	// SeventhCommit is the commit of the last release in which every pause freezes the taints and cordons of Nodes.
	SeventhCommit = "73c5b825d3882642760a13c6c7b324f53beec108"
)

// Unpack creates dir and writes the sources of a released commit into it.
func Unpack(ctx context.Context, commit, dir string) error {
	root, err := binaries.Repository()
	if err != nil {
		return err
	}
	return unpack(ctx, root, commit, dir)
}

func unpack(ctx context.Context, repository, commit, dir string) error {
	if err := run(ctx, "git", "-C", repository, "cat-file", "-e", commit+"^{commit}"); err != nil {
		return fmt.Errorf("a release, commit %.7s, is not in the history of this checkout; run `git fetch --unshallow`: %w", commit, err)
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
	kept, err := cacheDir(Commit, "linux")
	if err != nil {
		return nil, err
	}
	all := map[string]Image{}
	for _, spec := range image.Release() {
		// Nodes store images by file name, so the name includes the version.
		one := Image{File: filepath.Join(kept, spec.Name+"-"+Version+".tar")}
		if one.Tag, err = name.NewTag(manifests.Registry + "/" + spec.Name + ":" + Version); err != nil {
			return nil, fmt.Errorf("naming image %s: %w", spec.Name, err)
		}
		one.Image, err = tarball.ImageFromPath(one.File, &one.Tag)
		if errors.Is(err, os.ErrNotExist) {
			_, _ = fmt.Fprintf(out, "building %s (first run only; cached in %s)\n", one.Tag, kept)
			one.Image, err = build(ctx, spec, sources, one)
		}
		if err != nil {
			return nil, fmt.Errorf("image %s: %w", one.Tag, err)
		}
		all[spec.Name] = one
	}
	return all, nil
}

// Manager returns the path of the manager binary of a released commit. It is built once and cached in bin/.
func Manager(ctx context.Context, out io.Writer, commit string) (path string, err error) {
	return program(ctx, out, binaries.Manager, commit)
}

// Plugin is like [Manager] for the kubectl plugin.
func Plugin(ctx context.Context, out io.Writer, commit string) (path string, err error) {
	return program(ctx, out, binaries.Plugin, commit)
}

func program(ctx context.Context, out io.Writer, binary binaries.Name, commit string) (path string, err error) {
	root, err := binaries.Repository()
	if err != nil {
		return "", err
	}
	kept, err := cacheDir(commit, runtime.GOOS)
	if err != nil {
		return "", err
	}
	return binaries.EnsureEarlierProgram(ctx, out, binary, kept, func(ctx context.Context, dir string) error { return unpack(ctx, root, commit, dir) })
}

// cacheDir returns the directory for the build results of a commit and an operating system.
func cacheDir(commit, system string) (string, error) {
	root, err := binaries.Repository()
	return filepath.Join(root, "bin", fmt.Sprintf("released-%.7s-%s-%s", commit, system, runtime.GOARCH)), err
}

func build(ctx context.Context, spec image.Spec, sources string, one Image) (v1.Image, error) {
	from := image.Source{Dir: sources, Version: Version, Revision: Commit}
	built, err := image.Build(ctx, spec, from, v1.Platform{OS: "linux", Architecture: runtime.GOARCH})
	if err != nil {
		return nil, err
	}
	return built, image.WriteTar(one.File, one.Tag, built)
}
