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

package status

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestTaintConditionsReportAMachinePoolWithoutMachines(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	sp, mp := &v1alpha1.ScheduledPool{ObjectMeta: named("ci")}, &clusterv1.MachinePool{ObjectMeta: named("group")}
	sp.Spec.MachinePool, sp.Spec.NodeTaints = mp.Name, []v1alpha1.NodeTaint{{Key: "ci", Effect: "NoSchedule"}}
	mp.Status.NodeRefs = []corev1.ObjectReference{{Name: "node"}}
	seen := observation{PoolObjects: inputs.PoolObjects{ScheduledPool: sp}, pools: []observedPool{{Pool: pool.Of(mp)}}}
	g.Expect(seen.pools[0].observeTaints(t.Context(), fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp).Build(), time.Now())).To(Succeed())

	g.Expect(setTaintConditions(seen, newReady(metav1.ConditionTrue, v1alpha1.PoolAtSizeReason, "")).Status).To(Equal(metav1.ConditionFalse))
	g.Expect(conditions.GetMessage(sp, v1alpha1.NodeTaintedCondition)).To(HavePrefix("MachinePool group: its Nodes are not tainted"))
}
