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

package expectations

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DeleteCRD reads a CRD into crd, deletes it and waits until it is gone. It changes an annotation every second to make
// the API server retry its cleanup. The first cleanup can fail for a CRD that was never served, and the next one could
// otherwise be minutes later.
func DeleteCRD(ctx context.Context, c client.Client, crd *apiextensionsv1.CustomResourceDefinition) {
	GinkgoHelper()
	Expect(client.IgnoreNotFound(c.Get(ctx, client.ObjectKeyFromObject(crd), crd))).To(Succeed())
	Expect(client.IgnoreNotFound(c.Delete(ctx, crd.DeepCopy()))).To(Succeed())
	Eventually(func() error {
		change := fmt.Appendf(nil, `{"metadata": {"annotations": {"example.com/retry": "%d"}}}`, time.Now().UnixNano())
		return c.Patch(ctx, crd.DeepCopy(), client.RawPatch(types.MergePatchType, change))
	}).WithPolling(time.Second).Should(BeNotFound, crd.Name)
}
