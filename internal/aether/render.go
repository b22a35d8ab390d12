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

// Package aether renders what an AetherSpec puts into a workload cluster: the embedded
// manifests, with the fields of the spec, and then with its patches.
package aether

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/lru"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/kustomize/kyaml/resid"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Install renders what is to be in the workload cluster. Each object has a hash of itself
// in the annotation v1alpha1.SourceHashAnnotation. The objects are shared: they must not
// be changed. An error is the fault of a patch, which it names.
func Install(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return renderCached(manifests.Base, spec)
}

// Uninstall renders what takes the place of Install before everything is deleted.
func Uninstall(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return renderCached(manifests.Uninstall, spec)
}

var (
	// rendered keeps what was rendered last: an AetherAddon gives the same spec to hundreds
	// of Clusters, each of which asks again with every event, and kustomize takes its time.
	rendered = lru.New(64)
	// kustomize has globals that two must not use at once:
	// https://github.com/kubernetes-sigs/kustomize/issues/4824
	kustomizeMu sync.Mutex
)

func init() {
	// Of the operations of JSON patches copies alone can grow without bounds.
	jsonpatch.AccumulatedCopySizeLimit = 1 << 20
}

type renderResult struct {
	objects []*unstructured.Unstructured
	err     error
}

func renderCached(dir string, spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	spec.DeletionPolicy = "" // It is no part of the manifests.
	key, err := json.Marshal([]any{dir, spec})
	if err != nil {
		return nil, err
	}
	kustomizeMu.Lock()
	defer kustomizeMu.Unlock()
	if known, ok := rendered.Get(string(key)); ok {
		r := known.(renderResult)
		return r.objects, r.err
	}
	objects, err := render(dir, spec)
	rendered.Add(string(key), renderResult{objects, err})
	return objects, err
}

func render(dir string, spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	if err := validatePatches(spec.Patches); err != nil {
		return nil, err
	}
	resources, err := build(dir, spec)
	if err != nil {
		return nil, findFailingPatch(dir, spec, err)
	}
	var objects []*unstructured.Unstructured
	for _, r := range resources.Resources() {
		text, err := r.MarshalJSON()
		if err != nil {
			return nil, err
		}
		object := &unstructured.Unstructured{}
		if err := object.UnmarshalJSON(text); err != nil {
			return nil, err
		}
		// They come with what is pasted from `kubectl get -o yaml`, and would have every write
		// refused as one to another state of the object.
		object.SetResourceVersion("")
		object.SetUID("")
		hash := sha256.Sum256(text)
		annotations.AddAnnotations(object, map[string]string{v1alpha1.SourceHashAnnotation: hex.EncodeToString(hash[:8])})
		objects = append(objects, object)
	}
	return objects, nil
}

var patchesPath = field.NewPath("spec", "patches")

// base is what patches select from.
var base = sync.OnceValues(func() (resmap.ResMap, error) { return build(manifests.Base, v1alpha1.AetherSpec{}) })

// check finds the first patch that kustomize should not see: one that is harmful, or that
// would change nothing, since there is nothing that it selects, and be left out.
func validatePatches(patches []v1alpha1.Patch) error {
	for i, p := range patches {
		if err := rejectAliases(p.Patch); err != nil {
			return field.Invalid(patchesPath.Index(i).Child("patch"), field.OmitValueType{}, err.Error())
		}
		target := p.Target
		if target == nil {
			continue
		}
		installed, err := base()
		if err != nil {
			return err
		}
		found, err := installed.Select(types.Selector{
			ResId:         resid.ResId{Gvk: resid.Gvk{Group: target.Group, Version: target.Version, Kind: target.Kind}, Name: target.Name, Namespace: target.Namespace},
			LabelSelector: target.LabelSelector, AnnotationSelector: target.AnnotationSelector,
		})
		if err != nil {
			return field.Invalid(patchesPath.Index(i).Child("target"), *target, err.Error())
		}
		if len(found) == 0 {
			return field.Invalid(patchesPath.Index(i).Child("target"), *target, "selects nothing that is installed: correct it, or remove the patch")
		}
	}
	return nil
}

// bounded refuses aliases: kustomize writes them out, and a few lines of them fill any memory,
// which here is that of the manager of everybody's clusters.
func rejectAliases(patch string) error {
	for decoder := yaml.NewDecoder(strings.NewReader(patch)); ; {
		var document yaml.Node
		switch err := decoder.Decode(&document); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case hasAlias(&document):
			return errors.New("has YAML aliases: write out what they stand for")
		}
	}
}

func hasAlias(node *yaml.Node) bool {
	return node.Kind == yaml.AliasNode || slices.ContainsFunc(node.Content, hasAlias)
}

// blame finds the patch that an error comes from.
func findFailingPatch(dir string, spec v1alpha1.AetherSpec, err error) error {
	for i := range spec.Patches {
		partial := spec
		partial.Patches = spec.Patches[:i+1]
		if _, err := build(dir, partial); err != nil {
			return field.Invalid(patchesPath.Index(i).Child("patch"), field.OmitValueType{}, stripQuotedInput(err))
		}
	}
	return err
}

// cause is what kustomize says after it has quoted its own configuration, and before it quotes
// the patch: Events are read by others than those for whom that is.
func stripQuotedInput(err error) string {
	const quoted = "`: "
	text := err.Error()
	if end := strings.LastIndex(text, quoted); end >= 0 {
		text = text[end+len(quoted):]
	}
	text, _, _ = strings.Cut(text, " from [patch: ")
	return text
}

// lasting are the objects that no patch may drop, rename or move. What is not rendered any
// more is deleted, and without its agent a node has no network for new Pods.
var requiredObjects = []resid.ResId{
	resid.NewResId(resid.NewGvk("", "v1", "Namespace"), agent.Namespace),
	resid.NewResIdWithNamespace(resid.NewGvk("apps", "v1", "DaemonSet"), agent.Name, agent.Namespace),
}

// The folders that kustomize sees. What stands in the program as the base is below two
// layers here, the upper of which bears its name: so the manifests that uninstall, which
// build on the base, build on all of it, and have the last word.
const (
	embeddedDir = "embedded"
	fieldsDir   = "chosen"
)

// build is `kustomize build` of a folder.
func build(dir string, spec v1alpha1.AetherSpec) (resmap.ResMap, error) {
	files := filesys.MakeFsInMemory()
	if err := fs.WalkDir(manifests.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := manifests.Files.ReadFile(name)
		if err != nil {
			return err
		}
		if path.Dir(name) == manifests.Base {
			name = path.Join(embeddedDir, path.Base(name))
		}
		return files.WriteFile(name, data)
	}); err != nil {
		return nil, err
	}
	if err := writeLayer(files, fieldsDir, embeddedDir, fieldPatches(spec)); err != nil {
		return nil, err
	}
	if err := writeLayer(files, manifests.Base, fieldsDir, spec.Patches); err != nil {
		return nil, err
	}
	resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, dir)
	if err != nil {
		return nil, err
	}
	for _, id := range requiredObjects {
		if _, err := resources.GetByCurrentId(id); err != nil {
			return nil, fmt.Errorf("takes away %s %s, without which nodes that have Aether start no Pod", id.Kind, id.Name)
		}
	}
	return resources, nil
}

// writeLayer writes a kustomization that patches another.
func writeLayer(files filesys.FileSystem, name, baseDir string, patches []v1alpha1.Patch) error {
	layer, err := json.Marshal(map[string]any{"resources": []string{"../" + baseDir}, "patches": patches})
	if err != nil {
		return fmt.Errorf("writing a kustomization: %w", err)
	}
	return files.WriteFile(path.Join(name, "kustomization.yaml"), layer)
}
