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

package nodepods_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestSinceSharesACurrentListOnceTheCacheHasReachedIt(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	server := &workloadtest.LaggingCache{WithWatch: workloadtest.WithPods()}
	g.Expect(server.CatchUp(ctx)).To(Succeed())
	g.Expect(server.Create(ctx, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "late"}, Spec: corev1.PodSpec{NodeName: "b"}})).To(Succeed())

	var lister nodepods.Lister
	cordoned := time.Now().Add(-time.Second)
	expect := func(q nodepods.Query, since time.Time, pods, currentLists int, why string) {
		g.Expect(lister.Since(ctx, server, q, since)).To(HaveField("Items", HaveLen(pods)), why)
		g.Expect(server.CurrentLists).To(Equal(currentLists), why)
	}

	expect(nodepods.Query{Node: "a"}, cordoned, 0, 1, "nothing is shared yet")
	expect(nodepods.Query{Node: "b"}, cordoned, 1, 2, "the cache lags")
	g.Expect(server.CatchUp(ctx)).To(Succeed())
	expect(nodepods.Query{Node: "b"}, cordoned, 1, 2, "the cache has caught up")
	expect(nodepods.Query{Node: "b"}, time.Now(), 1, 3, "the shared lists are too old")
	expect(nodepods.Query{Node: "b", Cluster: client.ObjectKey{Name: "other"}}, cordoned, 1, 4, "they are of another Cluster")
}
