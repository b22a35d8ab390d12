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
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

const scenarioKey gate.Key = "example.com/cni-not-ready"

// scenario is a simulation with one gate for one DaemonSet.
type scenario struct {
	*simulation
	*WithT
	agent *appsv1.DaemonSet
	gate  *v1alpha1.NodeGate
	// warnings holds the reasons of the Events that status changes have caused.
	warnings []string
}

func newScenario(t *testing.T, changes ...func(*corev1.PodSpec)) *scenario {
	s := &scenario{simulation: newSimulation(t), WithT: NewWithT(t), gate: &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Name: "cni"}}}
	s.gate.Spec = v1alpha1.NodeGateSpec{
		Taint: v1alpha1.NodeGateTaint{Key: string(scenarioKey)}, GracePeriod: &metav1.Duration{Duration: 30 * time.Second}, MaxGated: new(intstr.FromString("20%")),
	}
	s.agent = s.require("cni", changes...)
	return s
}

// require creates a DaemonSet that tolerates all taints, and adds it to the gate.
func (s *scenario) require(name string, changes ...func(*corev1.PodSpec)) *appsv1.DaemonSet {
	ds := gatetest.NewDaemonSet(slices.Insert(changes, 0, func(p *corev1.PodSpec) { p.Tolerations[0].Key = "" })...)
	ds.Namespace, ds.Name = metav1.NamespaceSystem, name
	s.CreateDaemonSet(ds)
	s.edit(func(spec *v1alpha1.NodeGateSpec) {
		spec.DaemonSets = append(spec.DaemonSets, v1alpha1.NodeGateDaemonSet{Namespace: ds.Namespace, Name: name})
	})
	return ds
}

func (s *scenario) edit(change func(*v1alpha1.NodeGateSpec)) {
	change(&s.gate.Spec)
	s.ApplyGate(s.gate)
}

// join creates Ready Nodes, and returns their names.
func (s *scenario) join(count int, changes ...func(*corev1.Node)) (names []string) {
	for range count {
		node := gatetest.NewNode(append([]func(*corev1.Node){gatetest.WithBootID("1"), s.condition(corev1.NodeReady, "True")}, changes...)...)
		node.Name = fmt.Sprint("node-", len(s.nodes))
		s.CreateNode(node)
		names = append(names, node.Name)
	}
	s.settle()
	return names
}

func (s *scenario) change(names []string, change func(*corev1.Node)) {
	for _, name := range names {
		s.EditNode(name, change)
	}
}

func (s *scenario) setPods(names []string, ready corev1.ConditionStatus) {
	for _, name := range names {
		s.SetPod(s.agent, name, ready)
	}
}

// start makes the agent ready on the Nodes, and returns their names.
func (s *scenario) start(names []string) []string {
	s.setPods(names, "True")
	s.Advance(time.Second)
	return names
}

func (s *scenario) condition(conditionType corev1.NodeConditionType, status corev1.ConditionStatus) func(*corev1.Node) {
	return func(n *corev1.Node) {
		n.Status.Conditions = slices.DeleteFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool { return c.Type == conditionType })
		n.Status.Conditions = append(n.Status.Conditions, corev1.NodeCondition{Type: conditionType, Status: status, LastHeartbeatTime: metav1.NewTime(s.Now())})
	}
}

func (s *scenario) reboot(n *corev1.Node) {
	n.Status.NodeInfo.BootID += "+"
	s.condition(corev1.NodeReady, "True")(n)
}

func withTaint(key gate.Key) func(*corev1.Node) {
	return func(n *corev1.Node) {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: string(key), Effect: corev1.TaintEffectNoSchedule})
	}
}

// gatedAfter advances the clock, and returns the names of the Nodes that have the taint.
func (s *scenario) gatedAfter(d time.Duration) (names []string) {
	s.Advance(d)
	for name, node := range s.nodes {
		if scenarioKey.Tainted(node) {
			names = append(names, name)
		}
	}
	return names
}

// ready updates the status, and returns the Ready condition as "Status/Reason: message".
func (s *scenario) ready() string {
	before := s.gate.DeepCopy()
	s.gate.Status = s.Status(s.gate)
	emitWarnings(before, s.gate, s.reports(s.gate), func(_, reason, _ string) { s.warnings = append(s.warnings, reason) })
	c := conditions.Get(s.gate, v1alpha1.ReadyCondition)
	return fmt.Sprintf("%s/%s: %s", c.Status, c.Reason, c.Message)
}
