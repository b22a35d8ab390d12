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

package providers

import (
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// templateAnnotation holds the origin of a cloned object. It is separate from the source hash, because earlier releases
// replace a Machine without a host if that hash differs from their own.
const templateAnnotation = "5spot.finos.org/source-template"

// origin is the state of a template when a ScheduledMachine cloned it.
type origin struct {
	Owner      types.UID `json:"owner"`
	APIVersion string    `json:"apiVersion"`
	Version    string    `json:"version"`
	Hash       string    `json:"hash"`
}

func originOf(sm *v1alpha1.ScheduledMachine, template *unstructured.Unstructured) origin {
	content, _, _ := unstructured.NestedFieldNoCopy(template.Object, "spec", "template")
	return origin{Owner: sm.UID, APIVersion: template.GetAPIVersion(), Version: TemplateVersion(template), Hash: HashJSON(content)}
}

// TemplateVersion returns a value that changes if a template is edited or recreated. It is empty if template is nil.
func TemplateVersion(template *unstructured.Unstructured) string {
	if template == nil {
		return ""
	}
	return fmt.Sprintf("%s/%d", template.GetUID(), template.GetGeneration())
}

// RecordTemplate stores the state of a template on its clone.
func RecordTemplate(sm *v1alpha1.ScheduledMachine, clone, template *unstructured.Unstructured) {
	annotations.AddAnnotations(clone, map[string]string{templateAnnotation: codec.Encode(originOf(sm, template))})
}

// EditedTemplate returns the [TemplateVersion] of a source's template if that has been edited since it was cloned. In
// doubt it returns "", for example for the clone of an earlier release.
func (r Client) EditedTemplate(ctx context.Context, sm *v1alpha1.ScheduledMachine, c Source, clone *unstructured.Unstructured) (string, error) {
	isCloneOfTemplate := c.Template != nil && HashOf(clone).Spec == c.Hash.Spec
	if !isCloneOfTemplate {
		return "", nil
	}

	var cloned origin
	if err := json.Unmarshal([]byte(clone.GetAnnotations()[templateAnnotation]), &cloned); err != nil {
		return "", nil
	}

	template, err := r.readTemplate(ctx, c.Template, sm.Namespace)
	if err != nil || !cloned.wasEdited(sm, template) {
		return "", err
	}
	return TemplateVersion(template), nil
}

// wasEdited requires both a write and new content, because another version of the provider can convert a template or add defaults to it.
func (cloned origin) wasEdited(sm *v1alpha1.ScheduledMachine, template *unstructured.Unstructured) bool {
	wasOnlyRestored := sm.UID != cloned.Owner && template.GetGeneration() == 1
	wasWritten := TemplateVersion(template) != cloned.Version && !wasOnlyRestored
	hasComparableWrite := wasWritten && template.GetAPIVersion() == cloned.APIVersion
	return hasComparableWrite && originOf(sm, template).Hash != cloned.Hash
}
