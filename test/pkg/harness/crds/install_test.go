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

package crds

import (
	"testing"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset/fake"
	"k8s.io/apimachinery/pkg/runtime"
	clienttesting "k8s.io/client-go/testing"
)

// This test covers only the failure. Every suite with an API server shows that CRDs can be installed, used at once and
// updated.
func TestInstallFailsFastOnCRDNameConflict(t *testing.T) {
	existing := &apiextensionsv1.CustomResourceDefinition{}
	existing.Status.Conditions = []apiextensionsv1.CustomResourceDefinitionCondition{{Type: apiextensionsv1.NamesAccepted, Status: apiextensionsv1.ConditionFalse}}
	client := &fake.Clientset{}
	client.AddReactor("get", "*", func(clienttesting.Action) (bool, runtime.Object, error) { return true, existing, nil })
	NewWithT(t).Expect(waitUntilUsable(t.Context(), client, existing)).To(MatchError(errNamesNotAccepted))
}
