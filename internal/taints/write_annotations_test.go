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

package taints

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestWriteKeepsAnnotationsThatTheCacheDropped(t *testing.T) {
	g, c := NewWithT(t), fake.NewClientBuilder().Build()
	cached := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a", Annotations: map[string]string{"cached": "1", "dropped": "2"}}}
	g.Expect(c.Create(t.Context(), cached)).To(Succeed())
	delete(cached.Annotations, "dropped")
	g.Expect(Write(t.Context(), c, cached, "test", func(n *corev1.Node) { delete(n.Annotations, "cached") })).
		To(HaveField("Annotations", map[string]string{"dropped": "2"}))
}
