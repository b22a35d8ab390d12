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

// Package aether renders the objects that install Aether in a workload cluster. It starts from the
// embedded manifests, applies the fields of an AetherSpec, and then applies the spec's patches.
package aether

import (
	"crypto/sha256"
	"encoding/hex"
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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// cacheSize is the number of rendered specs that a Renderer keeps.
const cacheSize = 64

// kustomizeMu serializes all calls into kustomize, whose global state is not safe for concurrent use:
// https://github.com/kubernetes-sigs/kustomize/issues/4824
var kustomizeMu sync.Mutex

func init() {
	// Repeated "copy" operations in a JSON patch can grow an object exponentially. The library
	// offers this limit only as a package variable.
	jsonpatch.AccumulatedCopySizeLimit = 1 << 20
}

// Renderer turns an AetherSpec into the objects to apply to a workload cluster. It is safe for
// concurrent use.
type Renderer struct {
	// files holds the kustomize sources.
	files fs.FS
	// registry and tag locate the images that the AetherSpec does not override.
	registry, tag string
	// digests pins these images, by image name.
	digests map[string]string
	release string
	// cache holds recent results. Running kustomize is slow, and hundreds of Clusters may render
	// the same spec on every reconcile.
	cache *lru.Cache
	// unpatched returns the default objects, against which patch targets are validated.
	unpatched func() (resmap.ResMap, error)
}

// NewRenderer returns a Renderer for the kustomize sources in files, whose default images have the given registry and
// tag, and the digests of [Pins], which may be nil. releaseFor returns the identifier of that combination.
func NewRenderer(files fs.FS, releaseFor func(registry, tag string) string, registry, tag string, digests map[string]string) *Renderer {
	r := &Renderer{
		files:    files,
		registry: registry,
		tag:      tag,
		digests:  digests,
		cache:    lru.New(cacheSize),
	}
	// A new digest restarts Aether's Pods as a new registry does, so it must also change the identifier.
	r.release = releaseFor(registry+digests[names.Agent]+digests[names.Guard], tag)
	r.unpatched = sync.OnceValues(func() (resmap.ResMap, error) { return r.build(names.BaseDir, v1alpha1.AetherSpec{}) })
	return r
}

// Release returns an identifier for the manifests and default images that the Renderer uses.
func (r *Renderer) Release() string { return r.release }

// Install returns the objects that install Aether. Each object has a hash of its content in the
// annotation v1alpha1.SourceHashAnnotation. The objects are cached, so callers must not modify
// them. If a patch is invalid, the error identifies the patch.
func (r *Renderer) Install(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return r.renderCached(names.BaseDir, spec)
}

// Uninstall returns a variant of Aether's objects whose DaemonSet removes Aether's files from the nodes.
// An uninstall applies these objects first and deletes them afterwards. Callers must not modify them.
func (r *Renderer) Uninstall(spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	return r.renderCached(names.UninstallDir, spec)
}

type renderResult struct {
	objects []*unstructured.Unstructured
	err     error
}

// renderCached is like render, but reuses the result for the same input, even if that result is an error.
func (r *Renderer) renderCached(dir string, spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	spec.DeletionPolicy = "" // The policy does not affect the manifests, so keep it out of the cache key.
	key := codec.Encode([]any{dir, spec})

	kustomizeMu.Lock()
	defer kustomizeMu.Unlock()

	cached, ok := r.cache.Get(key)
	if ok {
		result := cached.(renderResult)
		return result.objects, result.err
	}

	objects, err := r.render(dir, spec)
	r.cache.Add(key, renderResult{objects, err})
	return objects, err
}

// render builds the kustomization in dir for a spec. It annotates each object with a hash of its content, which tells
// the controller when to apply the object again. The caller must hold kustomizeMu.
func (r *Renderer) render(dir string, spec v1alpha1.AetherSpec) ([]*unstructured.Unstructured, error) {
	if err := r.validatePatches(spec.Patches); err != nil {
		return nil, err
	}

	resources, err := r.build(dir, spec)
	if err != nil {
		return nil, r.findFailingPatch(dir, spec, err)
	}

	var objects []*unstructured.Unstructured
	for _, resource := range resources.Resources() {
		text, err := resource.MarshalJSON()
		if err != nil {
			return nil, err
		}
		object := &unstructured.Unstructured{}
		if err := object.UnmarshalJSON(text); err != nil {
			return nil, err
		}

		// A patch pasted from `kubectl get -o yaml` may include resourceVersion and uid. The API server
		// would treat them as preconditions and reject every write.
		object.SetResourceVersion("")
		object.SetUID("")

		hash := sha256.Sum256(text)
		annotations.AddAnnotations(object, map[string]string{v1alpha1.SourceHashAnnotation: hex.EncodeToString(hash[:8])})
		objects = append(objects, object)
	}
	return objects, nil
}

var patchesPath = field.NewPath("spec", "patches")

// validatePatches returns an error for the first patch that is unsafe to pass to kustomize, or whose
// target matches no object. kustomize would silently ignore a target that matches nothing.
func (r *Renderer) validatePatches(patches []v1alpha1.Patch) error {
	for i, p := range patches {
		if err := rejectAliases(p.Patch); err != nil {
			return field.Invalid(patchesPath.Index(i).Child("patch"), field.OmitValueType{}, err.Error())
		}

		target := p.Target
		if target == nil {
			continue // The patch itself names its object, and kustomize fails if that object does not exist.
		}

		defaults, err := r.unpatched()
		if err != nil {
			return err
		}
		found, err := defaults.Select(types.Selector{
			ResId: resid.ResId{
				Gvk:       resid.Gvk{Group: target.Group, Version: target.Version, Kind: target.Kind},
				Name:      target.Name,
				Namespace: target.Namespace,
			},
			LabelSelector:      target.LabelSelector,
			AnnotationSelector: target.AnnotationSelector,
		})
		if err != nil {
			return field.Invalid(patchesPath.Index(i).Child("target"), *target, err.Error())
		}
		if len(found) == 0 {
			return field.Invalid(patchesPath.Index(i).Child("target"), *target, "matches none of Aether's objects; correct the target or remove the patch")
		}
	}
	return nil
}

// rejectAliases returns an error if the patch contains a YAML alias. kustomize expands aliases, so a
// few nested ones could exhaust the memory of the manager, which all tenants share.
func rejectAliases(patch string) error {
	decoder := yaml.NewDecoder(strings.NewReader(patch))
	for {
		var document yaml.Node
		err := decoder.Decode(&document)
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case hasAlias(&document):
			return errors.New("YAML aliases are not allowed; replace each alias with its value")
		}
	}
}

func hasAlias(node *yaml.Node) bool {
	return node.Kind == yaml.AliasNode || slices.ContainsFunc(node.Content, hasAlias)
}

// findFailingPatch applies the patches one by one and returns an error that names the first one to
// fail. If none fails, it returns err.
func (r *Renderer) findFailingPatch(dir string, spec v1alpha1.AetherSpec, err error) error {
	for i := range spec.Patches {
		partial := spec
		partial.Patches = spec.Patches[:i+1]
		if _, err := r.build(dir, partial); err != nil {
			return field.Invalid(patchesPath.Index(i).Child("patch"), field.OmitValueType{}, stripQuotedInput(err))
		}
	}
	return err
}

// stripQuotedInput returns the text of a kustomize error without the configuration and patch that it
// quotes. The text ends up in Events, whose readers may not be allowed to see the patch.
func stripQuotedInput(err error) string {
	const quoted = "`: "
	text := err.Error()
	end := strings.LastIndex(text, quoted)
	if end >= 0 {
		text = text[end+len(quoted):]
	}
	text, _, _ = strings.Cut(text, " from [patch: ")
	return text
}

// requiredObjects lists the objects that a patch must not delete, rename or move. Objects that are no
// longer rendered are pruned, and a node that loses its agent cannot start new Pods.
var requiredObjects = []resid.ResId{
	resid.NewResId(resid.NewGvk("", "v1", "Namespace"), names.Namespace),
	resid.NewResIdWithNamespace(resid.NewGvk("apps", "v1", "DaemonSet"), names.Agent, names.Namespace),
}

// Directories of the in-memory kustomize layers. embeddedDir holds the embedded base manifests,
// fieldsDir applies the spec's fields to them, and names.BaseDir applies the spec's patches.
// The uninstall overlay builds on names.BaseDir, so it is applied last and no patch overrides it.
const (
	embeddedDir = "embedded"
	fieldsDir   = "chosen"
)

// build runs the equivalent of `kustomize build dir` in memory, with the spec's fields and then its patches applied.
func (r *Renderer) build(dir string, spec v1alpha1.AetherSpec) (resmap.ResMap, error) {
	files := filesys.MakeFsInMemory()
	copyToMemory := func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(r.files, name)
		if err != nil {
			return err
		}
		// Move the base aside. The patched layer takes its place, so that the uninstall overlay builds on that layer.
		if path.Dir(name) == names.BaseDir {
			name = path.Join(embeddedDir, path.Base(name))
		}
		return files.WriteFile(name, data)
	}
	if err := fs.WalkDir(r.files, ".", copyToMemory); err != nil {
		return nil, err
	}

	if err := writeLayer(files, fieldsDir, embeddedDir, r.fieldPatches(spec)); err != nil {
		return nil, err
	}
	if err := writeLayer(files, names.BaseDir, fieldsDir, spec.Patches); err != nil {
		return nil, err
	}

	resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, dir)
	if err != nil {
		return nil, err
	}

	for _, id := range requiredObjects {
		if _, err := resources.GetByCurrentId(id); err != nil {
			return nil, fmt.Errorf("must not delete, rename or move %s %s, because new Pods cannot start without it", id.Kind, id.Name)
		}
	}
	return resources, nil
}

// writeLayer writes a kustomization that applies patches to the one in baseDir.
func writeLayer(files filesys.FileSystem, name, baseDir string, patches []v1alpha1.Patch) error {
	layer := codec.Encode(jsonObject{"resources": []string{"../" + baseDir}, "patches": patches})
	return files.WriteFile(path.Join(name, "kustomization.yaml"), []byte(layer))
}
