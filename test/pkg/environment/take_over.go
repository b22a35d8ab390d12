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

package environment

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/policyfiles"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// ErrNoMutatingPolicies means that the management cluster is too old for takeOver.
var ErrNoMutatingPolicies = errors.New("the management cluster has no MutatingAdmissionPolicies")

// TakeOverManifest returns the manifest of the admission policies for takeOver, in the API version that the management
// cluster serves.
func (e *Environment) TakeOverManifest() ([]byte, error) {
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}
	return e.TakeOverManifestIn(root)
}

// TakeOverManifestIn is like [Environment.TakeOverManifest], for the sources in a directory, such as those of a release.
func (e *Environment) TakeOverManifestIn(root string) ([]byte, error) {
	isBeta, err := HasBetaMutatingPolicies(e.Client)
	if err != nil {
		return nil, err
	}

	manifest, err := os.ReadFile(filepath.Join(root, policyfiles.TakeOverSource))
	if isBeta {
		manifest = policyfiles.ForBetaAPI(manifest)
	}
	return manifest, err
}

// HasBetaMutatingPolicies reports whether an API server serves mutating policies only as v1beta1.
func HasBetaMutatingPolicies(c client.Client) (bool, error) {
	mapping, err := c.RESTMapper().RESTMapping(schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "MutatingAdmissionPolicy"})
	if meta.IsNoMatchError(err) {
		return false, ErrNoMutatingPolicies
	}
	if err != nil {
		return false, err
	}
	return mapping.GroupVersionKind.Version != "v1", nil
}

// InstallTakeOverPolicy creates the policies for takeOver. They take effect a moment later.
func (e *Environment) InstallTakeOverPolicy(ctx context.Context) error {
	return e.forEachTakeOverObject(func(o client.Object) error { return client.IgnoreAlreadyExists(e.Client.Create(ctx, o)) })
}

// DeleteTakeOverPolicy undoes InstallTakeOverPolicy.
func (e *Environment) DeleteTakeOverPolicy(ctx context.Context) error {
	return e.forEachTakeOverObject(func(o client.Object) error { return client.IgnoreNotFound(e.Client.Delete(ctx, o)) })
}

func (e *Environment) forEachTakeOverObject(do func(client.Object) error) error {
	manifest, err := e.TakeOverManifest()
	if err != nil {
		return err
	}
	for document := range bytes.SplitSeq(manifest, []byte("\n---\n")) {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(document, o); err != nil {
			return fmt.Errorf("decoding %s: %w", policyfiles.TakeOverSource, err)
		}
		if err := do(o); err != nil {
			return fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}
