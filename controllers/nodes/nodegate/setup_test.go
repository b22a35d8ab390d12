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
	"context"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestChangedEntriesEnqueuesOnlyThoseClustersUnlessMoreHasChanged(t *testing.T) {
	all := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Name: "all"}}}
	})
	for name, row := range map[string]struct {
		change func(*v1alpha1.NodeGate)
		want   []string
	}{
		"the list":      {func(*v1alpha1.NodeGate) {}, []string{"left", "joined", "restarted"}},
		"the spec":      {func(g *v1alpha1.NodeGate) { g.Generation++ }, []string{"all"}},
		"a label":       {func(g *v1alpha1.NodeGate) { g.Labels = map[string]string{clusterv1.WatchLabel: "a"} }, []string{"all"}},
		"an annotation": {func(g *v1alpha1.NodeGate) { g.Annotations[clusterv1.PausedAnnotation] = "" }, []string{"all"}},
	} {
		queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
		after := gateListing("stays,joined,restarted=2026-12-21T12:00:00Z")
		row.change(after)
		changedEntries{all}.Update(t.Context(), event.UpdateEvent{ObjectOld: gateListing("left,stays,restarted"), ObjectNew: after}, queue)
		queue.ShutDown()
		var got []string
		for req, done := queue.Get(); !done; req, done = queue.Get() {
			got = append(got, req.Name)
		}
		NewWithT(t).Expect(got).To(ConsistOf(row.want), name)
	}
}

func TestSelectionOfFollowsTheVersionOfANodeGate(t *testing.T) {
	r := &Reconciler{}
	for _, name := range []string{"1", "2"} {
		g := gateListing(name)
		g.ResourceVersion = name
		NewWithT(t).Expect(r.selectionOf(g).listed).To(And(HaveLen(1), HaveKey(name)))
	}
}
