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

package fleet

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestScheduledPoolMetricsSeparateUnappliedSchedulesFromMissingNodes(t *testing.T) {
	scheduled := func(is metav1.ConditionStatus, reason string, more ...metav1.Condition) v1alpha1.ScheduledPool {
		return v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Conditions: append(more, condition(v1alpha1.ReadyCondition, is, reason, 0))}}
	}
	NewWithT(t).Expect(read(t, scheduledPoolMetrics([]v1alpha1.ScheduledPool{
		{}, scheduled(metav1.ConditionUnknown, v1alpha1.PoolScalingPendingReason), scheduled(metav1.ConditionFalse, pool.ReplicasPinnedReason),
		scheduled(metav1.ConditionFalse, v1alpha1.PoolScalingUpReason), scheduled(metav1.ConditionFalse, v1alpha1.NodeMissingReason),
		scheduled(metav1.ConditionTrue, v1alpha1.PoolAtSizeReason),
		scheduled(metav1.ConditionFalse, v1alpha1.PoolNotFoundReason, condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "", 0)),
	}))).To(Equal(map[string]float64{
		"scheduledpools state=NotApplied": 3, "scheduledpools state=NotReady": 2, "scheduledpools state=Ready": 1, "scheduledpools state=Paused": 1,
	}))
}

func TestPoolReplicaMetricsCountOnlyScheduledPools(t *testing.T) {
	scheduled := []metav1.Condition{condition(pool.ReplicasScheduledCondition, metav1.ConditionTrue, "", 0)}
	deployments, machinePools := make([]clusterv1.MachineDeployment, 2), make([]clusterv1.MachinePool, 1)
	deployments[0].Spec.Replicas = ptr.To[int32](100)
	deployments[1].Spec.Replicas, deployments[1].Status.ReadyReplicas, deployments[1].Status.Conditions = ptr.To[int32](3), ptr.To[int32](2), scheduled
	machinePools[0].Spec.Replicas, machinePools[0].Status.Conditions = ptr.To[int32](4), scheduled
	NewWithT(t).Expect(read(t, poolReplicaMetrics(poolsWithSchedules(deployments, machinePools)))).To(Equal(map[string]float64{
		"pool_replicas state=desired": 7, "pool_replicas state=ready": 2,
	}))
}

func TestScheduledPoolStateDoesNotAlertAfterTheClustersAreDeleted(t *testing.T) {
	g, sp := NewWithT(t), &v1alpha1.ScheduledPool{}
	sp.Status.Conditions = []metav1.Condition{condition(v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.PoolNotFoundReason, 0)}
	g.Expect(scheduledPoolState(sp)).To(Equal(poolNotApplied))
	sp.Status.LastMatchedCluster = "deleted"
	g.Expect(scheduledPoolState(sp)).To(Equal(poolNotReady))
}

func TestPoolExcessMetricsNameAPoolThatWasScaledUpByHand(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	object := metav1.ObjectMeta{Namespace: "team", Name: "workers", Annotations: map[string]string{pool.RecordAnnotation: "1"}}
	md := &clusterv1.MachineDeployment{ObjectMeta: object, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: ptr.To[int32](3)}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(&v1alpha1.ScheduledPool{ObjectMeta: object, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: md.Name, Schedule: v1alpha1.Schedule{OnDemand: true}, Outside: v1alpha1.PoolSize{Replicas: ptr.To[int32](1)},
	}}).Build()
	g.Expect(read(t, poolExcessMetrics(t.Context(), &pool.Evaluator{Reader: c, Now: time.Now()}, []pool.Pool{pool.Of(md)}))).To(Equal(map[string]float64{
		"pool_excess_replicas cluster_name=dev kind=MachineDeployment name=workers object_namespace=team": 2,
	}))
}
