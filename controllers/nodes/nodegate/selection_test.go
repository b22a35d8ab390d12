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

package nodegate

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func gateListing(annotation string) *v1alpha1.NodeGate {
	return &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.NodeGateClustersAnnotation: annotation}}}
}

// An annotation that changed with every parse would cause endless writes.
func FuzzListedClusters(f *testing.F) {
	for _, seed := range []string{"", "a=2026-01-02T03:04:05Z,b=2026-01-02T03:04:05.5+01:00", " a ,,=,b=x=y"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		formatted := listedClusters(gateListing(text)).String()
		NewWithT(t).Expect(listedClusters(gateListing(formatted)).String()).To(Equal(formatted))
	})
}

func TestListedClustersReadsWhatStringWrites(t *testing.T) {
	random, listed := rand.New(rand.NewPCG(1, 2)), clusterList{}
	for range 100 {
		NewWithT(t).Expect(listedClusters(gateListing(listed.String()))).To(Equal(listed))
		listed[fmt.Sprint("cluster-", random.Int())] = time.Unix(random.Int64N(1<<32), 0).UTC()
	}
}

func TestNextClusterListDropsDeletedClusters(t *testing.T) {
	g, object := NewWithT(t), gateListing("present,terminating,absent")
	next := func() []string {
		return slices.Sorted(maps.Keys((&Reconciler{}).nextClusterList(t.Context(), newSelection(object), []clusterv1.Cluster{
			{ObjectMeta: metav1.ObjectMeta{Name: "present"}},
			{ObjectMeta: metav1.ObjectMeta{Name: "terminating", DeletionTimestamp: new(metav1.Now())}},
		})))
	}
	g.Expect(next()).To(ConsistOf("present"))
	object.CreationTimestamp = metav1.Now()
	g.Expect(next()).To(ConsistOf("present", "absent"), "clusterctl move may still create the Cluster")
	object.DeletionTimestamp = new(metav1.Now())
	g.Expect(next()).To(ConsistOf("present"))
}

func TestSelectionKeepsItsClustersWhileTheSelectorIsInvalid(t *testing.T) {
	g, object := NewWithT(t), gateListing("a")
	object.Spec.ClusterSelector.MatchLabels = map[string]string{"env": "not valid"}
	g.Expect(newSelection(object).selects(&clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "a"}})).To(BeTrue())
	g.Expect(newSelection(object).selects(&clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "b"}})).To(BeFalse())
	g.Expect(readyCondition(object)).To(And(HaveField("Reason", v1alpha1.InvalidSelectorReason), HaveField("Message", HavePrefix("spec.clusterSelector.matchLabels"))))
}
