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

package live

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestRemoveOverrideKeepsAConcurrentReclaim(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	stored := &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office.scheduledmachine"}}
	stored.Spec.State = v1alpha1.OverrideStarted
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			if stored.Spec.State != v1alpha1.OverrideReclaimed {
				stored.Spec.State = v1alpha1.OverrideReclaimed
				g.Expect(c.Update(ctx, stored)).To(Succeed())
			}
			return c.Delete(ctx, o, options...)
		},
	}).Build(), "")
	g.Expect(r.management.Create(t.Context(), stored)).To(Succeed())
	g.Expect(r.RemoveOverride(t.Context(), stored.DeepCopy())).To(MatchError(ContainSubstring("just set it to Reclaimed")))

	seen := stored.DeepCopy()
	stored.Labels = map[string]string{"team": "a"}
	g.Expect(r.management.Update(t.Context(), stored)).To(Succeed())
	g.Expect(r.RemoveOverride(t.Context(), seen)).To(Succeed(), "only the metadata has changed")
	g.Expect(r.management.Get(t.Context(), client.ObjectKeyFromObject(seen), stored)).To(MatchError(ContainSubstring("not found")))
	g.Expect(r.RemoveOverride(t.Context(), seen)).To(Succeed(), "the override is already deleted")
}
