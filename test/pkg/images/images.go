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

// Package images builds container images for tests on real nodes, and can serve them from a local registry.
package images

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

const (
	// Host is the registry host in the names of test images. It does not resolve in DNS, so nodes must preload the
	// images or use a Registry as a mirror.
	Host = "5spot.test"
	// Pause is the Pod sandbox image.
	Pause = Host + "/pause:test"
	// Workload is the image of the HTTP server that test Pods run.
	Workload = Host + "/workload:test"
)

// Hosts lists the registry hosts of all images that tests use.
var Hosts = []string{Host, "ghcr.io", "registry.k8s.io"}

// Built is an image and its tag.
type Built struct {
	Tag   name.Tag
	Image v1.Image
}

// Build builds Pause, Workload and the named release images for this host's architecture. Release images get the
// tags that the manifests use.
func Build(ctx context.Context, released ...string) ([]Built, error) {
	var all []Built
	for _, spec := range image.Test() {
		built, err := build(ctx, spec, Host+"/"+spec.Name+":test")
		if err != nil {
			return nil, err
		}
		all = append(all, built)
	}
	for _, wanted := range released {
		built, err := buildRelease(ctx, wanted)
		if err != nil {
			return nil, err
		}
		all = append(all, built)
	}
	return all, nil
}

func buildRelease(ctx context.Context, wanted string) (Built, error) {
	specs := image.Release()
	i := slices.IndexFunc(specs, func(s image.Spec) bool { return s.Name == wanted })
	if i < 0 {
		return Built{}, fmt.Errorf("unknown image %s", wanted)
	}
	return build(ctx, specs[i], manifests.Registry+"/"+wanted+":"+release.DevelopmentTag)
}

// BuildClusterAPI packages the harness's binaries of Cluster API's core manager and kubeadm bootstrap provider as
// images with their upstream names.
func BuildClusterAPI(ctx context.Context, out io.Writer) ([]Built, error) {
	bin, err := binaries.Ensure(ctx, out, binaries.CAPICore, binaries.CAPIKubeadm)
	if err != nil {
		return nil, err
	}
	pins, err := binaries.ModuleDir()
	if err != nil {
		return nil, err
	}
	module, err := release.FindClusterAPI(ctx, pins)
	if err != nil {
		return nil, err
	}
	var all []Built
	for program, tag := range map[binaries.Name]string{
		binaries.CAPICore: module.Image(release.Core), binaries.CAPIKubeadm: module.Image(release.KubeadmBootstrap),
	} {
		built, err := build(ctx, image.Spec{
			Name:     string(program),
			Binaries: []image.Binary{{File: bin.Path(program), Path: "/manager"}},
			User:     image.NonRoot,
		}, tag)
		if err != nil {
			return nil, err
		}
		all = append(all, built)
	}
	return all, nil
}

func build(ctx context.Context, spec image.Spec, tag string) (Built, error) {
	root, err := binaries.Repository()
	if err != nil {
		return Built{}, err
	}
	built := Built{}
	if built.Tag, err = name.NewTag(tag); err != nil {
		return Built{}, fmt.Errorf("naming image %s: %w", spec.Name, err)
	}
	built.Image, err = image.Build(ctx, spec, image.Source{Dir: root, Version: built.Tag.TagStr()}, v1.Platform{OS: "linux", Architecture: runtime.GOARCH})
	return built, err
}

// Write saves images to dir as archives for `ctr images import`, and returns their paths.
func Write(dir string, built []Built) ([]string, error) {
	var files []string
	for _, b := range built {
		file := filepath.Join(dir, filepath.Base(b.Tag.RepositoryStr())+".tar")
		if err := image.WriteTar(file, b.Tag, b.Image); err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	return files, nil
}
