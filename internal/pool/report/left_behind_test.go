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

package report

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
)

func readyNode(name, machineSet string) corev1.Node {
	return corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{
			clusterv1.MachineAnnotation: name, clusterv1.OwnerKindAnnotation: "MachineSet", clusterv1.OwnerNameAnnotation: machineSet,
		}},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	}
}

func TestStatusReportsRunningNodesWithoutAMachine(t *testing.T) {
	f := newFixture(t)
	off := readyNode("off", "office-abcde")
	off.Status.Conditions = nil
	f.nodes = []corev1.Node{readyNode("lost", "office-abcde"), readyNode("office-0", "office-abcde"), readyNode("foreign", "office-gpu-abcde"), off}
	for _, f.disconnected = range []bool{false, true, false} {
		f.update()
		f.g.Expect(conditions.GetMessage(f.sp, v1alpha1.NodeLeftBehindCondition)).To(ContainSubstring("keep running: lost. "))
		f.g.Expect(conditions.GetReason(f.sp, v1alpha1.StalledCondition)).To(Equal(v1alpha1.NodeWithoutMachineReason))
		f.g.Expect(f.sp.Status.PoolStatuses).To(ConsistOf(HaveField("NodesWithoutMachine", int32(1))))
	}
	f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.NodeWithoutMachineReason))

	f.nodes = f.nodes[1:]
	f.update()
	f.g.Expect(conditions.Has(f.sp, v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
}

func TestFindNodesWithoutMachineSkipsPausedPools(t *testing.T) {
	for name, pause := range map[string]func(*fixture){
		"the pool":    func(f *fixture) { f.md.Annotations[clusterv1.PausedAnnotation] = "" },
		"the Cluster": func(f *fixture) { f.cluster.Spec.Paused = new(true) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.nodes = []corev1.Node{readyNode("lost", "office-abcde")}
			search := func() Observation {
				c := f.client()
				seen, err := f.observer().Observe(t.Context(), c, f.sp, f.now)
				f.g.Expect(err).NotTo(HaveOccurred())
				f.g.Expect(seen.FindNodesWithoutMachine(t.Context(), c, f.indexNodes, f.deletesNodes)).To(Succeed())
				return seen
			}
			f.g.Expect(search().LeftBehind()).To(HaveLen(1))
			pause(f)
			f.g.Expect(search().LeftBehind()).To(BeEmpty())
		})
	}
}

func TestStatusWarnsAboutAStoppedNodeWithoutAProviderIDThatIsNotDeleted(t *testing.T) {
	f := newFixture(t)
	f.others = append(f.others, &clusterv1.MachineSet{ObjectMeta: named("office-abcde")})
	f.nodes = []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: "office-abcde-fghij"}}, {ObjectMeta: metav1.ObjectMeta{Name: "office-other-fghij"}}}
	f.g.Expect(f.update()).To(HavePrefix("True/"))
	f.g.Expect(conditions.GetReason(f.sp, v1alpha1.NodeLeftBehindCondition)).To(Equal(v1alpha1.NodeWithoutProviderIDReason))
	f.g.Expect(conditions.GetMessage(f.sp, v1alpha1.NodeLeftBehindCondition)).To(ContainSubstring("no provider ID: office-abcde-fghij. "))
	f.g.Expect(conditions.Has(f.sp, v1alpha1.StalledCondition)).To(BeFalse())
	f.g.Expect(f.verdict()).To(Equal("Warning/NodeWithoutProviderID"))

	f.nodes = nil
	f.update()
	f.g.Expect(conditions.Has(f.sp, v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
}

func TestStatusGivesAHostTimeToStopIfClusterAPILeavesItsNode(t *testing.T) {
	f := newFixture(t)
	f.keepsNodes = true
	f.keptObserver = f.newObserver()
	f.nodes = []corev1.Node{readyNode("first", "office-abcde")}
	f.update()
	f.now = f.now.Add(leftbehind.StopTime - time.Second)
	f.nodes = append(f.nodes, readyNode("second", "office-abcde"))
	f.update()
	f.g.Expect(conditions.Has(f.sp, v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
	f.g.Expect(f.verdict()).NotTo(HavePrefix("Problem"))

	f.now = f.now.Add(time.Second)
	f.update()
	f.g.Expect(conditions.GetMessage(f.sp, v1alpha1.NodeLeftBehindCondition)).To(ContainSubstring("keep running: first. "))

	f.keptObserver = nil
	f.update()
	f.g.Expect(f.verdict()).To(Equal("Problem/NodeWithoutMachine"), "after a restart")
}
