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

package overrides

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// store returns a client with a ScheduledPool and its override, after one reconcile.
func store(t *testing.T, metadata metav1.ObjectMeta) (client.Client, *v1alpha1.ScheduledPool, *v1alpha1.ScheduleOverride) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	office := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "office", UID: "office"}}
	override := &v1alpha1.ScheduleOverride{ObjectMeta: metadata}
	override.Name = "office.scheduledpool"
	override.UID = "override"
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(office, override).Build()
	g.Expect(Reconcile(t.Context(), c, override, office, false)).To(Succeed())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(override), override)).To(Succeed())
	return c, office, override
}

func TestReconcileLeavesNoOwnerOnAnOverrideThatMayBeInGit(t *testing.T) {
	owners := []metav1.OwnerReference{{Kind: "ScheduledPool", Name: "office", UID: "office"}}
	for name, row := range map[string]struct {
		metadata metav1.ObjectMeta
		owners   int
	}{
		"created from a manifest":  {metav1.ObjectMeta{}, 0},
		"tracked by an annotation": {metav1.ObjectMeta{OwnerReferences: owners, Annotations: map[string]string{"argocd.argoproj.io/tracking-id": "a"}}, 0},
		"tracked by a label":       {metav1.ObjectMeta{OwnerReferences: owners, Labels: map[string]string{"app.kubernetes.io/instance": "a"}}, 0},
		"created by the plugin":    {metav1.ObjectMeta{OwnerReferences: owners, Annotations: map[string]string{"5spot.finos.org/requested": "a"}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, override := store(t, row.metadata)
			NewWithT(t).Expect(override.OwnerReferences).To(HaveLen(row.owners))
		})
	}
}

func TestOverrideWithoutAnOwnerEndsWithItsTarget(t *testing.T) {
	g := NewWithT(t)
	c, office, override := store(t, metav1.ObjectMeta{})
	doNothing := reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) { return reconcile.Result{}, nil })
	r := DeletingOrphans(doNothing, c, c, &v1alpha1.ScheduledPool{})
	isDeleted := func() bool {
		g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(office)})).Error().NotTo(HaveOccurred())
		return apierrors.IsNotFound(c.Get(t.Context(), client.ObjectKeyFromObject(override), override))
	}
	g.Expect(isDeleted()).To(BeFalse())

	g.Expect(c.Delete(t.Context(), office)).To(Succeed())
	recreated := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "office", UID: "recreated"}}
	g.Expect(inputs.ReadOverride(t.Context(), c, recreated)).To(BeNil())
	g.Expect(isDeleted()).To(BeTrue())
}
