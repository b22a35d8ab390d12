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

package lateness_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fakeindex"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestSecondsObservesEachTransitionOfAPoolOnce(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	variable := clusterv1.ClusterVariable{Name: variables.Schedule}
	variable.Value.Raw = []byte(`{"windows": [{"days": ["mon-fri"], "start": "08:00", "end": "18:00"}], "replicas": {"inside": 3, "outside": 0}}`)
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "dev"}}
	topology := &cluster.Spec.Topology
	topology.ClassRef.Name, topology.Variables = "class", []clusterv1.ClusterVariable{variable}
	topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	md := &clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers", Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers",
		}},
		Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(1))},
	}
	monday := time.Date(2026, 12, 7, 0, 0, 0, 0, time.UTC)
	clock := clocktesting.NewFakePassiveClock(monday)
	c := fakeindex.NewClientBuilder(scheme).WithObjects(cluster, md).WithStatusSubresource(md).Build()
	r := &scaling.Reconciler{Client: c, APIReader: c, Nodes: workloadtest.UnknownNodes{}, Recorder: &record.FakeRecorder{}, Clock: clock}
	r.Init()
	totals := func() (all [4]float64) {
		for i, edge := range []string{lateness.Activation, lateness.Cleanup} {
			metric := &dto.Metric{}
			g.Expect(lateness.Seconds.WithLabelValues(edge).(prometheus.Metric).Write(metric)).To(Succeed())
			all[2*i], all[2*i+1] = float64(metric.GetHistogram().GetSampleCount()), metric.GetHistogram().GetSampleSum()
		}
		return all
	}
	for _, step := range []struct {
		at   time.Duration
		want [4]float64 // The increase of the histogram's count and sum for activations, then for cleanups.
	}{
		{7 * time.Hour, [4]float64{}}, // The initial scaling does not count as a transition.
		{8*time.Hour + 40*time.Second, [4]float64{1, 40, 0, 0}},
		{18*time.Hour + 7*time.Second, [4]float64{0, 0, 1, 7}},
	} {
		before := totals()
		clock.SetTime(monday.Add(step.at))
		for range 2 {
			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(md)})).Error().NotTo(HaveOccurred())
		}
		increase := totals()
		for i := range increase {
			increase[i] -= before[i]
		}
		g.Expect(increase).To(Equal(step.want), "at %s", step.at)
	}
}
