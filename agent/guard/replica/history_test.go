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

package replica

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestHistorySyncMergesReplicasAndDropsDeletedNodes(t *testing.T) {
	g := NewWithT(t)
	stored := &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: historyConfigMap.Namespace, Name: historyConfigMap.Name},
		Data:       map[string]string{historyDataKey: "deleted\nnode-1"},
	}
	c := fake.NewClientBuilder().WithObjects(stored).Build()
	nodes := []corev1.Node{*NewNode(), *NewNode(WithUID("node-2"))}

	var history History
	history.add("node-2")
	g.Expect(history.Sync(t.Context(), c, c, nodes)).To(Succeed())
	g.Expect(c.Get(t.Context(), historyConfigMap, stored)).To(Succeed())
	g.Expect(stored.Data).To(Equal(map[string]string{historyDataKey: "node-1\nnode-2"}))

	before := stored.ResourceVersion
	g.Expect(history.Sync(t.Context(), c, c, nodes)).To(Succeed())
	g.Expect(c.Get(t.Context(), historyConfigMap, stored)).To(Succeed())
	g.Expect(stored.ResourceVersion).To(Equal(before), "an unchanged history is not written again")
}
