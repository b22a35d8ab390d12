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
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/mod/semver"
	"sigs.k8s.io/kustomize/api/resmap"
)

// ClusterAPI is Cluster API's Go module, which contains the manifests of its core and kubeadm providers.
type ClusterAPI struct {
	// Dir is the module's directory in the module cache.
	Dir string
	// Version is the module version, such as v1.14.2.
	Version string
}

// FindClusterAPI returns the Cluster API module that is required by the go.mod in the given directory.
func FindClusterAPI(ctx context.Context, module string) (ClusterAPI, error) {
	return Core.Find(ctx, module)
}

// Find is like FindClusterAPI, for the module that contains the provider.
func (p Provider) Find(ctx context.Context, module string) (ClusterAPI, error) {
	version, dir, err := FindModule(ctx, module, "sigs.k8s.io/cluster-api"+p.submodule)
	return ClusterAPI{Dir: dir, Version: version}, err
}

// FindModule returns the version and the directory of a dependency of the Go module in the given directory. It
// downloads the dependency if the module cache does not have it.
func FindModule(ctx context.Context, module, path string) (version, dir string, err error) {
	for range 2 {
		output, err := runGo(ctx, module, "list", "-m", "-f", "{{.Version}} {{.Dir}}", path)
		if err != nil {
			return "", "", fmt.Errorf("finding the Go module %s: %w", path, err)
		}
		if version, dir, _ = strings.Cut(strings.TrimSpace(output), " "); dir != "" {
			return version, dir, nil
		}
		if _, err := runGo(ctx, module, "mod", "download", path); err != nil {
			return "", "", fmt.Errorf("downloading the Go module %s: %w", path, err)
		}
	}
	return "", "", fmt.Errorf("the Go module %s is missing from the module cache after the download; check that %s/go.sum lists it", path, module)
}

func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	output, err := cmd.Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		err = fmt.Errorf("%w: %s", err, exit.Stderr)
	}
	return string(output), err
}

// Render runs kustomize on a provider's manifests.
func (c ClusterAPI) Render(p Provider) (resmap.ResMap, error) {
	config := p.config
	if semver.Compare(c.Version, "v1.14.0") < 0 { // Earlier versions have the core provider in the module's root.
		config = strings.TrimPrefix(config, "core/")
	}
	return render(filepath.Join(c.Dir, filepath.FromSlash(config)))
}

// Image returns the name of a provider's published container image.
func (c ClusterAPI) Image(p Provider) string {
	return fmt.Sprintf("registry.k8s.io/cluster-api/%s:%s", p.image, c.Version)
}

// Provider describes a provider that is part of the Cluster API repository.
type Provider struct {
	name, kind string
	// label is the name of the provider's directory in a clusterctl repository.
	label      string
	components string
	config     string
	image      string
	submodule  string
}

// Core is the core provider.
var Core = upstream[0]

// KubeadmBootstrap is the kubeadm bootstrap provider.
var KubeadmBootstrap = upstream[1]

// KubeadmControlPlane is the kubeadm control plane provider.
var KubeadmControlPlane = upstream[2]

// Dev is the infrastructure provider for development, which has an in-memory backend.
var Dev = Provider{submodule: "/test", config: "infrastructure/docker/config/default"}

// upstream lists the providers that `clusterctl init` installs by default, starting with the core provider.
var upstream = []Provider{{
	name: "cluster-api", kind: "CoreProvider", label: "cluster-api",
	components: "core-components.yaml", config: "core/config/default", image: "cluster-api-controller",
}, {
	name: "kubeadm", kind: "BootstrapProvider", label: "bootstrap-kubeadm",
	components: "bootstrap-components.yaml", config: "bootstrap/kubeadm/config/default", image: "kubeadm-bootstrap-controller",
}, {
	name: "kubeadm", kind: "ControlPlaneProvider", label: "control-plane-kubeadm",
	components: "control-plane-components.yaml", config: "controlplane/kubeadm/config/default", image: "kubeadm-control-plane-controller",
}}
