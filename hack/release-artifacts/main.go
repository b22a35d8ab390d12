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

// Command release-artifacts writes the release files: the manifests for clusterctl and the kubectl plugin. With
// --repository, it adds the manifests to a local clusterctl repository instead. With --pushed-images, it writes
// everything that a GitHub release needs.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"al.essio.dev/pkg/shellescape"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

const installHelp = `Added version %s to %s.

To install it on a management cluster that already runs Cluster API:

  clusterctl init --addon 5spot --config %s

To install it on a new cluster, together with Cluster API:

  clusterctl init --addon 5spot --config %s
`

func main() {
	o := release.Options{Root: "."}
	flag.StringVar(&o.Version, "version", release.NextVersion, "Release version; metadata.yaml must list its release series")
	flag.StringVar(&o.Registry, "registry", manifests.Registry, "Registry and path of the manager image")
	flag.StringVar(&o.Tag, "tag", release.DevelopmentTag, "Tag of the manager image")
	out := flag.String("out", "bin/release", "Output directory; its contents are replaced")
	repository := flag.String("repository", "", "Add the release to the clusterctl repository in this directory instead of writing to --out")
	withPlugin := flag.Bool("plugin", true, "Also write the kubectl plugin for all platforms to --out")
	platforms := flag.String("platforms", "", "Comma-separated list of Linux platforms to build for, instead of all platforms")
	flag.Var(&o.Repository, "github-repository", "GitHub repository that publishes the release, as OWNER/NAME")
	check := flag.Bool("check", false, "Only check that the version can be published")
	pushed := flag.String("pushed-images", "", "Write a release for publication, with the digests of the images that were pushed from this directory")
	include := flag.String("include", "", "File that --pushed-images adds to the release")
	flag.Parse()

	ctx := context.Background()
	var err error
	switch {
	case *check:
		err = release.Check(ctx, o)
	case *pushed != "":
		err = writePublication(ctx, *out, *pushed, *include, *platforms, o)
	case *repository != "":
		err = addToRepository(ctx, *repository, o)
	default:
		err = writeRelease(ctx, *out, *withPlugin, *platforms, o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "release-artifacts:", err)
		os.Exit(1)
	}
}

func addToRepository(ctx context.Context, repository string, o release.Options) error {
	config, err := release.WriteRepository(ctx, repository, o)
	if err != nil {
		return err
	}
	addonConfig := filepath.Join(filepath.Dir(config), release.AddonConfigFile)
	fmt.Printf(installHelp, o.Version, repository, shellescape.Quote(addonConfig), shellescape.Quote(config))
	return nil
}

func writeRelease(ctx context.Context, out string, withPlugin bool, platformList string, o release.Options) error {
	platforms, err := image.ParsePlatforms(platformList, release.PluginPlatforms)
	if err != nil {
		return fmt.Errorf("--platforms: %w", err)
	}
	if err := release.Write(out, o); err != nil {
		return err
	}
	fmt.Printf("Wrote the manifests of release %s to %s\n", o.Version, out)
	if !withPlugin {
		return nil
	}
	if err := release.WritePlugin(ctx, os.Stdout, out, o, platforms...); err != nil {
		return err
	}
	fmt.Printf("Wrote release %s to %s\n", o.Version, out)
	return nil
}

func writePublication(ctx context.Context, out, images, include, platformList string, o release.Options) error {
	platforms, err := image.ParsePlatforms(platformList, image.Platforms)
	if err != nil {
		return fmt.Errorf("--platforms: %w", err)
	}
	o.Digests, err = release.ReadDigests(images, o)
	if err != nil {
		return err
	}
	if err := writeRelease(ctx, out, true, platformList, o); err != nil {
		return err
	}
	if err := release.WriteSBOMs(ctx, os.Stdout, out, o, platforms); err != nil {
		return err
	}
	return release.Complete(out, o, include)
}
