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
// --repository, it adds the manifests to a local clusterctl repository instead.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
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
	flag.Parse()

	var err error
	if *repository != "" {
		err = addToRepository(context.Background(), *repository, o)
	} else {
		err = writeRelease(context.Background(), *out, *withPlugin, o)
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
	fmt.Printf(installHelp, o.Version, repository, filepath.Join(filepath.Dir(config), release.AddonConfigFile), config)
	return nil
}

func writeRelease(ctx context.Context, out string, withPlugin bool, o release.Options) error {
	if err := release.Write(out, o); err != nil {
		return err
	}
	fmt.Printf("Wrote the manifests of release %s to %s\n", o.Version, out)
	if !withPlugin {
		return nil
	}
	if err := release.WritePlugin(ctx, os.Stdout, out, o, release.PluginPlatforms...); err != nil {
		return err
	}
	fmt.Printf("Wrote release %s to %s\n", o.Version, out)
	return nil
}
