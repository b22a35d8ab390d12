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

// Package release writes this provider's release files and a local clusterctl repository that contains them.
package release

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/container"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/policyfiles"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

const (
	// NextVersion is the version of unreleased builds. It must match clusterctl-settings.json, which Cluster API's
	// development tools read. The next release must sort above it, or clusterctl would not offer that upgrade.
	NextVersion = "v0.1.99"
	// DevelopmentTag is the tag of images that were not released.
	DevelopmentTag = version.Unreleased

	// ComponentsFile is the name of the manifest that clusterctl installs.
	ComponentsFile = "addon-components.yaml"
	// InstallFile is the name of the manifest for kubectl, kustomize and GitOps tools. It has no variables.
	InstallFile = "install.yaml"
	// PoliciesFile is the name of the manifest with the retained copies of the authorization policies.
	PoliciesFile = "authorization-policies.yaml"
	// TakeOverFile is the name of the manifest with the policies that takeOver needs.
	TakeOverFile = ownership.PolicyFile
	// TakeOverBetaFile has the same policies for Kubernetes 1.34 and 1.35.
	TakeOverBetaFile = "take-over-policy-v1beta1.yaml"
	// metadataFile maps each release series to the Cluster API contract that it implements.
	metadataFile = "metadata.yaml"
	// ImageName is the name of the manager image that hack/pkg/image builds.
	ImageName = "cluster-api-addon-provider-5spot"
)

// Options describes a release.
type Options struct {
	// Root is the root directory of the checkout.
	Root string
	// Version is the release version, such as v0.1.0.
	Version string
	// Registry and Tag identify the manager image.
	Registry, Tag string
	// Digests pins the images in the manifests, by image name. Without it, the manifests use only the tag.
	Digests map[string]string
	// Repository is where the release is published.
	Repository image.Repository
}

// reference returns the full name of one of the release's images.
func (o Options) reference(name string) string {
	return container.Image{Repository: o.Registry, Name: name, Tag: o.Tag, Digest: o.Digests[name]}.String()
}

// downloadURL returns the address of a release file.
func (o Options) downloadURL(file string) string {
	return fmt.Sprintf("%s/releases/download/%s/%s", o.Repository.URL(), o.Version, file)
}

// sourceURL returns the address of a file in the released commit.
func (o Options) sourceURL(path string) string {
	return fmt.Sprintf("%s/blob/%s/%s", o.Repository.URL(), o.Version, path)
}

// Write replaces the contents of dir with the release files.
func Write(dir string, o Options) error {
	files, err := Files(o)
	if err != nil {
		return err
	}
	return replaceDir(dir, files)
}

// Files returns the release files by name: the manifests, the metadata and the cluster templates.
func Files(o Options) (map[string][]byte, error) {
	metadata, err := readMetadata(o)
	if err != nil {
		return nil, err
	}
	components, err := Components(o)
	if err != nil {
		return nil, err
	}
	install, err := withDefaults(components)
	if err != nil {
		return nil, err
	}
	retained, err := retainedPolicies()
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{ComponentsFile: components, InstallFile: install, PoliciesFile: retained, metadataFile: metadata}
	takeOver, err := os.ReadFile(filepath.Join(o.Root, policyfiles.TakeOverSource))
	switch {
	case err == nil:
		files[TakeOverFile] = takeOver
		files[TakeOverBetaFile] = policyfiles.ForBetaAPI(takeOver)
	case !errors.Is(err, os.ErrNotExist): // The upgrade tests also build releases that have no takeOver.
		return nil, fmt.Errorf("reading the policies for takeOver: %w", err)
	}
	for _, pattern := range []string{"cluster-template*.yaml", "clusterclass-*.yaml"} {
		templates, err := filepath.Glob(filepath.Join(o.Root, "templates", pattern))
		if err != nil {
			return nil, err
		}
		for _, template := range templates {
			if files[filepath.Base(template)], err = os.ReadFile(template); err != nil {
				return nil, fmt.Errorf("reading a template: %w", err)
			}
		}
	}
	return files, nil
}

// replaceDir recreates dir so that it contains only the given files.
func replaceDir(dir string, files map[string][]byte) error {
	if err := os.RemoveAll(dir); err != nil {
		return fmt.Errorf("writing %s: %w", dir, err)
	}
	return addFiles(dir, files)
}

// addFiles writes the given files to dir, which it creates if necessary.
func addFiles(dir string, files map[string][]byte) error {
	err := os.MkdirAll(dir, 0o755)
	for name, data := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), data, 0o644))
	}
	if err != nil {
		return fmt.Errorf("writing %s: %w", dir, err)
	}
	return nil
}

// readMetadata returns metadata.yaml without later release series. It fails if the file has no series for the
// version, because clusterctl could not install such a release.
func readMetadata(o Options) ([]byte, error) {
	released, err := utilversion.ParseSemantic(o.Version)
	if err != nil {
		return nil, fmt.Errorf("version %q is not a semantic version such as v0.1.0: %w", o.Version, err)
	}
	data, err := os.ReadFile(filepath.Join(o.Root, metadataFile))
	if err != nil {
		return nil, fmt.Errorf("reading the metadata: %w", err)
	}
	var known clusterctlv1.Metadata
	if err := yaml.UnmarshalStrict(data, &known); err != nil {
		return nil, fmt.Errorf("reading %s: %w", metadataFile, err)
	}
	if known.GetReleaseSeriesForVersion(released) == nil {
		return nil, fmt.Errorf("%s has no release series for %s: add major %d, minor %d, and its Cluster API contract",
			metadataFile, o.Version, released.Major(), released.Minor())
	}
	// clusterctl resolves "latest" within the newest series, and fails if that series has no release yet.
	known.ReleaseSeries = slices.DeleteFunc(known.ReleaseSeries, func(series clusterctlv1.ReleaseSeries) bool {
		return utilversion.MajorMinor(uint(series.Major), uint(series.Minor)).GreaterThan(utilversion.MajorMinor(released.Major(), released.Minor()))
	})
	return yaml.Marshal(known)
}
