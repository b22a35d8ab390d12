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

package connections

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestLookupNodesFindsNodesByNameProviderIDAndMachine(t *testing.T) {
	g, nodes := NewWithT(t), newNodes()
	for _, host := range [][3]string{{"desk", "host://1", "desk"}, {"a", "host://1", ""}, {"b", "host://2", "desk"}, {"c", "", ""}} {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: host[0], Annotations: map[string]string{clusterv1.MachineAnnotation: host[2]}}}
		node.Spec.ProviderID = host[1]
		g.Expect(nodes.Store.Add(node)).To(Succeed())
	}
	keys := []string{"desk", "host://1", ""}
	key := client.ObjectKey{Name: "connected"}
	cache := &Cache{clusters: map[client.ObjectKey]*cluster{key: {connection: &connection{nodes: nodes}}}}
	_, err := cache.LookupNodes(key, keys)
	g.Expect(err).To(MatchError(ErrStale))
	nodes.setProblem(nil)
	g.Expect(cache.LookupNodes(key, keys)).To(ConsistOf(HaveField("Name", "desk"), HaveField("Name", "a"), HaveField("Name", "b")))
}

func TestPeekDoesNotUseACluster(t *testing.T) {
	g, nodes := NewWithT(t), newNodes()
	g.Expect(nodes.Store.Add(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "desk"}})).To(Succeed())
	key := client.ObjectKey{Name: "connected"}
	cache := &Cache{clusters: map[client.ObjectKey]*cluster{key: {connection: &connection{nodes: nodes}}}}
	g.Expect(cache.Peek(key, "desk")).NotTo(BeNil())
	g.Expect(cache.clusters[key].lastUsed).To(BeZero())
	g.Expect(cache.Peek(client.ObjectKey{Name: "other"}, "desk")).To(BeNil())
	g.Expect(cache.clusters).To(HaveLen(1))
}
