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

package parent

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func object(name string, uid types.UID) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name, UID: uid}}
}

func TestRecordRemovesOnlyTheOwnerReferenceToTheParent(t *testing.T) {
	g := NewWithT(t)
	parent := object("parent", "first")
	child := object("child", "child")
	child.OwnerReferences = []metav1.OwnerReference{{UID: "first"}, {UID: "job"}}
	g.Expect(IsRecorded(child, parent)).To(BeFalse())
	Record(child, parent)
	g.Expect(IsRecorded(child, parent)).To(BeTrue())
	g.Expect(child.OwnerReferences).To(ConsistOf(metav1.OwnerReference{UID: "job"}))
}

func TestCollectorDeletesAnObjectOnlyIfItsRecordedParentIsGone(t *testing.T) {
	for name, row := range map[string]struct {
		// cached and live are the UIDs of the parent, or empty if it does not exist.
		cached, live types.UID
		change       func(child *corev1.ConfigMap)
		deleted      bool
	}{
		"the parent exists":          {cached: "first", live: "first"},
		"the parent was deleted":     {deleted: true},
		"the parent was recreated":   {cached: "second", live: "second", deleted: true},
		"the cache lags":             {live: "first"},
		"no parent was recorded":     {change: func(child *corev1.ConfigMap) { child.Annotations = nil }},
		"a moved copy arrives first": {change: func(child *corev1.ConfigMap) { child.UID = "copy" }},
		"the new parent owns it": {cached: "second", live: "second", change: func(child *corev1.ConfigMap) {
			child.OwnerReferences = []metav1.OwnerReference{{UID: "second"}}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			child := object("child", "child")
			Record(child, object("parent", "first"))
			if row.change != nil {
				row.change(child)
			}
			withParent := func(uid types.UID) client.Client {
				b := fake.NewClientBuilder().WithObjects(child)
				if uid != "" {
					b.WithObjects(object("parent", uid))
				}
				return b.Build()
			}
			c := Collector{Client: withParent(row.cached), APIReader: withParent(row.live)}

			g.Expect(c.DeleteIfOrphan(t.Context(), child, &corev1.ConfigMap{}, "parent")).To(Equal(row.deleted))
			g.Expect(apierrors.IsNotFound(c.Client.Get(t.Context(), client.ObjectKeyFromObject(child), child))).To(Equal(row.deleted))
		})
	}
}

func TestCollectorKeepsAnObjectWhoseParentIsDeletedWithoutItsDependents(t *testing.T) {
	g := NewWithT(t)
	parent := object("parent", "first")
	child := object("child", "child")
	Record(child, parent)
	parent.DeletionTimestamp = new(metav1.Now())
	parent.Finalizers = []string{metav1.FinalizerOrphanDependents}
	server := fake.NewClientBuilder().WithObjects(parent, child).Build()
	c := Collector{Client: server, APIReader: server}

	g.Expect(c.DeleteIfOrphan(t.Context(), child, &corev1.ConfigMap{}, "parent")).To(BeFalse())
	g.Expect(server.Get(t.Context(), client.ObjectKeyFromObject(child), child)).To(Succeed())
	g.Expect(ShouldRecord(child, parent)).To(BeFalse())
	g.Expect(IsOrphan(child, object("parent", "second"))).To(BeFalse())
}
