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

package workload

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
)

func TestNotifyingStoreReportsWhatChangedBetweenTwoLists(t *testing.T) {
	g := NewWithT(t)
	node := func(name string) any {
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
	}
	var calls []string
	record := func(change string, object any) { calls = append(calls, change+" "+object.(*corev1.Node).Name) }
	s := notifyingStore{
		objects: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, nil),
		handler: toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(object any) { record("add", object) },
			UpdateFunc: func(_, object any) { record("update", object) },
			DeleteFunc: func(object any) { record("delete", object) },
		},
		onReplace: func() { calls = append(calls, "listed") },
	}

	g.Expect(s.replace([]any{node("a"), node("b")})).To(Succeed())
	g.Expect(s.set(node("c"))).To(Succeed())
	g.Expect(s.remove(node("a"))).To(Succeed())
	g.Expect(s.replace([]any{node("c")})).To(Succeed())

	g.Expect(calls).To(Equal([]string{"add a", "add b", "listed", "add c", "delete a", "update c", "delete b", "listed"}))
	g.Expect(s.objects.List()).To(Equal([]any{&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "c"}}}))
}
