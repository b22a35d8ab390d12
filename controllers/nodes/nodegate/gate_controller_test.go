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
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestReconcileGateReportsAListedClusterThatLeftTheWatchFilter(t *testing.T) {
	g, scheme, events, object := NewWithT(t), runtime.NewScheme(), record.NewFakeRecorder(5), gateListing("listed")
	g.Expect(errors.Join(v1alpha1.AddToScheme(scheme), clusterv1.AddToScheme(scheme))).To(Succeed())
	object.Name, object.Labels, object.Spec.Taint.Key = "cni", map[string]string{clusterv1.WatchLabel: "a"}, string(scenarioKey)
	c := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(object).WithObjects(object,
		&clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "listed"}}, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "other"}}).Build()
	r := &Reconciler{Client: c, Recorder: events, Clock: clock.RealClock{}, WatchFilterValue: "a"}
	key := client.ObjectKeyFromObject(object)
	defer r.forgetReporter(key)
	for range 2 {
		g.Expect(r.reconcileGate(t.Context(), ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
	}
	g.Expect(c.Get(t.Context(), key, object)).To(Succeed())
	g.Expect(object.Status.Problems).To(ConsistOf(HaveField("Cluster", "listed")))
	g.Expect(events.Events).To(Receive(MatchRegexp("Warning ClusterNotWatched .*example.com/cni-not-ready.*Restore the label")))
}
