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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func (s *scenario) addIntolerantDaemonSet(name string, changes ...func(*corev1.PodSpec)) {
	ds := gatetest.NewDaemonSet(changes...)
	ds.Namespace = "other"
	ds.Name = name
	s.CreateDaemonSet(ds)
}

func TestGateNamesTheDaemonSetsThatOnlyItsTaintBlocks(t *testing.T) {
	for _, dryRun := range []bool{false, true} {
		s := newScenario(t)
		s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = dryRun })
		toleratesGPUs := func(p *corev1.PodSpec) { p.Tolerations[0].Key = "gpu" }
		s.addIntolerantDaemonSet("nfd-worker", toleratesGPUs)
		s.addIntolerantDaemonSet("elsewhere", toleratesGPUs, gatetest.SelectingPool("b"))
		s.addIntolerantDaemonSet("not-for-gpus")
		joined := s.join(1, withTaint("gpu"))
		namesTheWorker := ContainSubstring("gated Node: other/nfd-worker. ")
		s.Expect(s.Status(s.gate).Problems).To(ContainElement(And(HaveField("Node", joined[0]), HaveField("Message", namesTheWorker))))
		s.start(joined)
		if dryRun {
			s.Expect(s.ready()).To(And(HavePrefix("True/DryRun"), namesTheWorker))
		} else {
			s.Expect(s.Status(s.gate).Problems).To(BeEmpty())
		}
	}
}

func TestGateSuggestsNoTolerationForANodeThatFailedAmongReadyPeers(t *testing.T) {
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.Timeout = &metav1.Duration{Duration: time.Minute} })
	s.addIntolerantDaemonSet("logs")
	s.setPods(s.start(s.join(3))[:1], "False")
	s.Advance(time.Minute)
	s.Expect(s.ready()).To(And(HavePrefix("False/TimedOut"), HaveSuffix("replace this Node"), Not(ContainSubstring("tolerat"))))
}

func TestGateNamesTheTaintThatKeepsItsAgentOffAReleasedNode(t *testing.T) {
	for eventType, declared := range map[string][]v1alpha1.NodeTaint{"Normal": nil, "Warning": {{Key: "workload", Effect: "NoSchedule"}}} {
		s := newScenario(t, func(p *corev1.PodSpec) { p.Tolerations[0].Key = string(scenarioKey) })
		s.change(s.join(1), func(n *corev1.Node) {
			withTaint("workload")(n)
			n.Annotations[v1alpha1.AppliedTaintsAnnotation] = taints.EncodeRecord(declared)
		})
		s.events.Events = make(chan string, 10)
		s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
		s.Expect(s.events.Events).To(Receive(And(
			HavePrefix(eventType+" NodeUngated"),
			ContainSubstring("DaemonSet kube-system/cni does not tolerate the Node's taint workload:NoSchedule"))))
	}
}
