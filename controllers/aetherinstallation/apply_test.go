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

package aetherinstallation

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// TestApplyAndPruneResumesAfterFailure checks that a retry does not repeat the writes that succeeded.
func TestApplyAndPruneResumesAfterFailure(t *testing.T) {
	want := renderWithDirs(NewWithT(t), usual)
	for name, row := range map[string]struct {
		takes   time.Duration
		refuses bool
		// last matches the number of writes in the second reconcile.
		last types.GomegaMatcher
	}{
		"the reconcile times out": {takes: 3 * time.Second, last: BeNumerically("<", 15)},
		"a write is rejected":     {refuses: true, last: Equal(1)},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, writes := NewWithT(t), 0
				live := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
					Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
						writes++
						time.Sleep(row.takes)
						text, err := json.Marshal(o)
						g.Expect(err).NotTo(HaveOccurred())
						if row.refuses && strings.Contains(string(text), `"kind":"Deployment"`) {
							return errors.New("refused")
						}
						if ctx.Err() != nil {
							return ctx.Err()
						}
						return c.Apply(ctx, o, options...)
					},
				}).Build()
				reconcile := func() error {
					writes = 0
					ctx, cancel := context.WithTimeout(t.Context(), 45*time.Second)
					defer cancel()
					inv, err := readInventory(ctx, live, true)
					g.Expect(err).NotTo(HaveOccurred())
					return (&Reconciler{}).applyAndPrune(ctx, &scope{installation: &v1alpha1.AetherInstallation{}, original: &v1alpha1.AetherInstallation{}}, live, inv, want)
				}
				g.Expect(reconcile()).NotTo(Succeed())
				again := reconcile()
				g.Expect(again != nil).To(Equal(row.refuses))
				g.Expect(writes).To(row.last)
			})
		})
	}
}
