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

// Command images builds the project's container images without a container engine. It writes an OCI layout per
// image and a tar archive per platform, and pushes the images if --push is set. `make images` runs it.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

type options struct {
	out, registry, tag, platforms string
	repository                    image.Repository
	test                          bool
}

func main() {
	var o options
	flag.StringVar(&o.out, "out", "bin/images", "output directory; NAME/ is an OCI layout, and NAME-ARCH.tar is an archive for docker load or ctr images import")
	flag.StringVar(&o.registry, "registry", manifests.Registry, "registry and path prefix of the image names")
	flag.StringVar(&o.tag, "tag", version.Unreleased, "image tag; if it is a version, it is also recorded in the image labels")
	flag.StringVar(&o.platforms, "platforms", "", "comma-separated list of platforms to build for (default linux/amd64,linux/arm64)")
	flag.Var(&o.repository, "github-repository", "GitHub repository that the image labels link to, as OWNER/NAME")
	flag.BoolVar(&o.test, "test", false, "also build the test images")
	push := flag.Bool("push", false, "push the images to the registry, using Docker's credentials")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	err := run(ctx, o, *push)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "images:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options, push bool) error {
	platforms, err := image.ParsePlatforms(o.platforms, image.Platforms)
	if err != nil {
		return fmt.Errorf("--platforms: %w", err)
	}
	// Remove the list of images from an earlier push, so that it is not taken for the result of this build.
	list := filepath.Join(o.out, image.PushedFile)
	if err := os.RemoveAll(list); err != nil {
		return err
	}
	specs := image.Release()
	if o.test {
		specs = append(specs, image.Test()...)
	}
	source := image.Source{Dir: ".", Version: o.tag, Revision: revision(ctx), Repository: o.repository}
	var pushed strings.Builder
	for _, spec := range specs {
		tag, err := name.NewTag(o.registry+"/"+spec.Name+":"+o.tag, name.StrictValidation)
		if err != nil {
			return fmt.Errorf("invalid --registry or --tag: %w", err)
		}
		index, err := makeImage(ctx, o.out, spec, source, tag, platforms)
		if err != nil {
			return err
		}
		if !push {
			continue
		}
		reference, err := image.Push(ctx, tag, index)
		if err != nil {
			return err
		}
		fmt.Println("pushed", reference)
		fmt.Fprintln(&pushed, reference)
	}
	if !push {
		return nil
	}
	return os.WriteFile(list, []byte(pushed.String()), 0o644)
}

// makeImage builds and writes one image for all platforms.
func makeImage(ctx context.Context, out string, spec image.Spec, source image.Source, tag name.Tag, platforms []v1.Platform) (v1.ImageIndex, error) {
	images := map[string]v1.Image{}
	for _, platform := range platforms {
		began := time.Now()
		fmt.Printf("building %s for %s\n", spec.Name, platform)
		img, err := image.Build(ctx, spec, source, platform)
		if err != nil {
			return nil, err
		}
		images[platform.String()] = img
		file := filepath.Join(out, fmt.Sprintf("%s-%s.tar", spec.Name, platform.Architecture))
		if err := image.WriteTar(file, tag, img); err != nil {
			return nil, err
		}
		digest, err := img.Digest()
		if err != nil {
			return nil, err
		}
		fmt.Printf("built %s in %s: %s\n", file, time.Since(began).Round(time.Second), digest)
	}
	index := image.Index(images, platforms)
	layout := filepath.Join(out, spec.Name)
	if err := image.WriteLayout(layout, index); err != nil {
		return nil, err
	}
	digest, err := index.Digest()
	if err != nil {
		return nil, err
	}
	fmt.Printf("wrote %s: %s\n", layout, digest)
	return index, nil
}

// revision returns the current commit, or "" outside a Git checkout.
func revision(ctx context.Context) string {
	out, _ := exec.CommandContext(ctx, "git", "rev-parse", "--verify", "HEAD").Output()
	return strings.TrimSpace(string(out))
}
