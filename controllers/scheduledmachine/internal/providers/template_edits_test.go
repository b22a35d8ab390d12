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
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWasEditedIgnoresUpgradesRestoresAndMoves(t *testing.T) {
	template := func(apiVersion, uid string, generation int64, content string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion, "metadata": map[string]any{"uid": uid, "generation": generation}, "spec": map[string]any{"template": content},
		}}
	}
	owner := func(uid types.UID) *v1alpha1.ScheduledMachine {
		return &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{UID: uid}}
	}
	cloned := originOf(owner("first"), template("v1", "a", 3, "old"))
	for name, row := range map[string]struct {
		owner    types.UID
		template *unstructured.Unstructured
		want     bool
	}{
		"unchanged":                   {"first", template("v1", "a", 3, "old"), false},
		"edited in place":             {"first", template("v1", "a", 4, "new"), true},
		"edited and reverted":         {"first", template("v1", "a", 5, "old"), false},
		"recreated with a correction": {"first", template("v1", "b", 1, "new"), true},
		"restored alone":              {"first", template("v1", "b", 1, "old"), false},
		"its CRD has a new default":   {"first", template("v1", "a", 3, "new"), false},
		"converted":                   {"first", template("v2", "a", 4, "new"), false},
		"moved":                       {"second", template("v1", "b", 1, "old"), false},
		"moved to a newer provider":   {"second", template("v1", "b", 1, "new"), false},
		"moved, and then edited":      {"second", template("v1", "b", 2, "new"), true},
	} {
		NewWithT(t).Expect(cloned.wasEdited(owner(row.owner), row.template)).To(Equal(row.want), name)
	}
}

func TestEditedTemplateIgnoresTheCloneOfAnEarlierRelease(t *testing.T) {
	source, clone := newSource(Infrastructure, nil, &v1alpha1.TemplateReference{Name: "t"}), &unstructured.Unstructured{}
	clone.SetAnnotations(map[string]string{v1alpha1.SourceHashAnnotation: source.Hash.String()})
	NewWithT(t).Expect(Client{}.EditedTemplate(t.Context(), &v1alpha1.ScheduledMachine{}, source, clone)).To(BeEmpty())
}
