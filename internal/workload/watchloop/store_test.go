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

package watchloop

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
)

func TestStoreReportsWhatChangedBetweenTwoLists(t *testing.T) {
	g := NewWithT(t)
	node := func(name string) any {
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
	}
	var calls []string
	record := func(change string, object any) { calls = append(calls, change+" "+object.(*corev1.Node).Name) }
	s := Store{
		Objects: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, nil),
		Handlers: []toolscache.ResourceEventHandler{toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(object any) { record("add", object) },
			UpdateFunc: func(_, object any) { record("update", object) },
			DeleteFunc: func(object any) { record("delete", object) },
		}},
	}

	s.Replace([]any{node("a"), node("b")})
	s.Set(node("c"))
	s.Delete(node("a"))
	s.Delete(node("unknown"))
	s.Replace([]any{node("c")})

	g.Expect(calls).To(Equal([]string{"add a", "add b", "add c", "delete a", "update c", "delete b"}))
	g.Expect(s.Objects.List()).To(Equal([]any{&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "c"}}}))
}
